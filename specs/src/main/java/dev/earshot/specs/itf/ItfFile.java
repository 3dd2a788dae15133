package dev.earshot.specs.itf;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProcessHost.Coins;
import dev.earshot.specs.api.Internal;
import dev.earshot.specs.engine.types.TypeResolver;
import dev.earshot.specs.engine.types.ValueType;
import dev.earshot.specs.lockstep.Inputs;
import dev.earshot.specs.lockstep.Moment;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.ProtocolStructure;
import dev.earshot.specs.lockstep.RecordedCoins;
import dev.earshot.specs.lockstep.Schedule;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * An ITF file that {@link ItfWriter} wrote. It is read in two steps: first the file, which names the algorithm; then,
 * with the algorithm loaded, the schedule, whose inputs only the algorithm can read.
 *
 * <pre>{@code
 * ItfFile file = ItfFile.read(path);
 * Protocol<?> protocol = Protocol.of(Class.forName(file.protocol()), file.parameters());
 * Recording recording = file.decode(protocol);
 * Optional<String> difference = recording.firstDifference(Trace.execute(protocol, recording.schedule()));
 * }</pre>
 */
public final class ItfFile {
    private final Expect expect;
    private final String protocol;
    private final Map<String, Integer> parameters;
    private final List<Json> inputs;
    private final List<Pid> coordinators;
    private final List<RecordedCoins.Toss> coins;
    private final List<Json> altered;
    private final Optional<List<Json>> stops;
    private final Optional<Json.Record> start;
    private final int first;
    private final Optional<String> violation;
    private final RecordedStates states;
    private final Optional<Integer> loop;
    /** Only the first release wrote traces without the types of the variables. */
    private final boolean untyped;

    private final int leastRound;

    /** Reads the text twice, since the states may come before what is needed to read them. */
    private ItfFile(String name, TraceInputSource text) throws IOException {
        this.expect = new Expect(name);
        Json.Record file = expect.object(JsonReader.read(name, text, json -> json.without("states")), "an ITF trace");
        Json.Record meta = expect.object(expect.member(file, "#meta"), "the description of the trace");
        if (!meta.members().containsKey("earshot")) {
            throw expect.failed(
                    meta,
                    "#meta has no member \"earshot\": this trace was not written by Earshot, and does"
                            + " not say what a replay needs");
        }
        Json.Record replay = expect.object(expect.member(meta, "earshot"), "what a replay needs");
        Json version = expect.member(replay, "version");
        int written = expect.integer(version, "a version", 0, Integer.MAX_VALUE);
        if (written < ItfWriter.VERSION || written > ItfWriter.LATEST_VERSION) {
            throw expect.failed(
                    version,
                    "version " + version.kind() + " of the format is unknown; this Earshot reads versions "
                            + ItfWriter.VERSION + " to " + ItfWriter.LATEST_VERSION);
        }
        this.leastRound = written < ItfWriter.VERSION_WITH_COLLECTIONS ? Coins.INIT : Integer.MIN_VALUE;
        this.untyped = written == ItfWriter.VERSION && !meta.members().containsKey("varTypes");
        this.protocol = expect.string(expect.member(replay, "protocol"), "the name of a class");
        this.parameters = parameters(expect.member(replay, "parameters"));
        Json given = expect.member(replay, "inputs");
        this.inputs = expect.array(given, "the inputs");
        if (inputs.isEmpty()) {
            throw expect.failed(given, "there are no inputs; expected one for each of n >= 1 processes");
        }
        this.coordinators = expect.array(expect.member(replay, "coordinators"), "the coordinators").stream()
                .map(pid -> expect.pid(pid, inputs.size()))
                .toList();
        this.coins = expect.array(expect.member(replay, "coins"), "the coin tosses").stream()
                .map(this::toss)
                .toList();
        this.altered = Optional.ofNullable(replay.members().get("altered"))
                .map(it -> expect.array(it, "the altered messages"))
                .orElse(List.of());
        this.stops = Optional.ofNullable(replay.members().get("stopped"))
                .map(it -> expect.array(it, "the stopped processes"));
        this.start = Optional.ofNullable(replay.members().get("start"))
                .map(it -> expect.object(it, "where the run is taken up"));
        this.first = start.map(it -> expect.integer(expect.member(it, "round"), "a round", 0, Integer.MAX_VALUE / 2))
                .orElse(0);
        this.violation = Optional.ofNullable(replay.members().get("violation"))
                .map(it ->
                        expect.string(expect.member(expect.object(it, "a violation"), "claim"), "the name of a claim"));
        this.states = new RecordedStates(
                expect,
                inputs.size(),
                first,
                variables(expect.member(file, "vars")),
                written == ItfWriter.VERSION_WITH_TAGS || replay.members().containsKey("tagged")
                        ? ApalacheTypes::withoutTags
                        : UnaryOperator.identity());
        expect.array(expect.member(file, "states"), "the states");
        if (JsonReader.read(name, text, json -> json.each("states", states::add)) == 0) {
            throw expect.failed(
                    expect.member(file, "states"), "there are no states; expected at least the initial one");
        }
        this.loop = written < ItfWriter.VERSION_WITH_LOOP
                ? Optional.empty()
                : Optional.ofNullable(file.members().get("loop")).map(this::loop);
    }

    private int loop(Json json) {
        if (violation.isPresent()
                || states.rounds().isEmpty()
                || states.fields().isEmpty()) {
            throw expect.failed(
                    json, "only a run with rounds, with states and without a violation has a loop; remove it");
        }
        return expect.integer(
                json, "the state that starts the loop", 0, states.rounds().size() - 1);
    }

    /**
     * Reads a file, within the limits of docs/reference/limits.md.
     *
     * @throws MalformedFileException if it is not what {@link ItfWriter} writes
     */
    public static ItfFile read(Path file) throws IOException {
        return read(file.toString(), file);
    }

    /**
     * Reads a file that has another name in messages.
     *
     * @throws MalformedFileException if it is not what {@link ItfWriter} writes
     */
    public static ItfFile read(String name, Path file) throws IOException {
        return new ItfFile(name, TraceInputSource.of(name, file));
    }

    /**
     * Reads the text of a file.
     *
     * @param name the name of the file, for messages
     * @throws MalformedFileException if it is not what {@link ItfWriter} writes
     */
    public static ItfFile parse(String name, String text) {
        try {
            return new ItfFile(name, () -> JsonReader.FACTORY.createParser(text));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Map<String, Integer> parameters(Json json) {
        Map<String, Integer> values = new LinkedHashMap<>();
        expect.object(json, "the parameters")
                .members()
                .forEach((name, value) ->
                        values.put(name, expect.integer(value, "an int", Integer.MIN_VALUE, Integer.MAX_VALUE)));
        return Collections.unmodifiableMap(values);
    }

    private RecordedCoins.Toss toss(Json json) {
        Json.Record toss = expect.object(json, "a coin toss");
        return new RecordedCoins.Toss(
                expect.integer(expect.member(toss, "round"), "a round", leastRound, Integer.MAX_VALUE),
                expect.pid(expect.member(toss, "process"), inputs.size()),
                expect.bool(expect.member(toss, "outcome"), "the outcome of a toss"));
    }

    private List<String> variables(Json json) {
        List<String> names = expect.array(json, "the names of the variables").stream()
                .map(name -> expect.string(name, "the name of a variable"))
                .toList();
        int reserved = ItfWriter.RESERVED.size();
        if (names.size() < reserved || !names.subList(0, reserved).equals(ItfWriter.RESERVED)) {
            throw expect.failed(
                    json,
                    "the variables are " + names + "; expected " + ItfWriter.RESERVED
                            + " first, and the state fields after them");
        }
        return names;
    }

    /** The name of the algorithm's class. */
    public String protocol() {
        return protocol;
    }

    /** The algorithm's parameters. */
    public Map<String, Integer> parameters() {
        return parameters;
    }

    /** The number of processes. */
    public int n() {
        return inputs.size();
    }

    /** The claim that the recorded run broke, if it broke one. */
    public Optional<String> violation() {
        return violation;
    }

    /**
     * The schedule and the recorded states.
     *
     * @param algorithm the algorithm that the file names, with its parameters
     * @throws MalformedFileException if an input or a state is not one of the algorithm's, or the phases are not
     * @throws IllegalArgumentException if it is another algorithm
     */
    public Recording decode(Protocol<?> algorithm) {
        return decode(algorithm, algorithm.type().getClassLoader());
    }

    /**
     * The same for a run whose values have classes that the loader of the algorithm does not see.
     *
     * @since 0.11.0
     */
    public Recording decode(Protocol<?> algorithm, ClassLoader classes) {
        if (!algorithm.type().getName().equals(protocol)
                || !algorithm.parameters().equals(parameters)) {
            throw new IllegalArgumentException(expect.file() + " is a run of " + protocol + " with parameters "
                    + parameters + ", not of " + algorithm.type().getName() + " with " + algorithm.parameters());
        }
        Decoding decoding = new Decoding(expect, n(), ProtocolStructure.comparators(algorithm), classes);
        List<Object> values = new ArrayList<>();
        for (Json input : inputs) {
            try {
                Object value = input(input, algorithm, decoding);
                algorithm.inputs().require(value, values.size(), n());
                values.add(value);
            } catch (IllegalArgumentException e) {
                throw expect.failed(input, e.getMessage());
            }
        }
        states.checkPhases(algorithm);
        Optional<Moment> moment = start.map(it -> moment(it, algorithm, decoding));
        Schedule schedule = new Schedule(
                protocol, parameters, values, coordinators, coins, transmitted(algorithm, decoding), moment);
        Recording recording = new Recording(schedule, violation, states.fields(), states.values());
        return migration(algorithm).isPresent() ? DecisionFieldMigration.migrated(recording, algorithm) : recording;
    }

    /**
     * The run with its loop; empty if the file has none.
     *
     * @param recording what {@link #decode} gave
     * @hidden
     */
    @Internal
    public Optional<RecordedLasso> lasso(Recording recording) {
        return loop.map(index -> new RecordedLasso(recording, index));
    }

    /** How {@link #decode} adapts the recorded states to the fields of the algorithm; empty if it does not. */
    public Optional<String> migration(Protocol<?> algorithm) {
        return untyped && DecisionFieldMigration.apply(states.fields(), algorithm)
                ? Optional.of("the recorded fields decided and decision are compared with the output,"
                        + " and all others by name")
                : Optional.empty();
    }

    private Object input(Json json, Protocol<?> algorithm, Decoding decoding) {
        Inputs inputs = algorithm.inputs();
        return inputs.isReadable() && !Decoding.namesClass(json)
                ? inputs.parse(expect.inputText(json))
                : decoding.value(json, TypeResolver.of(algorithm.type()).input());
    }

    /** The heard-of sets of the rounds with the messages that arrived altered, which are of the rounds' types. */
    private List<HeardOfSets> transmitted(Protocol<?> algorithm, Decoding decoding) {
        List<HeardOfSets> rounds = stops.map(this::observed).orElseGet(states::rounds);
        if (altered.isEmpty()) {
            return rounds;
        }
        TypeResolver scope = TypeResolver.of(algorithm.type());
        List<HeardOfSets> sets = new ArrayList<>(rounds);
        for (Json json : altered) {
            Json.Record one = expect.object(json, "an altered message");
            int round = expect.integer(expect.member(one, "round"), "a round", first, first + rounds.size() - 1);
            int kind = algorithm.roundOrder().place(round);
            Object message = decoding.value(
                    expect.member(one, "message"),
                    ProtocolStructure.messages(algorithm, scope).get(kind));
            HeardOfSets before = sets.get(round - first);
            List<HeardOfSets.Altered> messages = new ArrayList<>(before.altered());
            try {
                messages.add(new HeardOfSets.Altered(
                        expect.pid(expect.member(one, "receiver"), n()),
                        expect.pid(expect.member(one, "sender"), n()),
                        message));
                sets.set(round - first, before.altering(messages));
            } catch (IllegalArgumentException | NullPointerException e) {
                throw expect.failed(json, e.getMessage());
            }
        }
        return sets;
    }

    private List<HeardOfSets> observed(List<Json> changes) {
        Map<Integer, PidSet> from = new HashMap<>();
        int last = first + states.rounds().size() - 1;
        for (Json json : changes) {
            Json.Record change = expect.object(json, "a round with its stopped processes");
            from.put(
                    expect.integer(expect.member(change, "round"), "a round", first, last),
                    expect.pidSet(expect.member(change, "processes"), n()));
        }
        List<HeardOfSets> rounds = new ArrayList<>();
        PidSet stopped = PidSet.empty();
        for (HeardOfSets sets : states.rounds()) {
            stopped = from.getOrDefault(first + rounds.size(), stopped);
            rounds.add(sets.observed(stopped));
        }
        return rounds;
    }

    private Moment moment(Json.Record json, Protocol<?> algorithm, Decoding decoding) {
        return new Moment(
                first,
                expect.pidSet(expect.member(json, "alive"), n()),
                processes(expect.object(expect.member(json, "initial"), "a state"), algorithm, decoding),
                processes(expect.object(expect.member(json, "now"), "a state"), algorithm, decoding));
    }

    /** The values of state fields, by process and field. */
    private List<List<Object>> processes(Json.Record state, Protocol<?> algorithm, Decoding decoding) {
        TypeResolver scope = TypeResolver.of(algorithm.type());
        List<String> names = ItfWriter.variables(algorithm.fields().names());
        List<List<Object>> processes = new ArrayList<>();
        for (int p = 0; p < n(); p++) {
            processes.add(new ArrayList<>());
        }
        for (int field = 0; field < algorithm.fields().fields().size(); field++) {
            ValueType type = ProtocolStructure.fields(algorithm, scope).get(field);
            Json json = expect.member(state, names.get(ItfWriter.RESERVED.size() + field));
            Map<Pid, Json> values = expect.map(json, n());
            expect.allOf(json, values, n());
            values.forEach((pid, value) -> processes.get(pid.index()).add(decoding.value(value, type)));
        }
        return processes;
    }
}
