package dev.earshot.verifier.explore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.StateClaim;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.explore.ReferenceExplorer.Keeps;
import dev.earshot.verifier.explore.answer.Exploration;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class SeveralCoordinatorsTest {
    /** The second coordinator adopts the value of the first. */
    abstract static class Handover extends DecidingProcess<Boolean, Boolean> {
        boolean x;
        boolean gave;
        boolean took;
        boolean tookBefore;

        abstract Pid giver();

        abstract Pid taker();

        @Override
        protected void init(Boolean input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Give(), new Take());
        }

        final class Give extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {}

            @Override
            public void update(Mailbox<Boolean> in) {
                gave = id() == giver();
                tookBefore = took;
                took = false;
            }
        }

        final class Take extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {
                out.send(taker(), x);
            }

            @Override
            public void update(Mailbox<Boolean> in) {
                took = id() == taker();
                x = in.has(giver()) ? in.from(giver()) : x;
            }
        }
    }

    static final class TwoForAll extends Handover {
        @Override
        Pid giver() {
            return rotating(0);
        }

        @Override
        Pid taker() {
            return rotating(1);
        }
    }

    static final class ToTheNext extends Handover {
        @Override
        Pid giver() {
            return rotating(phase());
        }

        @Override
        Pid taker() {
            return rotating(phase() + 1);
        }
    }

    static final class TwoOfItsOwn extends Handover {
        @Override
        Pid giver() {
            return rotating(2 * phase());
        }

        @Override
        Pid taker() {
            return rotating(2 * phase() + 1);
        }
    }

    static final class FromTheFirst extends Handover {
        @Override
        Pid giver() {
            return rotating(0);
        }

        @Override
        Pid taker() {
            return rotating(phase() + 1);
        }
    }

    static final class BackAndForth extends Handover {
        @Override
        Pid giver() {
            return rotating(phase() % 2);
        }

        @Override
        Pid taker() {
            return rotating(2);
        }
    }

    private static <P extends Handover> Protocol<P> claiming(Supplier<P> processes) {
        return Protocol.of(processes, (Spec<P> spec) -> {
            spec.property("one gives", g -> g.count(p -> p.gave) < 2);
            spec.property("the two differ", g -> g.none(p -> p.gave && p.took));
            spec.property("they are the same at once", g -> g.forAll(p -> p.giver() == p.taker()));
            spec.property("who took gives", g -> g.forAll(p -> !p.tookBefore || p.gave));
            spec.property("who took takes next", g -> g.forAll(p -> !p.took || p.id() == p.taker()));
            spec.step(
                    "the giver stays",
                    (before, after) ->
                            before.forAll(p -> p.giver() == after.at(p).giver()));
            spec.step(
                    "the taker stays",
                    (before, after) ->
                            before.forAll(p -> p.taker() == after.at(p).taker()));
        });
    }

    static Stream<Arguments> handovers() {
        return Stream.of(
                Arguments.of(claiming(TwoForAll::new), 3, 2, 2),
                Arguments.of(claiming(TwoForAll::new), 2, 4, 2),
                Arguments.of(claiming(ToTheNext::new), 2, 4, 4),
                Arguments.of(claiming(TwoOfItsOwn::new), 2, 4, 6),
                Arguments.of(claiming(FromTheFirst::new), 2, 4, 4),
                Arguments.of(claiming(BackAndForth::new), 2, 6, 3));
    }

    /** The reference explores each list of coordinators by itself. */
    @Tag("medium")
    @ParameterizedTest
    @MethodSource("handovers")
    void states_and_verdicts_are_those_of_all_lists_of_coordinators(
            Protocol<?> protocol, int n, int rounds, int numbers) {
        ExplorationOptions options = ExplorationOptions.of(n).withRounds(rounds);
        Map<String, Integer> depths = new TreeMap<>();
        Set<String> states = new TreeSet<>();
        for (int code = 0; code < Math.pow(n, numbers); code++) {
            int list = code;
            ReferenceExplorer<?> twin = ReferenceExplorer.explore(
                    protocol, options, Set.of(Keeps.ROUND_NUMBER), k -> Pid.of(list / (int) Math.pow(n, k) % n));
            twin.depths().forEach((claim, depth) -> depths.merge(claim, depth, Math::min));
            twin.states().forEach(state -> states.add(state.locals().toString().replace("Optional.empty", "-")));
        }

        Exploration.Refuted found = (Exploration.Refuted) Explorer.explore(protocol, options);

        assertThat(found.counterexamples().stream()
                        .collect(Collectors.toMap(
                                it -> it.claim(),
                                it -> it.trace().schedule().rounds().size())))
                .isEqualTo(depths);
        assertThat(Explorer.graph(protocol, options, 10_000).orElseThrow().nodes().stream()
                        .map(node -> node.values().toString())
                        .collect(Collectors.toSet()))
                .isEqualTo(states);
    }

    @Test
    void rounds_are_bounded_only_where_the_numbers_need_it() {
        ExplorationOptions options = ExplorationOptions.of(3).withClaims("one gives");

        assertThat(Explorer.explore(claiming(TwoForAll::new), options)).isInstanceOf(Exploration.Holds.class);
        assertThat(Explorer.explore(claiming(ToTheNext::new), options.withClaims("who took gives")))
                .isInstanceOf(Exploration.Holds.class);
        assertThat(Explorer.explore(claiming(TwoOfItsOwn::new), options)).isInstanceOf(Exploration.NotRefuted.class);
    }

    @Test
    void what_cannot_be_chosen_in_every_way_is_refused_with_the_option() {
        Protocol<TwoForAll> many = Protocol.of(
                TwoForAll::new,
                spec -> spec.property(
                        "all are there",
                        g -> g.forAll(p -> {
                            for (int k = 0; k < 9; k++) {
                                p.rotating(k);
                            }
                            return true;
                        })));

        assertThatThrownBy(() -> Explorer.explore(many, ExplorationOptions.of(3)))
                .hasMessage(
                        "the coordinators with the numbers [0, 1, 2, 3, 4, 5, 6, 7] matter at one time, and among 3 there are more than 4096 choices of them; explore fewer rounds, or let the coordinators take turns with --turns");
        assertThatThrownBy(() -> Explorer.induct(claiming(TwoForAll::new), ExplorationOptions.of(2)))
                .hasMessage(
                        "TwoForAll asks for several coordinators at one time, and invariants are checked from every state for one only; let the coordinators take turns with --turns, or verify it");
    }

    /** Knows neither phases nor coordinators. */
    static final class Listening extends DecidingProcess<Boolean, Boolean> {
        boolean hasHeard;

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
                hasHeard |= !in.isEmpty();
            }
        }
    }

    static Stream<StateClaim<Listening>> onlyCoordinatorsHear() {
        return Stream.of(
                g -> g.forAll(p -> p.id() == p.rotating(g.phase()) || g.heardCount(p) == 0),
                g -> g.forAll(p -> p.id() == p.rotating(g.phase() + 1) || g.heardCount(p) == 0),
                g -> g.forAll(p -> p.id() == p.rotating(g.phase())
                        || p.id() == p.rotating(g.phase() + 1)
                        || g.heardCount(p) == 0));
    }

    @ParameterizedTest
    @MethodSource("onlyCoordinatorsHear")
    void coordinators_change_though_only_an_assumption_asks_for_the_phase(StateClaim<Listening> assumed) {
        Protocol<Listening> protocol = Protocol.of(Listening::new, spec -> {
            spec.assume("only coordinators hear", assumed);
            spec.property("one never hears", g -> g.exists(p -> !p.hasHeard));
        });

        assertThat(Explorer.explore(protocol, ExplorationOptions.of(3))).isInstanceOf(Exploration.Refuted.class);
    }

    @Test
    void a_constant_coordinator_in_what_is_given_does_not_fix_those_of_the_phases() {
        Protocol<Listening> protocol = Protocol.of(Listening::new, spec -> {
            spec.given("there is a first", g -> g.exists(p -> p.id() == p.rotating(0)));
            spec.assume("one hears", g -> g.forAll(p -> p.id() == p.rotating(g.phase()) || g.heardCount(p) == 0));
            spec.property("one never hears", g -> g.exists(p -> !p.hasHeard));
        });

        assertThat(Explorer.explore(protocol, ExplorationOptions.of(2))).isInstanceOf(Exploration.Refuted.class);
        assertThat(Explorer.explore(
                        protocol,
                        ExplorationOptions.of(2).withCoordination(ExplorationOptions.Coordination.TAKING_TURNS)))
                .isInstanceOf(Exploration.Refuted.class);
    }

    static final class Named extends DecidingProcess<Boolean, Boolean> {
        boolean hasHeard;
        Pid name;

        @Override
        protected void init(Boolean input) {
            name = id();
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Hear());
        }

        final class Hear extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {
                out.broadcast(true);
            }

            @Override
            public void update(Mailbox<Boolean> in) {
                hasHeard |= !in.isEmpty();
            }
        }
    }

    @Test
    void a_claim_may_first_ask_for_a_coordinator_while_its_counterexample_is_searched() {
        Protocol<Named> protocol = Protocol.of(
                Named::new,
                spec -> spec.property(
                        "none or two",
                        g -> g.count(p -> p.hasHeard) == 0
                                || g.count(p -> p.hasHeard) == 2 && g.exists(p -> p.id() == p.rotating(0))));

        assertThat(Explorer.explore(protocol, ExplorationOptions.of(3))).isInstanceOf(Exploration.Refuted.class);
    }

    static final class LedBySecond extends DecidingProcess<Boolean, Boolean> {
        boolean hasHeard;
        boolean isSecond;

        @Override
        protected void init(Boolean input) {
            isSecond = rotating(0) == inTurn(1);
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Hear());
        }

        final class Hear extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {
                out.broadcast(true);
            }

            @Override
            public void update(Mailbox<Boolean> in) {
                hasHeard |= !in.isEmpty();
            }
        }
    }

    @Test
    void an_init_that_depends_on_who_coordinates_is_not_symmetric() {
        Protocol<LedBySecond> protocol = Protocol.of(
                LedBySecond::new, spec -> spec.property("never", g -> g.none(p -> p.isSecond && p.hasHeard)));

        assertThat(Explorer.explore(protocol, ExplorationOptions.of(3))).isInstanceOf(Exploration.Refuted.class);
    }

    static final class Waiting extends DecidingProcess<Boolean, Boolean> {
        boolean isSecond;

        @Override
        protected void init(Boolean input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Hear());
        }

        final class Hear extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {
                out.broadcast(true);
            }

            @Override
            public void update(Mailbox<Boolean> in) {
                if (phase() == 0) {
                    isSecond = id() == rotating(phase() + 1);
                }
            }

            @Override
            public boolean enough(Mailbox<Boolean> in) {
                if (phase() > 0 && isSecond && id() != rotating(phase())) {
                    throw new IllegalStateException("another coordinates");
                }
                return true;
            }
        }
    }

    @Test
    void coordinators_change_though_only_enough_asks_for_later_ones() {
        assertThatThrownBy(() -> Explorer.explore(Protocol.of(Waiting::new), ExplorationOptions.of(2)))
                .isInstanceOf(ProtocolException.class)
                .hasMessageContaining("another coordinates");
    }

    static final class Remembering extends RoundProcess<Boolean, Boolean> {
        boolean hasBegun;
        boolean wasFirst;

        @Override
        protected void init(Boolean input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Hear());
        }

        @Override
        protected Optional<Boolean> output() {
            // the loop hides this code from the reader
            int sum = 0;
            for (int i = 0; i < n(); i++) {
                sum += 1 / (wasFirst && id() != rotating(0) ? 0 : 1);
            }
            return Optional.of(sum > 0);
        }

        final class Hear extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {
                out.broadcast(true);
            }

            @Override
            public void update(Mailbox<Boolean> in) {
                wasFirst |= !hasBegun && !in.isEmpty();
                hasBegun = true;
            }
        }
    }

    @Test
    void a_constant_coordinator_in_the_output_stays_while_those_of_the_phases_change() {
        Protocol<Remembering> protocol = Protocol.of(
                Remembering::new,
                spec -> spec.assume(
                        "one hears", g -> g.forAll(p -> p.id() == p.rotating(g.phase()) || g.heardCount(p) == 0)));

        assertThat(Explorer.explore(protocol, ExplorationOptions.of(2))).isInstanceOf(Exploration.NotRefuted.class);
    }

    @Test
    void a_constant_coordinator_stays_where_only_the_order_of_phases_is_kept() {
        Protocol<Listening> protocol = Protocol.of(Listening::new, spec -> {
            spec.assume(
                    "one hears, later",
                    g -> g.forAll(p -> g.phase() > 0 && p.id() == p.rotating(1) || g.heardCount(p) == 0));
            spec.property("one never hears", g -> g.exists(p -> !p.hasHeard));
        });

        assertThat(Explorer.explore(protocol, ExplorationOptions.of(2))).isInstanceOf(Exploration.Holds.class);
    }

    @Test
    void phases_keep_their_numbers_if_a_later_coordinator_is_given() {
        Protocol<Listening> protocol = Protocol.of(Listening::new, spec -> {
            spec.given("one stays", g -> g.forAll(p -> p.rotating(1) == p.rotating(2)));
            spec.assume(
                    "one hears, later",
                    g -> g.forAll(p -> g.phase() > 0 && p.id() == p.rotating(g.phase()) || g.heardCount(p) == 0));
            spec.property("one never hears", g -> g.exists(p -> !p.hasHeard));
        });

        assertThat(Explorer.explore(protocol, ExplorationOptions.of(2))
                        .summary()
                        .claims()
                        .get(0)
                        .rounds())
                .hasValue(4);
    }

    static final class Stamping extends DecidingProcess<Boolean, Boolean> {
        boolean x;
        int ts;

        @Override
        protected void init(Boolean input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Stamp());
        }

        final class Stamp extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {
                out.broadcast(x);
            }

            @Override
            public void update(Mailbox<Boolean> in) {
                ts = in.isMajority() ? phase() + 1 : ts;
            }

            @Override
            public boolean enough(Mailbox<Boolean> in) {
                return in.has(rotating(phase()));
            }
        }
    }

    @Test
    void coordinators_that_are_only_waited_for_are_not_kept_beyond_their_phase() {
        assertThat(Explorer.explore(
                                Protocol.of(Stamping::new),
                                ExplorationOptions.of(2).withRounds(4))
                        .summary()
                        .notes())
                .anyMatch(note -> note.startsWith("every choice of coordinator"))
                .noneMatch(note -> note.contains("several coordinators"));
    }

    @Test
    void a_run_without_rounds_names_its_coordinator() {
        Protocol<TwoForAll> protocol = Protocol.of(
                TwoForAll::new,
                spec -> spec.property("the taker knows", g -> g.forAll(p -> !p.x || g.at(p.taker()).x)));

        assertThat(Explorer.explore(protocol, ExplorationOptions.of(2).withRounds(0)))
                .isInstanceOf(Exploration.Refuted.class);
    }

    @Test
    void an_invariant_with_a_number_that_is_refused_is_not_taken_for_false() {
        Protocol<Listening> protocol = Protocol.of(
                Listening::new,
                spec -> spec.invariant("one came before", g -> g.exists(p -> p.id() == p.rotating(-1))));

        assertThatThrownBy(() -> Explorer.induct(protocol, ExplorationOptions.of(2)))
                .hasMessageStartingWith("rotating(-1): ");
    }
}
