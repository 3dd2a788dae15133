package dev.earshot.specs.sampling;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.GlobalState;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * The network of one run, which keeps each partition that it draws for 1 to 64 rounds. Rounds that are drawn
 * one by one hardly ever leave a process without a quorum for so long that a counter or a lease runs out.
 *
 * <p>Such a fault shows if some processes get ahead, an outage follows before the others catch up, and work resumes. So
 * a few phases of brief partitions alternate with one long partition. If all lengths were equally likely at all times,
 * most runs would be spent after everybody has decided.
 *
 * <p>Where the assumptions forbid the partition, sets that they allow take its place, and are kept in the same way. So a
 * process can go unheard for long, also if all must hear a majority.
 */
@NullMarked
final class Outages<P extends RoundProcess<?, ?>> {
    /** The usual rounds of a run: room for the longest outage, and for what comes before and after it. */
    static final int USUAL_RUN = 128;

    private static final List<Integer> BRIEF = List.of(1, 2, 4, 8);

    /** The longest is preferred, since most limits that a shorter outage exceeds, it exceeds too. */
    private static final List<Integer> LONG = List.of(16, 32, 64, 64, 64);

    /** The first outage starts after at most so many phases. */
    private static final int PHASES_BEFORE = 2;

    /** The phases between two outages, in which work resumes. */
    private static final int PHASES_BETWEEN = 6;

    private final RoundSource<P> source;
    private final int perPhase;
    private final RandomGenerator random;

    /** Whether the first partition lasts for whole phases up to the first outage, so that one part can finish its work. */
    private final boolean startsSteadily;

    private Optional<HeardOfSets> partition = Optional.empty();
    private Optional<HeardOfSets> substitute = Optional.empty();
    private int nextChange;
    private int nextOutage;

    Outages(RoundSource<P> source, int perPhase, RandomGenerator random) {
        this.source = source;
        this.perPhase = perPhase;
        this.random = random;
        this.startsSteadily = random.nextBoolean();
        this.nextOutage = startsSteadily
                ? perPhase * random.nextInt(1, PHASES_BEFORE + 1)
                : random.nextInt(PHASES_BEFORE * perPhase + 1);
    }

    /**
     * Heard-of sets that the source allows in the round that starts here, unless none were found.
     *
     * @param lies alters some messages, or none; lies are drawn anew in each round
     */
    Optional<HeardOfSets> next(GlobalState<P> now, UnaryOperator<HeardOfSets> lies) {
        if (now.round() >= nextChange) {
            change(now.round(), now.n());
        }
        Optional<HeardOfSets> kept = allowed(partition, now, lies).or(() -> allowed(substitute, now, lies));
        if (kept.isPresent()) {
            return kept;
        }
        Optional<HeardOfSets> other = source.next(now, random, lies);
        substitute = other.map(sets -> sets.altering(List.of()));
        return other;
    }

    private void change(int round, int n) {
        boolean isOutage = round >= nextOutage;
        List<Integer> lengths = isOutage ? LONG : BRIEF;
        nextChange = round + lengths.get(random.nextInt(lengths.size()));
        if (isOutage) {
            nextOutage = nextChange + PHASES_BETWEEN * perPhase;
        } else if (round == 0 && startsSteadily) {
            nextChange = nextOutage;
        }
        boolean isEachAlone = random.nextInt(isOutage ? 2 : 16) == 0;
        partition = Optional.of(isEachAlone ? eachAlone(n) : twoParts(n));
        substitute = Optional.empty();
    }

    private Optional<HeardOfSets> allowed(
            Optional<HeardOfSets> sets, GlobalState<P> now, UnaryOperator<HeardOfSets> lies) {
        return sets.filter(it -> source.allows(now, it)).map(truthful -> {
            HeardOfSets altered = lies.apply(truthful);
            return altered.altered().isEmpty() || source.allows(now, altered) ? altered : truthful;
        });
    }

    private static HeardOfSets eachAlone(int n) {
        return HeardOfSets.of(
                IntStream.range(0, n).mapToObj(p -> PidSet.of(Pid.of(p))).toList());
    }

    /**
     * A part of up to half of the processes, and the rest; now and then the part is empty. In a third of the partitions
     * one side still hears the other, so that a quorum is complete for some receivers only.
     */
    private HeardOfSets twoParts(int n) {
        int size = n == 1 || random.nextInt(6) == 0 ? 0 : random.nextInt(1, n / 2 + 1);
        PidSet part = PidSet.empty();
        while (part.size() < size) {
            part = part.with(Pid.of(random.nextInt(n)));
        }
        PidSet rest = PidSet.empty();
        for (int p = 0; p < n; p++) {
            rest = part.contains(Pid.of(p)) ? rest : rest.with(Pid.of(p));
        }
        int manner = random.nextInt(6);
        PidSet heardInPart = manner == 0 ? PidSet.all(n) : part;
        PidSet heardInRest = manner == 1 ? PidSet.all(n) : rest;
        PidSet[] sets = new PidSet[n];
        for (int p = 0; p < n; p++) {
            sets[p] = part.contains(Pid.of(p)) ? heardInPart : heardInRest;
        }
        return HeardOfSets.of(sets);
    }
}
