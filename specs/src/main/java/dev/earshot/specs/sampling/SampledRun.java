package dev.earshot.specs.sampling;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProcessHost.Coordinators;
import dev.earshot.specs.RoundOrder;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.ClaimWatch;
import dev.earshot.specs.lockstep.Content;
import dev.earshot.specs.lockstep.GoodPhaseWatch;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.RecordedCoins;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.StateFields;
import dev.earshot.specs.lockstep.StepException;
import dev.earshot.specs.lockstep.ToldRunWatch;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.lockstep.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/** One random run, recorded as it goes. */
final class SampledRun<P extends RoundProcess<?, ?>> {
    /** Coordinators are drawn up to this number; beyond, the processes take turns. */
    private static final int COORDINATORS = 1 << 10;

    private final Protocol<P> protocol;
    private final ClaimWatch<P> claims;
    private final GoodPhaseWatch<P> goodPhases;
    private final RoundSource<P> source;
    private final Optional<Alterations<P>> alterations;
    private final Optional<LastingPartition> partition;
    private final Optional<Outages<P>> outages;
    private final Consumer<Lockstep<P>> observer;
    private final RandomGenerator random;
    private final List<Object> inputs = new ArrayList<>();
    private final List<Pid> coordinators = new ArrayList<>();
    private final List<HeardOfSets> rounds = new ArrayList<>();
    private final RecordedCoins coins;
    private final Lockstep<P> run;
    private final OptionalInt telling;
    private Optional<Violation> violation;
    private boolean isOfToldResult;
    private boolean hasTriedLate;

    /** The run in which a process that stops and is told breaks a claim, if that is the violation. */
    private Optional<Trace> toldLate = Optional.empty();

    /** @param telling selects who is told in this run; empty if nobody is */
    SampledRun(
            Protocol<P> protocol,
            int n,
            List<Object> domain,
            ClaimWatch<P> claims,
            RoundSource<P> source,
            Optional<Alterations<P>> alterations,
            Optional<LastingPartition> partition,
            Optional<Outages<P>> outages,
            RandomGenerator random,
            Consumer<Lockstep<P>> observer,
            OptionalInt telling) {
        this.telling = telling;
        this.observer = observer;
        this.protocol = protocol;
        this.claims = claims;
        this.goodPhases = new GoodPhaseWatch<>(protocol);
        this.source = source;
        this.alterations = alterations;
        this.partition = partition;
        this.outages = outages;
        this.random = random;
        RecordedCoins tossed;
        Lockstep<P> started;
        Coordinators drawn;
        int tries = 0;
        do {
            if (tries++ == Protocol.TRIES) {
                throw CannotSample.since(protocol.noneGiven(n).getMessage());
            }
            inputs.clear();
            coordinators.clear();
            // a constraint or a given may exclude what suits the partition
            boolean byParts = partition.isPresent() && tries == 1;
            if (byParts) {
                inputs.addAll(partition.get().inputs(domain, random));
            }
            while (inputs.size() < n) {
                inputs.add(domain.get(random.nextInt(domain.size())));
            }
            tossed = RecordedCoins.seeded(random.nextLong());
            boolean inTurn = byParts || random.nextBoolean();
            drawn = number -> coordinator(number, inTurn);
            started = Lockstep.start(protocol, inputs, drawn, tossed);
        } while (protocol.brokenConstraint(n, drawn).isPresent()
                || protocol.brokenGiven(started.now()).isPresent());
        this.coins = tossed;
        this.run = started;
        this.violation = violation();
    }

    /** What is false now, if anything. */
    private Optional<Violation> violation() {
        try {
            run.checkOutputs();
            observer.accept(run);
            return claims.check(run)
                    .or(() -> goodPhases.check(run))
                    .or(this::toldViolation)
                    .or(this::lateViolation);
        } catch (StepException e) {
            return Optional.of(Violation.undefined(e));
        }
    }

    private Optional<Violation> toldViolation() {
        if (telling.isEmpty()) {
            return Optional.empty();
        }
        Optional<Violation> found = new ToldRunWatch<>(run, goodPhases, name -> true)
                .sampledViolation(telling.getAsInt() + run.round())
                .filter(any -> protocol.telling().mayHappen());
        isOfToldResult = found.isPresent();
        return found;
    }

    /** At the first output, one process is told that has not got so far. */
    private Optional<Violation> lateViolation() {
        if (telling.isEmpty()
                || hasTriedLate
                || protocol.telling().results().claims().isEmpty()
                || PidSet.all(run.n()).stream().allMatch(p -> run.output(p).isEmpty())) {
            return Optional.empty();
        }
        hasTriedLate = true;
        toldLate = ToldRunWatch.refutingIfLate(protocol, schedule(), Pid.of(telling.getAsInt() % run.n()))
                .filter(any -> protocol.telling().mayHappen());
        return toldLate.flatMap(Trace::violation);
    }

    /** The processes in turn, or in any order, as a replay of the written list gives them. */
    private Pid coordinator(int number, boolean inTurn) {
        int n = inputs.size();
        if (inTurn || number < 0 || number >= COORDINATORS) {
            return Pid.of(Math.floorMod(number, n));
        }
        while (coordinators.size() <= number) {
            coordinators.add(Pid.of(random.nextInt(n)));
        }
        return coordinators.get(number);
    }

    int rounds() {
        return rounds.size();
    }

    /** Makes random rounds, and somewhere between them the good phases. */
    Optional<Trace> run(int randomRounds, Optional<Exercise<P>> exercise) {
        RoundOrder order = protocol.roundOrder();
        int perPhase = order.perPhase();
        // good phases would end a partition
        int phases = randomRounds / perPhase;
        int notBefore = perPhase * (partition.isPresent() || outages.isPresent() ? phases : random.nextInt(phases + 1));
        boolean pending = exercise.isPresent();
        int made = 0;
        while (violation.isEmpty()) {
            if (pending && made >= notBefore && order.startsPhase(run.round()) && canStart(exercise.get())) {
                pending = false;
                goodPhases(exercise.get());
            } else if (made < randomRounds && outages.isPresent()) {
                Optional<HeardOfSets> sets = keptSets(outages.get());
                if (sets.isEmpty()) {
                    // the assumptions may allow no run of this length, which is no fault
                    break;
                }
                step(sets.get());
                made++;
            } else if (made < randomRounds) {
                step(randomSets());
                made++;
            } else {
                break;
            }
        }
        if (pending && violation.isEmpty()) {
            exercise.get().notStarted();
        }
        run.refuseSharing();
        return toldLate.or(() -> violation.map(this::executed));
    }

    /** The network's effect on the next round's messages: it alters some only if an assumption says how. */
    private UnaryOperator<HeardOfSets> network() {
        if (alterations.isEmpty()) {
            return UnaryOperator.identity();
        }
        try {
            run.send();
        } catch (StepException e) {
            // the step throws it again
            return UnaryOperator.identity();
        }
        return sets -> alterations.get().alter(run, sets, random);
    }

    private Optional<HeardOfSets> keptSets(Outages<P> kept) {
        UnaryOperator<HeardOfSets> network = network();
        return run.reading("an assumption of " + protocol.name(), () -> kept.next(run.now(), network));
    }

    private HeardOfSets randomSets() {
        UnaryOperator<HeardOfSets> network = network();
        return run.reading(
                        "an assumption of " + protocol.name(),
                        () -> partition
                                .map(it -> it.in(run.round()))
                                .filter(sets -> source.allows(run.now(), sets))
                                .or(() -> source.next(run.now(), random, network)))
                .orElseThrow(() -> CannotSample.since("no heard-of sets found for round " + run.round() + " of "
                        + protocol.name() + " among " + run.n() + " in " + RoundSource.TRIES + " tries, under "
                        + source.names() + "; name a predicate that can generate them, or weaken the condition"));
    }

    private void goodPhases(Exercise<P> exercise) {
        for (int i = 0; i < exercise.length() && violation.isEmpty(); i++) {
            Optional<HeardOfSets> sets = round(exercise, i);
            if (sets.isEmpty()) {
                return;
            }
            step(sets.get());
        }
        if (violation.isEmpty()) {
            exercise.completed(goodPhases);
        }
    }

    private boolean canStart(Exercise<P> exercise) {
        return run.reading("the start of good phases of " + protocol.name(), () -> exercise.canStart(run));
    }

    private Optional<HeardOfSets> round(Exercise<P> exercise, int index) {
        UnaryOperator<HeardOfSets> network = network();
        return run.reading(
                "a condition of good phases of " + protocol.name(),
                () -> exercise.round(index, run.now(), random, network));
    }

    /** A lie holds null only if it repeats a message of the algorithm that does. */
    private void refuseNull(HeardOfSets sets) {
        for (HeardOfSets.Altered lie : sets.altered()) {
            if (Content.holdsNull(lie.message())) {
                throw CannotSample.since(protocol.name() + "." + protocol.roundName(run.round()) + " sends "
                        + StateFields.show(lie.message())
                        + ", but no message may contain null where messages can be altered; use an Optional");
            }
        }
    }

    private void step(HeardOfSets sets) {
        refuseNull(sets);
        rounds.add(sets);
        try {
            run.step(sets);
            violation = violation();
            if (violation.isEmpty()) {
                run.checkEnough(sets);
            }
        } catch (StepException e) {
            violation = Optional.of(Violation.undefined(e));
        }
    }

    Schedule schedule() {
        return new Schedule(
                protocol.type().getName(), protocol.parameters(), inputs, coordinators, coins.made(), rounds);
    }

    /** Replays the recorded run, which ends in the same way if the code is deterministic. */
    private Trace executed(Violation expected) {
        Schedule schedule = isOfToldResult ? schedule().observed() : schedule();
        Trace trace = Trace.execute(protocol, schedule, expected.claim());
        if (trace.violation()
                .map(found -> found.claim().equals(expected.claim()) && found.round() == expected.round())
                .orElse(false)) {
            return trace;
        }
        return Trace.unrepeated(protocol, schedule, expected, trace);
    }
}
