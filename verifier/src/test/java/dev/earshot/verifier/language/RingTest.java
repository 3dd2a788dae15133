package dev.earshot.verifier.language;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.explore.Explorer;
import dev.earshot.verifier.explore.answer.Exploration;
import dev.earshot.verifier.explore.answer.Induction;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class RingTest {
    @Tag("medium")
    @Test
    void a_proof_knows_the_ring_and_no_more() {
        Verdicts.areAsNamed(
                Protocol.of(Echo::new, (Spec<Echo> spec) -> {
                    spec.property(
                            "left undoes right",
                            g -> g.forAll(p -> g.at(p.right()).left() == p.id()));
                    spec.property(
                            "the last closes the ring",
                            g -> g.forAll(p -> p.position() < g.n() - 1 || p.right() == p.inTurn(0)));
                    spec.property(
                            "turns change",
                            g -> g.n() == 1 || g.forAll(p -> p.inTurn(g.phase()) != p.inTurn(g.phase() + 1)));
                    spec.property("false: neighbours differ", g -> g.forAll(p -> p.left() != p.right()));
                    spec.property(
                            "false: right is further",
                            g -> g.forAll(p -> g.at(p.right()).position() > p.position()));
                    spec.property("false: the first has the least", g -> g.forAll(p -> p.x || !g.at(p.inTurn(0)).x));
                }),
                2);
    }

    static final class Still<V> extends DecidingProcess<V, V> {
        V x;
        int at;
        boolean last;

        @Override
        protected void init(V input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Rest());
        }

        final class Rest extends Round<V> {
            @Override
            public void send(Outbox<V> out) {}

            @Override
            public void update(Mailbox<V> in) {
                last = at == 3;
                at = n() + 1;
            }
        }
    }

    private static Protocol<Still<Integer>> still(Specification<Still<Integer>> claims) {
        return Protocol.of(() -> new Still<Integer>(), claims);
    }

    @Test
    void a_claim_that_names_a_position_and_a_value_is_asked_of_every_state() {
        Protocol<?> both =
                still(spec -> spec.property("not 101", g -> !g.forAll(p -> p.x.equals(p.position() == 1 ? 0 : 1))));

        assertThat(Explorer.explore(both, ExplorationOptions.of(3))).isInstanceOf(Exploration.Refuted.class);
    }

    @Test
    void a_counterexample_starts_as_it_is_given_of_positions() {
        Protocol<?> token = still(spec -> {
            spec.given("p0 has it", g -> g.forAll(p -> p.x.equals(p.position() == 0 ? 1 : 0)));
            spec.property("nothing happens", g -> g.none(p -> p.at > 0));
        });

        Exploration.Refuted found = (Exploration.Refuted) Explorer.explore(token, ExplorationOptions.of(3));

        assertThat(found.counterexamples().get(0).trace().schedule().inputs()).isEqualTo(List.of(1, 0, 0));
    }

    @Test
    void invariants_are_not_called_kept_where_a_round_leaves_the_values_tried() {
        Induction found = Explorer.induct(
                still(spec -> spec.invariant("never", g -> g.none(p -> p.last))), ExplorationOptions.of(2));

        assertThat(((Induction.Exhausted) found).why())
                .startsWith("nothing broken was found, but a round leads to at=3, from which no round was tried");
    }

    @Tag("medium")
    @Test
    void an_overflow_that_depends_on_a_neighbour_is_left_open() {
        Protocol<?> ring = still(spec -> spec.property("small", g -> g.forAll(p -> g.at(p.left()).at + 1 > 0)));

        assertThat(new Verifier(ToyBudget.options(20).quickly(), Progress.none(), Reader.create())
                        .verify(ring)
                        .exitCode())
                .isEqualTo(2);
    }
}
