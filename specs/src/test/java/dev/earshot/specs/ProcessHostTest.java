package dev.earshot.specs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.specs.Mailbox.Incoming;
import dev.earshot.specs.Outbox.Outgoing;
import dev.earshot.specs.ProcessHost.Coins;
import dev.earshot.specs.ProcessHost.Coordinators;
import dev.earshot.specs.ProcessHost.Limits;
import dev.earshot.specs.toy.ToyBenOr;
import dev.earshot.specs.toy.ToyLastVoting;
import java.util.List;
import java.util.Optional;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

class ProcessHostTest {
    private static <P extends RoundProcess<?, ?>> ProcessHost<P> bound(P process) {
        return ProcessHost.bind(process, 3, Pid.of(1), Coordinators.rotating(3), Coins.none());
    }

    @Test
    void a_process_knows_its_place_and_moves_through_its_phases() {
        ProcessHost<ToyLastVoting<Integer>> host = bound(new ToyLastVoting<>());
        host.init(5);
        Incoming<Object> nothing = new Incoming<>(3);

        assertThat(host.process().n()).isEqualTo(3);
        assertThat(host.process().id()).isSameAs(Pid.of(1));
        assertThat(host.roundsPerPhase()).isEqualTo(4);
        for (int r = 0; r < 9; r++) {
            assertThat(host.round()).isEqualTo(r);
            assertThat(host.process().round()).isEqualTo(r);
            assertThat(host.process().phase()).isEqualTo(r / 4);
            assertThat(host.process().coord()).isSameAs(Pid.of(r / 4 % 3));
            assertThat(host.current()).isSameAs(host.roundAt(r % 4));
            host.update(nothing.mailbox());
        }
        host.moveTo(6);
        assertThat(host.process().round()).isEqualTo(6);
        assertThat(host.process().phase()).isEqualTo(1);
        assertThat(host.current()).isSameAs(host.roundAt(2));
        assertThat(host.output()).isEqualTo(Optional.empty());
    }

    /** Has more rounds in a phase than the host has branches. Each round sends, awaits and notes its own place. */
    static final class SixRounds extends RoundProcess<Void, Void> {
        int updated = -1;

        @Override
        protected void init(Void input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new At(0) {}, new At(1) {}, new At(2) {}, new At(3) {}, new At(4) {}, new At(5) {});
        }

        @Override
        protected Optional<Void> output() {
            return Optional.empty();
        }

        class At extends Round<Integer> {
            private final int place;

            At(int place) {
                this.place = place;
            }

            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(place);
            }

            @Override
            public boolean enough(Mailbox<Integer> in) {
                return in.countOf(place) > 0;
            }

            @Override
            public void update(Mailbox<Integer> in) {
                updated = place;
            }
        }
    }

    @Test
    void each_place_in_a_phase_runs_the_code_of_its_own_round() {
        ProcessHost<SixRounds> host = bound(new SixRounds());
        for (int round = 0; round < 13; round++) {
            Outgoing<Object> out = new Outgoing<>(3);
            Incoming<Object> in = new Incoming<>(3);

            host.send(out);
            assertThat(out.to(0)).isEqualTo(round % 6);
            assertThat(host.enough(in.mailbox())).isFalse();
            in.put(0, round % 6);
            assertThat(host.enough(in.mailbox())).isTrue();
            host.update(in.mailbox());
            assertThat(host.process().updated).isEqualTo(round % 6);
        }
    }

    @Test
    void an_unbound_process_does_not_know_its_place() {
        assertThatThrownBy(() -> new ToyLastVoting<Integer>().n())
                .isInstanceOf(ProtocolException.class)
                .hasMessage(
                        "dev.earshot.specs.toy.ToyLastVoting: n(), id(), round(), phase(), rotating() and coin() are"
                                + " known from init() on, not in a constructor, a field initialiser or rounds(); move the code into"
                                + " init(), send() or update()");
    }

    @Test
    void a_place_is_within_the_group() {
        assertThatThrownBy(() -> ProcessHost.bind(new ToyBenOr(), 3, Pid.of(3), Coordinators.rotating(3), Coins.none()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("p3 in a group of 3; n >= 1 and processes are p0..p(n-1)");
    }

    @Test
    void no_run_gets_to_the_round_of_the_limit() {
        ProcessHost<ToyBenOr> host = bound(new ToyBenOr());
        host.moveTo(Limits.ROUNDS - 2);

        host.update(new Incoming<>(3).mailbox());

        assertThatThrownBy(() -> host.update(new Incoming<>(3).mailbox()))
                .isInstanceOf(ProtocolException.class)
                .hasMessageContaining("would begin round 1073741824;");
        assertThat(host.round()).isEqualTo(Limits.ROUNDS - 1);
    }

    @Test
    void groups_and_runs_have_a_limit_below_which_arithmetic_is_exact() {
        ProcessHost<ToyBenOr> host = bound(new ToyBenOr());
        host.moveTo(Limits.ROUNDS);

        assertThatThrownBy(() -> host.update(new Incoming<>(3).mailbox()))
                .isInstanceOf(ProtocolException.class)
                .hasMessage(
                        "dev.earshot.specs.toy.ToyBenOr would begin round 1073741825;"
                                + " round numbers must stay below 1073741824, to rule out integer overflow: start another instance");
        assertThatThrownBy(() -> ProcessHost.bind(
                        new ToyBenOr(), Limits.PROCESSES + 1, Pid.of(0), Coordinators.rotating(3), Coins.none()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage(
                        "a group of 16777217 processes is too large; the limit is 16777216, to rule out integer overflow");
    }

    @Test
    void a_run_without_coins_says_so() {
        ProcessHost<ToyBenOr> host = bound(new ToyBenOr());
        host.init(true);
        Incoming<Object> nothing = new Incoming<>(3);
        host.update(nothing.mailbox());

        assertThatThrownBy(() -> host.update(nothing.mailbox()))
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("p1 tossed a coin in round 1, but this run was given no coins");
    }

    /** A process with rounds of choice. */
    private static final class Odd extends RoundProcess<Integer, Boolean> {
        private final List<Round<?>> rounds;
        private boolean tossed;

        Odd(List<Round<?>> rounds) {
            this.rounds = rounds;
        }

        @Override
        protected void init(Integer input) {
            tossed = coin();
        }

        @Override
        protected List<Round<?>> rounds() {
            return rounds == null ? List.of(new Tossing()) : rounds;
        }

        @Override
        protected Optional<Boolean> output() {
            return Optional.of(coin());
        }

        final class Tossing extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {
                out.broadcast(coin());
            }

            @Override
            public void update(Mailbox<Boolean> in) {
                tossed = coin();
            }

            @Override
            public boolean enough(Mailbox<Boolean> in) {
                return coin();
            }
        }
    }

    private static final class Idle extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {}

        @Override
        public void update(Mailbox<Integer> in) {}
    }

    @Test
    void coins_are_for_init_and_updates() {
        ProcessHost<Odd> host = ProcessHost.bind(
                new Odd(null),
                2,
                Pid.of(0),
                Coordinators.rotating(2),
                (process, round) -> round != ProcessHost.Coins.INIT);
        host.init(1);
        assertThat(host.process().tossed).isFalse();
        List<ThrowingCallable> elsewhere = List.of(
                () -> host.send(new Outgoing<>(2)),
                () -> host.enough(new Incoming<>(2).mailbox()),
                host::output,
                () -> host.process().coin());

        for (ThrowingCallable each : elsewhere) {
            assertThatThrownBy(each)
                    .isInstanceOf(ProtocolException.class)
                    .hasMessage(
                            "dev.earshot.specs.ProcessHostTest$Odd: coin() outside init() and update(), before or in round 1;"
                                    + " toss it in update() and keep the outcome in a field");
        }
        host.update(new Incoming<>(2).mailbox());
        assertThat(host.process().tossed).isTrue();
    }

    @Test
    void a_phase_has_a_round_and_may_repeat_it() {
        assertThatThrownBy(() -> bound(new Odd(List.of())))
                .isInstanceOf(ProtocolException.class)
                .hasMessage(
                        "dev.earshot.specs.ProcessHostTest$Odd.rounds() returns no round; a phase needs at least one");
        assertThat(bound(new Odd(List.of(new Idle(), new Idle()))).roundsPerPhase())
                .isEqualTo(2);
    }

    @Test
    void enough_is_all_unless_overridden() {
        Incoming<Integer> slots = new Incoming<>(2);
        slots.put(0, 1);
        assertThat(new Idle().enough(slots.mailbox())).isFalse();
        slots.put(1, 1);
        assertThat(new Idle().enough(slots.mailbox())).isTrue();
    }

    @Test
    void coordinators_take_turns() {
        Coordinators turns = Coordinators.rotating(3);
        assertThat(List.of(turns.of(0), turns.of(2), turns.of(4), turns.of(-1)))
                .containsExactly(Pid.of(0), Pid.of(2), Pid.of(1), Pid.of(2));
    }
}
