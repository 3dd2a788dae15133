package dev.earshot.cli.console;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Spec.Assumption;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.StepException;
import java.util.List;
import java.util.Optional;

/** What a specification assumes of heard-of sets. */
public final class Assumed {
    /** The consequence of a broken assumption; follows {@link #broken} in a sentence. */
    public static final String CONSEQUENCE = "; the claims do not apply to such a run";

    private Assumed() {}

    /** The names of the assumptions on every round; none if any heard-of sets are allowed. */
    public static List<String> names(Protocol<?> protocol) {
        return protocol.spec().assumptions().stream().map(Assumption::name).toList();
    }

    /**
     * Requires the operator to acknowledge the risk of running a synchronous algorithm.
     *
     * @throws InputException if it is one and was not acknowledged
     */
    public static void acknowledge(Protocol<?> algorithm, boolean synchronous) {
        if (algorithm.spec().synchrony() == Spec.Synchrony.SYNCHRONOUS && !synchronous) {
            throw new InputException(
                    algorithm.name() + " is synchronous: it assumes " + String.join(" and ", names(algorithm))
                            + " in every round, so a late message can make it decide wrongly;"
                            + " add --synchronous to run it anyway, or use spec.enforce to make it wait for messages");
        }
    }

    /**
     * Demands that one of the adversaries lies, if the algorithm is made for altered messages.
     *
     * @throws InputException if none does
     */
    public static void requireLiars(Protocol<?> algorithm, List<String> adversaries) {
        if (algorithm.isAltered() && adversaries.stream().noneMatch(it -> it.startsWith("liars"))) {
            throw new InputException(
                    algorithm.name() + " is designed for altered messages, but none would be altered here;"
                            + " add an adversary, such as --adversary 'liars(p0)', or use earshot sample or earshot explore");
        }
    }

    /** Where the run first breaks what the specification assumes. */
    public static <P extends RoundProcess<?, ?>> Optional<String> broken(Protocol<P> protocol, Schedule schedule) {
        try {
            return schedule.brokenAssumption(protocol, protocol.spec().assumptions());
        } catch (StepException e) {
            // code threw now that did not before
            return Optional.empty();
        }
    }
}
