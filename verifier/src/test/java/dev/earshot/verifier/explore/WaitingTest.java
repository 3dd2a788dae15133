package dev.earshot.verifier.explore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.explore.answer.Exploration;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What processes say of waiting is asked by engines only, and must not fail there. */
class WaitingTest {
    /** Sends if its input is 0, or always; has heard enough when it has heard 0. */
    static final class Least extends RoundProcess<Integer, Integer> {
        private final boolean always;
        private final boolean writes;
        int x;
        int asked;

        Least(boolean always, boolean writes) {
            this.always = always;
            this.writes = writes;
        }

        @Override
        protected void init(Integer input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Exchange());
        }

        @Override
        protected Optional<Integer> output() {
            return Optional.empty();
        }

        final class Exchange extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                if (always || x == 0) {
                    out.broadcast(x);
                }
            }

            @Override
            public boolean enough(Mailbox<Integer> in) {
                if (writes) {
                    asked = 1;
                }
                return in.min() == 0;
            }

            @Override
            public void update(Mailbox<Integer> in) {
                x = in.exists(m -> m == 0) ? 0 : x;
            }
        }
    }

    private static Exploration explored(boolean always, boolean writes) {
        return Explorer.explore(
                Protocol.of(
                        () -> new Least(always, writes), spec -> spec.property("true", g -> g.forAll(p -> p.x >= 0))),
                ExplorationOptions.of(2));
    }

    @Test
    void a_process_that_fails_when_it_is_asked_whether_it_has_heard_enough_is_refused() {
        assertThat(explored(true, false)).isInstanceOf(Exploration.Holds.class);
        assertThatThrownBy(() -> explored(false, false))
                .isInstanceOf(ProtocolException.class)
                .hasMessageStartingWith("Least.Exchange.enough threw NoSuchElementException: min() of an empty mailbox")
                .hasMessageEndingWith(
                        "where 0 of 0 messages had arrived; enough() must accept any subset of the messages");
    }

    @Test
    void a_process_that_changes_when_it_is_asked_is_refused() {
        assertThatThrownBy(() -> explored(true, true))
                .isInstanceOf(ProtocolException.class)
                .hasMessage("Least.Exchange.enough changed the state; enough() reads the state, only"
                        + " update changes it");
    }

    /** Has heard enough when it has heard all, if what is asked then does not fail. */
    static final class Asked extends RoundProcess<Integer, Integer> {
        private final Question question;
        int x;

        Asked(Question question) {
            this.question = question;
        }

        @Override
        protected void init(Integer input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Exchange());
        }

        @Override
        protected Optional<Integer> output() {
            return Optional.empty();
        }

        final class Exchange extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(x);
            }

            @Override
            public boolean enough(Mailbox<Integer> in) {
                boolean fails = switch (question) {
                    case WHO_IT_IS -> id().index() == 1;
                    case WHO_IS_FIRST -> in.isComplete() && in.any() > in.min();
                    case WHICH_PHASE -> phase() == 2;
                };
                if (fails) {
                    throw new IllegalStateException("asked " + question);
                }
                return in.isComplete();
            }

            @Override
            public void update(Mailbox<Integer> in) {
                x = in.exists(m -> m == 0) ? 0 : x;
            }
        }
    }

    /** What only waiting depends on. */
    enum Question {
        WHO_IT_IS,
        WHO_IS_FIRST,
        WHICH_PHASE
    }

    @ParameterizedTest
    @EnumSource
    void waiting_that_fails_by_what_updates_do_not_ask_is_refused(Question question) {
        Protocol<Asked> protocol =
                Protocol.of(() -> new Asked(question), spec -> spec.property("true", g -> g.forAll(p -> p.x >= 0)));

        assertThatThrownBy(() -> Explorer.explore(protocol, ExplorationOptions.of(2)))
                .isInstanceOf(ProtocolException.class)
                .hasMessageStartingWith("Asked.Exchange.enough threw IllegalStateException: asked " + question);
    }

    /** One process sends, and the others look at its message alone. */
    static final class Star extends RoundProcess<Integer, Integer> {
        int x;

        @Override
        protected void init(Integer input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Announce());
        }

        @Override
        protected Optional<Integer> output() {
            return Optional.empty();
        }

        final class Announce extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                if (id().index() == 0) {
                    out.broadcast(x);
                }
            }

            @Override
            public boolean enough(Mailbox<Integer> in) {
                return !in.isEmpty() && in.from(Pid.of(0)) >= 0;
            }

            @Override
            public void update(Mailbox<Integer> in) {}
        }
    }

    @Test
    void a_process_is_asked_under_other_names_only_where_these_do_not_matter() {
        Protocol<Star> protocol = Protocol.of(Star::new, spec -> spec.property("true", g -> g.forAll(p -> p.x >= 0)));

        assertThat(Explorer.explore(protocol, ExplorationOptions.of(3))).isInstanceOf(Exploration.Holds.class);
    }

    /** Its updates do not tell values apart, and what it says of waiting does. */
    static final class Superstitious<V> extends RoundProcess<V, V> {
        V x;

        @Override
        protected void init(V input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Exchange());
        }

        @Override
        protected Optional<V> output() {
            return Optional.empty();
        }

        final class Exchange extends Round<V> {
            @Override
            public void send(Outbox<V> out) {
                out.broadcast(x);
            }

            @Override
            public boolean enough(Mailbox<V> in) {
                if (in.isComplete() && in.forAll(m -> m.equals(1))) {
                    throw new IllegalStateException("nothing but 1");
                }
                return in.isComplete();
            }

            @Override
            public void update(Mailbox<V> in) {}
        }
    }

    @Test
    void a_process_is_asked_with_all_values_where_updates_do_not_tell_them_apart() {
        Protocol<Superstitious<Integer>> protocol =
                Protocol.of(Superstitious::new, spec -> spec.property("true", g -> g.forAll(p -> p.x.equals(p.x))));

        assertThatThrownBy(() -> Explorer.explore(protocol, ExplorationOptions.of(2)))
                .isInstanceOf(ProtocolException.class)
                .hasMessageStartingWith("Superstitious.Exchange.enough threw IllegalStateException: nothing but 1");
    }
}
