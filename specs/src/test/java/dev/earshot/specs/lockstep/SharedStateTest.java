package dev.earshot.specs.lockstep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import dev.earshot.specs.Consensus;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.sampling.Sample;
import dev.earshot.specs.sampling.Sampler;
import dev.earshot.specs.toy.ToyLastVoting;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.logging.Logger;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Processes of one JVM can agree without a word; that is no agreement. */
class SharedStateTest {
    /** Decides something without hearing anybody. */
    abstract static class Telepathic extends RoundProcess<Integer, Integer> {
        private Optional<Integer> decision = Optional.empty();
        private int x;

        /** The value that all decide. */
        abstract int common(int mine);

        /** What it does before all update. */
        void prepare(int mine) {}

        @Override
        protected void init(Integer input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Decide());
        }

        @Override
        protected Optional<Integer> output() {
            return decision;
        }

        final class Decide extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                prepare(x);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                decision = decision.isPresent() ? decision : Optional.of(common(x));
            }
        }
    }

    static final class ByMap extends Telepathic {
        private static final Map<String, Integer> SHARED = new ConcurrentHashMap<>();

        @Override
        int common(int mine) {
            return SHARED.computeIfAbsent("decision", key -> mine);
        }
    }

    static final class ByArray extends Telepathic {
        private static final int[] SHARED = {-1};

        @Override
        int common(int mine) {
            SHARED[0] = SHARED[0] < 0 ? mine : SHARED[0];
            return SHARED[0];
        }
    }

    static final class ByReference extends Telepathic {
        private static final List<Optional<AtomicReference<int[]>>> SHARED =
                List.of(Optional.of(new AtomicReference<>(new int[] {-1})));

        @Override
        int common(int mine) {
            int[] cell = SHARED.get(0).orElseThrow().get();
            cell[0] = cell[0] < 0 ? mine : cell[0];
            return cell[0];
        }
    }

    static final class ByBits extends Telepathic {
        private static final BitSet SHARED = new BitSet();

        @Override
        int common(int mine) {
            SHARED.set(SHARED.isEmpty() ? mine : SHARED.nextSetBit(0));
            return SHARED.nextSetBit(0);
        }
    }

    static final class ByEnum extends Telepathic {
        enum Board {
            SHARED;

            private Integer written;
        }

        @Override
        int common(int mine) {
            Board.SHARED.written = Board.SHARED.written == null ? Integer.valueOf(mine) : Board.SHARED.written;
            return Board.SHARED.written;
        }
    }

    static final class ByOtherClass extends Telepathic {
        static final class Board {
            private static Integer shared;
        }

        @Override
        int common(int mine) {
            Board.shared = Board.shared == null ? Integer.valueOf(mine) : Board.shared;
            return Board.shared;
        }
    }

    static final class ByGenerator extends Telepathic {
        private static final Random SHARED = new Random(1);

        @Override
        int common(int mine) {
            return SHARED.nextInt(1);
        }
    }

    static final class ByIterator extends Telepathic {
        private static final Iterator<Integer> SHARED =
                Stream.iterate(0, i -> i + 1).iterator();

        @Override
        int common(int mine) {
            return SHARED.next() < 0 ? mine : 1;
        }
    }

    static final class ByThread extends Telepathic {
        private static final ThreadLocal<Integer> SHARED = new ThreadLocal<>();

        @Override
        int common(int mine) {
            SHARED.set(SHARED.get() == null ? Integer.valueOf(mine) : SHARED.get());
            return SHARED.get();
        }
    }

    /** Puts it back as soon as all have decided. */
    static final class ByTurns extends Telepathic {
        private static final int[] SHARED = {-1, 0};

        @Override
        int common(int mine) {
            SHARED[0] = SHARED[0] < 0 ? mine : SHARED[0];
            int common = SHARED[0];
            SHARED[1] = (SHARED[1] + 1) % n();
            SHARED[0] = SHARED[1] == 0 ? -1 : common;
            return common;
        }
    }

    /** Writes it while processes send, and puts it back before they update. */
    static final class BySending extends Telepathic {
        private static final int[] SHARED = {-1};

        @Override
        void prepare(int mine) {
            SHARED[0] = id().index() == n() - 1 ? -1 : mine;
        }

        @Override
        int common(int mine) {
            return 0;
        }
    }

    /** The text of a buffer does not tell what is in it. */
    static final class ByBuffer extends Telepathic {
        private static final ByteBuffer SHARED = ByteBuffer.allocate(1);

        @Override
        int common(int mine) {
            SHARED.put(0, (byte) Math.max(mine, SHARED.get(0)));
            return SHARED.get(0);
        }
    }

    static final class ByObjectOfLibrary extends Telepathic {
        private static final JsonFactory SHARED = new JsonFactory();

        @Override
        int common(int mine) {
            SHARED.configure(
                    JsonParser.Feature.ALLOW_COMMENTS, mine > 0 || SHARED.isEnabled(JsonParser.Feature.ALLOW_COMMENTS));
            return SHARED.isEnabled(JsonParser.Feature.ALLOW_COMMENTS) ? 1 : 0;
        }
    }

    /** Hides it behind a function that the JDK has made of another one. */
    static final class ByComparator extends Telepathic {
        private static final Comparator<Integer> SHARED = Comparator.comparing(remembering());

        private static Function<Integer, Integer> remembering() {
            int[] first = {-1};
            return x -> {
                first[0] = first[0] < 0 ? x : first[0];
                return first[0];
            };
        }

        @Override
        int common(int mine) {
            return SHARED.compare(mine, mine);
        }
    }

    /** What ordinary classes have. */
    static final class WithConstants extends Telepathic {
        private static final Logger LOG = Logger.getLogger("test");
        private static final int[] TABLE = {3, 1, 4};
        private static final Map<Integer, String> NAMES = Map.of(3, "three", 1, "one");
        private static final List<Integer> LIST = new ArrayList<>(List.of(3));
        private static final Comparator<String> LONGEST = Comparator.comparing(String::length);
        private static final Map<String, Comparator<String>> ORDERS = new TreeMap<>(Map.of("longest", LONGEST));
        private static final Function<String, String> SAME = Function.identity();
        private static final Pattern WORD = Pattern.compile("[a-z]+");
        private static final Object LOCK = new Object();
        private static final Map.Entry<Integer, List<String>> PAIR = Map.entry(3, new ArrayList<>(List.of("three")));
        private static final OptionalInt NONE = OptionalInt.empty();
        private static final Charset TEXT = StandardCharsets.UTF_8;
        private static final DateTimeFormatter DATE = DateTimeFormatter.ISO_DATE;
        private static final Supplier<Integer> FIRST = () -> TABLE[0];

        @Override
        int common(int mine) {
            synchronized (LOCK) {
                LOG.finest(() -> "decides " + NAMES + PAIR + NONE + TEXT + DATE);
                return WORD.matcher(SAME.apply("a")).matches()
                                && ORDERS.get("longest").compare("a", "ab") < 0
                        ? FIRST.get()
                        : LIST.get(0);
            }
        }
    }

    @Test
    void only_an_algorithm_without_static_state_and_libraries_shares_nothing() {
        assertThat(Protocol.of(ToyLastVoting<Integer>::new).sharesNothing()).isTrue();
        assertThat(Protocol.of(ByMap::new).sharesNothing()).isFalse();
        assertThat(Protocol.of(ByOtherClass::new).sharesNothing()).isFalse();
        assertThat(SharedState.isAbsent(SharingByLibrary.class)).isFalse();
    }

    @Test
    void nor_may_a_premise_or_a_termination_capture_what_can_change() {
        int[] seen = {0};
        List<Specification<ToyLastVoting<Integer>>> counting = List.of(
                spec -> spec.constrain("counts", p -> ++seen[0] > 0),
                spec -> spec.given("counts", g -> ++seen[0] > 0),
                spec -> spec.assume("counts", g -> ++seen[0] > 0),
                spec -> spec.enforce("counts", (p, heard) -> ++seen[0] > 0),
                spec -> spec.termination("ends")
                        .from("counts", g -> ++seen[0] > 0)
                        .then("any", g -> true),
                spec -> spec.termination("ends")
                        .when("counts", g -> ++seen[0] > 0)
                        .then("any", g -> true),
                spec -> spec.termination("ends").then("counts", g -> ++seen[0] > 0));

        assertThat(counting)
                .noneMatch(it -> Protocol.of(ToyLastVoting<Integer>::new, it).sharesNothing());
    }

    private record Shared(Supplier<? extends Telepathic> maker, String field, Class<?> declaring) {
        @Override
        public String toString() {
            return maker.get().getClass().getSimpleName();
        }
    }

    private static Stream<Shared> shared() {
        return Stream.of(
                new Shared(ByMap::new, "SHARED", ByMap.class),
                new Shared(ByArray::new, "SHARED", ByArray.class),
                new Shared(ByReference::new, "SHARED", ByReference.class),
                new Shared(ByBits::new, "SHARED", ByBits.class),
                new Shared(ByEnum::new, "SHARED", ByEnum.Board.class),
                new Shared(ByOtherClass::new, "shared", ByOtherClass.Board.class),
                new Shared(ByGenerator::new, "SHARED", ByGenerator.class),
                new Shared(ByIterator::new, "SHARED", ByIterator.class),
                new Shared(ByThread::new, "SHARED", ByThread.class),
                new Shared(ByTurns::new, "SHARED", ByTurns.class),
                new Shared(ByComparator::new, "SHARED", ByComparator.class),
                new Shared(BySending::new, "SHARED", BySending.class),
                new Shared(ByBuffer::new, "SHARED", ByBuffer.class),
                new Shared(ByObjectOfLibrary::new, "SHARED", ByObjectOfLibrary.class));
    }

    private static <P extends Telepathic> Protocol<P> agreeing(Supplier<P> maker) {
        return Protocol.of(maker, (Spec<P> spec) -> spec.property("agreement", Consensus.agreement()));
    }

    @ParameterizedTest
    @MethodSource("shared")
    void no_claim_is_said_to_hold_of_processes_that_share_what_changes(Shared it) {
        assertThatThrownBy(() -> Sampler.of(agreeing(it.maker()), 3).runs(3).sample())
                .isInstanceOf(ProtocolException.class)
                .hasMessage(
                        "static field " + it.field() + " of " + it.declaring().getName()
                                + " may have changed during the run, and processes in different JVMs would not share it;"
                                + " make it a field of the process, or initialise it with its class if it is a constant");
    }

    @ParameterizedTest
    @MethodSource("shared")
    void nor_is_one_said_to_be_false(Shared it) {
        Protocol<Telepathic> undecided = Protocol.of(
                it.maker()::get,
                (Spec<Telepathic> spec) -> spec.property(
                        "nobody decides", g -> g.none(p -> p.output().isPresent())));

        assertThatThrownBy(() -> Sampler.of(undecided, 3).runs(3).sample())
                .isInstanceOf(ProtocolException.class)
                .hasMessageStartingWith("static field " + it.field() + " of ");
    }

    @Test
    void loggers_constants_and_what_nobody_writes_are_no_obstacle() {
        Sample sample = Sampler.of(agreeing(WithConstants::new), 3).runs(3).sample();

        assertThat(sample.failure()).isEmpty();
        assertThat(sample.held()).containsEntry("agreement", 27L);
    }

    @Test
    void a_claim_that_remembers_what_it_was_asked_is_refused_and_one_that_captures_a_table_is_not() {
        int[] asked = {0};
        int[] table = {1};
        Protocol<WithConstants> remembering = Protocol.of(
                WithConstants::new, (Spec<WithConstants> spec) -> spec.property("at first", g -> asked[0]++ < 100));
        Protocol<WithConstants> reading = Protocol.of(
                WithConstants::new, (Spec<WithConstants> spec) -> spec.property("always", g -> table[0] > 0));

        assertThatThrownBy(() -> Sampler.of(remembering, 2).runs(1).sample())
                .isInstanceOf(ProtocolException.class)
                .hasMessageStartingWith("what claim \"at first\" captures may have changed during the run,");
        assertThat(Sampler.of(reading, 2).runs(1).sample().failure()).isEmpty();
    }

    record Note(StringBuilder text) {}

    /** Sends what can be changed; in its second round a process does so. */
    static final class Scribbling extends RoundProcess<Integer, Integer> {
        private int x;

        @Override
        protected void init(Integer input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Read(), new Write());
        }

        @Override
        protected Optional<Integer> output() {
            return Optional.empty();
        }

        final class Read extends Round<List<Integer>> {
            @Override
            public void send(Outbox<List<Integer>> out) {
                out.broadcast(new ArrayList<>(List.of(x)));
            }

            @Override
            public void update(Mailbox<List<Integer>> in) {
                x = in.any().get(0);
            }
        }

        final class Write extends Round<Note> {
            @Override
            public void send(Outbox<Note> out) {
                Note note = new Note(new StringBuilder());
                out.sendEach(q -> note);
            }

            @Override
            public void update(Mailbox<Note> in) {
                x = in.any().text().append(x).length();
            }
        }
    }

    @Test
    void a_message_that_cannot_be_copied_is_refused_when_its_class_is_loaded() {
        assertThatThrownBy(() -> Protocol.of(Scribbling::new))
                .isInstanceOf(ProtocolException.class)
                .hasMessageStartingWith("the messages of " + Scribbling.class.getName()
                        + ".Write: java.lang.StringBuilder could be shared between processes or states");
    }
}
