package dev.earshot.verifier.validation;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProcessHost.Coins;
import dev.earshot.specs.ProcessHost.Limits;
import dev.earshot.specs.lockstep.RecordedCoins;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.formula.structure.EvaluationMeter;
import dev.earshot.verifier.logic.formula.structure.Evaluator;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.formula.structure.Value;
import dev.earshot.verifier.logic.formula.walk.EvaluationCost;
import dev.earshot.verifier.logic.transition.Arrival;
import dev.earshot.verifier.logic.transition.Layout;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.StateVariable;
import dev.earshot.verifier.logic.transition.Tense;
import dev.earshot.verifier.logic.transition.Vocabulary;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/** One case: how many processes, who coordinates, who hears whom, which states. What is not given is random. */
final class World {
    private static final int COORDINATORS = 16;
    private static final int WATCHED = 2;
    private static final double AFFORDED = 30_000;

    final RandomGenerator random;
    final EvaluationMeter meter;
    final RoundSystem system;
    final int n;
    final int phase;
    final int index;
    final Map<String, Integer> parameters = new LinkedHashMap<>();
    final PidSet alive;
    /** The processes whose steps are compared: all, but in large groups some. */
    final int[] watched;
    /** By moment, process and state variable. */
    final Map<Tense, Object[][]> states = new LinkedHashMap<>();

    private final ValidationCaseSettings common;
    private final Drawing drawing;
    private final Optional<Structure> given;
    private final Optional<Live> live;
    private final boolean isLookedAt;
    final ValueUniverse universe;
    private final Map<Integer, Integer> coordinators = new HashMap<>(8 * COORDINATORS);
    private final int otherCoordinator;
    private HeardOfSets heardOf;
    /** What arrives in the round, by receiver and sender; none where messages are never altered. */
    private Object[][] arrived = {};
    /** How many messages are altered, from 0 to 1; drawn when it is asked for. */
    private double altered = -1;

    private Structure structure;

    /**
     * A step of a run.
     *
     * @param isFollowed whether inputs, heard-of sets, lies and coins are those of the schedule, and not drawn
     * @param round counted from 0, or {@link Coins#INIT}
     * @param state by process and field; empty before {@code init}
     */
    record Live(Schedule schedule, boolean isFollowed, int round, Optional<Object[][]> state) {}

    /** The case of a step of a run. */
    World(ValidationCaseSettings common, RandomGenerator random, EvaluationMeter meter, Live step) {
        this.common = common;
        this.system = common.system();
        this.random = random;
        this.meter = meter;
        this.given = Optional.empty();
        this.live = Optional.of(step);
        this.isLookedAt = false;
        this.drawing = new Drawing(common.aims(), random);
        this.n = step.schedule().n();
        this.universe = new ValueUniverse(this, drawing, this.given, common);
        this.index = system.places().place(Math.max(0, step.round()));
        this.phase = system.places().phase(Math.max(0, step.round()));
        this.parameters.putAll(step.schedule().parameters());
        this.watched = IntStream.range(0, n).toArray();
        this.otherCoordinator = 0;
        this.alive = PidSet.all(n);
        this.heardOf = step.isFollowed() && step.state().isPresent()
                ? step.schedule().rounds().get(step.round())
                : hearing();
        step.state().ifPresent(state -> {
            states.put(Tense.NOW, state);
            for (Object[] fields : state) {
                for (int i = 0; i < fields.length; i++) {
                    universe.gather(common.written().get(i).layout(), fields[i]);
                }
            }
        });
        Optional<Arrival> arrival = system.rounds().get(index).arrival();
        heardOf.altered().forEach(lie -> universe.gather(arrival.orElseThrow().layout(), lie.message()));
        if (step.isFollowed() && step.state().isEmpty()) {
            system.initial()
                    .input()
                    .ifPresent(layout -> step.schedule().inputs().forEach(it -> universe.gather(layout, it)));
        }
    }

    private Optional<Live> followed() {
        return live.filter(Live::isFollowed);
    }

    /** The input of the process. */
    Object input(int process) {
        if (followed().isPresent()) {
            return followed().get().schedule().inputs().get(process);
        }
        return system.initial()
                .input()
                .map(layout -> sample(layout, process, Tense.NOW))
                .orElse(null);
    }

    /** So many outcomes of the coins of a process, in the order of its tosses. The last is that of the common coin. */
    List<Boolean> tosses(int process, int count) {
        List<Boolean> outcomes = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            outcomes.add(random.nextBoolean());
        }
        followed().filter(any -> count > 0).ifPresent(step -> {
            int next = 0;
            for (RecordedCoins.Toss toss : step.schedule().coins()) {
                if (toss.round() == step.round() && toss.process().index() == process && next < count) {
                    outcomes.set(next++, toss.outcome());
                } else if (step.round() >= 0 && toss.round() == Coins.common(step.round()) && process == 0) {
                    outcomes.set(count - 1, toss.outcome());
                }
            }
        });
        return outcomes;
    }

    /**
     * A random case.
     *
     * @param round its place in the phase; empty for any
     * @param large whether the group is large
     * @param isLookedAt whether it is taken down how conditions turn out
     */
    World(ValidationCaseSettings common, RandomGenerator random, OptionalInt round, boolean large, boolean isLookedAt) {
        this(
                common,
                random,
                large,
                Optional.empty(),
                round.orElseGet(() -> random.nextInt(common.system().rounds().size())),
                isLookedAt);
    }

    /** The case that the structure describes, in the round with this place in the phase. */
    World(ValidationCaseSettings common, RandomGenerator random, Structure given, int index) {
        this(common, random, false, Optional.of(given), index, true);
    }

    private World(
            ValidationCaseSettings common,
            RandomGenerator random,
            boolean large,
            Optional<Structure> given,
            int index,
            boolean isLookedAt) {
        this.isLookedAt = isLookedAt;
        this.system = common.system();
        this.common = common;
        this.random = random;
        this.meter = new EvaluationMeter();
        this.given = given;
        this.live = Optional.empty();
        this.index = index;
        this.drawing = new Drawing(common.aims(), random);
        this.n = given.map(Structure::n).orElseGet(() -> drawing.n(large, large && common.hasCollections()));
        this.universe = new ValueUniverse(this, drawing, this.given, common);
        this.phase = index < system.places().opening()
                ? 0
                : given(Vocabulary.PHASE)
                        .orElseGet(() -> drawing.phase(system.rounds().size()));
        system.parameters()
                .forEach(it -> parameters.put(Vocabulary.fieldOf(it), given(it).orElseGet(() -> drawing.parameter(n))));
        if (phase >= Limits.ROUNDS / system.rounds().size() - 1
                || parameters.values().stream().anyMatch(it -> Math.abs((long) it) > Limits.PARAMETER)) {
            throw new JavaValues.Rejected(
                    new ArithmeticException("engines accept neither phase " + phase + " nor all of " + parameters));
        }
        this.watched = large && n > WATCHED
                ? random.ints(WATCHED, 0, n).sorted().distinct().toArray()
                : IntStream.range(0, n).toArray();
        this.otherCoordinator = random.nextInt(n);
        this.heardOf = known(Vocabulary.HEARD) ? givenHearing() : hearing();
        this.alive = known(Vocabulary.ALIVE) ? givenSet(Vocabulary.ALIVE) : universe.subset(random.nextDouble());
        for (Tense moment : common.moments()) {
            states.put(moment, states(moment));
        }
        coordinate();
        common.constants().forEach(this::setConstant);
        if (given.isEmpty()) {
            states.values().stream().flatMap(Arrays::stream).forEach(universe::repair);
        }
    }

    /** Gives the field, at every moment, the value that {@code init} is read to give it. */
    private void setConstant(StateVariable field) {
        Structure group = builder().build();
        JavaValues.Values initial = (function, at) -> {
            Layout.Update update = system.initial().updates().stream()
                    .filter(it -> it.function().equals(function))
                    .findFirst()
                    .orElseThrow();
            Map<Var, Value> arguments = new HashMap<>();
            IntStream.range(0, at.size())
                    .forEach(i -> arguments.put(update.arguments().get(i), at.get(i)));
            return Evaluator.evaluate(update.value(), group, arguments);
        };
        for (Object[][] state : states.values()) {
            for (int p = 0; p < n; p++) {
                // several processes may have drawn one array
                state[p] = state[p].clone();
                state[p][system.variables().indexOf(field)] =
                        JavaValues.read(field.layout(), initial, group, List.of(new Value.Process(p)), Tense.NOW, true);
            }
        }
    }

    /** Whether the seed of this random case gives the same case for other aims. */
    boolean isSameFor(Aims other) {
        return drawing.isSameFor(other);
    }

    /** Whether a structure describes the case. */
    boolean isGiven() {
        return given.isPresent();
    }

    private boolean known(Function function) {
        return given.isPresent() && given.get().functions().contains(function);
    }

    private Optional<Integer> given(Function constant) {
        return given.flatMap(structure -> structure.valueOf(constant, List.of()))
                .map(value -> Math.toIntExact(((Value.Int) value).value()));
    }

    private PidSet givenSet(Function function, Value... before) {
        PidSet set = PidSet.empty();
        for (int p = 0; p < n; p++) {
            List<Value> arguments = new ArrayList<>(List.of(before));
            arguments.add(new Value.Process(p));
            if (given.get().valueOf(function, arguments).map(JavaValues::truth).orElse(false)) {
                set = set.with(Pid.of(p));
            }
        }
        return set;
    }

    private HeardOfSets givenHearing() {
        return HeardOfSets.of(IntStream.range(0, n)
                .mapToObj(p -> givenSet(Vocabulary.HEARD, new Value.Process(p)))
                .toList());
    }

    private Object[][] states(Tense moment) {
        Object[][] state = new Object[n][];
        for (int p = 0; p < n; p++) {
            state[p] = new Object[system.variables().size()];
            for (int i = 0; i < state[p].length; i++) {
                state[p][i] = sample(system.variables().get(i).layout(), p, moment);
            }
        }
        if (given.isEmpty() && random.nextInt(3) == 0) {
            Arrays.fill(state, state[0]);
        }
        return state;
    }

    /** The object that the process has at the moment: given, or random. */
    Object sample(Layout layout, int process, Tense moment) {
        if (given.isEmpty()) {
            return universe.sample(layout);
        }
        return given(layout, List.of(new Value.Process(process)), moment);
    }

    private Object given(Layout layout, List<Value> at, Tense moment) {
        JavaValues.Values known = (function, arguments) -> given.get()
                .valueOf(function, arguments)
                .orElseGet(() -> universe.random(function.result(), byte.class));
        return universe.admitted(
                layout,
                new JavaValues.Reading(
                                universe::object, JavaValues::record, n, CollectionConverter.domains(given.get(), null))
                        .read(layout, known, at, moment));
    }

    /** Reads what is compared with the results of the code. */
    JavaValues.Reading images(Structure keys, Object result) {
        return new JavaValues.Reading(
                universe::object, JavaValues.IMAGES, n, CollectionConverter.domains(keys, result));
    }

    private void coordinate() {
        List<Long> numbers = new ArrayList<>(drawing.recurring());
        parameters.values().forEach(value -> numbers.add((long) value));
        numbers.add((long) round());
        for (long number : numbers) {
            // the steps are counted, since a bound beside the end of long would wrap around
            for (int step = -2; step <= 2; step++) {
                long k = number + step;
                if (Drawing.within(int.class, k) == k) {
                    coordinators.put((int) k, random.nextInt(n));
                }
            }
        }
        for (int k = -COORDINATORS; k < COORDINATORS; k++) {
            coordinators.put(k, random.nextInt(n));
            coordinators.put(phase + k, random.nextInt(n));
        }
        if (known(Vocabulary.COORDINATOR)) {
            given.get()
                    .table(Vocabulary.COORDINATOR)
                    .forEach((number, process) -> coordinators.put(
                            Math.toIntExact(((Value.Int) number.get(0)).value()), ((Value.Process) process).index()));
        }
    }

    private HeardOfSets hearing() {
        double density = random.nextInt(4) == 0 ? 1 : random.nextDouble();
        PidSet same = universe.subset(density);
        boolean uniform = random.nextInt(4) == 0;
        List<PidSet> sets = new ArrayList<>();
        for (int p = 0; p < n; p++) {
            sets.add(uniform ? same : universe.subset(density));
        }
        return HeardOfSets.of(sets);
    }

    HeardOfSets heardOf() {
        return heardOf;
    }

    int round() {
        return system.places().round(phase, index);
    }

    Pid coordinator(int number) {
        return live.isPresent()
                ? live.get().schedule().coordination().of(number)
                : Pid.of(coordinators.getOrDefault(number, otherCoordinator));
    }

    /** The mailbox operators and coins that the term depends on. */
    List<Function> choicesIn(Term term) {
        return common.choices()
                .computeIfAbsent(
                        term,
                        it -> Rewriting.functions(it).stream()
                                .filter(function ->
                                        function.role() == Role.OPERATOR || function.role() == Role.ENVIRONMENT)
                                .toList());
    }

    /** Whether it is taken down how conditions turn out. */
    boolean isLookedAt() {
        return isLookedAt || n > Drawing.LARGEST_SMALL_N;
    }

    /** Whether it does not take too long to evaluate the term in a group of this size. */
    boolean affords(Term term) {
        return n <= Drawing.LARGEST_SMALL_N || EvaluationCost.of(term, n) <= AFFORDED;
    }

    /** What the case says: parameters, phase, coordinators, heard-of sets, states. */
    Structure structure() {
        if (structure == null) {
            structure = builder().build();
        }
        return structure;
    }

    /** A sort has gained an element. */
    void forgetStructure() {
        structure = null;
    }

    /** The structure with this initial state, by process and field. */
    Structure startedAs(Object[][] state) {
        Structure.Builder builder = structure().toBuilder();
        common.written()
                .forEach(each -> each.functions().forEach(function -> builder.without(Tense.INITIAL.of(function))));
        write(Tense.INITIAL, state, builder);
        return builder.build();
    }

    /** Changes the heard-of sets, and tells what arrives by receiver and sender, if messages may be altered. */
    void hear(HeardOfSets sets, Object[][] messages) {
        heardOf = sets;
        arrived = messages;
        structure = null;
    }

    /** Lets some messages count as altered, if any may be, in a case that sends none: claims only ask which are. */
    void alter() {
        system.rounds().get(index).arrival().ifPresent(arrival -> {
            double share = random.nextInt(4) == 0 ? 0 : random.nextDouble();
            Object message = universe.sample(arrival.layout());
            List<HeardOfSets.Altered> messages = new ArrayList<>();
            for (int p = 0; p < n; p++) {
                PidSet safe = known(Vocabulary.SAFELY_HEARD)
                        ? givenSet(Vocabulary.SAFELY_HEARD, new Value.Process(p))
                        : universe.subset(1 - share);
                for (Pid q : heardOf.of(Pid.of(p)).minus(safe)) {
                    messages.add(new HeardOfSets.Altered(Pid.of(p), q, message));
                }
            }
            hear(heardOf.altering(messages), arrived);
        });
    }

    /** What arrives in place of what was sent: what the case gives, or perhaps something random. */
    Object arriving(Layout layout, int receiver, int sender, Object sent) {
        if (followed().isPresent()) {
            return followed().get().schedule().rounds().get(round()).altered().stream()
                    .filter(lie ->
                            lie.receiver().index() == receiver && lie.sender().index() == sender)
                    .map(HeardOfSets.Altered::message)
                    .findFirst()
                    .orElse(sent);
        }
        if (given.isPresent() && layout.functions().stream().anyMatch(this::known)) {
            return given(layout, List.of(new Value.Process(receiver), new Value.Process(sender)), Tense.NOW);
        }
        if (altered < 0) {
            altered = random.nextInt(4) == 0 ? 0 : random.nextDouble();
        }
        return random.nextDouble() < altered ? universe.sample(layout) : sent;
    }

    private Structure.Builder builder() {
        Structure.Builder builder = Structure.of(n).metered(meter).integers(-common.width(), n + common.width());
        for (Sort sort : common.sorts()) {
            universe.size(sort, builder);
        }
        system.parameters()
                .forEach(parameter ->
                        builder.set(parameter, new Value.Int(parameters.get(Vocabulary.fieldOf(parameter)))));
        builder.set(Vocabulary.PHASE, new Value.Int(phase));
        builder.computed(Vocabulary.COORDINATOR, at -> {
            long number = ((Value.Int) at.get(0)).value();
            return new Value.Process(
                    number == (int) number ? coordinator((int) number).index() : otherCoordinator);
        });
        PidSet kernel = heardOf.safeKernel();
        for (int p = 0; p < n; p++) {
            Value process = new Value.Process(p);
            boolean lives = alive.contains(p);
            builder.set(Function.NUMBER, List.of(process), new Value.Int(p));
            builder.set(Vocabulary.ALIVE, List.of(process), new Value.Truth(lives));
            builder.set(Vocabulary.ALIVE_AFTER, List.of(process), new Value.Truth(lives && kernel.contains(p)));
            for (int q = 0; q < n; q++) {
                builder.set(
                        Vocabulary.HEARD,
                        List.of(process, new Value.Process(q)),
                        new Value.Truth(heardOf.heard(Pid.of(p), Pid.of(q))));
            }
        }
        states.forEach((moment, state) -> write(moment, state, builder));
        system.rounds().get(index).arrival().ifPresent(it -> write(it.layout(), builder));
        return builder;
    }

    /** Who hears what; of large groups only what is compared. */
    private void write(Layout messages, Structure.Builder builder) {
        messages.functions().forEach(function -> universe.size(function, builder));
        for (int p = 0; p < n; p++) {
            PidSet safe = heardOf.safelyHeard(Pid.of(p));
            for (int q = 0; q < n; q++) {
                List<Value> at = List.of(new Value.Process(p), new Value.Process(q));
                builder.set(Vocabulary.SAFELY_HEARD, at, new Value.Truth(safe.contains(q)));
            }
        }
        for (int p : arrived.length == 0 ? new int[0] : watched) {
            for (int q = 0; q < n; q++) {
                List<Value> at = List.of(new Value.Process(p), new Value.Process(q));
                JavaValues.write(messages, arrived[p][q], at, Tense.NOW, universe, builder);
            }
        }
    }

    private void write(Tense moment, Object[][] state, Structure.Builder builder) {
        for (int p = 0; p < n; p++) {
            for (int i = 0; i < state[p].length; i++) {
                JavaValues.write(common.written().get(i).layout(), state[p][i], p, moment, universe, builder);
            }
        }
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        text.append("n = ").append(n).append(", phase = ").append(phase).append(", round ");
        text.append(system.rounds().get(index).name()).append(", parameters ").append(parameters);
        text.append(", heard-of sets ")
                .append(heardOf)
                .append(", alive ")
                .append(alive)
                .append('\n');
        states.forEach((moment, state) -> text.append(moment)
                .append(": ")
                .append(Arrays.deepToString(state))
                .append('\n'));
        return text.toString();
    }
}
