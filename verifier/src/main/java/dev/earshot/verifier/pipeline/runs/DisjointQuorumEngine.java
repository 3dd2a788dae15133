package dev.earshot.verifier.pipeline.runs;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundOrder;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.sampling.Shrinker;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.refute.DisjointQuorums;
import dev.earshot.verifier.refute.Instances;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Runs in the group of two {@link DisjointQuorums}. In one round of the first phase only one of them takes part, and in one
 * round of the second phase only the other. It has bounds and a budget of its own, and takes only the claims of a query.
 *
 * @param <P> the processes
 */
@NullMarked
record DisjointQuorumEngine<P extends RoundProcess<?, ?>>(
        RoundSystem system, Instances<P> instances, BooleanSupplier cancelled) implements RunSearchEngine {
    /** For each order of the two quorums. Phases of up to six rounds have fewer such runs. */
    private static final int RUNS = 1_000;

    private static final long SHRINKING = 300_000;

    /** How a round is left to a quorum. */
    private enum Limit {
        ONLY_ITS_MESSAGES,
        ONLY_IT_HEARS,
        ITS_OWN_SIDE
    }

    @Override
    public Coverage search(RunSearchQuery query, BiConsumer<String, Trace> found) {
        if (query.goal() != RunSearchQuery.Goal.BREAK) {
            throw new IllegalArgumentException("the search among disjoint quorums has no goal " + query.goal());
        }
        try {
            DisjointQuorums.in(system).ifPresent(quorums -> search(quorums, query.claims(), found));
        } catch (ProtocolException | IllegalArgumentException e) {
            // code that throws has an obligation of its own, and some types of inputs cannot be generated
        }
        return Coverage.NONE;
    }

    private void search(DisjointQuorums quorums, Set<String> claims, BiConsumer<String, Trace> found) {
        Protocol<P> instance = instances.loader().load(quorums.parameters());
        PidSet one = quorums.one().members();
        PidSet other = quorums.other().members();
        List<Schedule> schedules = Stream.concat(
                        schedules(instance, quorums.n(), other, one), schedules(instance, quorums.n(), one, other))
                .toList();
        for (Schedule schedule : schedules) {
            for (String claim : claims) {
                if (!cancelled.getAsBoolean() && breaks(instance, schedule, claim)) {
                    found.accept(claim, Shrinker.of(instance).within(SHRINKING).shrink(schedule, claim));
                    return;
                }
            }
        }
    }

    private boolean breaks(Protocol<P> instance, Schedule schedule, String claim) {
        Trace run = Trace.execute(instance, schedule, claim);
        return run.violation().filter(it -> it.claim().equals(claim)).isPresent()
                && run.schedule()
                        .brokenAssumption(instance, instance.spec().assumptions())
                        .isEmpty();
    }

    private Stream<Schedule> schedules(Protocol<P> instance, int n, PidSet first, PidSet second) {
        List<?> values = instance.inputs().domain(n, n);
        List<Object> inputs = IntStream.range(0, n)
                .<Object>mapToObj(p -> values.get(p % values.size()))
                .toList();
        RoundOrder order = instance.roundOrder();
        List<List<HeardOfSets>> laterPhases =
                phases(order.round(2, 0) - order.round(1, 0), second, PidSet.all(n), Pid.of(0), n);
        return openings(second, n)
                .flatMap(heard -> phases(order.round(1, 0), first, heard, Pid.of(n - 1), n).stream())
                .distinct()
                .flatMap(early -> laterPhases.stream()
                        .map(late -> Stream.of(early, late, List.of(HeardOfSets.complete(n)))
                                .flatMap(List::stream)
                                .toList()))
                .map(rounds -> new Schedule(
                        instance.type().getName(), instance.parameters(), inputs, List.of(), List.of(), rounds))
                .limit(RUNS);
    }

    /** Who is heard in the very first round. With all, it may choose the value that the later quorum chooses too. */
    private static Stream<PidSet> openings(PidSet later, int n) {
        List<Pid> members = later.stream().toList();
        Stream<Pid> ends =
                members.isEmpty() ? Stream.empty() : Stream.of(members.get(0), members.get(members.size() - 1));
        return Stream.concat(Stream.of(PidSet.all(n)), ends.map(PidSet.all(n)::without));
    }

    /**
     * The phases in which one round is left to the quorum.
     *
     * @param heardFirst who is otherwise heard in the first round
     * @param deaf who otherwise hears nobody in the last round, so that it can differ from the others
     */
    private static List<List<HeardOfSets>> phases(int length, PidSet quorum, PidSet heardFirst, Pid deaf, int n) {
        List<List<HeardOfSets>> phases = new ArrayList<>();
        for (int round = 0; round < length; round++) {
            for (Limit limit : Limit.values()) {
                List<HeardOfSets> phase = new ArrayList<>(Collections.nCopies(length, HeardOfSets.complete(n)));
                phase.set(0, HeardOfSets.same(n, heardFirst));
                phase.set(length - 1, phase.get(length - 1).with(deaf, PidSet.empty()));
                phase.set(round, limited(quorum, limit, n));
                phases.add(phase);
            }
        }
        return phases;
    }

    private static HeardOfSets limited(PidSet quorum, Limit limit, int n) {
        return HeardOfSets.of(IntStream.range(0, n)
                .mapToObj(p -> switch (limit) {
                    case ONLY_ITS_MESSAGES -> quorum;
                    case ONLY_IT_HEARS -> quorum.contains(p) ? PidSet.all(n) : PidSet.empty();
                    case ITS_OWN_SIDE ->
                        quorum.contains(p) ? quorum : PidSet.all(n).minus(quorum);
                })
                .toList());
    }
}
