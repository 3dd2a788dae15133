package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.cli.options.ValueText;
import dev.earshot.runtime.codec.ByteReader;
import dev.earshot.runtime.codec.ByteWriter;
import dev.earshot.runtime.codec.Codec;
import dev.earshot.runtime.codec.MalformedException;
import dev.earshot.runtime.codec.MessageCodec;
import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Specification;
import dev.earshot.specs.engine.types.TypeResolver;
import dev.earshot.specs.engine.types.ValueType;
import dev.earshot.specs.engine.values.CollectionTraits;
import dev.earshot.specs.engine.values.ComparatorRegistry;
import dev.earshot.specs.heardof.ValueFaults;
import dev.earshot.specs.itf.FrozenTraces;
import dev.earshot.specs.itf.ItfFile;
import dev.earshot.specs.itf.ItfWriter;
import dev.earshot.specs.itf.Recording;
import dev.earshot.specs.lockstep.Content;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Moment;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.bytecode.order.HashOrderCheck;
import dev.earshot.verifier.explore.Explorer;
import dev.earshot.verifier.explore.answer.Exploration;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Field;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Collections, arrays and helper objects in every engine and format. */
class CollectionsTest {
    private static final Protocol<Hoarder> HOARDER = Protocol.of(Hoarder::new);
    private static final List<Object> INPUTS = List.of(
            new ArrayList<>(List.of(32, 16)),
            CollectionTraits.named("linked-list", ComparatorRegistry.STANDARD)
                    .make(ValueType.of(List.class), new Object[0]));

    @TempDir
    Path folder;

    private Ran earshot(String line) {
        return Ran.in(folder, line.replace("HOARDER", Hoarder.class.getName()).split(" "));
    }

    private String succeeds(String line) {
        Ran ran = earshot(line);
        assertThat(ran.exit()).as(ran.both()).isZero();
        assertThat(ran.err()).doesNotContain("warning");
        return ran.out();
    }

    private static Lockstep<Hoarder> afterOneRound() {
        Lockstep<Hoarder> run = Lockstep.start(HOARDER, INPUTS);
        run.step(HeardOfSets.of(List.of(PidSet.all(2), PidSet.of(Pid.of(1)))));
        return run;
    }

    private static String frozen(String name) throws IOException {
        try (InputStream in = CollectionsTest.class.getResourceAsStream("/collections/" + name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void a_stored_state_is_the_same_state_and_its_bytes_are_frozen() throws IOException {
        Codec<Object[]> codec = Codec.ofStates(HOARDER, Integer.class);
        Object[] state = afterOneRound().values()[0];

        byte[] bytes = HexFormat.of().parseHex(frozen("state.hex").strip());

        assertThat(codec.bytes(state)).isEqualTo(bytes);
        assertThat(Content.keys(codec.read(new ByteReader(bytes)))).isEqualTo(Content.keys(state));
    }

    @Test
    void a_message_crosses_the_wire_unchanged_and_a_damaged_one_is_malformed() {
        MessageCodec codec = MessageCodec.of(HOARDER);
        Lockstep<Hoarder> run = afterOneRound();
        run.send();
        Object sent = run.sent(Pid.of(1), Pid.of(0)).orElseThrow();
        ByteWriter out = new ByteWriter();
        codec.write(0, sent, out);
        byte[] bytes = out.take();

        assertThat(Content.key(codec.read(0, new ByteReader(bytes)))).isEqualTo(Content.key(sent));
        Set<String> refusals = new HashSet<>();
        for (int i = 0; i < 256 * bytes.length; i++) {
            byte[] damaged = bytes.clone();
            damaged[i / 256] = (byte) i;
            try {
                codec.read(0, new ByteReader(damaged));
            } catch (MalformedException e) {
                refusals.add(e.getMessage());
            }
        }
        assertThat(refusals)
                .anyMatch(why -> why.startsWith("63 parts should follow byte 1,"))
                .contains("no java.util.Set<java.lang.Integer> can be made of what was read");
    }

    @Test
    void a_frozen_trace_from_any_state_is_written_read_and_replayed() throws IOException {
        List<List<Object>> state =
                Stream.of(afterOneRound().values()).map(Arrays::asList).toList();
        Schedule schedule = new Schedule(
                Hoarder.class.getName(),
                Map.of(),
                INPUTS,
                List.of(),
                List.of(),
                List.of(HeardOfSets.complete(2)),
                Optional.of(new Moment(1, PidSet.all(2), state, state)));
        Trace trace = Trace.execute(HOARDER, schedule);

        assertThat(ItfWriter.write(HOARDER, trace))
                .isEqualTo(FrozenTraces.inLatestVersion(frozen("version-4.itf.json")));
        for (String text : List.of(frozen("version-4.itf.json"), ItfWriter.writeTagged(HOARDER, trace))) {
            Recording read = ItfFile.parse("a trace", text).decode(HOARDER);
            assertThat(Content.keys(
                            read.schedule().start().orElseThrow().now().get(1).toArray()))
                    .isEqualTo(Content.keys(state.get(1).toArray()));
            assertThat(read.firstDifference(Trace.execute(HOARDER, read.schedule())))
                    .isEmpty();
        }
    }

    @Test
    void the_workbench_reads_back_the_text_of_each_field() {
        List<Field> fields = HOARDER.fields().fields();
        ComparatorRegistry comparators = ComparatorRegistry.of(Hoarder::new, fields);
        Object[] state = afterOneRound().values()[1];

        for (int f = 0; f < state.length; f++) {
            String text = ValueText.of(state[f], comparators);
            Object read =
                    ValueText.parse(text, TypeResolver.of(Hoarder.class).field(fields.get(f)), 2, comparators, "it");
            assertThat(Content.key(read)).as(text).isEqualTo(Content.key(state[f]));
        }
    }

    @Test
    void small_inputs_are_made_up() {
        assertThat(HOARDER.inputs().domain(2)).hasToString("[[0], [1], [0, 0], [0, 1], [1, 0], [1, 1], []]");
    }

    @Test
    @Tag("medium")
    void every_engine_runs_it() {
        assertThat(
                        succeeds(
                                "simulate HOARDER --n 3 --inputs [3,1],[],[2] --delay 5ms --journal 1ms --crash p1@14ms..20ms --record run.json"))
                .contains("{1, 2, 3, 9}");
        assertThat(succeeds("replay run.json")).contains("same=true");
        succeeds("run HOARDER --n 3");
        succeeds("sample HOARDER --n 3 --rounds 100");
        assertThat(earshot("explore HOARDER --n 2 --values 1 --rounds 2").out()).contains(" refuted=0 ");
        assertThat(earshot("simulate HOARDER --n 2 --inputs 1,2").err())
                .isEqualTo("error: --inputs 1,2: expected [ near character 1; one input looks like [0]\n");
    }

    /** Floods a set; its parameter plants a fault. */
    static final class Flood extends RoundProcess<Integer, Integer> {
        @Parameter("the fault")
        final int fault;

        final Set<Integer> seen = new HashSet<>();
        Set<Integer> old = new HashSet<>();
        int first;
        boolean sawChange;

        Flood(int fault) {
            this.fault = fault;
        }

        @Override
        protected void init(Integer input) {
            seen.add(input);
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Step());
        }

        @Override
        protected Optional<Integer> output() {
            return Optional.empty();
        }

        final class Step extends Round<Set<Integer>> {
            @Override
            public void send(Outbox<Set<Integer>> out) {
                out.broadcast(seen);
            }

            @Override
            public void update(Mailbox<Set<Integer>> in) {
                int before = old.size();
                in.forEach(seen::addAll);
                sawChange = old.size() != before;
                old = fault == 1 && in.isEmpty() ? seen : new HashSet<>(seen);
                first = (fault == 2 || (fault == 4 && seen.size() > 2) ? Set.copyOf(seen) : seen)
                        .iterator()
                        .next();
                if (fault == 3) {
                    first = new HashSet<>(List.of(Side.values())).toString().hashCode();
                }
            }
        }

        enum Side {
            NORTH,
            EAST,
            SOUTH,
            WEST,
            UP,
            DOWN
        }
    }

    private static Protocol<Flood> flood(int fault, Specification<Flood> claims) {
        return Protocol.of(() -> new Flood(fault), claims);
    }

    @Test
    @Tag("medium")
    void an_order_that_only_forbidden_runs_show_is_not_refused() {
        Specification<Flood> equal =
                spec -> spec.given("equal", g -> g.forAll(p -> g.forAll(q -> p.seen.equals(q.seen))));
        Specification<Flood> deaf = spec -> spec.assume("deaf", g -> g.forAll(p -> g.heardCount(p) == 0));

        assertThat(HashOrderCheck.dependence(flood(2, spec -> {}))).isPresent();
        assertThat(HashOrderCheck.dependence(flood(2, equal))).isEmpty();
        assertThat(HashOrderCheck.dependence(flood(2, deaf))).isEmpty();
    }

    @Test
    @Tag("medium")
    void an_order_that_differs_between_jvms_is_refused() {
        String flood = Flood.class.getName();
        String dependence = "in Flood.Step, field first differs between JVMs, so a result would hold in this JVM only."
                + " The usual cause is iterating over Set.of, Set.copyOf, Map.of, Map.copyOf, or a hash table with"
                + " enums in its keys. Sort the elements, or use a TreeSet, TreeMap or EnumMap.";

        assertThat(HashOrderCheck.dependence(flood(0, spec -> {}))).isEmpty();
        assertThat(HashOrderCheck.dependence(flood(3, spec -> {}))).contains(dependence);
        assertThat(HashOrderCheck.dependence(flood(4, spec -> {}))).contains(dependence);
        for (String command : List.of(
                "explore " + flood + " -P fault=2 --n 2",
                "simulate " + flood + " -P fault=2 --n 2 --limit 20ms",
                "experiment --set protocol=" + flood + "(fault=0)," + flood + "(fault=2) --set limit=20ms"
                        + " --set repetitions=1")) {
            var ran = earshot(command);

            assertThat(ran.err()).as(command).isEqualTo("error: " + dependence + "\n");
            assertThat(ran.exit()).isEqualTo(3);
        }
    }

    @Test
    void the_explorer_finds_a_change_in_place_a_lie_and_a_changed_alias() {
        ExplorationOptions options = ExplorationOptions.of(2).withRounds(2);
        Specification<Flood> constant =
                spec -> spec.step("stays", (before, now) -> now.forAll(p -> p.seen.equals(before.at(p).seen)));
        Specification<Flood> apart = spec -> spec.invariant("apart", g -> g.forAll(p -> !p.sawChange));
        Specification<Flood> liars = spec -> {
            spec.assume(ValueFaults.atMostAltered(p -> 1));
            spec.invariant(
                    "inputs",
                    (first, now) ->
                            now.forAll(p -> p.seen.stream().allMatch(v -> first.exists(q -> q.seen.contains(v)))));
        };

        assertThat(Explorer.explore(flood(0, constant), options)).isInstanceOf(Exploration.Refuted.class);
        assertThat(Explorer.explore(flood(0, liars), options)).isInstanceOf(Exploration.Refuted.class);
        assertThat(Explorer.explore(flood(1, apart), options)).isInstanceOf(Exploration.Refuted.class);
        assertThat(Explorer.explore(flood(0, apart), options)).isNotInstanceOf(Exploration.Refuted.class);
    }

    /** Its messages are objects without {@code equals}, which it keeps and forwards. */
    static final class Forwards extends DecidingProcess<Integer, Integer> {
        static final class Estimate {
            final int x;

            Estimate(int x) {
                this.x = x;
            }
        }

        Estimate kept;
        int same;

        @Override
        protected void init(Integer input) {
            kept = new Estimate(input);
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Round<Estimate>() {
                @Override
                public void send(Outbox<Estimate> out) {
                    out.broadcast(kept);
                }

                @Override
                public void update(Mailbox<Estimate> in) {
                    if (!in.isEmpty()) {
                        kept = in.maxBy(it -> it.x);
                        same = in.countOf(kept);
                    }
                }
            });
        }
    }

    @Test
    void objects_without_equals_arrive_as_new_objects() {
        Protocol<Forwards> forwards =
                Protocol.of(Forwards::new, spec -> spec.invariant("apart", g -> g.forAll(p -> p.same <= 1)));

        assertThat(Explorer.explore(forwards, ExplorationOptions.of(2).withRounds(3)))
                .isInstanceOfAny(Exploration.Holds.class, Exploration.NotRefuted.class);
    }

    static final class DecidesArray extends DecidingProcess<Integer, int[]> {
        @Override
        protected void init(Integer input) {
            decide(new int[] {input});
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Round<Integer>() {
                @Override
                public void send(Outbox<Integer> out) {}

                @Override
                public void update(Mailbox<Integer> in) {}
            });
        }
    }

    @Test
    void agreement_on_arrays_is_refused() {
        assertThatThrownBy(
                        () -> Protocol.of(DecidesArray::new, spec -> spec.property("agreement", Consensus.agreement())))
                .hasMessage(
                        "claim \"agreement\" compares outputs of type int[], whose equals compares identity, and each process has its own copy; use a List or a record of lists, or override equals");
    }
}
