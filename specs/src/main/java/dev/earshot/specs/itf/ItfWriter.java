package dev.earshot.specs.itf;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.RoundOrder;
import dev.earshot.specs.engine.types.TypeResolver;
import dev.earshot.specs.engine.types.ValueType;
import dev.earshot.specs.lockstep.Moment;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.ProtocolStructure;
import dev.earshot.specs.lockstep.RecordedCoins;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.lockstep.Violation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Writes schedules and traces as ITF files, which {@link ItfFile} reads.
 *
 * <p>State i of a file is the global state at the start of round i, counted from 0, and its {@code ho} are the heard-of
 * sets of round i, the round that starts there; as in claims. After the last round, {@code ho} is the empty map. If the
 * run starts in round k, state i is the state at the start of round k + i. The state fields of the processes are maps
 * from processes; a field that is called {@code round}, {@code phase} or {@code ho} has an underscore added. Whatever
 * else a replay needs is in {@code #meta.earshot}, and {@code #meta.varTypes} has the type of each variable.
 *
 * <p>Source of the format: Apalache, "ADR-015: Informal Trace Format in JSON".
 */
public final class ItfWriter {
    /** The first version of {@code #meta.earshot}. Every version is read, the latest is written, and others are refused. */
    public static final int VERSION = 1;

    /** The first version with altered messages. */
    public static final int VERSION_WITH_ALTERED = 2;

    /** The version that always has the tags of {@link #writeTagged}. Later ones say whether they have them. */
    public static final int VERSION_WITH_TAGS = 3;

    /** The first version with collections, arrays, helper objects, optional numbers or a common coin. */
    static final int VERSION_WITH_COLLECTIONS = 4;

    /** The first version with lassos. */
    static final int VERSION_WITH_LOOP = 6;

    /** Its values may name their classes, and its unit is a string. */
    static final int LATEST_VERSION = 7;

    static final List<String> RESERVED = List.of("round", "phase", "ho");

    private ItfWriter() {}

    /** The trace of the algorithm with its states, as text. */
    public static String write(Protocol<?> protocol, Trace trace) {
        return text(protocol, trace.schedule(), trace.fields(), trace.states(), trace.violation(), trace.loop(), false);
    }

    /**
     * The trace with every value of the type that {@code varTypes} gives it. Its notation has no type for null among other
     * values, or for enum constants among records, so these values get a tag. {@link #write} leaves them as they are,
     * and lists their variables in {@code #meta.untagged}.
     */
    public static String writeTagged(Protocol<?> protocol, Trace trace) {
        return text(protocol, trace.schedule(), trace.fields(), trace.states(), trace.violation(), trace.loop(), true);
    }

    /** The schedule of the algorithm without states, as text. */
    public static String write(Protocol<?> protocol, Schedule schedule) {
        return text(protocol, schedule, List.of(), List.of(), Optional.empty(), OptionalInt.empty(), false);
    }

    /** Writes the trace to a file, replacing its contents. */
    public static void write(Protocol<?> protocol, Trace trace, Path file) throws IOException {
        Files.writeString(file, write(protocol, trace));
    }

    /** Writes the schedule to a file, replacing its contents. */
    public static void write(Protocol<?> protocol, Schedule schedule, Path file) throws IOException {
        Files.writeString(file, write(protocol, schedule));
    }

    private static String text(
            Protocol<?> protocol,
            Schedule schedule,
            List<String> fields,
            List<List<List<Object>>> states,
            Optional<Violation> violation,
            OptionalInt loop,
            boolean tagged) {
        RoundOrder order = protocol.roundOrder();
        List<String> variables = variables(fields);
        Map<String, Json> file = new LinkedHashMap<>();
        List<ApalacheTypes.Field> types = fields.isEmpty() ? List.of() : types(protocol, schedule, states, tagged);
        file.put("#meta", meta(protocol, schedule, violation, variables, types, tagged));
        file.put("vars", Json.array(variables.stream().map(Json::text).toList()));
        int first = schedule.start().map(Moment::round).orElse(0);
        int count = states.isEmpty() ? schedule.rounds().size() + 1 : states.size();
        IntFunction<Json> written = i -> {
            Map<String, Json> state = new LinkedHashMap<>();
            state.put("#meta", Json.record("index", Json.number(i)));
            state.put("round", Encoding.of(first + i));
            state.put("phase", Encoding.of(order.phase(first + i)));
            state.put("ho", heardOf(schedule, i));
            if (!states.isEmpty()) {
                state.putAll(fields(
                        variables,
                        states.get(i),
                        (field, value) -> types.get(field).tagging().apply(Encoding.of(value))));
            }
            return Json.record(state);
        };
        file.put("states", Json.lazyArray(count, written));
        loop.ifPresent(start -> file.put("loop", Json.number(start)));
        return Json.record(file).indented(3) + "\n";
    }

    private static List<ApalacheTypes.Field> types(
            Protocol<?> protocol, Schedule schedule, List<List<List<Object>>> states, boolean tagged) {
        TypeResolver scope = TypeResolver.of(protocol.type());
        ApalacheTypes typing = new ApalacheTypes(scope.input(), schedule.inputs(), tagged);
        List<ApalacheTypes.Field> types = new ArrayList<>();
        for (ValueType field : ProtocolStructure.fields(protocol, scope)) {
            types.add(typing.field(field, valuesOf(types.size(), states)));
        }
        return types;
    }

    private static List<Object> valuesOf(int field, List<List<List<Object>>> states) {
        return states.stream()
                .flatMap(List::stream)
                .map(process -> process.get(field))
                .toList();
    }

    private static Json varTypes(List<String> variables, List<ApalacheTypes.Field> fields) {
        List<String> types = new ArrayList<>(List.of("Int", "Int", "Str -> Set(Str)"));
        fields.forEach(type -> types.add("Str -> " + type.type()));
        Map<String, Json> named = new LinkedHashMap<>();
        for (int i = 0; i < variables.size(); i++) {
            named.put(variables.get(i), Json.text(types.get(i)));
        }
        return Json.record(named);
    }

    /** The variables of a file: round, phase, heard-of sets, and the state fields, all with different names. */
    static List<String> variables(List<String> fields) {
        List<String> names = new ArrayList<>(RESERVED);
        for (String field : fields) {
            // the variables of a trace are identifiers
            String name = field.replace('.', '_');
            while (names.contains(name)) {
                name += "_";
            }
            names.add(name);
        }
        return names;
    }

    /** The state fields as maps from processes. */
    private static Map<String, Json> fields(
            List<String> variables, List<List<Object>> processes, BiFunction<Integer, Object, Json> encoding) {
        Map<String, Json> maps = new LinkedHashMap<>();
        for (int field = RESERVED.size(); field < variables.size(); field++) {
            int index = field - RESERVED.size();
            maps.put(
                    variables.get(field),
                    map(
                            processes.size(),
                            p -> encoding.apply(index, processes.get(p).get(index))));
        }
        return maps;
    }

    private static Json heardOf(Schedule schedule, int round) {
        if (round == schedule.rounds().size()) {
            return map(0, p -> Json.text(""));
        }
        HeardOfSets sets = schedule.rounds().get(round);
        return map(schedule.n(), p -> Encoding.set(sets.of(Pid.of(p))));
    }

    private static Json map(int n, Function<Integer, Json> values) {
        return Json.record(
                "#map",
                Json.array(IntStream.range(0, n)
                        .mapToObj(p -> Json.array(List.of(Json.text("p" + p), values.apply(p))))
                        .toList()));
    }

    private static Json meta(
            Protocol<?> protocol,
            Schedule schedule,
            Optional<Violation> violation,
            List<String> variables,
            List<ApalacheTypes.Field> types,
            boolean tagged) {
        Encoding exact = Encoding.exact(protocol);
        List<Json> unions = IntStream.range(0, types.size())
                .filter(field -> types.get(field).needsTags())
                .mapToObj(field -> Json.text(variables.get(RESERVED.size() + field)))
                .toList();
        Map<String, Json> replay = new LinkedHashMap<>();
        TypeResolver scope = TypeResolver.of(protocol.type());
        List<Json> inputs = schedule.inputs().stream()
                .map(input -> exact.declared(input, scope.input()))
                .toList();
        List<Json> altered = altered(protocol, schedule, exact);
        Optional<Json> start = schedule.start().map(moment -> start(protocol, moment, exact));
        boolean observed = schedule.rounds().stream().anyMatch(HeardOfSets::isObserved);
        replay.put("version", Json.number(LATEST_VERSION));
        if (tagged && !unions.isEmpty()) {
            replay.put("tagged", Encoding.of(true));
        }
        replay.put("protocol", Json.text(schedule.protocol()));
        Map<String, Json> parameters = new LinkedHashMap<>();
        schedule.parameters().forEach((name, value) -> parameters.put(name, Json.number(value)));
        replay.put("parameters", Json.record(parameters));
        replay.put("inputs", Json.array(inputs));
        replay.put(
                "coordinators",
                Json.array(schedule.coordinators().stream().map(Encoding::of).toList()));
        replay.put(
                "coins",
                Json.array(schedule.coins().stream().map(ItfWriter::toss).toList()));
        if (!altered.isEmpty()) {
            replay.put("altered", Json.array(altered));
        }
        if (observed) {
            replay.put("stopped", Json.array(stops(schedule)));
        }
        start.ifPresent(it -> replay.put("start", it));
        violation.ifPresent(broken -> replay.put("violation", violation(broken)));
        Map<String, Json> meta = new LinkedHashMap<>();
        meta.put("format", Json.text("ITF"));
        meta.put("format-description", Json.text("https://apalache-mc.org/docs/adr/015adr-trace.html"));
        meta.put(
                "description",
                Json.text("a lock-step run of " + schedule.protocol() + " among " + schedule.n()
                        + ", written by Earshot"));
        meta.put("earshot", Json.record(replay));
        meta.put("varTypes", varTypes(variables, types));
        if (!tagged && !unions.isEmpty()) {
            meta.put("untagged", Json.array(unions));
        }
        return Json.record(meta);
    }

    private static Json start(Protocol<?> protocol, Moment moment, Encoding exact) {
        List<String> variables = variables(protocol.fields().names());
        Map<String, Json> members = new LinkedHashMap<>();
        List<ValueType> types = ProtocolStructure.fields(protocol, TypeResolver.of(protocol.type()));
        BiFunction<Integer, Object, Json> encoding = (field, value) -> exact.declared(value, types.get(field));
        members.put("round", Json.number(moment.round()));
        members.put("alive", Encoding.set(moment.alive()));
        members.put("initial", Json.record(fields(variables, moment.initial(), encoding)));
        members.put("now", Json.record(fields(variables, moment.now(), encoding)));
        return Json.record(members);
    }

    /** The stopped processes, for each round in which they are others than before. */
    private static List<Json> stops(Schedule schedule) {
        List<Json> changes = new ArrayList<>();
        int round = schedule.start().map(Moment::round).orElse(0);
        PidSet stopped = PidSet.empty();
        for (HeardOfSets sets : schedule.rounds()) {
            if (!sets.stopped().equals(stopped)) {
                stopped = sets.stopped();
                Map<String, Json> members = new LinkedHashMap<>();
                members.put("round", Json.number(round));
                members.put("processes", Encoding.set(stopped));
                changes.add(Json.record(members));
            }
            round++;
        }
        return changes;
    }

    /** The messages that arrive altered, with their rounds. */
    private static List<Json> altered(Protocol<?> protocol, Schedule schedule, Encoding exact) {
        List<ValueType> types = ProtocolStructure.messages(protocol, TypeResolver.of(protocol.type()));
        List<Json> messages = new ArrayList<>();
        int first = schedule.start().map(Moment::round).orElse(0);
        for (int r = 0; r < schedule.rounds().size(); r++) {
            for (HeardOfSets.Altered one : schedule.rounds().get(r).altered()) {
                Map<String, Json> members = new LinkedHashMap<>();
                members.put("round", Json.number(first + r));
                members.put("receiver", Encoding.of(one.receiver()));
                members.put("sender", Encoding.of(one.sender()));
                members.put(
                        "message",
                        exact.declared(
                                one.message(), types.get(protocol.roundOrder().place(first + r))));
                messages.add(Json.record(members));
            }
        }
        return messages;
    }

    private static Json toss(RecordedCoins.Toss toss) {
        Map<String, Json> members = new LinkedHashMap<>();
        members.put("round", Json.number(toss.round()));
        members.put("process", Encoding.of(toss.process()));
        members.put("outcome", Encoding.of(toss.outcome()));
        return Json.record(members);
    }

    private static Json violation(Violation violation) {
        Map<String, Json> members = new LinkedHashMap<>();
        members.put("claim", Json.text(violation.claim()));
        members.put("place", Json.text(violation.place()));
        members.put("rounds", Json.number(violation.round()));
        members.put("false", Json.text(violation.falsePart()));
        return Json.record(members);
    }
}
