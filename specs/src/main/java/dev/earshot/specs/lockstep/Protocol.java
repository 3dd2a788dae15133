package dev.earshot.specs.lockstep;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.Global;
import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Pid;
import dev.earshot.specs.ProcessHost;
import dev.earshot.specs.ProcessHost.Coins;
import dev.earshot.specs.ProcessHost.Coordinators;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundOrder;
import dev.earshot.specs.RoundPredicate;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.SequenceDriver;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Spec.Assumption;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.Specification;
import dev.earshot.specs.api.Internal;
import dev.earshot.specs.engine.loading.ClaimCoverage;
import dev.earshot.specs.engine.loading.LinkageErrorAdvice;
import dev.earshot.specs.engine.loading.RoundFieldCheck;
import dev.earshot.specs.engine.loading.RoundNames;
import dev.earshot.specs.engine.loading.SpecificationLookup;
import dev.earshot.specs.engine.output.ProtocolOutput;
import dev.earshot.specs.engine.parts.LiftedSpec;
import dev.earshot.specs.engine.parts.SequencePart;
import dev.earshot.specs.engine.parts.SequenceSide;
import dev.earshot.specs.engine.types.TypeResolver;
import dev.earshot.specs.engine.types.ValueType;
import dev.earshot.specs.engine.values.Mutability;
import dev.earshot.specs.engine.values.ProcessBoundary;
import dev.earshot.specs.engine.values.Shape;
import dev.earshot.specs.engine.values.TotalOrderCheck;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * An algorithm, loaded and checked: its class, how to make a process, its state fields, its rounds and its claims.
 *
 * @param <P> the process
 */
public final class Protocol<P extends RoundProcess<?, ?>> {
    /** The number of attempts to generate inputs that satisfy the conditions on initial states. */
    public static final int TRIES = 1000;

    private static final int COIN_SEEDS = 32;

    private final Supplier<P> maker;
    private final Class<P> type;
    private final StateFields<P> fields;
    private final List<Class<?>> rounds;
    private final List<String> roundNames;
    /** The values of the parameters, even if they are {@linkplain #fixed fixed}. */
    final Map<String, Integer> arguments;

    private final Map<String, Integer> parameters;
    private final Inputs inputs;
    private final TotalOrderCheck order;
    /** Null if nothing needs to be copied. */
    private final ProcessBoundary boundary;

    private final Spec<P> spec;
    private final boolean altered;
    private final Telling<P> telling;
    private final Supplier<Optional<Protocol<P>>> shipped;
    final TypeResolver scope;
    final SequencePart whole;
    /** None, or the two of a sequence. */
    final List<Protocol<?>> parts;

    final List<LiftedSpec<P>> inherited;
    /** Whether it has the claims of its class, and not those that a program has given. A part's sequence answers for it. */
    final boolean hasClaimsOfClass;
    /** What the author has stated; null if the claims were derived from those of another protocol. */
    private final Optional<Specification<? super P>> authored;

    private final SequenceDriver.Starter starter = new Starter();

    private final Map<String, Object> remembering = new LinkedHashMap<>();
    /** The size of the last group that the constraints allowed; each of its members asks again. */
    private volatile int lastAllowed;
    /** Made on first use; a race only makes it twice. */
    private volatile Class<?>[] messageClasses;
    /** Judged on first use; a race only judges it twice. */
    volatile ClaimCoverage coverage;

    private volatile List<GenericValues> genericValues;
    /** Read on first use; a race only reads them twice. */
    private volatile ProcessConstants constants;

    /**
     * @param within the scope of a part; else null
     * @param known what a sequence has of its parts, if the specification itself includes what it wants of that; else null
     * @param shipped the algorithm with the specification of its class; null if this is it
     */
    @SuppressWarnings("unchecked")
    private Protocol(
            Supplier<P> maker,
            Optional<Specification<? super P>> specification,
            boolean isFixed,
            TypeResolver within,
            List<LiftedSpec<P>> known,
            Supplier<Optional<Protocol<P>>> shipped) {
        this.maker = maker;
        this.shipped = shipped == null ? () -> Optional.of(this) : shipped;
        P sample = maker.get();
        if (sample == null || sample == maker.get()) {
            throw new ProtocolException("the supplier of processes gives "
                    + (sample == null ? "null" : sample.getClass().getName() + " twice the same object")
                    + "; it must return a new process at each call, as in Protocol.of(() -> new"
                    + " OneThirdRule<Integer>())");
        }
        this.type = (Class<P>) sample.getClass();
        this.scope = within == null ? TypeResolver.of(type) : within;
        this.arguments = ProcessMaker.parameters(maker, sample);
        this.fields = StateFields.of(type, scope, ClassParameters.of(type).effectivelyFinal(arguments.keySet()));
        PrintedLines.silenceSearches(type);
        this.rounds = RoundFieldCheck.roundsOf(sample, !arguments.isEmpty(), StateFields::isStateOfRound);
        this.roundNames = RoundNames.of(rounds);
        this.parameters = isFixed ? Map.of() : arguments;
        this.inputs = Inputs.of(type);
        this.order = new TotalOrderCheck(type);
        this.spec = new Spec<>(rounds, RoundOrder.of(sample));
        this.whole = SequencePart.of(sample);
        this.boundary = fields.boundary(type, exchange());
        fields.refuseChangeableConstants(sample);
        this.parts = whole.isSequence() ? List.of(part(SequenceSide.FIRST), part(SequenceSide.SECOND)) : List.of();
        this.hasClaimsOfClass = specification
                .map(it -> it instanceof SameClaims<?> same && same.original().hasClaimsOfClass)
                .orElse(within == null);
        this.authored = known == null ? specification : null;
        this.inherited = known == null ? inherit() : known;
        Optional<Specification<? super P>> chosen =
                specification.or(() -> SpecificationLookup.of(type).map(Protocol::<P>specification));
        chosen.ifPresent(it -> ((Specification<P>) it).specify(spec));
        this.altered = spec.assumptions().stream()
                .anyMatch(assumption -> assumption
                        .named()
                        .filter(RoundPredicate::isAboutAltered)
                        .isPresent());
        for (Claim<P> claim : spec.claims()) {
            claim.after().forEach(this::indexOf);
            Object code = claim instanceof Claim.OfPair<P> pair ? pair.claim() : ((Claim.OfState<P>) claim).claim();
            if (code.getClass().getEnclosingClass() == Consensus.class) {
                requireEqualCopiesOfOutputs(claim.name());
            }
            if (Mutability.changeablePart(code) != null && !Snapshot.isConstant(code, type)) {
                remembering.put(claim.name(), code);
            }
        }
        spec.terminations().forEach(GoodPhases::links);
        this.telling = new Telling<>(this, this.shipped);
    }

    /** The parts of a sequence send its messages. */
    private ProcessBoundary.Exchange exchange() {
        List<Shape> messages = new ArrayList<>();
        for (int place = 0; place < rounds.size() && !whole.isSequence(); place++) {
            String round = "the messages of " + type.getName() + "." + roundNames.get(place);
            messages.add(Shape.declared(scope.message(rounds.get(place)), scope, round));
        }
        return new ProcessBoundary.Exchange(
                Shape.declared(scope.input(), scope, "the input of " + type.getName()),
                Shape.declared(scope.output(), scope, "the output of " + type.getName()),
                messages);
    }

    private void requireEqualCopiesOfOutputs(String claim) {
        ValueType output = TypeResolver.of(type).output();
        if (output.isMutable() && output.comparesIdentity()) {
            throw new ProtocolException(
                    "claim \"" + claim + "\" compares outputs of type " + output
                            + ", whose equals compares identity, and each process has its own copy; use a List or a record of lists, or override equals");
        }
    }

    private Protocol<?> part(SequenceSide side) {
        ValueType declared = side.type(scope);
        Class<?> made = whole.part(side).type();
        if (declared.raw() != made) {
            throw new ProtocolException("the " + side.word() + " part of " + type.getName() + " is a " + made.getName()
                    + ", and is declared as " + declared + "; declare its own class");
        }
        return new Protocol<RoundProcess<?, ?>>(
                () -> side.of(maker.get()), Optional.empty(), false, TypeResolver.of(declared), null, null);
    }

    /** States what the parts do, if they fit together. */
    private List<LiftedSpec<P>> inherit() {
        if (parts.isEmpty()) {
            return List.of();
        }
        Protocol<?> first = parts.get(0);
        Protocol<?> second = parts.get(1);
        if (!first.scope.output().equals(second.scope.input())) {
            throw new ProtocolException("in " + name() + ", the output of " + first.name() + " is "
                    + first.scope.output() + " and the input of " + second.name() + " is " + second.scope.input()
                    + "; they must be the same type");
        }
        if (first.altered != second.altered) {
            throw new ProtocolException("in " + name() + ", only " + (first.altered ? first : second).name()
                    + " assumes that messages may be altered; both parts must, or neither");
        }
        List<LiftedSpec<P>> both = List.of(inherit(first, SequenceSide.FIRST), inherit(second, SequenceSide.SECOND));
        LiftedSpec.addTo(spec, both.get(0), both.get(1));
        return both;
    }

    private <Q extends RoundProcess<?, ?>> LiftedSpec<P> inherit(Protocol<Q> part, SequenceSide side) {
        return new LiftedSpec<>(
                whole,
                side,
                part.spec,
                (claim, round) -> ClaimWatch.isAsked(part, claim, round, true),
                parts.stream().anyMatch(it -> it.spec.enforced().isPresent()));
    }

    /**
     * The algorithm whose processes the supplier makes, with the specification that {@link SpecificationLookup#of}
     * finds for its class, if any. What the supplier passes to the constructor is fixed, except for the fields that
     * {@link Parameter} describes.
     *
     * @throws ProtocolException if the class breaks a rule of the model
     */
    public static <P extends RoundProcess<?, ?>> Protocol<P> of(Supplier<P> maker) {
        return linked(maker, Optional.empty(), null);
    }

    /** The same with a given specification. */
    public static <P extends RoundProcess<?, ?>> Protocol<P> of(
            Supplier<P> maker, Specification<? super P> specification) {
        return linked(maker, Optional.of(specification), new ShippedProtocol<>(maker));
    }

    private static <P extends RoundProcess<?, ?>> Protocol<P> linked(
            Supplier<P> maker,
            Optional<Specification<? super P>> specification,
            Supplier<Optional<Protocol<P>>> shipped) {
        return LinkageErrorAdvice.linked(
                "the algorithm", () -> new Protocol<>(maker, specification, false, null, null, shipped));
    }

    /**
     * The algorithm of a class, made by its constructor from the values of its parameters.
     *
     * @throws ProtocolException if the class is not a process, or has no constructor that takes its parameters
     */
    public static Protocol<?> of(Class<?> type, Map<String, Integer> parameters) {
        if (!RoundProcess.class.isAssignableFrom(type) || Modifier.isAbstract(type.getModifiers())) {
            throw new ProtocolException(type.getName() + " is not an algorithm; expected a concrete subclass of "
                    + RoundProcess.class.getName());
        }
        PrintedLines.silenceSearches(type);
        return LinkageErrorAdvice.linked("class " + type.getName(), () -> of(maker(type, parameters)));
    }

    /**
     * The same algorithm and claims with other values of the parameters.
     *
     * @throws ProtocolException if these are not its parameters, if its constructor refuses the values, or if that
     *     constructor would lose a constant that the supplier of this protocol sets
     */
    public Protocol<P> withParameters(Map<String, Integer> values) {
        Supplier<RoundProcess<?, ?>> other = maker(type, values);
        Supplier<P> typed = constants().isStandard() ? ProcessMaker.mapped(other, type::cast) : ownMaker(values);
        if (parts.isEmpty()) {
            return linked(typed, Optional.of(same()), shipped);
        }
        Protocol<P> alike = new Protocol<>(typed, Optional.of(same()), false, scope, inherited, shipped);
        if (alike.whole.equals(whole)) {
            return alike;
        }
        // where the claims apply depends on the handover
        if (authored == null) {
            throw new ProtocolException("the parameters " + values + " move the handover of " + name()
                    + "; set them before you change its claims");
        }
        return linked(typed, authored, shipped);
    }

    /** Only the supplier can make a process with its constants, and only for the parameters that it gives. */
    private Supplier<P> ownMaker(Map<String, Integer> values) {
        if (!values.equals(arguments)) {
            String lost = constants().differences().orElse(constants().all()).stream()
                    .map(ProcessConstants.Constant::text)
                    .collect(Collectors.joining(", "));
            throw new ProtocolException(
                    "this " + name() + " has " + lost + ", which its constructor for the parameters " + values
                            + " does not set; make the process yourself, and give it to Protocol.of");
        }
        return maker;
    }

    ProcessConstants constants() {
        if (constants == null) {
            constants = ProcessConstants.compared(maker, () -> maker(type, arguments));
        }
        return constants;
    }

    /** The same algorithm with other claims; {@link Spec#include} copies those that you want to keep. */
    public Protocol<P> withClaims(Specification<P> specification) {
        return new Protocol<>(maker, Optional.of(specification), parameters.isEmpty(), scope, inherited, shipped);
    }

    /**
     * The same as {@link #withClaims}, as if the author had written these claims into the class.
     *
     * @hidden
     */
    @Internal
    public Protocol<P> withOwnClaims(Specification<P> specification) {
        return new Protocol<>(maker, Optional.of(specification), parameters.isEmpty(), scope, inherited, null);
    }

    /**
     * The same algorithm with constants in place of its parameters: a proof is for these values only, and may multiply
     * by them.
     */
    public Protocol<P> fixed() {
        return new Protocol<>(maker, Optional.of(same()), true, scope, inherited, shipped);
    }

    private Specification<P> same() {
        return new SameClaims<>(this);
    }

    private record SameClaims<P extends RoundProcess<?, ?>>(Protocol<P> original) implements Specification<P> {
        @Override
        public void specify(Spec<P> copy) {
            copy.include(original.spec, name -> true);
        }
    }

    private static Supplier<RoundProcess<?, ?>> maker(Class<?> type, Map<String, Integer> parameters) {
        ClassParameters declared = ClassParameters.of(type);
        Map<String, Integer> values = declared.ordered(parameters);
        Constructor<?> constructor = declared.constructor()
                .orElseThrow(() -> new ProtocolException(type.getName() + " has no constructor that takes "
                        + (values.isEmpty()
                                ? "only ints, or nothing; add one, whose arguments are then its parameters"
                                : "its parameters " + values.keySet() + " and nothing else; add one")));
        constructor.setAccessible(true);
        Object[] arguments = values.values().toArray();
        return new ProcessMaker<>(() -> (RoundProcess<?, ?>) make(constructor, arguments), values);
    }

    /**
     * Makes the processes of this protocol, and hands each to a function that copies it. A protocol of these copies has
     * the same parameters.
     *
     * @hidden
     */
    @Internal
    public Supplier<P> makerOfCopies(UnaryOperator<P> copy) {
        return ProcessMaker.mapped(maker, copy);
    }

    private static Object make(Constructor<?> constructor, Object... arguments) {
        try {
            return constructor.newInstance(arguments);
        } catch (InvocationTargetException e) {
            throw new ProtocolException(
                    "the constructor of " + constructor.getDeclaringClass().getName() + " threw " + e.getCause(),
                    e.getCause());
        } catch (ReflectiveOperationException e) {
            throw new ProtocolException(
                    "the constructor of " + constructor.getDeclaringClass().getName() + " cannot be called: " + e, e);
        }
    }

    @SuppressWarnings("unchecked")
    private static <P> Specification<? super P> specification(Class<?> nested) {
        if (Modifier.isAbstract(nested.getModifiers())) {
            throw new ProtocolException(nested.getName()
                    + " is abstract, so its claims cannot be checked; make it a concrete static class");
        }
        try {
            Constructor<?> constructor = nested.getDeclaredConstructor();
            constructor.setAccessible(true);
            return (Specification<? super P>) make(constructor);
        } catch (NoSuchMethodException e) {
            throw new ProtocolException(nested.getName() + " must be a static class with a no-argument constructor", e);
        }
    }

    /** The names and descriptions of a process class's parameters, in the order in which its constructor takes them. */
    public static Map<String, String> parameterTexts(Class<?> type) {
        return ClassParameters.of(type).texts();
    }

    /**
     * A SHA-256 hash of the class files of the algorithm, its rounds, messages and claims, and of all that they use
     * except the JDK and Earshot, as 64 hexadecimal digits. Verdicts with the same hash are about the same code. The
     * hash covers the files on the class path, so load-time changes by an agent such as JaCoCo's do not affect it.
     *
     * <p>If the processes hold other constants than the constructor for the parameters gives them, the hash covers those
     * too: {@code new Vote(true)} has another one than {@code new Vote()}, unless the two are alike. It never covers the
     * values of parameters.
     */
    public String identity() {
        return constants().identity(CodeIdentity.of(type));
    }

    /**
     * The {@link #identity} that it had when the catalogue's classes of these binary names had these files.
     *
     * @hidden
     */
    @Internal
    public String identityWith(Map<String, byte[]> ofCatalogue) {
        return constants().identity(CodeIdentity.with(type, ofCatalogue));
    }

    /**
     * Where its class was loaded from: {@code the catalogue}, or a folder or jar. Classes of the catalogue that the user
     * has replaced follow, as in {@code the catalogue, with Ate from target/classes}.
     */
    public String origin() {
        return CodeIdentity.origin(type);
    }

    /** The simple name of its class. */
    public String name() {
        return type.getSimpleName();
    }

    /** The class of its processes. */
    public Class<P> type() {
        return type;
    }

    /** A new process, not yet bound to a place. */
    public P make() {
        return maker.get();
    }

    /** A new process at its place in a group of n, not yet initialised. */
    public ProcessHost<P> host(int n, Pid id, Coordinators coordinators, Coins coins) {
        ProcessHost<P> host = ProcessHost.bind(maker.get(), n, id, coordinators, coins);
        equip(host, UnaryOperator.identity());
        return host;
    }

    /**
     * The same, but immutable values may nest to any depth. The hash of an algorithm's behaviour is stored, and must not
     * depend on that limit.
     *
     * @hidden
     */
    @Internal
    public ProcessHost<P> hostWithoutLimitOfDepth(int n, Pid id, Coordinators coordinators, Coins coins) {
        ProcessHost<P> host = ProcessHost.bind(maker.get(), n, id, coordinators, coins);
        equip(host, ProcessBoundary::withoutLimitOfDepth);
        return host;
    }

    private void equip(ProcessHost<?> host, UnaryOperator<ProcessBoundary> variant) {
        if (boundary != null) {
            variant.apply(boundary).enclose(host);
        }
        if (!parts.isEmpty()) {
            List<ProcessHost<?>> hosts = SequenceDriver.equip(host.process(), parts.get(1).starter);
            parts.get(0).equip(hosts.get(0), variant);
            parts.get(1).equip(hosts.get(1), variant);
        }
    }

    /** Starts this protocol as the second part of a sequence. */
    private final class Starter implements SequenceDriver.Starter {
        /** Made on first use; a race only makes it twice. */
        private volatile P pristine;

        @Override
        public ProcessHost<?> host(int n, Pid id, Coordinators coordinators, Coins coins) {
            return Protocol.this.host(n, id, coordinators, coins);
        }

        @Override
        public void start(ProcessHost<?> host, Object input) {
            if (Content.holdsNull(input)) {
                throw new IllegalStateException(name() + " is handed " + StateFields.show(input)
                        + ", but an input must not hold null; use Optional");
            }
            if (pristine == null) {
                pristine = make();
            }
            fields.copy(pristine, type.cast(host.process()));
            host.init(input);
        }
    }

    /** The state of a process. */
    public StateFields<P> fields() {
        return fields;
    }

    /** The classes of the opening rounds, if any, and then of the rounds of a phase, in order. */
    public List<Class<?>> rounds() {
        return rounds;
    }

    /** The name of the round with this number, counted from 0 through all phases. */
    public String roundName(int round) {
        return roundNames.get(roundOrder().place(round));
    }

    /**
     * Which of the rounds run only once, and which form a phase.
     *
     * @hidden
     */
    @Internal
    public RoundOrder roundOrder() {
        return whole.order();
    }

    /**
     * The first place of a round in the phase.
     *
     * @throws ProtocolException if it is not a round of this algorithm
     */
    public int indexOf(Class<?> round) {
        int index = rounds.indexOf(round);
        if (index < 0) {
            throw new ProtocolException(round.getName() + " is not a round of " + type.getName() + "; its rounds are "
                    + rounds.stream().map(Class::getSimpleName).toList());
        }
        return index;
    }

    /** The parameters and their values, in the order in which the constructor takes them. */
    public Map<String, Integer> parameters() {
        return parameters;
    }

    /** The inputs as text. */
    public Inputs inputs() {
        return inputs;
    }

    /** What is claimed; empty if there is no specification. */
    public Spec<P> spec() {
        return spec;
    }

    /**
     * Whether messages may be altered on their way: some assumption says how. Otherwise every message that arrives is
     * unaltered.
     */
    public boolean isAltered() {
        return altered;
    }

    /**
     * Whether a process may take the result of another.
     *
     * @hidden
     */
    @Internal
    public Telling<P> telling() {
        return telling;
    }

    Class<?>[] messageClasses() {
        if (messageClasses == null) {
            messageClasses = MessageTypes.erased(this);
        }
        return messageClasses;
    }

    /** Where each round has values of type variables; a race only finds them twice. */
    List<GenericValues> genericValues() {
        if (genericValues == null) {
            genericValues = GenericValues.byRound(this);
        }
        return genericValues;
    }

    /**
     * Whether runs in one JVM are known not to affect each other: its classes have no static state that could change,
     * its specification captures none, and it uses no library besides the JDK and Earshot.
     */
    public boolean sharesNothing() {
        return remembering.isEmpty() && Mutability.changeablePart(conditions()) == null && SharedState.isAbsent(type);
    }

    /** The code of the premises and of the terminations. */
    private List<Object> conditions() {
        List<Object> code = new ArrayList<>();
        spec.constraints().forEach(each -> code.add(each.condition()));
        spec.given().forEach(each -> code.add(each.claim()));
        spec.assumptions().forEach(each -> code.add(each.claim()));
        spec.enforced().ifPresent(each -> code.add(each.claim()));
        for (GoodPhases<P> phases : spec.terminations()) {
            phases.start().ifPresent(start -> code.add(start.claim()));
            for (GoodPhases.Link<P> link : phases.links()) {
                link.conditions().forEach(each -> code.add(each.claim()));
                code.add(link.claim());
            }
        }
        return List.copyOf(code);
    }

    /** The code of the claims, by name, that captures something which may change from one state to the next. */
    Map<String, Object> remembering() {
        return remembering;
    }

    /** The first constraint that the parameters break in a group of n whose coordinators take turns, if any. */
    public Optional<String> brokenConstraint(int n) {
        if (n > 0 && n == lastAllowed) {
            return Optional.empty();
        }
        Optional<String> broken = brokenConstraint(n, Coordinators.rotating(n));
        if (broken.isEmpty()) {
            lastAllowed = n;
        }
        return broken;
    }

    /** The first constraint that is false of some process in a group of n with these coordinators, if any. */
    public Optional<String> brokenConstraint(int n, Coordinators coordinators) {
        List<Spec.Constraint<P>> constraints = spec.constraints();
        String values = parameters.entrySet().stream()
                .map(entry -> ", " + entry.getKey() + " = " + entry.getValue())
                .collect(Collectors.joining());
        // one process is made in any case, which refuses a group that cannot exist
        for (int p = 0; p == 0 || p < n && !constraints.isEmpty(); p++) {
            P process = host(n, Pid.of(p), coordinators, Coins.none()).process();
            for (Spec.Constraint<P> constraint : constraints) {
                if (!constraint.condition().holds(process)) {
                    return Optional.of(constraint.name() + " (n = " + n + values + ")");
                }
            }
        }
        return Optional.empty();
    }

    /** The first condition on initial states that is false of this one, if any. */
    public Optional<String> brokenGiven(Global<P> initial) {
        return spec.given().stream()
                .filter(given -> !Evaluation.holds(
                        given.name(), given.where(), 0, () -> given.claim().holds(initial)))
                .findFirst()
                .map(Assumption::name);
    }

    /**
     * Refuses inputs of p0, p1, … that the claims do not cover.
     *
     * @throws IllegalArgumentException if one is or holds null, or names a process outside the group, if their values are
     *     not {@linkplain #requireOrdered ordered}, or the resulting initial state violates a {@code given} condition
     */
    public void requireGiven(List<?> inputs) {
        for (int p = 0; p < inputs.size(); p++) {
            this.inputs.require(inputs.get(p), p, inputs.size());
        }
        requireOrdered(inputs);
        givenBrokenBy(inputs).ifPresent(broken -> {
            throw new IllegalArgumentException("the inputs "
                    + inputs.stream().map(StateFields::show).collect(Collectors.joining(",")) + " of " + name()
                    + " violate the precondition \"" + broken + "\", so the claims do not cover such a run");
        });
    }

    /**
     * Refuses inputs whose values, of a comparable type variable, are not totally ordered consistently with
     * {@code equals}.
     *
     * @throws IllegalArgumentException naming two such values
     */
    public void requireOrdered(List<?> inputs) {
        order.require(inputs);
    }

    /**
     * A condition on initial states that these inputs break, unless some coins of {@code init} are found with which
     * they break none. Whoever watches a run checks its own coins.
     */
    public Optional<String> givenBrokenBy(List<?> inputs) {
        if (spec.given().isEmpty()) {
            return Optional.empty();
        }
        RecordedCoins first = RecordedCoins.seeded(0);
        Optional<String> broken = givenBrokenBy(inputs, first);
        if (broken.isEmpty() || first.made().isEmpty()) {
            return broken;
        }
        // all heads, all tails, and random ones

        Stream<Coins> others = Stream.concat(
                Stream.of(true, false)
                        .map(side -> RecordedCoins.replayed(
                                first.made().stream()
                                        .map(toss -> new RecordedCoins.Toss(toss.round(), toss.process(), side))
                                        .toList(),
                                0)),
                IntStream.range(1, COIN_SEEDS).mapToObj(RecordedCoins::seeded));
        return broken.filter(
                any -> others.allMatch(coins -> givenBrokenBy(inputs, coins).isPresent()));
    }

    private Optional<String> givenBrokenBy(List<?> inputs, Coins coins) {
        return ProtocolOutput.muted(
                () -> brokenGiven(Lockstep.start(this, inputs, Coordinators.rotating(inputs.size()), coins)
                        .now()));
    }

    /**
     * Generates inputs for p0, p1, …: distinct ones if they satisfy the {@code given} conditions, otherwise the first
     * ones found that do.
     *
     * @throws IllegalArgumentException if values of the type cannot be generated
     * @throws ProtocolException if none are found that satisfy the conditions
     */
    public List<Object> someInputs(int n) {
        List<Object> domain = inputs.domain(n, n);
        SplittableRandom random = new SplittableRandom(0);
        for (int tried = 0; tried < TRIES; tried++) {
            List<Object> some = new ArrayList<>();
            for (int p = 0; p < n; p++) {
                some.add(domain.get(tried == 0 ? p % domain.size() : random.nextInt(domain.size())));
            }
            if (givenBrokenBy(some).isEmpty()) {
                return some;
            }
        }
        throw noneGiven(n);
    }

    /** The error for finding no inputs that satisfy the {@code given} conditions. */
    public ProtocolException noneGiven(int n) {
        return new ProtocolException("no inputs of " + name() + " among " + n + " were found in " + TRIES
                + " tries that satisfy the preconditions "
                + spec.given().stream().map(given -> '"' + given.name() + '"').collect(Collectors.joining(", "))
                + "; generated inputs are a few small values, so let init() derive such a state from them,"
                + " or give the inputs yourself");
    }
}
