package dev.earshot.verifier.report.diagram;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.HeardOfSets.Altered;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.toy.ToyAte;
import dev.earshot.specs.toy.ToyLastVoting;
import dev.earshot.specs.toy.ToyOneThirdRule;
import dev.earshot.specs.toy.ToyUniformVoting;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/** The runs that the tests of this package show. */
final class Runs {
    private Runs() {}

    static Schedule schedule(Protocol<?> protocol, List<?> inputs, HeardOfSets... rounds) {
        return new Schedule(
                protocol.type().getName(),
                protocol.parameters(),
                List.copyOf(inputs),
                List.of(),
                List.of(),
                List.of(rounds));
    }

    static HeardOfSets sets(long... bits) {
        return HeardOfSets.of(Arrays.stream(bits).mapToObj(PidSet::ofBits).toList());
    }

    static Trace lastVoting(List<?> inputs, HeardOfSets... rounds) {
        Protocol<?> protocol = Protocol.of(() -> new ToyLastVoting<String>());
        return Trace.execute(protocol, schedule(protocol, inputs, rounds));
    }

    /** All hear all. */
    static RunView complete(int n, int rounds) {
        return RunView.of(lastVoting(
                Collections.nCopies(n, "a"),
                Collections.nCopies(rounds, HeardOfSets.complete(n)).toArray(HeardOfSets[]::new)));
    }

    /** One phase, in which the coordinator misses p1, and p2 misses the decision. */
    static Trace phase() {
        HeardOfSets all = HeardOfSets.complete(3);
        return lastVoting(List.of("c", "a", "b"), sets(0b101, 0b111, 0), all, all, sets(0b111, 0b111, 0b110));
    }

    static Trace altered() {
        Protocol<?> protocol = Protocol.of(() -> new ToyAte<Integer>(1, 1, 1));
        HeardOfSets round = HeardOfSets.complete(2).altering(List.of(new Altered(Pid.of(0), Pid.of(1), 7)));
        return Trace.execute(protocol, schedule(protocol, List.of(0, 0), round));
    }

    /** In the second round p0 takes the least of no messages. */
    static Trace throwing() {
        Protocol<?> protocol = Protocol.of(() -> new ToyUniformVoting<Integer>());
        return Trace.execute(protocol, schedule(protocol, List.of(1, 2), HeardOfSets.complete(2), sets(0, 0b11)));
    }

    /** The first two rounds break the assumption, and agreement is false from the second on. */
    static RunView disagreement() {
        Protocol<ToyOneThirdRule<Integer>> broken = Protocol.of(() -> new ToyOneThirdRule<Integer>(3, 3), spec -> {
            spec.assume(PerRound.nonEmpty());
            spec.property("agreement", Consensus.agreement());
            spec.step("rounds pass", (before, after) -> after.round() == before.round() + 1);
            spec.property("partial", g -> 1 / (g.round() - 1) <= 1);
            spec.reachable("late", g -> g.round() == 3);
        });
        return RunView.execute(
                broken,
                schedule(
                        broken, List.of(1, 1, 0), sets(0b101, 0b011, 0), sets(0b101, 0, 0), sets(0b001, 0b010, 0b100)));
    }
}
