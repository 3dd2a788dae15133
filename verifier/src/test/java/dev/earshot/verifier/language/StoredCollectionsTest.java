package dev.earshot.verifier.language;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.Round;
import dev.earshot.specs.lockstep.Protocol;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Claims about collections in the state are proved or refuted, and the explorer agrees. */
@Tag("medium")
class StoredCollectionsTest {
    static final class Flooding extends DecidingProcess<Integer, Integer> {
        private static final int[] LAST_ROUND = {1};
        final Set<Integer> seen = new TreeSet<>();
        List<Integer> batch = List.of();

        @Override
        protected void init(Integer input) {
            seen.add(input);
            batch = List.of(input);
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Flood());
        }

        final class Flood extends Round<Set<Integer>> {
            @Override
            public void send(Outbox<Set<Integer>> out) {
                PidSet.all(n()).without(id()).forEach(q -> out.send(q, Set.copyOf(seen)));
            }

            @Override
            public void update(Mailbox<Set<Integer>> in) {
                in.forEach(seen::addAll);
                if (round() == LAST_ROUND[0]) {
                    decide(Collections.min(seen));
                }
            }
        }
    }

    /** Its keys are phases, which the explorer must not take for mere clocks. */
    static final class Diary extends DecidingProcess<Boolean, Boolean> {
        final Set<Integer> silent = new HashSet<>();

        @Override
        protected void init(Boolean input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Listen());
        }

        final class Listen extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {
                out.broadcast(true);
            }

            @Override
            public void update(Mailbox<Boolean> in) {
                if (in.isEmpty()) {
                    silent.add(phase());
                }
            }
        }
    }

    @Test
    void flooded_values_are_inputs() {
        Verdicts.areAsNamed(
                Protocol.of(Flooding::new, spec -> {
                    spec.invariant(
                            "the input is seen",
                            g -> g.forAll(p -> p.batch.size() == 1 && p.seen.contains(p.batch.get(0))));
                    spec.invariant(
                            "only inputs are seen",
                            g -> g.forAll(p ->
                                    p.seen.stream().allMatch(v -> g.exists(q -> q.batch.equals(List.of(v))))));
                    spec.step(
                            "nothing is forgotten",
                            (a, b) -> a.forAll(p -> b.at(p).seen.containsAll(p.seen)));
                    spec.property(
                            "false: all decide alike",
                            g -> g.forAll(p -> g.forAll(q ->
                                    !p.decided() || !q.decided() || p.decision().equals(q.decision()))));
                }),
                2);
    }

    @Test
    void phases_can_be_keys() {
        Verdicts.areAsNamed(
                Protocol.of(
                        Diary::new,
                        spec -> spec.property(
                                "false: phase 2 is never silent", g -> g.none(p -> p.silent.contains(2)))),
                2);
    }
}
