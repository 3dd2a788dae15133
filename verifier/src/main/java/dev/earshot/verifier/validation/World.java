package dev.earshot.verifier.validation;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidMap;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProcessHost.Coins;
import dev.earshot.specs.ProcessHost.Limits;
import dev.earshot.specs.lockstep.RecordedCoins;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.verifier.formula.Function;
import dev.earshot.verifier.formula.Rewriting;
import dev.earshot.verifier.formula.Role;
import dev.earshot.verifier.formula.Sort;
import dev.earshot.verifier.formula.Term;
import dev.earshot.verifier.formula.structure.Evaluator;
import dev.earshot.verifier.formula.structure.Meter;
import dev.earshot.verifier.formula.structure.Structure;
import dev.earshot.verifier.formula.structure.Value;
import dev.earshot.verifier.formula.walk.Cost;
import dev.earshot.verifier.transition.Arrival;
import dev.earshot.verifier.transition.GuidedClaim;
import dev.earshot.verifier.transition.Layout;
import dev.earshot.verifier.transition.RoundSystem;
import dev.earshot.verifier.transition.StateVariable;
import dev.earshot.verifier.transition.Tense;
import dev.earshot.verifier.transition.Vocabulary;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** One case: how many processes, who coordinates, who hears whom, which states. What is not given is random. */
final class World implements JavaValues.Filling {
    private static final int TRIES = 300;
    private static final int PLAIN_TRIES = 100;
    private static final int COORDINATORS = 16;
    private static final int WATCHED = 2;
    private static final double AFFORDED = 30_000;

    /** Where no list or key of a state says more, variables range over one of these numbers of further integers. */
    private static final List<Integer> WIDTHS = List.of(0, 40, 300, 2_000);

    final RandomGenerator random;
    final Meter meter;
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

    private final Common common;
    private final Drawing drawing;
    private final Optional<Structure> given;
    private final Optional<Live> live;
    private final double changed;
    private final boolean isLookedAt;
    private final int values;
    private final Map<Sort.Values, List<Object>> elements = new HashMap<>();
    private final Map<Integer, Integer> coordinators = new HashMap<>(8 * COORDINATORS);
    private final int otherCoordinator;
    private HeardOfSets heardOf;
    /** What arrives in the round, by receiver and sender; none where messages are never altered. */
    private Object[][] arrived = {};
    /** How many messages are altered, from 0 to 1; drawn when it is asked for. */
    private double altered = -1;

    private Structure structure;

    /**
     * What all cases of an algorithm have in common.
     *
     * @param system the form whose states are drawn
     * @param written its variables as they were read, with every flag for null, so that a structure serves both forms
     * @param moments those of which states are drawn
     * @param constrained by invariant about null, the places of the variables that it speaks of
     * @param sorts those of the fields and the input
     * @param choices a cache for {@link World#choicesIn}
     * @param width over how many further integers variables range
     */
    record Common(
            RoundSystem system,
            List<StateVariable> written,
            Aims aims,
            List<Tense> moments,
            List<List<Integer>> constrained,
            List<Sort> sorts,
            Map<Term, List<Function>> choices,
            int width) {
        static Common of(RoundSystem system, List<StateVariable> written, Aims aims, List<Tense> moments) {
            List<List<Integer>> constrained = new ArrayList<>();
            for (GuidedClaim fact : system.presence()) {
                Set<Function> mentioned = Rewriting.functions(fact.at().get(0).formula());
                constrained.add(IntStream.range(0, system.variables().size())
                        .filter(i -> !Collections.disjoint(
                                mentioned, system.variables().get(i).functions()))
                        .boxed()
                        .toList());
            }
            List<Sort> sorts = Stream.concat(
                            system.variables().stream().flatMap(it -> it.functions().stream()),
                            system.initial().input().stream().flatMap(it -> it.functions().stream()))
                    .flatMap(it -> Stream.concat(Stream.of(it.result()), it.parameters().stream()))
                    .distinct()
                    .toList();
            return new Common(system, written, aims, moments, constrained, sorts, new ConcurrentHashMap<>(), 0);
        }

        /** Whether a state has functions of other things than one or two processes. */
        boolean hasCollections() {
            return system.functions().stream()
                    .anyMatch(it -> it.parameters().size() > 2
                            || !it.parameters().stream().allMatch(Sort.PID::equals));
        }

        /**
         * Makes a comparison, and returns the settings with which it agrees. The relation quantifies over all integers
         * and a case over some, so a difference counts only if more integers do not remove it. A step that appends 20
         * elements to a list needs 20 more indices, for example.
         *
         * @param comparison tells whether it came to its end
         * @throws AssertionError the first difference, unless a wider comparison finds none
         */
        Common wideEnough(Predicate<Common> comparison) {
            try {
                comparison.test(this);
                return this;
            } catch (AssertionError difference) {
                for (int more : WIDTHS.subList(WIDTHS.indexOf(width) + 1, WIDTHS.size())) {
                    Common wider = new Common(system, written, aims, moments, constrained, sorts, choices, more);
                    try {
                        if (comparison.test(wider)) {
                            return wider;
                        }
                    } catch (AssertionError again) {
                        continue;
                    }
                    break;
                }
                throw difference;
            }
        }
    }

    /**
     * A step of a run.
     *
     * @param isFollowed whether inputs, heard-of sets, lies and coins are those of the schedule, and not drawn
     * @param round counted from 0, or {@link Coins#INIT}
     * @param state by process and field; empty before {@code init}
     */
    record Live(Schedule schedule, boolean isFollowed, int round, Optional<Object[][]> state) {}

    /** The case of a step of a run. */
    World(Common common, RandomGenerator random, Meter meter, Live step) {
        this.common = common;
        this.system = common.system();
        this.random = random;
        this.meter = meter;
        this.given = Optional.empty();
        this.live = Optional.of(step);
        this.changed = 0;
        this.isLookedAt = false;
        this.drawing = new Drawing(common.aims(), random);
        this.n = step.schedule().n();
        this.values = 1 + random.nextInt(4);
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
                    gather(common.written().get(i).layout(), fields[i]);
                }
            }
        });
        Optional<Arrival> arrival = system.rounds().get(index).arrival();
        heardOf.altered().forEach(lie -> gather(arrival.orElseThrow().layout(), lie.message()));
        if (step.isFollowed() && step.state().isEmpty()) {
            system.initial()
                    .input()
                    .ifPresent(layout -> step.schedule().inputs().forEach(it -> gather(layout, it)));
        }
    }

    /** Makes the values in the object elements of their sorts, in place of drawn ones. */
    private void gather(Layout layout, Object object) {
        Leaves.visit(layout, object, n, (sort, leaf) -> {
            if (sort instanceof Sort.Values ordered) {
                elements.putIfAbsent(ordered, List.of(leaf));
            }
        });
        admitted(layout, object);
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
    World(Common common, RandomGenerator random, OptionalInt round, boolean large, boolean isLookedAt) {
        this(
                common,
                random,
                large,
                Optional.empty(),
                round.orElseGet(() -> random.nextInt(common.system().rounds().size())),
                0,
                isLookedAt);
    }

    /**
     * The case that the structure describes, in the round with this place in the phase.
     *
     * @param changed how much of the state is random all the same, from 0 to 1
     */
    World(Common common, RandomGenerator random, Structure given, int index, double changed) {
        this(common, random, false, Optional.of(given), index, changed, true);
    }

    private World(
            Common common,
            RandomGenerator random,
            boolean large,
            Optional<Structure> given,
            int index,
            double changed,
            boolean isLookedAt) {
        this.changed = changed;
        this.isLookedAt = isLookedAt;
        this.system = common.system();
        this.common = common;
        this.random = random;
        this.meter = new Meter();
        this.given = given;
        this.live = Optional.empty();
        this.index = index;
        this.drawing = new Drawing(common.aims(), random);
        this.n = given.map(Structure::n).orElseGet(() -> drawing.n(large, large && common.hasCollections()));
        this.values = 1 + random.nextInt(4);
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
        this.alive = known(Vocabulary.ALIVE) ? givenSet(Vocabulary.ALIVE) : subset(random.nextDouble());
        for (Tense moment : common.moments()) {
            states.put(moment, states(moment));
        }
        coordinate();
        if (given.isEmpty()) {
            repair();
        }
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
            return sample(layout);
        }
        return given(layout, List.of(new Value.Process(process)), moment);
    }

    private Object given(Layout layout, List<Value> at, Tense moment) {
        JavaValues.Values known = (function, arguments) ->
                given.get().valueOf(function, arguments).orElseGet(() -> random(function.result(), byte.class));
        return admitted(
                layout,
                new JavaValues.Reading(this::object, JavaValues::record, n, KeyedValues.domains(given.get(), null))
                        .read(layout, known, at, moment));
    }

    /** Reads what is compared with the results of the code. */
    JavaValues.Reading images(Structure keys, Object result) {
        return new JavaValues.Reading(this::object, JavaValues.IMAGES, n, KeyedValues.domains(keys, result));
    }

    /**
     * The object, whose values become elements of their sorts: the constructor of a record may have made new ones.
     *
     * @throws JavaValues.Rejected if it holds what no structure of this case can
     */
    private Object admitted(Layout layout, Object object) {
        Leaves.visit(layout, object, n, (sort, leaf) -> {
            if (sort instanceof Sort.Values ordered && !elements(ordered).contains(leaf)) {
                if (leaf.getClass() != elements(ordered).get(0).getClass()) {
                    throw new JavaValues.Rejected(new IllegalArgumentException("no value of " + sort + ": " + leaf));
                }
                TreeSet<Object> more = new TreeSet<>(elements(ordered));
                more.add(leaf);
                elements.put(ordered, List.copyOf(more));
                structure = null;
            }
        });
        return object;
    }

    private void coordinate() {
        List<Long> numbers = new ArrayList<>(drawing.recurring());
        parameters.values().forEach(value -> numbers.add((long) value));
        numbers.add((long) round());
        for (long number : numbers) {
            for (long k = number - 2; k <= number + 2; k++) {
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
        PidSet same = subset(density);
        boolean uniform = random.nextInt(4) == 0;
        List<PidSet> sets = new ArrayList<>();
        for (int p = 0; p < n; p++) {
            sets.add(uniform ? same : subset(density));
        }
        return HeardOfSets.of(sets);
    }

    private PidSet subset(double density) {
        PidSet set = PidSet.empty();
        for (int p = 0; p < n; p++) {
            if (random.nextDouble() < density) {
                set = set.with(Pid.of(p));
            }
        }
        return set;
    }

    @Override
    public int n() {
        return n;
    }

    @Override
    public int width() {
        return common.width();
    }

    @Override
    public boolean coin() {
        return random.nextBoolean();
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
        return n <= Drawing.LARGEST_SMALL_N || Cost.of(term, n) <= AFFORDED;
    }

    /** A random value of the sort, of a field of the type. */
    @Override
    public Value random(Sort sort, Class<?> type) {
        if (sort == Sort.BOOL) {
            return new Value.Truth(random.nextBoolean());
        }
        if (sort == Sort.INT) {
            return new Value.Int(drawing.integer(type, random.nextBoolean() ? phase : round()));
        }
        if (sort == Sort.PID) {
            return new Value.Process(random.nextInt(n));
        }
        if (sort instanceof Sort.Enumeration enumeration) {
            return new Value.Constant(
                    enumeration, random.nextInt(enumeration.constants().size()));
        }
        Sort.Values ordered = (Sort.Values) sort;
        return new Value.Element(ordered, random.nextInt(elements(ordered).size()));
    }

    /** The objects of the sort, in increasing order. */
    private List<Object> elements(Sort.Values sort) {
        List<Object> known = elements.get(sort);
        if (known == null) {
            boolean sized = given.isPresent() && given.get().sorts().contains(sort);
            known = drawing.values(sort.name(), sized ? given.get().size(sort) : values);
            elements.put(sort, known);
        }
        return known;
    }

    /** The object that the element stands for, each time another one where there are several equal ones. */
    Object object(Value.Element element) {
        return Drawing.copy(elements(element.sort()).get(element.rank()));
    }

    /** The value that stands for the object. */
    @Override
    public Value value(Object object, Sort sort) {
        return sort instanceof Sort.Values ordered
                ? new Value.Element(ordered, elements(ordered).indexOf(object))
                : JavaValues.value(object, sort);
    }

    /** A random object that the layout can hold. */
    Object sample(Layout layout) {
        if (layout instanceof Layout.Plain plain) {
            return JavaValues.object(random(plain.function().result(), plain.type()), plain.type(), this::object);
        }
        if (layout instanceof Layout.Maybe maybe) {
            Object content = random.nextInt(3) == 0 ? null : sample(maybe.content());
            return maybe.optional() ? Optional.ofNullable(content) : content;
        }
        if (layout instanceof Layout.Product product) {
            return sample(product);
        }
        if (layout instanceof Layout.Choice choice) {
            return sample(
                    choice.cases().get(random.nextInt(choice.cases().size())).layout());
        }
        if (layout instanceof Layout.Keyed keyed) {
            return KeyedValues.sample(keyed, this);
        }
        if (layout instanceof Layout.Table table) {
            Object usual = sample(table.content());
            double others = random.nextDouble();
            return PidMap.of(n, e -> random.nextDouble() < others ? sample(table.content()) : usual);
        }
        int kind = random.nextInt(8);
        return subset(kind == 0 ? 0 : kind == 1 ? 1 : random.nextDouble());
    }

    private Object sample(Layout.Product product) {
        for (int tries = 0; ; tries++) {
            List<Object> parts = new ArrayList<>();
            product.components().forEach(component -> parts.add(sample(component)));
            try {
                return admitted(product, JavaValues.record(product.type(), parts));
            } catch (JavaValues.Rejected e) {
                drawing.plain(tries > PLAIN_TRIES);
                if (tries == TRIES) {
                    throw e;
                }
            } finally {
                drawing.plain(false);
            }
        }
    }

    /** Makes the invariants about null hold: where one does not, the references of the process are set. */
    private void repair() {
        for (Object[][] state : states.values()) {
            for (Object[] fields : state) {
                if (!holdInvariants(fields)) {
                    setReferences(fields);
                }
            }
        }
    }

    /** A record whose constructor does not accept that stays as it is, if the invariants allow it. */
    private void setReferences(Object[] fields) {
        JavaValues.Rejected rejected = null;
        for (int i = 0; i < fields.length; i++) {
            try {
                fields[i] = withoutNull(system.variables().get(i).layout(), fields[i]);
            } catch (JavaValues.Rejected e) {
                rejected = e;
            }
        }
        if (rejected != null && !holdInvariants(fields)) {
            throw rejected;
        }
    }

    /** The object with a random value for each null, also inside options and records. */
    private Object withoutNull(Layout layout, Object object) {
        if (layout instanceof Layout.Maybe maybe) {
            return maybe.optional()
                    ? ((Optional<?>) object).map(content -> withoutNull(maybe.content(), content))
                    : withoutNull(maybe.content(), object == null ? sample(maybe.content()) : object);
        }
        if (layout instanceof Layout.Product product) {
            List<Object> parts = new ArrayList<>();
            for (int i = 0; i < product.components().size(); i++) {
                parts.add(withoutNull(product.components().get(i), Image.component(object, i)));
            }
            return admitted(product, JavaValues.record(product.type(), parts));
        }
        if (layout instanceof Layout.Choice choice) {
            for (Layout.Case each : choice.cases()) {
                if (each.type().isInstance(object)) {
                    return withoutNull(each.layout(), object);
                }
            }
        }
        return object;
    }

    /** Whether the invariants, each of which speaks of one process, hold of a process with these fields. */
    private boolean holdInvariants(Object[] fields) {
        for (int fact = 0; fact < system.presence().size(); fact++) {
            Structure.Builder alone = Structure.of(1);
            for (int i : common.constrained().get(fact)) {
                Layout layout = system.variables().get(i).layout();
                if (!(layout instanceof Layout.Members)) {
                    JavaValues.write(layout, fields[i], 0, Tense.NOW, this, alone);
                }
            }
            if (!Evaluator.holds(system.presence().get(fact).at().get(0).formula(), alone.build())) {
                return false;
            }
        }
        return true;
    }

    /** What the case says: parameters, phase, coordinators, heard-of sets, states. */
    Structure structure() {
        if (structure == null) {
            structure = builder().build();
        }
        return structure;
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
            Object message = sample(arrival.layout());
            List<HeardOfSets.Altered> messages = new ArrayList<>();
            for (int p = 0; p < n; p++) {
                PidSet safe = known(Vocabulary.SAFELY_HEARD)
                        ? givenSet(Vocabulary.SAFELY_HEARD, new Value.Process(p))
                        : subset(1 - share);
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
        return random.nextDouble() < altered ? sample(layout) : sent;
    }

    private Structure.Builder builder() {
        Structure.Builder builder = Structure.of(n).metered(meter).integers(-common.width(), n + common.width());
        for (Sort sort : common.sorts()) {
            size(sort, builder);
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
        messages.functions().forEach(function -> size(function, builder));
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
                JavaValues.write(messages, arrived[p][q], at, Tense.NOW, this, builder);
            }
        }
    }

    private void write(Tense moment, Object[][] state, Structure.Builder builder) {
        for (int p = 0; p < n; p++) {
            for (int i = 0; i < state[p].length; i++) {
                JavaValues.write(common.written().get(i).layout(), state[p][i], p, moment, this, builder);
            }
        }
    }

    private void size(Function function, Structure.Builder builder) {
        size(function.result(), builder);
        function.parameters().forEach(sort -> size(sort, builder));
    }

    private void size(Sort sort, Structure.Builder builder) {
        if (sort instanceof Sort.Values ordered) {
            builder.values(ordered, elements(ordered).size());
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
