package dev.earshot.verifier.language;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.heardof.ValueFaults;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.explore.Explorer;
import dev.earshot.verifier.explore.answer.Exploration;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Types whose values are others than they seem to be. */
class OpenTypesTest {
    /** Tells what it began with, and notes whether it hears that something is odd. */
    abstract static class Telling<I> extends RoundProcess<I, Integer> {
        boolean odd;

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Tell());
        }

        @Override
        protected Optional<Integer> output() {
            return Optional.empty();
        }

        final class Tell extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {
                out.broadcast(odd);
            }

            @Override
            public void update(Mailbox<Boolean> in) {
                odd = odd || in.exists(each -> each);
            }
        }
    }

    sealed interface Command<T> permits Change {}

    sealed interface Change<T> extends Command<T> permits Swap {}

    record Swap<T extends Comparable<T>>(T from, T to) implements Change<T> {}

    /** Two decimals can be equal in order and different. */
    static final class Swapping extends Telling<Command<BigDecimal>> {
        @Override
        protected void init(Command<BigDecimal> input) {
            odd = input instanceof Swap<?> swap && isOdd(swap);
        }

        private static <T extends Comparable<T>> boolean isOdd(Swap<T> swap) {
            return swap.from() != null
                    && swap.to() != null
                    && swap.from().compareTo(swap.to()) == 0
                    && !Objects.equals(swap.from(), swap.to());
        }
    }

    sealed interface Chain permits End, Link {}

    record End() implements Chain {}

    record Link(boolean head, Chain tail) implements Chain {}

    static final class Chained extends Telling<Boolean> {
        Chain chain;

        @Override
        protected void init(Boolean input) {
            chain = new End();
        }
    }

    /** Sends a number that is no input, in the type of inputs. */
    static final class Timed extends RoundProcess<Integer, Integer> {
        record Stamped(Integer x, Integer time) {}

        boolean late;
        Integer x = 0;

        @Override
        protected void init(Integer input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Stamp());
        }

        @Override
        protected Optional<Integer> output() {
            return Optional.empty();
        }

        final class Stamp extends Round<Stamped> {
            @Override
            public void send(Outbox<Stamped> out) {
                out.broadcast(new Stamped(x, 0));
            }

            @Override
            public void update(Mailbox<Stamped> in) {
                late = late || in.exists(each -> each.time() > 1);
            }
        }
    }

    /** Begins with a record that holds a number, and hears such records. */
    static final class Begun extends RoundProcess<Begun.Start, Integer> {
        record Start(int time) {}

        boolean late;

        @Override
        protected void init(Start input) {
            late = false;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Say());
        }

        @Override
        protected Optional<Integer> output() {
            return Optional.empty();
        }

        final class Say extends Round<Start> {
            @Override
            public void send(Outbox<Start> out) {
                out.broadcast(new Start(0));
            }

            @Override
            public void update(Mailbox<Start> in) {
                late = late || in.exists(each -> each.time() > 7);
            }
        }
    }

    private static String refused(Protocol<?> protocol) {
        Report report = ToyBudget.verifier().verify(protocol);
        assertThat(report.claims()).isEmpty();
        return report.refusals().get(0).text();
    }

    private static <P extends Telling<?>> Protocol<P> nobodyIsOdd(Supplier<P> maker) {
        return Protocol.of(maker, spec -> spec.invariant("nobody is odd", g -> g.none(p -> p.odd)));
    }

    @Test
    void a_type_variable_is_resolved_through_nested_sealed_types() {
        assertThat(refused(nobodyIsOdd(Swapping::new)))
                .contains("the input: type java.math.BigDecimal (at Swap.from) cannot be kept");
    }

    @Tag("medium")
    @Test
    void a_type_that_holds_itself_is_refused() {
        assertThat(refused(nobodyIsOdd(Chained::new))).contains("type Chain is recursive");
    }

    @Test
    void a_number_in_an_altered_message_need_not_be_an_input() {
        Protocol<Timed> protocol = Protocol.of(Timed::new, spec -> {
            spec.assume(ValueFaults.atMostAltered(p -> 1));
            spec.property("nobody is late", g -> g.none(p -> p.late));
        });

        assertThat(Explorer.explore(protocol, ExplorationOptions.of(2))).isNotInstanceOf(Exploration.Holds.class);
    }

    @Test
    void an_altered_message_of_the_type_of_inputs_can_hold_other_numbers_than_these() {
        Protocol<Begun> protocol = Protocol.of(Begun::new, spec -> {
            spec.assume(ValueFaults.atMostAltered(p -> 1));
            spec.property("nobody is late", g -> g.none(p -> p.late));
        });

        assertThat(Explorer.explore(protocol, ExplorationOptions.of(2))).isNotInstanceOf(Exploration.Holds.class);
    }
}
