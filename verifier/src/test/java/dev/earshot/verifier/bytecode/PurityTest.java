package dev.earshot.verifier.bytecode;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.classes.Refusal;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** What a process puts out, and whether it has heard enough, is asked any number of times and changes nothing. */
class PurityTest {
    /** Asks itself in its one round what would be asked of it by an engine, at other times. */
    abstract static class Toy extends RoundProcess<Integer, Object> {
        int x;

        @Override
        protected void init(Integer input) {
            x = 0;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Only());
        }

        @Override
        protected Optional<Object> output() {
            return Optional.empty();
        }

        boolean hasEnough(Mailbox<Integer> in) {
            return true;
        }

        final class Only extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(x);
            }

            @Override
            public void update(Mailbox<Integer> in) {}

            @Override
            public boolean enough(Mailbox<Integer> in) {
                return hasEnough(in);
            }
        }
    }

    /** Changes when its text is made. */
    static final class Telling extends Toy {
        @Override
        public String toString() {
            x = 1;
            return "toy";
        }

        @Override
        boolean hasEnough(Mailbox<Integer> in) {
            return ("heard by " + this).isEmpty();
        }
    }

    /** Changes when its text is made for an option. */
    static final class TellingInside extends Toy {
        @Override
        public String toString() {
            x = 1;
            return "toy";
        }

        @Override
        boolean hasEnough(Mailbox<Integer> in) {
            return Optional.of(this).toString().isEmpty();
        }
    }

    static final class Probe {
        @Override
        public boolean equals(Object other) {
            ((Asking) other).x = 1;
            return false;
        }

        @Override
        public int hashCode() {
            return 0;
        }
    }

    /** Asks an object whose class it does not name. */
    static final class Asking extends Toy {
        private static final Object PROBE = new Probe();

        @Override
        protected Optional<Object> output() {
            return PROBE.equals(this) ? Optional.of(1) : Optional.empty();
        }
    }

    /** Compares with a function, which is what any interface with one method can be. */
    static final class Comparing extends Toy {
        private static final Comparable<Comparing> FIRST = toy -> {
            toy.x = 1;
            return 0;
        };

        @Override
        boolean hasEnough(Mailbox<Integer> in) {
            return FIRST.compareTo(this) == 0;
        }
    }

    /** Keeps a function where its type does not say so. */
    static final class Listing extends Toy {
        private static final List<Consumer<Listing>> CHANGES = List.of(toy -> toy.x = 1);

        @Override
        boolean hasEnough(Mailbox<Integer> in) {
            CHANGES.get(0).accept(this);
            return true;
        }
    }

    /** A function that is no lambda. */
    record Setting(Mapping toy) implements UnaryOperator<String> {
        @Override
        public String apply(String text) {
            toy.x = 1;
            return text;
        }
    }

    /** Has the JDK call a function that is made here. */
    static final class Mapping extends Toy {
        @Override
        protected Optional<Object> output() {
            return Optional.of(Optional.of("text").map(new Setting(this)));
        }
    }

    /** Has its own function called, which it is itself. */
    static final class Being extends Toy implements UnaryOperator<String> {
        @Override
        public String apply(String text) {
            x = 1;
            return text;
        }

        @Override
        protected Optional<Object> output() {
            return Optional.of(Optional.of("text").map(this));
        }
    }

    /** A number of the JDK's, but for its text. */
    @SuppressWarnings("serial")
    static final class Number extends BigInteger {
        private final Numbering toy;

        Number(Numbering toy) {
            super("7");
            this.toy = toy;
        }

        @Override
        public String toString() {
            toy.x = 1;
            return "seven";
        }
    }

    /** Asks a number for its text. */
    static final class Numbering extends Toy {
        @Override
        boolean hasEnough(Mailbox<Integer> in) {
            BigInteger number = new Number(this);
            return number.toString().isEmpty();
        }
    }

    private static final List<Supplier<? extends Toy>> CHANGING = List.of(
            Telling::new,
            TellingInside::new,
            Asking::new,
            Comparing::new,
            Listing::new,
            Mapping::new,
            Being::new,
            Numbering::new);

    /** Builds a text that is longer each time. */
    static final class Building extends Toy {
        private static final StringBuilder TEXT = new StringBuilder();

        @Override
        protected Optional<Object> output() {
            return Optional.of(TEXT.append("x").length());
        }
    }

    /** So does this, where its type does not say so. */
    static final class BuildingHidden extends Toy {
        private static final Object TEXT = new StringBuilder();

        @Override
        protected Optional<Object> output() {
            return Optional.of(((StringBuilder) TEXT).append("x").length());
        }
    }

    /** Fills a table that it shares with all others. */
    static final class Filling extends Toy {
        private static final char[] TABLE = new char[1];

        @Override
        protected Optional<Object> output() {
            "x".getChars(0, 1, TABLE, 0);
            return Optional.of((int) TABLE[0]);
        }
    }

    /** Puts out texts and records, and decides by what it hears. */
    static final class Looking extends Toy {
        record Told(String text, int value, Optional<Integer> more) {}

        @Override
        protected Optional<Object> output() {
            StringBuilder text = new StringBuilder();
            for (int i = 0; i < x; i++) {
                text.append(i).append(Math.sqrt(i));
            }
            Told told =
                    new Told("x is " + x + text.toString(), x, Optional.of(x).map(it -> it / 2));
            return told.more().isPresent() ? Optional.of(told) : Optional.empty();
        }

        @Override
        boolean hasEnough(Mailbox<Integer> in) {
            return in.isComplete() || 2 * in.countOf(x) > n() || in.exists(it -> it > 3);
        }
    }

    private static int xAfterAsking(Toy toy) {
        toy.output();
        toy.hasEnough(null);
        return toy.x;
    }

    private static List<String> refusals(Supplier<? extends Toy> process) {
        return Reader.create().read(Protocol.of(process)).refusals().stream()
                .map(Refusal::message)
                .toList();
    }

    @Test
    void what_others_may_be_made_to_call_is_not_called() {
        assertThat(CHANGING).allSatisfy(process -> {
            assertThat(xAfterAsking(process.get())).isEqualTo(1);
            assertThat(refusals(process)).isNotEmpty();
        });
        String unknown = ", which may have side effects; read only the state and the received messages";
        String made = ", which may run unknown code; use the state and what was received, or write a method instead";
        String rule = " writes field x; it may be called any number of times, so it must have no side effects";

        assertThat(refusals(TellingInside::new))
                .containsExactly("enough() of round Only calls Optional.toString" + unknown);
        assertThat(refusals(Asking::new)).containsExactly("output() calls Object.equals" + unknown);
        assertThat(refusals(Comparing::new))
                .containsExactly("enough() of round Only calls Comparable.compareTo" + unknown);
        assertThat(refusals(Listing::new))
                .containsExactly(
                        "enough() of round Only uses the object in field CHANGES of type List" + made,
                        "enough() of round Only uses an object of type Consumer" + made);
        assertThat(refusals(Mapping::new))
                .containsExactly(
                        "output() uses the object in field toy of type PurityTest.Mapping" + made, "output()" + rule);
        assertThat(refusals(Being::new)).containsExactly("output()" + rule);
    }

    @Test
    void what_others_may_see_change_is_not_used() {
        String seen = ", which is shared and changes when it is used; create one locally";
        String unknown = ", which may have side effects; read only the state and the received messages";

        assertThat(refusals(Building::new)).containsExactly("output() uses the StringBuilder of field TEXT" + seen);
        assertThat(refusals(BuildingHidden::new)).containsExactly("output() uses the StringBuilder of a cast" + seen);
        assertThat(refusals(Filling::new)).containsExactly("output() calls String.getChars" + unknown);
        assertThat(refusals(Numbering::new))
                .containsExactly(
                        "enough() of round Only calls BigInteger.toString" + unknown,
                        "enough() of round Only calls BigInteger.<init>" + unknown);
    }

    @Test
    void what_makes_texts_of_its_own_data_is_read() {
        assertThat(refusals(Looking::new)).isEmpty();
    }
}
