package dev.earshot.runtime.progress;

import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProcessHost.Coordinators;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.RecordedCoins;
import dev.earshot.specs.lockstep.StepException;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntPredicate;
import org.jspecify.annotations.NullMarked;

/**
 * Says when enough processes are live. Every rule of progress asks here.
 *
 * <p>A majority is always enough. Fewer are enough if the conditions of some termination claim hold in {@link
 * PerfectRounds} among them, which is also what the verifier proves of the crashes that it calls tolerated. Without such
 * a claim, they are enough if they all get results in those rounds. For example, of nine processes at three sites, two
 * at each of two sites are enough for an algorithm with such quorums, and are not for LastVoting.
 *
 * <p>The rounds start from generated inputs, so all members give the same answer. A wrong answer costs time, and never
 * safety. Not thread-safe.
 */
@NullMarked
public final class LiveSets {
    private static final int REMEMBERED = 4096;

    /** A coordinator is waited for through so many phases of each predecessor. */
    private static final int LONGEST_TURN = 16;

    private record Question(int n, PidSet live) {}

    /** An answer takes many rounds in lock-step, and each process of each run of a study asks. */
    private static final Map<Protocol<?>, Map<Question, Boolean>> ANSWERS =
            Collections.synchronizedMap(new WeakHashMap<>());

    private final Protocol<?> protocol;
    private final int n;

    /** The latest question of {@link #isCutOff} and its answer. The rules repeat it for each message. */
    private PidSet lastMissing = PidSet.empty();

    private boolean wasCutOff;

    /** For a group of n. */
    public LiveSets(Protocol<?> protocol, int n) {
        this.protocol = protocol;
        this.n = n;
    }

    /** Whether these processes can do without the others. */
    public boolean areEnough(PidSet live) {
        if (live.size() >= majority()) {
            return true;
        }
        Map<Question, Boolean> answers = ANSWERS.computeIfAbsent(protocol, any -> new ConcurrentHashMap<>());
        if (answers.size() > REMEMBERED) {
            answers.clear();
        }
        return answers.computeIfAbsent(new Question(n, live), any -> makeProgress(protocol, live));
    }

    /** Whether too few are left without these processes. */
    public boolean isCutOff(PidSet missing) {
        if (n - missing.size() >= majority()) {
            return false;
        }
        if (!missing.equals(lastMissing)) {
            wasCutOff = !areEnough(PidSet.all(n).minus(missing));
            lastMissing = missing;
        }
        return wasCutOff;
    }

    /**
     * How many processes, with itself, a process must hear while it suspects these. That is a majority, or all that it
     * does not suspect if they are fewer and enough.
     */
    public int quorum(PidSet suspected) {
        return isCutOff(suspected) ? majority() : Math.min(majority(), n - suspected.size());
    }

    private int majority() {
        return n / 2 + 1;
    }

    private <P extends RoundProcess<?, ?>> boolean makeProgress(Protocol<P> algorithm, PidSet live) {
        // among liars, the timeout of a timed round does not start with fewer
        if (live.size() <= 2 * ProgressRules.liars(algorithm, n)) {
            return false;
        }
        try {
            List<GoodPhases<P>> claims = algorithm.spec().terminations();
            if (!claims.isEmpty()) {
                return claims.stream()
                        .map(GoodPhases::links)
                        .anyMatch(links ->
                                reachInTurns(algorithm, live, links.size(), run -> endOfGoodRounds(run, links)));
            }
            return reachInTurns(
                    algorithm,
                    live,
                    0,
                    run -> () -> live.stream().allMatch(p -> run.output(p).isPresent()));
        } catch (ProtocolException | StepException | IllegalArgumentException e) {
            // no inputs can be generated, or the algorithm throws; a real run reports that, with its line
            return false;
        }
    }

    /**
     * Tells of each state of the run, in their order, whether the good rounds have just come. Neither the start nor the
     * goal of the claim counts, since both may depend on the inputs.
     */
    private static <P extends RoundProcess<?, ?>> BooleanSupplier endOfGoodRounds(
            Lockstep<P> run, List<GoodPhases.Link<P>> links) {
        // bit i says that the last i rounds were the first i good ones
        BitSet matched = new BitSet();
        return () -> {
            for (int i = links.size(); i > 0; i--) {
                matched.set(
                        i,
                        matched.get(i - 1)
                                && links.get(i - 1).conditions().stream().allMatch(run::keeps));
            }
            matched.set(0, run.protocol().roundOrder().startsPhase(run.round()));
            return matched.get(links.size());
        };
    }

    /**
     * Whether perfect rounds reach the goal within two turns of each coordinator, and so many further rounds. A first run
     * takes a turn for one phase. If it shows that turns are longer, a second run allows for that.
     */
    private <P extends RoundProcess<?, ?>> boolean reachInTurns(
            Protocol<P> algorithm, PidSet live, int further, Function<Lockstep<P>, BooleanSupplier> goal) {
        AtomicInteger lastTurn = new AtomicInteger();
        Coordinators watched = turn -> {
            lastTurn.accumulateAndGet(turn, Math::max);
            return Coordinators.rotating(n).of(turn);
        };
        IntPredicate reaches = rounds -> {
            Lockstep<P> run = Lockstep.start(algorithm, inputs(), watched, RecordedCoins.seeded(0));
            return PerfectRounds.reach(run, live, rounds + further, goal.apply(run));
        };
        int usual = 2 * (n + 1) * algorithm.rounds().size();
        return reaches.test(usual)
                || (lastTurn.get() > 0
                        && lastTurn.get() <= n
                        && reaches.test(usual * Math.min(LONGEST_TURN, 2 * (n + 1) / lastTurn.get())));
    }

    /** The conditions of good rounds seldom read an input, so inputs that {@code given} excludes serve too. */
    private List<Object> inputs() {
        try {
            return protocol.someInputs(n);
        } catch (ProtocolException noneIsGiven) {
            return Collections.nCopies(n, protocol.inputs().domain(2, n).get(0));
        }
    }
}
