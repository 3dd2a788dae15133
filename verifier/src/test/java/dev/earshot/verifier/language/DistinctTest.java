package dev.earshot.verifier.language;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.PidMap;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.StateClaim;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.explore.Explorer;
import dev.earshot.verifier.explore.answer.Exploration;
import dev.earshot.verifier.explore.independence.CodeFacts;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** How many values are decided. */
class DistinctTest {
    /** Decides what the first coordinator has, or if it does not hear it, what the next one has. */
    abstract static class Deciding extends DecidingProcess<Integer, Integer> {
        int x;

        /** How many coordinators there are, up to 3. */
        abstract int coordinators();

        @Override
        protected void init(Integer input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Hear());
        }

        final class Hear extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(x);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                if (decided()) {
                    return;
                }
                if (in.has(rotating(0))) {
                    decide(in.from(rotating(0)));
                } else if (coordinators() > 1 && in.has(rotating(1))) {
                    decide(in.from(rotating(1)));
                } else if (coordinators() > 2 && in.has(rotating(2))) {
                    decide(in.from(rotating(2)));
                }
            }
        }

        static <P extends Deciding> void claim(Spec<P> spec) {
            spec.invariant(
                    "decided is what a coordinator has",
                    g -> g.forAll(p -> !p.decided()
                            || p.decided(g.at(p.rotating(0)).x)
                            || p.coordinators() > 1 && p.decided(g.at(p.rotating(1)).x)
                            || p.coordinators() > 2 && p.decided(g.at(p.rotating(2)).x)));
        }
    }

    static final class Few extends Deciding {
        private final int coordinators;

        Few(int coordinators) {
            this.coordinators = coordinators;
        }

        @Override
        int coordinators() {
            return coordinators;
        }

        static final class Claims implements Specification<Few> {
            @Override
            public void specify(Spec<Few> spec) {
                claim(spec);
                spec.property("one", Consensus.atMost(1));
                spec.property("two", Consensus.atMost(2));
                spec.property("three", g -> g.distinct(p -> p.output()) < 4);
            }
        }
    }

    static final class Bounded extends Deciding {
        @Parameter("how many values are allowed")
        final int k;

        Bounded(int k) {
            this.k = k;
        }

        @Override
        int coordinators() {
            return k;
        }

        static final class Claims implements Specification<Bounded> {
            @Override
            public void specify(Spec<Bounded> spec) {
                spec.constrain("k is positive", p -> p.k >= 1);
                claim(spec);
                spec.property("k", Consensus.atMost(p -> p.k));
                spec.property("fewer", g -> g.forAll(p -> g.distinct(q -> q.output()) < p.k));
            }
        }
    }

    /** Takes numbers for equal that are next to each other: how many there are depends on which is counted first. */
    record Near(int number) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Near near && Math.abs(number - near.number) <= 1;
        }

        @Override
        public int hashCode() {
            return 0;
        }
    }

    static final class Vague extends Deciding {
        Near near;

        @Override
        int coordinators() {
            return 1;
        }

        @Override
        protected void init(Integer input) {
            near = new Near(input);
        }
    }

    @Tag("medium")
    @Test
    void maps_of_values_with_an_equality_of_their_own_are_refused_with_advice_for_maps() {
        Protocol<Vague> protocol = Protocol.of(
                Vague::new,
                spec -> spec.property(
                        "alike",
                        g -> g.forAll(p -> PidMap.of(g.n(), q -> p.near).equals(PidMap.of(g.n(), q -> new Near(0))))));

        assertThat(ToyBudget.verifier().verify(protocol).refusals())
                .singleElement()
                .satisfies(refusal -> assertThat(refusal.text())
                        .contains("Near, which has a custom equals; compare the entries of the maps one by one"));
    }

    @Tag("medium")
    @Test
    void values_with_an_equality_of_their_own_are_not_read_and_are_explored_in_every_order() {
        Protocol<Vague> protocol = Protocol.of(
                Vague::new,
                spec -> spec.property(
                        "one is one",
                        g -> g.distinct(p -> p.near) > 1 || g.forAll(p -> g.forAll(q -> p.near.equals(q.near)))));

        assertThat(ToyBudget.verifier().verify(protocol).refusals())
                .singleElement()
                .satisfies(refusal -> assertThat(refusal.text()).contains("Near, which has a custom equals"));
        assertThat(Explorer.explore(protocol, ExplorationOptions.of(3).withValues(3)))
                .isInstanceOf(Exploration.Refuted.class);
    }

    @Test
    void values_with_the_usual_equality_are_not_counted_again_under_other_names() {
        List<StateClaim<Deciding>> claims =
                List.of(g -> g.distinct(p -> p.x) <= 2, Consensus.atMost(2), Consensus.atMost(p -> p.n()));
        for (StateClaim<Deciding> claim : claims) {
            assertThat(namesProcesses(Protocol.of(() -> new Few(2)), claim)).isFalse();
            assertThat(namesProcesses(Protocol.of(Vague::new, spec -> {}), claim))
                    .isTrue();
        }
    }

    private static boolean namesProcesses(Protocol<?> protocol, StateClaim<Deciding> counts) {
        return CodeFacts.of(protocol, List.of(counts), List.of()).namesProcesses();
    }

    /** Keeps the greatest value, and decides it in the first round if fewer than k are not heard of. */
    static final class Greatest extends DecidingProcess<Integer, Integer> {
        @Parameter("how many values are allowed")
        final int k;

        int x;

        Greatest(int k) {
            this.k = k;
        }

        @Override
        protected void init(Integer input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Hear());
        }

        final class Hear extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(x);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                x = in.isEmpty() ? x : in.max();
                if (round() == 0 && !in.isEmpty() && n() - in.size() < k) {
                    decide(x);
                }
            }
        }

        static final class Claims implements Specification<Greatest> {
            @Override
            public void specify(Spec<Greatest> spec) {
                spec.leaveOut(DistinctTest.class.getName() + ".twoRounds");
                spec.constrain("k is positive", p -> p.k >= 1);
                spec.invariant("none decides at the start", g -> g.round() > 0 || g.none(p -> p.decided()));
                spec.invariant("k", Consensus.atMost(p -> p.k));
            }
        }
    }

    @Tag("medium")
    @Test
    void values_are_bounded_by_the_processes_that_one_has_not_heard_of_for_every_k() {
        assertThat(verdicts(Protocol.of(() -> new Greatest(2)))).contains("PROVED for all n with: k is positive k");
    }

    @Tag("medium")
    @Test
    void values_that_are_the_same_at_all_or_are_computed_are_counted_too() {
        Protocol<Few> protocol = Protocol.of(() -> new Few(1), spec -> {
            spec.property("constant", g -> g.distinct(p -> 7) <= 5);
            spec.property("remainder", g -> g.distinct(p -> p.x % 2) <= 5);
        });

        assertThat(verdicts(protocol))
                .contains(
                        "PROVED for all n with: coordinators = 1 constant",
                        "PROVED for all n with: coordinators = 1 remainder");
    }

    @Test
    void a_number_of_values_is_shown_as_one() {
        Protocol<Few> protocol = Protocol.of(
                () -> new Few(1), spec -> spec.property("few", g -> g.distinct(p -> p.x > 0 ? p.x : null) < g.n()));

        assertThat(Reader.create()
                        .read(protocol)
                        .orElseThrow()
                        .claims()
                        .get(0)
                        .at()
                        .get(0)
                        .formula())
                .hasToString("distinct{p : 0 < x(p) : x(p)} < n");
    }

    /** Of two rounds one has fewer than k crashes. No claim counts those that have crashed after the second. */
    private static void twoRounds(Spec<Greatest> spec) {
        spec.constrain("k", p -> p.k >= 1 && 2 * p.k <= p.n());
        spec.assume(PerRound.synchronousCrash(p -> 2 * p.k - 1));
        spec.invariant("bound", g -> g.forAll(p -> g.count(q -> !g.alive(q)) < 2 * p.k));
        spec.invariant(
                "first",
                g -> g.round() == 0 || g.forAll(p -> g.count(q -> !g.alive(q)) >= p.k || g.distinct(q -> q.x) <= p.k));
        spec.invariant("second", g -> g.round() < 2 || g.forAll(p -> g.distinct(q -> q.x) <= p.k));
    }

    @Test
    @Tag("heavy")
    void values_are_bounded_by_the_processes_outside_two_sets() {
        assertThat(verdicts(Protocol.of(() -> new Greatest(1), DistinctTest::twoRounds)))
                .contains("PROVED for all n with: k second");
    }

    private static List<String> verdicts(Protocol<?> protocol) {
        return ToyBudget.verifier(100).verify(protocol).claims().stream()
                .map(claim -> claim.verdict().strength() + " " + claim.name())
                .toList();
    }

    @Tag("medium")
    @Test
    void as_many_values_are_decided_as_there_are_coordinators() {
        assertThat(verdicts(Protocol.of(() -> new Few(1)))).contains("PROVED for all n with: coordinators = 1 one");
        assertThat(verdicts(Protocol.of(() -> new Few(2))))
                .contains("REFUTED n=2 one", "PROVED for all n with: coordinators = 2 two");
        assertThat(verdicts(Protocol.of(() -> new Few(3))))
                .contains("REFUTED n=3 two", "PROVED for all n with: coordinators = 3 three");
    }

    @Tag("medium")
    @Test
    void how_many_values_are_decided_can_be_a_parameter() {
        assertThat(verdicts(Protocol.of(() -> new Bounded(2))))
                .contains("PROVED for all n with: k is positive k", "REFUTED n=1 fewer");
    }
}
