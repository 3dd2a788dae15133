package dev.earshot.specs.sampling;

import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundPredicate.HeardOfForm.DependsOn;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec.Assumption;
import dev.earshot.specs.api.Internal;
import dev.earshot.specs.lockstep.ClaimWatch;
import dev.earshot.specs.lockstep.GoodPhaseWatch;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Moment;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.RecordedCoins;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.StepException;
import dev.earshot.specs.lockstep.Violation;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Random runs of one group that hunt for false claims. Most runs go on from a rare state of an earlier one. In {@link #run},
 * a {@link HeardOfAdversary} chooses each round, which finds wrong thresholds. In {@link #runPhases}, a {@link PhasePlan}
 * chooses each phase, which finds faults that need several changes of leader. The seed alone determines the runs.
 *
 * @param <P> the processes
 * @hidden
 */
@Internal
@NullMarked
public final class GuidedRuns<P extends RoundProcess<?, ?>> {
    /** Sets of processes are the bits of a long. */
    public static final int LARGEST_N = 64;
    /** Coordinators are drawn up to this number; beyond, the processes take turns. */
    private static final int COORDINATORS = 1 << 10;

    /**
     * A run that ends where a claim is false, or a reachability claim true.
     *
     * @param claim the name that was asked for
     * @param violated the name of the violation, which for a termination includes that of a round; empty if the claim
     *     is reached
     * @hidden
     */
    public record Hit(String claim, String violated, Schedule schedule) {}

    /** The last round of a run. */
    private record Step(@Nullable Step before, HeardOfSets heard, List<RecordedCoins.Toss> coins) {}

    /** A state, and the run that leads to it from the start of a schedule without rounds. */
    private record Point(Schedule root, @Nullable Step last, List<Pid> coordinators, Moment moment) {}

    private final Protocol<P> protocol;
    private final int n;
    private final List<Assumption<P>> assumptions;
    private final SplittableRandom random;
    private final RandomInputs inputs;
    private final RoundSource<P> source;
    private final HeardOfAdversary<P> adversary;
    private final Optional<Alterations<P>> lies;
    private final StateArchive<Point> archive;
    private final FeatureArchive<Point> features;
    /** Whether an assumption limits the faults of a whole run, and not those of each round. */
    private final boolean faultsLast;

    private Optional<Point> origin = Optional.empty();
    private Set<String> wanted = Set.of();
    private Protocol<P> watched;
    private List<Exercise<P>> exercises = List.of();
    private Consumer<Lockstep<P>> observer = run -> {};
    private LongUnaryOperator reshaped = LongUnaryOperator.identity();
    private Supplier<List<Object>> nextInputs;
    private long effort;
    private Optional<ProtocolException> firstError = Optional.empty();
    private long roundsMade;
    private int longest;

    /**
     * Runs from the initial states.
     *
     * @param values the number of values that lies are made of
     * @throws ProtocolException if messages may be altered, and none can be made up
     */
    public GuidedRuns(Protocol<P> protocol, int n, List<Assumption<P>> assumptions, int values, long seed) {
        if (n < 1 || n > LARGEST_N) {
            throw new IllegalArgumentException("n = " + n + "; guided runs have 1 to " + LARGEST_N + " processes");
        }
        this.protocol = protocol;
        this.watched = protocol;
        this.n = n;
        this.assumptions = assumptions;
        this.random = new SplittableRandom(seed);
        this.inputs = new RandomInputs(protocol.inputs(), n, random);
        this.nextInputs = inputs::next;
        this.source = new RoundSource<>(assumptions);
        this.lies = protocol.isAltered()
                ? Optional.of(new Alterations<>(protocol, n, inputs.domain(values)))
                : Optional.empty();
        this.effort = lies.map(Alterations::listed).orElse(0L) * 20;
        this.adversary = new HeardOfAdversary<>(protocol, n, random, lies);
        this.archive = new StateArchive<>(random);
        this.features = new FeatureArchive<>(random);
        this.faultsLast = assumptions.stream()
                .flatMap(it -> it.named().stream())
                .anyMatch(it -> it.form().dependsOn() == DependsOn.ALIVE);
    }

    /**
     * Lets all runs start as this one does. Call this before the first run.
     *
     * @param root has a {@link Schedule#start} and no rounds; its coordinators stay, and later ones are drawn
     */
    public void startFrom(Schedule root) {
        origin = Optional.of(
                new Point(root, null, root.coordinators(), root.start().orElseThrow()));
    }

    /**
     * Shows each run to the observer at the start of each round; it must not change the run.
     *
     * @param shape replaces the hash by which the state that was observed last is judged rare or common
     */
    public void observe(Consumer<Lockstep<P>> newObserver, LongUnaryOperator shape) {
        observer = newObserver;
        reshaped = shape;
    }

    /** The work so far; a unit is roughly one message, or one pair of processes in a claim. */
    public long effort() {
        return effort + adversary.effort() + 20 * inputs.listed();
    }

    /** Draws each input from these values alone. */
    void inputsFrom(List<Object> domain) {
        nextInputs =
                () -> random.ints(n, 0, domain.size()).mapToObj(domain::get).toList();
    }

    /** The rounds of all runs so far. */
    long roundsMade() {
        return roundsMade;
    }

    /** How many features the runs of whole phases have shown. It grows slowly once most states were seen. */
    public int featuresSeen() {
        return features.size();
    }

    /** The most rounds of a run so far. */
    public int longest() {
        return longest;
    }

    /**
     * Makes one run. It is given up where the code of a claim or of an assumption throws.
     *
     * @param claims the names of claims and terminations, and perhaps {@link Violation#DEFINEDNESS}
     * @param rounds the most rounds after the start
     * @param persists whether the run goes on through common states, as a fault that waits for a late round needs
     */
    public Optional<Hit> run(Set<String> claims, int rounds, boolean persists) {
        int end = rounds + origin.map(it -> it.moment().round()).orElse(0);
        Optional<Point> rare = random.nextInt(persists ? 2 : 4) == 0
                ? Optional.empty()
                : archive.rare().filter(it -> it.moment().round() < end);
        return made(new RoundwiseRun(claims, persists), rare, end);
    }

    /** Makes one run of whole phases, which mostly goes on from a state with a rare feature; otherwise as {@link #run}. */
    public Optional<Hit> runPhases(Set<String> claims, int rounds) {
        int end = rounds + origin.map(it -> it.moment().round()).orElse(0);
        Optional<Point> rare = random.nextInt(16) == 0
                ? Optional.empty()
                : features.rare().filter(it -> it.moment().round() < end);
        return made(new PhasewiseRun(claims), rare, end);
    }

    private Optional<Hit> made(Run run, Optional<Point> rare, int end) {
        effort += 150L * n;
        adversary.newRun(run::coordinator);
        try {
            if (rare.isPresent()) {
                return run.from(rare.get(), end);
            }
            return origin.isPresent() ? run.from(origin.get(), end) : run.fromInputs(end);
        } catch (ProtocolException e) {
            firstError = firstError.or(() -> Optional.of(e));
            return Optional.empty();
        } catch (Lockstep.Unalterable e) {
            return Optional.empty();
        }
    }

    /** The first error that ended a run without a result, such as a claim that threw. */
    public Optional<ProtocolException> firstError() {
        return firstError;
    }

    private Protocol<P> watch(Set<String> claims) {
        if (!claims.equals(wanted)) {
            wanted = Set.copyOf(claims);
            Set<String> others = new HashSet<>();
            protocol.spec().claims().forEach(claim -> others.add(claim.name()));
            protocol.spec().terminations().forEach(phases -> others.add(phases.name()));
            others.removeAll(claims);
            watched = protocol.withClaims(spec -> spec.include(protocol.spec(), name -> !others.contains(name)));
            exercises = watched.spec().terminations().stream()
                    .map(phases -> new Exercise<>(protocol, phases, assumptions))
                    .toList();
        }
        return watched;
    }

    /** One run, recorded as it goes. */
    private abstract class Run {
        private final List<Pid> coordinators = new ArrayList<>();
        private final List<RecordedCoins.Toss> tosses = new ArrayList<>();
        private final ClaimWatch<P> claims;
        private final GoodPhaseWatch<P> goodPhases;
        private final boolean inTurn;
        private final double heads;

        private @Nullable Step last;

        Run(Set<String> names, boolean inTurn) {
            this.claims = new ClaimWatch<>(watch(names));
            this.goodPhases = new GoodPhaseWatch<>(watched);
            this.inTurn = inTurn;
            this.heads = random.nextBoolean() ? 0.5 : random.nextDouble();
        }

        /**
         * Archives the state, and tells whether the run goes on.
         *
         * @param here empty if the run resumes in this state, which is archived already
         */
        abstract boolean goesOn(Lockstep<P> run, Optional<Supplier<Point>> here);

        /** The heard-of sets of the round in which all have sent, unless none were found. */
        abstract Optional<HeardOfSets> heardOf(Lockstep<P> run);

        private Pid coordinator(int number) {
            if (number < 0 || number >= Math.max(COORDINATORS, coordinators.size())) {
                return Pid.of(Math.floorMod(number, n));
            }
            while (coordinators.size() <= number) {
                coordinators.add(Pid.of(inTurn ? coordinators.size() % n : random.nextInt(n)));
            }
            return coordinators.get(number);
        }

        private boolean toss(Pid process, int round) {
            boolean outcome = random.nextDouble() < heads;
            tosses.add(new RecordedCoins.Toss(round, process, outcome));
            return outcome;
        }

        Optional<Hit> fromInputs(int end) {
            List<Object> drawn = nextInputs.get();
            if (drawn.isEmpty()
                    || protocol.brokenConstraint(n, this::coordinator).isPresent()) {
                return Optional.empty();
            }
            Lockstep<P> run;
            try {
                run = Lockstep.start(protocol, drawn, this::coordinator, this::toss);
            } catch (ProtocolException e) {
                return undefined(root(drawn));
            }
            return protocol.brokenGiven(run.now()).isPresent()
                    ? Optional.empty()
                    : go(run, root(drawn), rows(run.values()), end);
        }

        private Schedule root(List<Object> drawn) {
            return new Schedule(protocol.type().getName(), protocol.parameters(), drawn, List.of(), tosses, List.of());
        }

        Optional<Hit> from(Point point, int end) {
            coordinators.addAll(point.coordinators());
            last = point.last();
            if (protocol.brokenConstraint(n, this::coordinator).isPresent()) {
                return Optional.empty();
            }
            Lockstep<P> run = Lockstep.resume(protocol, point.moment(), this::coordinator, this::toss);
            return go(run, point.root(), point.moment().initial(), end);
        }

        /** @param end the round before which the run ends at the latest */
        private Optional<Hit> go(Lockstep<P> run, Schedule root, List<List<Object>> initial, int end) {
            Supplier<Point> here = () -> new Point(
                    root,
                    last,
                    List.copyOf(coordinators),
                    new Moment(run.round(), run.now().alive(), initial, rows(run.values())));
            try {
                while (true) {
                    observer.accept(run);
                    Optional<Hit> hit = check(run, root);
                    if (hit.isPresent() || run.round() >= end) {
                        return hit;
                    }
                    boolean isResumed = !run.hasStepped() && last != null;
                    if (!goesOn(run, isResumed ? Optional.empty() : Optional.of(here)) || !step(run)) {
                        return Optional.empty();
                    }
                }
            } catch (StepException e) {
                return undefined(root);
            }
        }

        /** Whether heard-of sets were found. */
        private boolean step(Lockstep<P> run) {
            roundsMade++;
            effort += n * (n + 8L) * (4 + watched.spec().claims().size() + exercises.size());
            tosses.clear();
            Step before = last;
            // where send throws, nothing is heard
            last = new Step(before, HeardOfSets.complete(n), List.of());
            run.send();
            Optional<HeardOfSets> heard = heardOf(run);
            if (heard.isPresent()) {
                try {
                    run.step(heard.get());
                } finally {
                    last = new Step(before, heard.get(), List.copyOf(tosses));
                }
                longest = Math.max(longest, run.round());
            }
            return heard.isPresent();
        }

        private Optional<Hit> check(Lockstep<P> run, Schedule root) {
            for (int p = 0; p < n && wanted.contains(Violation.DEFINEDNESS); p++) {
                run.output(Pid.of(p));
            }
            Optional<Violation> broken = claims.check(
                    run.initial(), run.hasStepped() ? Optional.of(run.before()) : Optional.empty(), run.now());
            if (broken.isPresent()) {
                return Optional.of(new Hit(broken.get().claim(), broken.get().claim(), schedule(root)));
            }
            return claims.reached().stream()
                    .min(String::compareTo)
                    .map(name -> new Hit(name, "", schedule(root)))
                    .or(() -> goodPhases
                            .check(run)
                            .map(it -> new Hit(terminationOf(it.claim()), it.claim(), schedule(root))));
        }

        private Optional<Hit> undefined(Schedule root) {
            return wanted.contains(Violation.DEFINEDNESS)
                    ? Optional.of(new Hit(Violation.DEFINEDNESS, Violation.DEFINEDNESS, schedule(root)))
                    : Optional.empty();
        }

        private Schedule schedule(Schedule root) {
            List<HeardOfSets> rounds = new ArrayList<>();
            List<RecordedCoins.Toss> coins = new ArrayList<>(root.coins());
            for (Step step = last; step != null; step = step.before()) {
                rounds.add(0, step.heard());
                coins.addAll(root.coins().size(), step.coins());
            }
            return new Schedule(
                    root.protocol(), root.parameters(), root.inputs(), coordinators, coins, rounds, root.start());
        }
    }

    /** A run whose rounds the adversary chooses one by one. */
    private final class RoundwiseRun extends Run {
        private final Deque<RoundSource<P>> good = new ArrayDeque<>();
        private final boolean persists;

        RoundwiseRun(Set<String> claims, boolean persists) {
            super(claims, random.nextInt(3) == 0);
            this.persists = persists;
        }

        @Override
        boolean goesOn(Lockstep<P> run, Optional<Supplier<Point>> here) {
            boolean common = here.isPresent() && visit(run, here.get());
            if (common && !persists && good.isEmpty() && random.nextInt(4) > 0) {
                return false;
            }
            if (good.isEmpty()) {
                good.addAll(goodRounds(run));
            }
            return true;
        }

        @Override
        Optional<HeardOfSets> heardOf(Lockstep<P> run) {
            Optional<HeardOfSets> heard = adversary.next(run, good.isEmpty() ? source : good.remove());
            if (!adversary.hadChoice()) {
                archive.leftNoChoice();
            }
            return heard;
        }

        /** Whether the shape of the state is common. Where faults last, it is that of the correct processes. */
        private boolean visit(Lockstep<P> run, Supplier<Point> here) {
            Object[][] values = run.values();
            PidSet alive = run.now().alive();
            List<Object[]> shown = new ArrayList<>();
            for (int p = 0; p < n; p++) {
                if (!faultsLast || alive.contains(p)) {
                    shown.add(values[p]);
                }
            }
            int round = faultsLast ? run.round() : protocol.roundOrder().place(run.round());
            return archive.visit(reshaped.applyAsLong(AbstractStateHash.of(round, shown)), run.round(), here);
        }

        /** Now and then, the sources of the rounds of good phases that can start here. */
        private List<RoundSource<P>> goodRounds(Lockstep<P> run) {
            if (exercises.isEmpty() || !protocol.roundOrder().startsPhase(run.round()) || random.nextInt(4) != 0) {
                return List.of();
            }
            Exercise<P> exercise = exercises.get(random.nextInt(exercises.size()));
            return exercise.canStart(run) ? exercise.sources() : List.of();
        }
    }

    /** A run of planned phases. The adversary chooses the opening rounds, and those that the assumptions exclude. */
    private final class PhasewiseRun extends Run {
        private Optional<PhasePlan<P>> plan = Optional.empty();

        PhasewiseRun(Set<String> claims) {
            super(claims, false);
        }

        @Override
        boolean goesOn(Lockstep<P> run, Optional<Supplier<Point>> here) {
            if (!protocol.roundOrder().startsPhase(run.round())) {
                return true;
            }
            plan = Optional.of(new PhasePlan<>(n, protocol.roundOrder().perPhase(), lies, random));
            return here.isEmpty() || visit(run, here.get()) || random.nextInt(4) == 0;
        }

        @Override
        Optional<HeardOfSets> heardOf(Lockstep<P> run) {
            return plan.map(it -> it.next(run))
                    .filter(sets -> source.allows(run.now(), sets))
                    .or(() -> adversary.next(run, source));
        }

        /** Whether the state has a new feature. */
        private boolean visit(Lockstep<P> run, Supplier<Point> here) {
            Object[][] values = run.values();
            long[] seen = StateFeatures.of(values);
            effort += 4L * n * seen.length;
            return features.visit(seen, values[0].length, protocol.roundOrder().phase(run.round()), here);
        }
    }

    private String terminationOf(String link) {
        return watched.spec().terminations().stream()
                .filter(phases -> phases.links().stream().map(phases::nameOf).anyMatch(link::equals))
                .map(GoodPhases::name)
                .findFirst()
                .orElseThrow();
    }

    private static List<List<Object>> rows(Object[][] values) {
        return Arrays.stream(values).map(Arrays::asList).toList();
    }
}
