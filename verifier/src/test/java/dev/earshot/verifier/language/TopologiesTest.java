package dev.earshot.verifier.language;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundPredicate;
import dev.earshot.specs.Spec;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.heardof.Topology;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.sampling.Sampler;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.explore.Explorer;
import dev.earshot.verifier.explore.answer.Exploration;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class TopologiesTest {
    /** Takes true from whoever says it, and names no process. */
    static final class Spread extends DecidingProcess<Boolean, Boolean> {
        boolean x;

        @Override
        protected void init(Boolean input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Tell());
        }

        final class Tell extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {
                out.broadcast(x);
            }

            @Override
            public void update(Mailbox<Boolean> in) {
                x = in.exists(said -> said);
            }
        }
    }

    @Tag("medium")
    @Test
    void on_a_ring_a_value_moves_by_one_place() {
        Verdicts.areAsNamed(
                Protocol.of(Spread::new, (Spec<Spread> spec) -> {
                    spec.assume(Topology.oneWayRing());
                    spec.assume(Topology.withinRing());
                    spec.step("it comes from the left", (g, next) -> g.forAll(p -> !g.at(p.left()).x || next.at(p).x));
                    spec.step(
                            "it comes from nearby",
                            (g, next) -> g.forAll(p -> !next.at(p).x || p.x || g.at(p.left()).x || g.at(p.right()).x));
                    spec.step(
                            "false: it comes from the right",
                            (g, next) -> g.forAll(p -> !g.at(p.right()).x || next.at(p).x));
                }),
                4);
    }

    @Tag("medium")
    @Test
    void in_a_star_a_value_goes_through_the_coordinator() {
        Verdicts.areAsNamed(
                Protocol.of(Spread::new, (Spec<Spread> spec) -> {
                    spec.assume(Topology.star(p -> p.rotating(p.phase())));
                    spec.assume(Topology.withinStar(p -> p.rotating(p.phase())));
                    spec.step(
                            "the centre learns", (g, next) -> g.forAll(p -> !p.x || next.at(p.rotating(p.phase())).x));
                    spec.step(
                            "others learn of the centre",
                            (g, next) -> g.forAll(p -> p.id() == p.rotating(p.phase())
                                    || next.at(p).x == (p.x || g.at(p.rotating(p.phase())).x)));
                    spec.step("false: all learn", (g, next) -> g.none(p -> p.x) || next.forAll(p -> p.x));
                }),
                3);
    }

    @Test
    void processes_on_a_ring_are_not_renamed_though_no_other_code_names_them() {
        Protocol<Spread> ring = Protocol.of(Spread::new, spec -> {
            spec.assume(Topology.withinOneWayRing());
            // true where the two are neighbours
            spec.step("two tell one more at most", (g, next) -> g.count(p -> p.x) != 2 || next.count(p -> p.x) <= 3);
        });

        assertThat(Explorer.explore(ring, ExplorationOptions.of(4))).isInstanceOf(Exploration.Refuted.class);
        assertThat(Sampler.of(ring, 4).runs(200).sample().failure()).isPresent();
    }

    private static String together(int least, RoundPredicate<Spread> one, RoundPredicate<Spread> other) {
        Protocol<Spread> both = Protocol.of(Spread::new, (Spec<Spread> spec) -> {
            spec.constrain("large", p -> p.n() >= least);
            spec.assume(one);
            spec.assume(other);
        });
        return ToyBudget.verifier(20).verify(both).claims().get(0).verdict().strength();
    }

    @Tag("medium")
    @Test
    void networks_that_contradict_each_other_in_every_group_allowed_are_vacuous() {
        assertThat(List.of(
                        together(3, Topology.ring(), Topology.withinStar(p -> p.rotating(0))),
                        together(3, Topology.ring(), Topology.withinOneWayRing()),
                        together(4, Topology.star(p -> p.rotating(0)), Topology.withinRing()),
                        together(3, PerRound.complete(), Topology.withinStar(p -> p.rotating(0)))))
                .containsOnly("VACUOUS");
    }

    @Tag("medium")
    @Test
    void networks_that_agree_among_two_are_not_vacuous() {
        assertThat(together(2, Topology.ring(), Topology.withinOneWayRing())).isEqualTo("UNKNOWN");
    }
}
