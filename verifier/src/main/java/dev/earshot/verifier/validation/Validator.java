package dev.earshot.verifier.validation;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.formula.structure.Structure;
import dev.earshot.verifier.transition.DeepStack;
import dev.earshot.verifier.transition.TransitionSystem;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * Translation validation: the code of an algorithm is run on many cases, and the terms that were read from it are
 * evaluated on the same; they must agree on destinations, messages, fields, coins, claims, and on what throws.
 *
 * <p>Cases are random, with values that matter to the code, or given as structures, so that the code goes where random
 * ones did not lead it.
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

    /** How often a given case is run with a part of its states changed, and how large that part is. */
    private static final int VARIANTS = 8;

    private static final double CHANGED = 0.15;

    private final Protocol<P> protocol;
    /** By the values of the parameters, which many cases share. */
    private final Map<Map<String, Integer>, Protocol<P>> instances = new HashMap<>();

    private final World.Common common;
    private final Moved moved;
    private final long seed;
    private int random;
    private int given;
    private int impossible;
    private long outOfRange;
    private long comparisons;

    /**
     * A comparison that has not begun.
     *
     * @param system what was read of the protocol
     * @param constants what the class files of the protocol mention: integers as {@code Long}, texts as {@code String}
     * @param seed the seed of the first random case
     */
    public Validator(Protocol<P> protocol, TransitionSystem system, Collection<?> constants, long seed) {
        this(protocol, system, constants, seed, true);
    }

    private Validator(
            Protocol<P> protocol, TransitionSystem system, Collection<?> constants, long seed, boolean isCovered) {
        this.protocol = protocol;
        this.common = DeepStack.call(() -> new World.Common(
                system, Aims.of(system, constants), isCovered ? Coverage.of(system) : Coverage.none()));
        this.moved = new Moved(system);
        this.seed = seed;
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
     */
    public record Result(
            int random,
            int given,
            long comparisons,
            int impossible,
            long outOfRange,
            int ways,
            List<Way> open,
            int passedOver) {
        /** All cases. */
        public int cases() {
            return random + given;
        }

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
    public static Result validate(Protocol<?> protocol, TransitionSystem system, long seed, int cases) {
        Validator<?> validator = new Validator<>(protocol, system, List.of(), seed);
        validator.runRandom(cases);
        return validator.result();
    }

    /** A comparison of the same kind that takes down nothing of how conditions turn out: there are no ways. */
    public static <P extends RoundProcess<?, ?>> Validator<P> uncovered(
            Protocol<P> protocol, TransitionSystem system, Collection<?> constants, long seed) {
        return new Validator<>(protocol, system, constants, seed, false);
    }

    /**
     * Runs so many more random cases.
     *
     * @throws AssertionError if the two differ in a case, which is an error of the reader; the message has the case
     */
    public void runRandom(int cases) {
        DeepStack.call(() -> {
            for (int i = 0; i < cases; i++) {
                long number = seed + random++;
                boolean large = random % LARGE == 0;
                compare(
                        "seed " + number,
                        () -> new World(common, new SplittableRandom(number), large, random <= LOOKED_AT));
            }
            return null;
        });
    }

    /**
     * Runs the case that the structure describes, and some in which a part of its states is random; what it leaves open
     * is random in all of them.
     *
     * @param round the place in the phase of the round that is stepped
     * @throws AssertionError if the two differ, which is an error of the reader; the message has the case
     */
    public void run(Structure structure, int round) {
        DeepStack.call(() -> {
            for (int i = 0; i <= VARIANTS; i++) {
                long number = seed + given++;
                double changed = i == 0 ? 0 : CHANGED;
                compare(
                        "a case made for a branch, seed " + number,
                        () -> new World(common, new SplittableRandom(number), structure, round, changed));
            }
            return null;
        });
    }

    /** The ways that no case led to so far. */
    public List<Way> open() {
        return common.coverage().open();
    }

    /** What was compared so far. */
    public Result result() {
        return new Result(
                random,
                given,
                comparisons,
                impossible,
                outOfRange,
                common.coverage().ways(),
                open(),
                common.coverage().passedOver());
    }

    private void compare(String which, java.util.function.Supplier<World> making) {
        World world;
        try {
            world = making.get();
        } catch (JavaValues.Rejected | ArithmeticException e) {
            impossible++;
            return;
        }
        Compared comparison = new Compared(protocol.name() + ", " + which, world);
        try {
            compare(world, comparison);
        } catch (JavaValues.Rejected e) {
            // an input that does not exist
            impossible++;
        } catch (ArithmeticException e) {
            // beyond even a long, where the terms have no value
            outOfRange++;
        } catch (IllegalArgumentException | ClassCastException e) {
            throw new AssertionError(comparison.context("the terms cannot be evaluated"), e);
        }
        comparisons += comparison.made();
        outOfRange += comparison.outOfRange();
    }

    private void compare(World world, Compared comparison) {
        Protocol<P> instance;
        try {
            instance = world.parameters.isEmpty()
                    ? protocol
                    : instances.computeIfAbsent(
                            Map.copyOf(world.parameters), any -> protocol.withParameters(world.parameters));
        } catch (ProtocolException e) {
            new InitialCase<>(protocol, common.system(), world, comparison).compareThrown(e.getCause());
            return;
        }
        comparison.sameRounds(protocol, instance);
        if (new InitialCase<>(instance, common.system(), world, comparison).compare()) {
            new RoundCase<>(instance, common.system(), world, comparison).compare();
            new ClaimCase<>(instance, common.system(), moved, world, comparison).compare();
        }
    }
}
