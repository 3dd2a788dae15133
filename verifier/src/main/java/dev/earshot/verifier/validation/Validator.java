package dev.earshot.verifier.validation;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.transition.DeepStack;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Tense;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Translation validation: the code of an algorithm is run on many cases, and the terms that were read from it are
 * evaluated on the same; they must agree on destinations, messages, fields, coins, claims, and on what throws.
 *
 * <p>Cases are random, with values that matter to the code, or given as structures, so that the code goes where random
 * ones did not lead it.
 *
 * <p>A validator is of a whole system, or of one {@link ValidationUnit} in both its forms. The code then runs once in a case, and
 * both forms are compared with it.
 *
 * @param <P> the processes
 */
public final class Validator<P extends RoundProcess<?, ?>> {
    /** The number of random cases that is run unless told otherwise. */
    public static final int CASES = 2_000;

    /** One random case out of so many has a large group. */
    private static final int LARGE = 100;

    /** In so many random cases it is taken down how conditions turn out: they differ little. */
    private static final int LOOKED_AT = 500;

    /**
     * The form that is proved says nothing of states that break the invariants about null. One case in so many is
     * followed by such a state, for the form as read.
     */
    private static final int WITH_NULL = 4;

    /** How often a given case is run again, with other values for what it leaves open. */
    private static final int VARIANTS = 8;

    /**
     * The effort that a random case may take on average, and at most, in the units of a meter. Large groups have a
     * budget of their own, so that costly small ones do not crowd them out.
     */
    private static final long SMALL_EFFORT = 8_000;

    private static final long LARGE_EFFORT = 300_000;
    private static final long MOST_EFFORT = 3_000_000;

    /** Which code is compared. */
    private enum Scope {
        WHOLE,
        ROUND,
        STATEMENT
    }

    private final Protocol<P> protocol;
    /** By the values of the parameters, which many cases share. */
    private final Map<Map<String, Integer>, Protocol<P>> instances = new HashMap<>();

    /** The claims of each of those, by name. */
    private final Map<Protocol<P>, Map<String, Claim<P>>> stated = new IdentityHashMap<>();

    private final Scope scope;
    private final OptionalInt round;
    /** As read first. */
    private final List<Form> forms;

    private final Aims aims;
    private final Coverage coverage;
    private final long seed;
    private final boolean hasLargeGroups;
    private int random;
    private int given;
    private int impossible;
    private long outOfRange;
    private long comparisons;
    private int leftOut;
    /** The effort that is left for small groups, and for large ones. No case begins while it is negative. */
    private final long[] credit = new long[2];

    /** A system with its claims as obligations say them. */
    record Form(RoundSystem system, Moved moved) {}

    /**
     * A comparison that has not begun.
     *
     * @param system what was read of the protocol
     * @param constants what the class files of the protocol mention: integers as {@code Long}, texts as {@code String}
     * @param seed the seed of the first random case
     */
    public Validator(Protocol<P> protocol, RoundSystem system, Collection<?> constants, long seed) {
        this.protocol = protocol;
        this.scope = Scope.WHOLE;
        this.round = OptionalInt.empty();
        this.forms = List.of(new Form(system, new Moved(system)));
        this.aims = DeepStack.call(() -> Aims.of(Root.of(system), constants));
        this.coverage = DeepStack.call(() -> Coverage.of(Root.of(system)));
        this.seed = seed;
        this.hasLargeGroups = true;
    }

    /**
     * The same for one part. Call it and all that follows on a {@link DeepStack}.
     *
     * @param constants what the code of the part mentions
     */
    public Validator(Protocol<P> protocol, ValidationUnit part, Collection<?> constants, long seed) {
        this.protocol = protocol;
        this.scope = part.round().isPresent() ? Scope.ROUND : Scope.STATEMENT;
        this.round = part.round();
        this.forms = List.of(
                new Form(part.read(), new Moved(part.read())), new Form(part.proved(), new Moved(part.proved())));
        List<Root> roots = part.roots();
        this.aims = Aims.of(roots, constants).withSmallIntegers();
        this.coverage = Coverage.of(roots);
        this.seed = seed;
        this.hasLargeGroups = true;
    }

    private Validator(Protocol<P> protocol, long seed, List<RoundSystem> forms, Collection<?> constants) {
        this.protocol = protocol;
        this.scope = Scope.WHOLE;
        this.round = OptionalInt.empty();
        this.forms = forms.stream().map(it -> new Form(it, new Moved(it))).toList();
        this.aims = Aims.of(Root.of(forms.get(0)), constants).withSmallIntegers();
        this.coverage = Coverage.of(List.of());
        this.seed = seed;
        this.hasLargeGroups = false;
    }

    /**
     * A cheap comparison of a whole system: it has only small groups, and does not take down how conditions turn out.
     *
     * @param forms the system as read, and perhaps then as it is proved
     */
    public static <P extends RoundProcess<?, ?>> Validator<P> ofSmallGroups(
            Protocol<P> protocol, List<RoundSystem> forms, Collection<?> constants, long seed) {
        return DeepStack.call(() -> new Validator<>(protocol, seed, forms, constants));
    }

    /**
     * What was compared.
     *
     * @param random random states, each with one round stepped
     * @param given states that were given as structures
     * @param comparisons single values compared
     * @param impossible cases that could not be made: a constructor does not accept the values
     * @param outOfRange results that were not compared, since an integer leaves its type on the way, which has an
     *     obligation
     * @param ways how many ways the conditions in what was read can turn out, two each
     * @param open those that no case led to
     * @param passedOver how many more conditions there are, which are not looked at since that would cost too much
     * @param leftOut how many cases were not compared, or only in part, for the same reason
     */
    public record Result(
            int random,
            int given,
            long comparisons,
            int impossible,
            long outOfRange,
            int ways,
            List<Way> open,
            int passedOver,
            int leftOut) {
        /** Copies the lists. */
        public Result {
            open = List.copyOf(open);
        }
    }

    /**
     * Runs random cases.
     *
     * @throws AssertionError if the two differ in a case, which is an error of the reader; the message has the case
     */
    public static Result validate(Protocol<?> protocol, RoundSystem system, long seed, int cases) {
        Validator<?> validator = new Validator<>(protocol, system, List.of(), seed);
        validator.runRandom(cases);
        return validator.result();
    }

    /**
     * Runs so many more random cases.
     *
     * @throws AssertionError if the two differ in a case, which is an error of the reader; the message has the case
     */
    public void runRandom(int cases) {
        DeepStack.call(() -> {
            runRandom(List.of(this), cases, () -> false);
            return null;
        });
    }

    /**
     * Runs random cases for new validators of statements of one system. Each ends as if it had run alone, but a
     * case is built once for all that draw it. Most cases use none of the integers in which their aims differ.
     *
     * @param cancelled asked whether to stop soon
     * @throws AssertionError if the two differ in a case, which is an error of the reader; the message has the case
     */
    public static <P extends RoundProcess<?, ?>> void runTogether(
            List<Validator<P>> validators, int cases, BooleanSupplier cancelled) {
        validators.stream().findFirst().ifPresent(first -> first.runRandom(validators, cases, cancelled));
    }

    private void runRandom(List<Validator<P>> group, int cases, BooleanSupplier cancelled) {
        RoundSystem read = forms.get(0).system();
        RoundSystem last = forms.get(forms.size() - 1).system();
        boolean hasNull = forms.size() > 1
                && !(last.presence().isEmpty() && last.variables().equals(read.variables()));
        ValidationCaseSettings repaired = common(last);
        ValidationCaseSettings any = common(read);
        // the rounds divide the cases among them
        int step = round.isPresent() ? read.rounds().size() : 1;
        // a round with few cases gets a large group as one more
        int all = cases + (round.isPresent() && random + cases < LARGE ? 1 : 0);
        for (int i = 0; i < all && !cancelled.getAsBoolean(); i++) {
            long number = seed + (long) random * step + round.orElse(0);
            group.forEach(each -> each.random++);
            boolean large = hasLargeGroups && (random % LARGE == 0 || i == cases);
            boolean isLookedAt = random <= LOOKED_AT / step;
            repaired = compareAll(
                    group,
                    repaired,
                    forms.size(),
                    "seed " + number,
                    tried -> new World(tried, new SplittableRandom(number), round, large, isLookedAt));
            if (hasNull && random % WITH_NULL == 1) {
                any = compareAll(
                        group,
                        any,
                        1,
                        "seed " + number + " with any null",
                        tried -> new World(tried, new SplittableRandom(~number), round, false, true));
            }
        }
    }

    /** Compares each validator in the case that is made for its aims, and returns the settings that were wide enough. */
    private ValidationCaseSettings compareAll(
            List<Validator<P>> all,
            ValidationCaseSettings settings,
            int count,
            String which,
            Function<ValidationCaseSettings, World> making) {
        List<Validator<P>> waiting = all;
        ValidationCaseSettings wide = settings;
        while (!waiting.isEmpty()) {
            Aims first = waiting.get(0).aims;
            ValidationCaseSettings aimed = wide.aimingAt(first);
            Optional<World> world = made(making, aimed);
            Map<Boolean, List<Validator<P>>> byCase = waiting.stream()
                    .collect(Collectors.partitioningBy(
                            each -> world.isPresent() ? world.get().isSameFor(each.aims) : each.aims.equals(first)));
            List<Validator<P>> sharing = byCase.get(true);
            wide = aimed.wideEnough(tried ->
                    compare(sharing, count, which, tried.width() == aimed.width() ? world : made(making, tried)));
            waiting = byCase.get(false);
        }
        return wide;
    }

    /** Empty if a constructor rejects the values of the case. */
    private static Optional<World> made(
            Function<ValidationCaseSettings, World> making, ValidationCaseSettings settings) {
        try {
            return Optional.of(making.apply(settings));
        } catch (JavaValues.Rejected | ArithmeticException e) {
            return Optional.empty();
        }
    }

    private ValidationCaseSettings common(RoundSystem drawn) {
        // only claims look at the initial state, and at one after the round that the round has not made
        List<Tense> moments = scope == Scope.ROUND ? List.of(Tense.NOW) : List.of(Tense.values());
        return ValidationCaseSettings.of(drawn, forms.get(0).system().variables(), aims, moments);
    }

    /**
     * Runs the case that the structure describes several times; what it leaves open is random in each.
     * Only the form as read is compared.
     *
     * @param round the place in the phase of the round that is stepped
     * @throws AssertionError if the two differ, which is an error of the reader; the message has the case
     */
    public void run(Structure structure, int round) {
        DeepStack.call(() -> {
            ValidationCaseSettings common = common(forms.get(0).system());
            for (int i = 0; i <= VARIANTS; i++) {
                long number = seed + given++;
                common = compareAll(
                        List.of(this),
                        common,
                        1,
                        "a case made for a branch, seed " + number,
                        tried -> new World(tried, new SplittableRandom(number), structure, round));
            }
            return null;
        });
    }

    /** Whether {@code send} and {@code update} run in its cases, and so are among its inputs. */
    boolean executesRounds() {
        return scope != Scope.STATEMENT;
    }

    /** All ways, in an order that depends on the terms alone. */
    public List<Way> ways() {
        return coverage.all();
    }

    /** The ways that no case led to so far. */
    public List<Way> open() {
        return coverage.open();
    }

    /** What was compared so far. */
    public Result result() {
        return new Result(
                random,
                given,
                comparisons,
                impossible,
                outOfRange,
                coverage.ways(),
                open(),
                coverage.passedOver(),
                leftOut);
    }

    /** Compares the first so many forms of each validator in one case, and tells whether the effort sufficed. */
    private boolean compare(List<Validator<P>> group, int count, String which, Optional<World> made) {
        if (made.isEmpty()) {
            group.forEach(each -> each.impossible++);
            return true;
        }
        World world = made.get();
        int size = world.n > Drawing.LARGEST_SMALL_N ? 1 : 0;
        List<Validator<P>> solvent = new ArrayList<>();
        for (Validator<P> each : group) {
            each.credit[size] += size == 0 ? SMALL_EFFORT : LARGE_EFFORT;
            if (each.credit[size] >= 0) {
                solvent.add(each);
            } else {
                each.leftOut++;
            }
        }
        return !solvent.isEmpty() && compare(solvent, count, which, world, size);
    }

    private boolean compare(List<Validator<P>> group, int count, String which, World world, int size) {
        String subject = protocol.name() + ", " + which;
        List<ClaimCase<P>> claims = new ArrayList<>();
        Compared common = new Compared(subject, world, coverage);
        boolean ended = world.meter.within(
                MOST_EFFORT,
                () -> attempt(group, common, () -> compare(world, forms.subList(0, count), common, claims)));
        boolean allEnded = ended;
        long shared = world.meter.used();
        for (Validator<P> each : group) {
            long before = world.meter.used();
            Compared own = new Compared(subject, world, each.coverage);
            boolean ownEnded = world.meter.within(
                    MOST_EFFORT,
                    () -> claims.forEach(state ->
                            attempt(List.of(each), own, () -> state.compare(each.forms.subList(0, count), own))));
            each.credit[size] -= shared + world.meter.used() - before;
            each.leftOut += ended && ownEnded && common.isWhole() && own.isWhole() ? 0 : 1;
            allEnded &= ownEnded;
        }
        return allEnded;
    }

    private void attempt(List<Validator<P>> group, Compared comparison, Runnable comparing) {
        try {
            comparing.run();
        } catch (JavaValues.Rejected e) {
            // an input that does not exist
            group.forEach(each -> each.impossible++);
        } catch (ArithmeticException e) {
            // beyond even a long, where the terms have no value
            group.forEach(each -> each.outOfRange++);
        } catch (IllegalArgumentException | ClassCastException e) {
            throw new AssertionError(comparison.context("the terms cannot be evaluated"), e);
        }
        for (Validator<P> each : group) {
            each.comparisons += comparison.made();
            each.outOfRange += comparison.outOfRange();
        }
    }

    /** Compares what runs once in a case, and adds the states for the claims if these are to be compared. */
    private void compare(World world, List<Form> compared, Compared comparison, List<ClaimCase<P>> claims) {
        List<RoundSystem> systems = compared.stream().map(Form::system).toList();
        Protocol<P> instance;
        try {
            instance = world.parameters.isEmpty()
                    ? protocol
                    : instances.computeIfAbsent(
                            Map.copyOf(world.parameters), any -> protocol.withParameters(world.parameters));
        } catch (ProtocolException e) {
            new InitialCase<>(protocol, systems, world, comparison).compareThrown(e.getCause());
            return;
        }
        comparison.sameRounds(protocol, instance);
        // for a statement, init only tells whether the constants fit these parameters
        boolean needsInit = scope != Scope.STATEMENT || !world.parameters.isEmpty();
        if (needsInit && !new InitialCase<>(instance, systems, world, comparison).compare()) {
            return;
        }
        if (scope == Scope.STATEMENT) {
            world.alter();
        } else {
            new RoundCase<>(instance, systems, world, comparison).compare();
        }
        if (scope != Scope.ROUND) {
            claims.add(new ClaimCase<>(instance, stated.computeIfAbsent(instance, Validator::claimsByName), world));
        }
    }

    private static <P extends RoundProcess<?, ?>> Map<String, Claim<P>> claimsByName(Protocol<P> instance) {
        return instance.spec().claims().stream().collect(Collectors.toMap(Claim::name, claim -> claim));
    }
}
