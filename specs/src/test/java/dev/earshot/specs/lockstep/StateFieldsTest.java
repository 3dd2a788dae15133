package dev.earshot.specs.lockstep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class StateFieldsTest {
    abstract static class Plain<V> extends RoundProcess<V, V> {
        @Override
        protected void init(V input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Idle());
        }

        @Override
        protected Optional<V> output() {
            return Optional.empty();
        }
    }

    static final class Idle extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {}

        @Override
        public void update(Mailbox<Integer> in) {}
    }

    enum Colour {
        RED
    }

    record Pair<A, B>(A first, B second) {}

    sealed interface Tree {}

    record Leaf(int value) implements Tree {}

    record Node(Tree left, Tree right) implements Tree {}

    static class Base<V extends Comparable<V>> extends Plain<V> {
        static final List<Integer> CONSTANT = List.of(1);

        boolean flag;
        byte tiny;
        short small;
        char letter;
        int number;
        long large;
        float single;
        double real;
        V value;
    }

    static final class Everything<V extends Comparable<V>> extends Base<V> {
        final int constant = 3;
        final Colour colour = Colour.RED;

        String text;
        Pid pid;
        PidSet set;
        BigInteger integer;
        Optional<Pair<V, Optional<Pid>>> nested;
        Tree tree;
        Colour state;
        private long own;
    }

    @Test
    @SuppressWarnings({"unchecked", "rawtypes"})
    void states_that_are_read_often_are_read_and_compared_as_at_first() {
        StateFields<Everything> first = StateFields.of(Everything.class);
        StateFields<Everything> often = StateFields.of(Everything.class);
        Everything process = new Everything<Integer>();
        for (int i = 0; i < StateFields.READS_BEFORE_READER; i++) {
            often.values(process);
        }
        Random random = new Random(1);
        for (int i = 0; i < 200; i++) {
            Object[] before = first.values(process);
            Object[] after = before.clone();
            int field = random.nextInt(after.length);
            after[field] = random(random, first.fields().get(field).getType());
            first.restore(process, after);

            assertThat(often.values(process)).isEqualTo(after);
            assertThat(often.firstDifference(process, before))
                    .isEqualTo(Optional.of(first.names().get(field))
                            .filter(name -> Content.differ(before[field], after[field])));
        }
    }

    private static Object random(Random random, Class<?> type) {
        int k = random.nextInt(3);
        if (type == boolean.class) {
            return k > 0;
        } else if (type == byte.class) {
            return (byte) k;
        } else if (type == short.class) {
            return (short) k;
        } else if (type == char.class) {
            return (char) ('a' + k);
        } else if (type == int.class) {
            return k - 1;
        } else if (type == long.class) {
            return (long) k << 40;
        } else if (type == float.class) {
            return k == 0 ? Float.NaN : k;
        } else if (type == double.class) {
            return k == 0 ? -0.0 : k == 1 ? 0.0 : Double.NaN;
        } else if (k == 0) {
            return null;
        } else if (type == String.class) {
            return new String(new char[] {(char) ('a' + k)});
        } else if (type == Pid.class) {
            return Pid.of(k);
        } else if (type == PidSet.class) {
            return PidSet.all(k);
        } else if (type == BigInteger.class) {
            return BigInteger.valueOf(k);
        } else if (type == Optional.class) {
            return k == 1 ? Optional.empty() : Optional.of(new Pair<>(1000 + k, Optional.of(Pid.of(k))));
        } else if (type == Tree.class) {
            return k == 1 ? new Leaf(k) : new Node(new Leaf(1), new Leaf(2));
        } else if (type == Colour.class) {
            return Colour.RED;
        }
        return Integer.valueOf(1000 + k);
    }

    private static Object[] random(Random random, StateFields<?> fields) {
        return fields.fields().stream()
                .map(field -> random(random, field.getType()))
                .toArray();
    }

    @Test
    void state_is_what_is_not_final_with_what_is_inherited_last() {
        assertThat(StateFields.of(Everything.class).names())
                .containsExactly(
                        "text", "pid", "set", "integer", "nested", "tree", "state", "own", "flag", "tiny", "small",
                        "letter", "number", "large", "single", "real", "value");
    }

    @Test
    void copies_comparisons_and_hashes_are_those_of_what_the_boxed_values_hold() {
        StateFields<Everything<Integer>> fields = fields();
        for (int seed = 0; seed < 3000; seed++) {
            Random random = new Random(seed);
            Object[] values = random(random, fields);
            Everything<Integer> one = new Everything<>();
            Everything<Integer> other = new Everything<>();
            fields.restore(one, values);
            fields.copy(one, other);

            assertThat(fields.values(one)).as("seed %d", seed).isEqualTo(values);
            assertThat(fields.values(other)).as("seed %d", seed).isEqualTo(values);
            assertThat(fields.equal(one, other)).as("seed %d", seed).isTrue();
            assertThat(fields.hash(one))
                    .as("seed %d", seed)
                    .isEqualTo(Content.keys(values).hashCode());
            assertThat(fields.firstDifference(one, other)).as("seed %d", seed).isEmpty();

            Object[] changed = values.clone();
            int field = random.nextInt(changed.length);
            changed[field] = random(random, fields)[field];
            fields.restore(other, changed);
            assertThat(fields.firstDifference(one, other))
                    .as("seed %d", seed)
                    .isEqualTo(
                            Objects.equals(values[field], changed[field])
                                    ? Optional.empty()
                                    : Optional.of(fields.names().get(field)));
            assertThat(fields.equal(other, one)).as("seed %d", seed).isEqualTo(Arrays.equals(values, changed));
        }
    }

    @SuppressWarnings("unchecked")
    private static StateFields<Everything<Integer>> fields() {
        return StateFields.of((Class<Everything<Integer>>) (Class<?>) Everything.class);
    }

    @Test
    void a_state_is_printed_by_field_with_absent_values_as_a_dash() {
        Everything<Integer> process = new Everything<>();
        process.value = 7;
        process.letter = 'c';
        process.nested = Optional.of(new Pair<>(1, Optional.of(Pid.of(2))));

        assertThat(fields().print(process))
                .isEqualTo("text=- pid=- set=- integer=- nested=Pair[first=1, second=Optional[p2]] tree=- state=- own=0"
                        + " flag=false tiny=0 small=0 letter=c number=0 large=0 single=0.0 real=0.0 value=7");
        assertThat(StateFields.show(Optional.empty())).isEqualTo("-");
        assertThat(StateFields.show(Optional.of(3))).isEqualTo("3");
    }

    static final class WithArray extends Plain<Integer> {
        StringBuilder[] values;
    }

    static final class WithList extends Plain<Integer> {
        List<StringBuilder> values;
    }

    static final class WithBuilder extends Plain<Integer> {
        StringBuilder text;
    }

    static final class WithFinalList extends Plain<Integer> {
        final List<StringBuilder> values = List.of();
    }

    static final class WithStatic extends Plain<Integer> {
        static int count;
    }

    record Holder<T>(Optional<T> content) {}

    static final class WithNestedRecord extends Plain<Integer> {
        Holder<List<StringBuilder>> holder;
    }

    static final class WithMutableRecord extends Plain<Integer> {
        Pair<Integer, StringBuilder[]> pair;
    }

    sealed interface Loose {}

    static final class Mutable implements Loose {
        StringBuilder x;
    }

    static final class WithLooseAlternative extends Plain<Integer> {
        Loose loose;
    }

    static final class WithFunction extends Plain<Integer> {
        Supplier<Integer> next;
    }

    static final class WithEntry extends Plain<Integer> {
        Optional<Map.Entry<Integer, Integer>> last;
    }

    private record Refused(Class<?> type, String message) {
        @Override
        public String toString() {
            return type.getSimpleName();
        }
    }

    private static Refused shareable(Class<?> type, String field, String obstacle) {
        return new Refused(
                type,
                "field " + field + " of " + type.getName() + ": " + obstacle
                        + " could be shared between processes or states; use numbers, strings, enums, Pid, PidSet, the algorithm's"
                        + " value type, or a declared record, helper class, array, List, Set, Map, Optional, PidMap or Slots of these");
    }

    private static Stream<Refused> refused() {
        return Stream.of(
                shareable(WithArray.class, "values", "java.lang.StringBuilder"),
                shareable(WithList.class, "values", "java.lang.StringBuilder"),
                shareable(WithBuilder.class, "text", "java.lang.StringBuilder"),
                shareable(WithFinalList.class, "values", "java.lang.StringBuilder"),
                shareable(WithNestedRecord.class, "holder", "java.lang.StringBuilder"),
                shareable(WithMutableRecord.class, "pair", "java.lang.StringBuilder"),
                shareable(WithLooseAlternative.class, "loose", "java.lang.StringBuilder"),
                shareable(WithFunction.class, "next", "java.util.function.Supplier"),
                shareable(WithEntry.class, "last", "java.util.Map$Entry"),
                new Refused(
                        WithStatic.class,
                        "field count of " + WithStatic.class.getName()
                                + " is static and not final, so all processes would share it; make it a field of the"
                                + " process"));
    }

    @ParameterizedTest
    @MethodSource("refused")
    @SuppressWarnings("unchecked")
    void a_field_that_could_be_shared_is_refused_by_name(Refused it) {
        assertThatThrownBy(() -> StateFields.of((Class<? extends RoundProcess<?, ?>>) it.type()))
                .isInstanceOf(ProtocolException.class)
                .hasMessage(it.message());
    }

    /** What the type of a field leaves open. */
    abstract static class Open<T> extends RoundProcess<Integer, Integer> {
        T x;
        final T constant;

        Open(T constant) {
            this.constant = constant;
        }

        abstract T made(int input);

        @Override
        protected void init(Integer input) {
            x = made(input);
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Step());
        }

        @Override
        protected Optional<Integer> output() {
            return Optional.empty();
        }

        final class Step extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {}

            @Override
            public void update(Mailbox<Integer> in) {
                x = made(round() + 2);
            }
        }
    }

    record Box<T>(T value) {}

    /** Never changes, and has no equals of its own. */
    static final class Token {
        final int value;

        Token(int value) {
            this.value = value;
        }
    }

    static final class HoldsArray extends Open<Object> {
        HoldsArray() {
            super(null);
        }

        @Override
        int[] made(int input) {
            return new int[] {input};
        }
    }

    static final class TurnsMutable extends Open<Object> {
        TurnsMutable() {
            super("constant");
        }

        @Override
        Object made(int input) {
            return input < 2 ? input : new Box<>(Optional.of(List.of(new StringBuilder())));
        }
    }

    static final class SharesConstant extends Open<Object> {
        private static final int[] SHARED = {0};

        SharesConstant() {
            super(SHARED);
        }

        @Override
        Object made(int input) {
            return input;
        }
    }

    @SuppressWarnings("rawtypes")
    static final class Raw extends Plain<Integer> {
        Box box;

        @Override
        @SuppressWarnings("unchecked")
        protected void init(Integer input) {
            box = new Box(new int[] {input});
        }
    }

    /** Its inputs are numbers, and it makes another value of its type variable. */
    static final class Polluted<V> extends RoundProcess<V, V> {
        Optional<V> x = Optional.empty();

        @Override
        protected void init(V input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Forge());
        }

        @Override
        protected Optional<V> output() {
            return Optional.empty();
        }

        final class Forge extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {}

            @Override
            @SuppressWarnings("unchecked")
            public void update(Mailbox<Integer> in) {
                x = Optional.of((V) new int[1]);
            }
        }
    }

    static final class Harmless extends Open<Object> {
        Harmless() {
            super(List.copyOf(List.of(Colour.RED)));
        }

        @Override
        Object made(int input) {
            return new Box<>(List.of(new Token(input), Optional.of(1L), new Pair<>("a", 0.5), BigInteger.ONE));
        }
    }

    private static <P extends RoundProcess<?, ?>> void assertShareable(
            Supplier<P> maker, String field, Class<?> declaring, String value) {
        assertThatThrownBy(
                        () -> Lockstep.start(Protocol.of(maker), List.of(1, 1)).step(HeardOfSets.complete(2)))
                .isInstanceOf(ProtocolException.class)
                .hasMessage(shareable(declaring, field, "a value of " + value).message());
    }

    @Test
    void a_value_that_could_be_shared_is_refused_where_its_type_says_nothing() {
        assertShareable(SharesConstant::new, "constant", Open.class, "int[]");
        assertShareable(Polluted<Integer>::new, "x", Polluted.class, "int[]");
        assertThatThrownBy(() -> Lockstep.start(Protocol.of(TurnsMutable::new), List.of(1, 1))
                        .step(HeardOfSets.complete(2)))
                .isInstanceOf(ProtocolException.class)
                .hasMessageContainingAll("field x of", "holds a java.lang.StringBuilder, which cannot be copied");
    }

    @Test
    void a_mutable_value_is_copied_where_its_type_says_nothing() {
        Lockstep<HoldsArray> open = Lockstep.start(Protocol.of(HoldsArray::new), List.of(1));
        Lockstep<Raw> raw = Lockstep.start(Protocol.of(Raw::new), List.of(1));

        ((int[]) open.now().at(Pid.of(0)).x)[0]++;
        ((int[]) raw.now().at(Pid.of(0)).box.value())[0]++;

        assertThat((int[]) open.initial().at(Pid.of(0)).x).containsExactly(1);
        assertThat((int[]) raw.initial().at(Pid.of(0)).box.value()).containsExactly(1);
    }

    @Test
    void values_that_never_change_are_accepted_whatever_their_type_says() {
        Lockstep<Harmless> run = Lockstep.start(Protocol.of(Harmless::new), List.of(1, 1));

        run.step(HeardOfSets.complete(2));

        assertThat(run.round()).isEqualTo(1);
    }

    static final class RoundWithState extends Plain<Integer> {
        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Counting());
        }

        static final class Counting extends Round<Integer> {
            int calls;

            @Override
            public void send(Outbox<Integer> out) {}

            @Override
            public void update(Mailbox<Integer> in) {}
        }
    }

    static final class RoundWithList extends Plain<Integer> {
        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Collecting());
        }

        static final class Collecting extends Round<Integer> {
            final StringBuilder heard = new StringBuilder();

            @Override
            public void send(Outbox<Integer> out) {}

            @Override
            public void update(Mailbox<Integer> in) {}
        }
    }

    static final class RoundWithHiddenArray extends Plain<Integer> {
        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Keeping<>(new int[1]));
        }

        static final class Keeping<T> extends Round<Integer> {
            final T kept;

            Keeping(T kept) {
                this.kept = kept;
            }

            @Override
            public void send(Outbox<Integer> out) {}

            @Override
            public void update(Mailbox<Integer> in) {}
        }
    }

    static final class RoundThatCaptures extends Plain<Integer> {
        @Override
        protected List<Round<?>> rounds() {
            int[] calls = new int[1];
            int one = 1;
            final class Counting extends Round<Integer> {
                @Override
                public void send(Outbox<Integer> out) {}

                @Override
                public void update(Mailbox<Integer> in) {
                    calls[0] += one;
                }
            }
            return List.of(new Counting());
        }
    }

    @Test
    void what_a_local_class_captures_is_state_or_constant_as_if_it_were_declared() {
        assertThatThrownBy(() -> Protocol.of(RoundThatCaptures::new))
                .isInstanceOf(ProtocolException.class)
                .hasMessage("field val$calls of " + RoundThatCaptures.class.getName()
                        + "$1Counting is state inside a round, which is not allowed; make it a field of the process");

        int[] shared = new int[1];
        int one = 1;
        final class Sharing extends Plain<Integer> {
            @Override
            protected void init(Integer input) {
                shared[0] += one;
            }
        }
        assertThatThrownBy(() -> Protocol.of(Sharing::new))
                .isInstanceOf(ProtocolException.class)
                .hasMessage(shareable(Sharing.class, "val$shared", "int[]").message());
    }

    @Test
    void a_round_with_state_of_its_own_is_refused() {
        assertHidden(RoundWithState::new, "calls", RoundWithState.Counting.class);
        assertHidden(RoundWithList::new, "heard", RoundWithList.Collecting.class);
        assertHidden(RoundWithHiddenArray::new, "kept", RoundWithHiddenArray.Keeping.class);
    }

    private static <P extends RoundProcess<?, ?>> void assertHidden(Supplier<P> maker, String field, Class<?> round) {
        assertThatThrownBy(() -> Protocol.of(maker))
                .isInstanceOf(ProtocolException.class)
                .hasMessage("field " + field + " of " + round.getName()
                        + " is state inside a round, which is not allowed; make it a field of the process");
    }
}
