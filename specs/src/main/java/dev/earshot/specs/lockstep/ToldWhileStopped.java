package dev.earshot.specs.lockstep;

import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.ToldResults.Choice;
import dev.earshot.specs.lockstep.ToldResults.ClaimInState;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Judges one claim with told results, in a run in which processes have stopped. A told process has the state in which it
 * stopped.
 *
 * <p>The claim is refuted if it is false of the states and results that occurred, and a told result is the cause. It is
 * the cause if showing it at the last state of its process turns the claim from true to false. Meanwhile the other
 * stopped processes are {@linkplain ObservedStates continued}, since a crash alone leaves a process in an earlier round.
 *
 * <p>For example, p0 decides 5 in round 4, and p2 is told that after round 1, with {@code x = 2}. "Who has a result has
 * done four rounds" is true until p2 shows the result, and is refuted. "If one has a result, all hold it" is false
 * because of p0, whether p2 is told or has crashed, and is left to the rule for stopped processes.
 *
 * @param <P> the processes
 */
@NullMarked
final class ToldWhileStopped<P extends RoundProcess<?, ?>> {
    private final ToldResults<P> results;
    private final ObservedStates<P> observed;
    private final ClaimInState<P> lockstep;

    /** @param lockstep the claim with the states in which all stopped processes are listeners */
    ToldWhileStopped(ToldResults<P> results, ObservedStates<P> observed, ClaimInState<P> lockstep) {
        this.results = results;
        this.observed = observed;
        this.lockstep = lockstep;
    }

    boolean isBrokenBy(Choice choice) {
        return !holds(ending(PidSet.all(lockstep.now().n())), choice)
                && (suspects(choice.now()).stream().anyMatch(told -> areCause(told, choice))
                        || (!holds(lockstep, choice) && holds(lockstep, choice.among(PidSet.empty()))));
    }

    /** Each told process alone, and ever more of them together, for a claim that counts. */
    private static Set<PidSet> suspects(PidSet told) {
        Set<PidSet> suspects = new LinkedHashSet<>();
        PidSet together = PidSet.empty();
        for (Pid p : told) {
            together = together.with(p);
            suspects.addAll(List.of(PidSet.of(p), together));
        }
        return suspects;
    }

    /** Whether the claim is false with the results of just these, and true without any one of them. */
    private boolean areCause(PidSet told, Choice choice) {
        Stream<ClaimInState<P>> withDeaf = observed.endedAmongDeaf(told).stream()
                .filter(any -> !lockstep.isStep())
                .map(now -> new ClaimInState<>(lockstep.claim(), lockstep.earlier(), now));
        return Stream.concat(Stream.of(ending(told)), withDeaf)
                .anyMatch(it -> !holds(it, choice.among(told))
                        && told.stream().allMatch(p -> holds(it, choice.among(told.without(p)))));
    }

    /** The claim where these processes, if they have stopped, are as they ended. */
    private ClaimInState<P> ending(PidSet ended) {
        return new ClaimInState<>(
                lockstep.claim(),
                lockstep.isStep() ? observed.endedBefore(ended) : lockstep.earlier(),
                observed.ended(ended));
    }

    /** Code may refuse a mixture of rounds, which no lock-step run has. */
    private boolean holds(ClaimInState<P> it, Choice choice) {
        try {
            return results.holdsWith(it, choice);
        } catch (ProtocolException ofMixture) {
            return false;
        }
    }
}
