package dev.earshot.experiments;

import dev.earshot.experiments.outcome.InstanceEnd;
import dev.earshot.runtime.faults.Adversary;
import dev.earshot.runtime.faults.Capacity;
import dev.earshot.runtime.faults.Clocks;
import dev.earshot.runtime.faults.Delay;
import dev.earshot.runtime.faults.Faults;
import dev.earshot.runtime.faults.Links;
import dev.earshot.runtime.faults.Network;
import dev.earshot.runtime.faults.Plan;
import dev.earshot.runtime.model.Context;
import dev.earshot.runtime.model.MessageMeter;
import dev.earshot.runtime.monitor.CheckedCuts;
import dev.earshot.runtime.notation.NamedValues;
import dev.earshot.runtime.notation.Policies;
import dev.earshot.runtime.notation.QuantityNormaliser;
import dev.earshot.runtime.notation.UserClass;
import dev.earshot.runtime.policy.CatchUp;
import dev.earshot.runtime.policy.Closing;
import dev.earshot.runtime.policy.RoundPolicy;
import dev.earshot.runtime.policy.Synchroniser;
import dev.earshot.runtime.policy.TimeoutPolicy;
import dev.earshot.runtime.progress.RuleSet;
import dev.earshot.runtime.sim.Simulation;
import dev.earshot.runtime.text.UnknownFormException;
import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/**
 * A setting with its values read from their texts: what all its runs have in common.
 *
 * @param goodRounds the termination claim whose good rounds are timed
 * @param checked what the monitor has checked so far, in all settings of the study
 */
public record Parameters(
        Protocol<?> protocol,
        int n,
        String inputs,
        Network network,
        Plan plan,
        ClockModel speeds,
        RoundPolicy policy,
        Load load,
        int instances,
        WaitLimit limit,
        boolean real,
        Optional<Delay> sync,
        Optional<Duration> suspectAfter,
        RunDesign design,
        FirstCoordinator firstCoordinator,
        Optional<String> goodRounds,
        CheckedCuts checked) {
    private static final int FEW = 50;

    /**
     * How instances follow each other.
     *
     * @param window how many are under way at most; unlimited with a rate
     * @param rate how many arrive in a second; 0 if the next one comes when there is room
     * @param period the nanoseconds from one arrival to the next; 0 unless they are all the same
     * @param steps the loads that take over, by their times in nanoseconds
     */
    public record Load(int window, double rate, long period, NavigableMap<Long, Load> steps) {
        /** A load without steps. */
        public Load(int window, double rate) {
            this(window, rate, 0, Collections.emptyNavigableMap());
        }

        /** A load that starts an instance every so many nanoseconds. */
        static Load periodic(long period) {
            return new Load(Integer.MAX_VALUE, 1e9 / (double) period, period, Collections.emptyNavigableMap());
        }

        /** Whether instances arrive at random, until its first step. */
        public boolean isRandom() {
            return rate > 0 && period == 0;
        }

        /** The step that holds at this time. */
        public Load at(long now) {
            Map.Entry<Long, Load> step = steps.floorEntry(now);
            return step == null ? this : step.getValue();
        }

        /** When the next step begins, or {@link Long#MAX_VALUE}. */
        public long nextStep(long now) {
            return Objects.requireNonNullElse(steps.higherKey(now), Long.MAX_VALUE);
        }

        /** The time of the next arrival. A periodic step begins with one. Random arrivals have no memory, so a wait that crosses a step is drawn again. */
        public long nextArrival(long now, RandomGenerator random) {
            long wait = at(now).rate() == 0 ? Long.MAX_VALUE : at(now).untilNext(random);
            long step = nextStep(now);
            if (wait < step - now) {
                return now + wait;
            }
            return step == Long.MAX_VALUE || at(step).period() > 0 ? step : nextArrival(step, random);
        }

        /** The time until the next arrival in nanoseconds, if instances arrive at a rate. */
        public long untilNext(RandomGenerator random) {
            return period > 0 ? period : Math.max(1, (long) (1e9 * (-StrictMath.log(1 - random.nextDouble()) / rate)));
        }
    }

    /** The same with few instances, to have code loaded and compiled. */
    public Parameters brief() {
        return new Parameters(
                protocol,
                n,
                inputs,
                network,
                plan,
                speeds,
                policy,
                load,
                Math.min(instances, FEW),
                limit,
                real,
                sync,
                suspectAfter,
                design.withoutWarmUp(),
                firstCoordinator,
                goodRounds,
                checked);
    }

    /** The faults of the run with this seed. */
    public DrawnFaults draw(long seed) {
        SplittableRandom random = new SplittableRandom(~seed);
        Clocks clocks = speeds.drawn(Clocks.exact(n), random);
        return new DrawnFaults(clocks, plan.begin(n, random), WaitLimit.sum(design.duration(), limit.nanos()));
    }

    /** A simulation with the drawn faults, in which no instance has started. */
    public <P extends RoundProcess<?, ?>> Simulation<P> simulation(
            Protocol<P> algorithm, DrawnFaults drawn, RandomGenerator random) {
        return simulation(algorithm, drawn, random, Optional.empty());
    }

    /** The same; with a meter it is the run of a study, which sends notices as the engine akka does. */
    public <P extends RoundProcess<?, ?>> Simulation<P> simulation(
            Protocol<P> algorithm, DrawnFaults drawn, RandomGenerator random, Optional<MessageMeter> meter) {
        Faults faults = Faults.seeded(random.nextLong())
                .aligned(design.paired())
                .network(network)
                .clocks(drawn.clocks());
        sync.ifPresent(faults::journals);
        meter.ifPresent(faults::metered);

        Simulation<P> simulation = new Simulation<>(
                algorithm, n, policy, faults, random.nextLong(), UnaryOperator.identity(), meter.isPresent());
        suspectAfter.ifPresentOrElse(simulation::suspectAfter, simulation::neverSuspect);
        simulation.plan(drawn.incidents());
        planLater(simulation, drawn);
        return simulation;
    }

    private static void planLater(Simulation<?> simulation, DrawnFaults drawn) {
        if (drawn.drawnUntil() < Long.MAX_VALUE) {
            simulation.at(drawn.drawnUntil(), () -> {
                simulation.plan(drawn.drawNext());
                planLater(simulation, drawn);
            });
        }
    }

    /** The rules of the runtime that are switched on. */
    public RuleSet rules() {
        return RuleSet.of(policy);
    }

    /** What the reading of one value needs to know, and what became of it. */
    static final class Reading {
        /** More processes than anybody has. */
        private static final int MANY = 1_000_000;

        private static final List<Key> OF_WORKLOAD = List.of(
                Key.LOAD, Key.DURATION, Key.INSTANCES, Key.LIMIT, Key.ENGINE, Key.END, Key.MONITOR, Key.WARM_UP);

        private final Map<Key, String> texts;
        private final ProtocolSource protocols;
        private final Models models;
        private final boolean warmsUpWithin;
        /** Null until {@link #parameters} has found it. */
        Protocol<?> protocol;
        /** What is wrong, by the key whose value is to blame. */
        final Map<Key, String> problems = new LinkedHashMap<>();

        /** The classes and files that were loaded, by the key whose value names them. */
        final Map<Key, List<LoadedContent>> contents = new EnumMap<>(Key.class);

        private final List<LoadedContent> loading = new ArrayList<>();

        /** Null until {@link #parameters} has read the keys that it is made of, and if one of them is wrong. */
        Workload workload;

        Reading(Map<Key, String> texts, boolean warmsUpWithin, ProtocolSource protocols, Models models) {
            this.warmsUpWithin = warmsUpWithin;
            this.texts = texts;
            this.protocols = protocols;
            this.models = models.recordingTo(loading::add);
        }

        private interface Read<T> {
            T from(String text);
        }

        private <T> T read(Key key, Read<T> read) {
            try {
                String text = texts.get(key);
                loading.clear();
                T value = key.isLiteral(text) ? read.from(text) : QuantityNormaliser.parse(text, read::from);
                if (!loading.isEmpty()) {
                    contents.put(key, List.copyOf(loading));
                }
                return value;
            } catch (DelayFiles.BadFileException e) {
                return unread(key, e.getMessage());
            } catch (IllegalArgumentException e) {
                return unread(key, UnknownFormException.explain(e, key.allowed()));
            }
        }

        private <T> T unread(Key key, String problem) {
            problems.put(key, problem);
            contents.put(key, List.of(LoadedContent.UNREADABLE));
            return null;
        }

        /** The setting; null if there are problems. */
        Parameters parameters() {
            Integer given = read(Key.N, text -> NamedValues.count(text, 1));
            Integer n = given != null && fits(Key.N, HeapEstimate.LINKS, (double) given * given) ? given : null;
            protocol = n == null ? null : read(Key.PROTOCOL, text -> protocols.find(text, n));
            // with a wrong n all else is still looked at
            int group = n == null ? MANY : n;
            Network network = network(group, Key.DELAY, Key.LOSS);
            Plan plan = plan(group, network);
            ClockModel speeds = speeds(group);
            String inputs = read(Key.INPUTS, text -> oneOf(text, "different", "equal", "random"));
            TimeoutPolicy timeout = read(Key.TIMEOUT, text -> ProcessTimeouts.parse(text, group, models::timeout));
            RuleSet rules = Objects.requireNonNullElse(read(Key.RULES, RuleSet::parse), RuleSet.DEFAULT);
            Optional<Function<Context, Synchroniser>> synchroniser = read(
                    Key.SYNCHRONISER,
                    text -> models.synchroniser(
                            UserClass.isNamedBy(text) ? text : oneOf(text, "default", "broadcast", "relayed")));
            Closing closing = read(Key.CLOSE, Policies::closing);
            CatchUp catchUp = read(Key.CATCH_UP, Policies::catchUp);
            Load load = read(Key.LOAD, LoadNotation::load);
            long duration = Objects.requireNonNullElse(read(Key.DURATION, this::duration), 0L);
            Integer instances = read(Key.INSTANCES, text -> duration > 0 ? RunDesign.MAX_INSTANCES : instances(text));
            Duration limit = read(Key.LIMIT, NamedValues::span);
            String synchrony = read(Key.SYNCHRONY, text -> oneOf(text, "refused", "acknowledged"));
            String engine = read(Key.ENGINE, text -> oneOf(text, "simulated", "akka", "processes"));
            Optional<Delay> sync = read(Key.JOURNAL, text -> models.sync(text, group));
            Optional<Duration> suspectAfter = read(Key.SUSPECT_AFTER, text -> Suspicion.parse(text, rules));
            boolean paired = RunDesign.SHARED.equals(
                    read(Key.RANDOM_NUMBERS, text -> oneOf(text, "independent", RunDesign.SHARED)));
            double monitored = Objects.requireNonNullElse(read(Key.MONITOR, Reading::share), 1.0);
            InstanceEnd end = Objects.requireNonNullElse(read(Key.END, InstanceEnd::parse), InstanceEnd.ALL);
            FirstCoordinator firstCoordinator = read(Key.FIRST_COORDINATOR, FirstCoordinator::parse);
            Optional<String> goodRounds = read(Key.GOOD_ROUNDS, this::termination);
            RunDesign whole = new RunDesign(0, 0, warmsUpWithin, paired, duration, end, monitored);
            RunDesign design = read(Key.WARM_UP, text -> whole.withWarmUp(text));
            if (OF_WORKLOAD.stream().noneMatch(problems::containsKey)) {
                workload = new Workload(load, instances, limit, design, !engine.equals("simulated"));
            }
            if (engine != null && !engine.equals("simulated")) {
                requireUnused(engine);
            }
            if (!problems.isEmpty() || !fits(n, load, design.mostInstances(instances), duration, limit)) {
                return null;
            }
            RoundPolicy closed =
                    rules.over(RoundPolicy.of(timeout).withClosing(closing).withCatchUp(catchUp));
            RoundPolicy policy = synchroniser.map(closed::withSynchroniser).orElse(closed);
            return new Parameters(
                    protocol,
                    n,
                    inputs,
                    network,
                    plan,
                    speeds,
                    synchrony.equals("acknowledged") ? policy.acknowledgingSynchrony() : policy,
                    load,
                    instances,
                    new WaitLimit(limit.toNanos(), NamedTimes.of(texts::get).last()),
                    !engine.equals("simulated"),
                    sync,
                    suspectAfter,
                    design,
                    firstCoordinator,
                    goodRounds,
                    models.checked());
        }

        /** The name of the termination claim that the text chooses. */
        private Optional<String> termination(String text) {
            if (protocol == null || text.equals(Key.GOOD_ROUNDS.byDefault())) {
                return Optional.empty();
            }
            List<String> names = protocol.spec().terminations().stream()
                    .map(GoodPhases::name)
                    .toList();
            if (names.contains(text) || (text.equals(Key.FIRST_CLAIM) && !names.isEmpty())) {
                return Optional.of(names.contains(text) ? text : names.get(0));
            }
            throw new IllegalArgumentException(
                    names.isEmpty()
                            ? protocol.name() + " states no good rounds; add a claim with spec.termination"
                            : protocol.name() + " has no termination claim '" + text + "'; it has '"
                                    + String.join("', '", names) + "'");
        }

        private void requireUnused(String engine) {
            boolean deployed = engine.equals("processes");
            requireUnused(
                    Key.JOURNAL,
                    deployed
                            ? "the engine processes always has journals, whose syncs take the time of its disk"
                            : "the engine akka has no journals");
            requireUnused(Key.MONITOR, "runs in real time are monitored whole");
            requireUnused(Key.FIRST_COORDINATOR, "in real time every instance begins with p0");
            requireUnused(Key.GOOD_ROUNDS, "only a simulation knows when each round closed");
            if (deployed) {
                requireUnused(Key.SUSPECT_AFTER, "the engine processes always suspects by its heartbeats");
            }
        }

        private void requireUnused(Key key, String why) {
            if (!texts.get(key).equals(key.byDefault())) {
                problems.putIfAbsent(key, why + "; leave " + key.word() + " out, or use the engine simulated");
            }
        }

        private boolean fits(int n, Load load, int instances, long duration, Duration limit) {
            int widest = load.steps().values().stream().mapToInt(Load::window).reduce(load.window(), Math::max);
            double open = load.rate() > 0 ? 1 : Math.min(widest, instances);
            double seconds = WaitLimit.sum(duration, limit.toNanos()) / 1e9;
            return fits(Key.LOAD, HeapEstimate.OPEN_INSTANCES, open * n)
                    && fits(Key.CRASH, HeapEstimate.INCIDENTS, n * seconds * perSecond(Key.CRASH))
                    && fits(Key.PAUSE, HeapEstimate.INCIDENTS, n * seconds * perSecond(Key.PAUSE))
                    && fits(Key.PARTITION, HeapEstimate.INCIDENTS, seconds * perSecond(Key.PARTITION))
                    && fits(Key.CHANGE_AT, HeapEstimate.INCIDENTS, seconds * perSecond(Key.CHANGE_AT));
        }

        private double perSecond(Key key) {
            return QuantityNormaliser.parse(texts.get(key), FaultNotation::incidentsPerSecond);
        }

        private boolean fits(Key key, HeapEstimate use, double count) {
            try {
                use.require(count);
                return true;
            } catch (IllegalArgumentException e) {
                problems.put(key, e.getMessage());
                return false;
            }
        }

        private Network network(int n, Key delayKey, Key lossKey) {
            boolean isLossy = !texts.get(lossKey).equals(Key.LOSS.byDefault());
            Links links = read(delayKey, text -> models.links(text, n, isLossy));
            Network lossy =
                    read(lossKey, text -> LinkNotation.losses(text, n, links == null ? Links.NONE : links, models));
            Double duplication = read(Key.DUPLICATION, FaultNotation::probability);
            String order = read(Key.ORDER, text -> oneOf(text, "any", "fifo"));
            Capacity capacity = read(Key.BANDWIDTH, FaultNotation::capacity);
            Adversary adversary = read(Key.ADVERSARY, text -> FaultNotation.adversary(text, protocol, n));
            return problems.isEmpty()
                    ? new Network(
                            lossy.links(),
                            lossy.loss(),
                            duplication,
                            capacity,
                            order.equals("fifo"),
                            adversary,
                            lossy.linkLosses())
                    : null;
        }

        private Plan plan(int n, Network before) {
            Plan crashes = read(Key.CRASH, text -> FaultNotation.crashes(text, n));
            Plan pauses = read(Key.PAUSE, text -> FaultNotation.pauses(text, n));
            Plan partitions = read(Key.PARTITION, text -> FaultNotation.partitions(text, n));
            Plan change = change(n, before);
            return problems.isEmpty() ? crashes.and(pauses).and(partitions).and(change) : null;
        }

        private ClockModel speeds(int n) {
            ClockModel computing = read(Key.COMPUTE, text -> ClockModel.computing(text, n));
            ClockModel clocks = read(Key.CLOCKS, text -> ClockModel.clocks(text, n));
            ClockModel start = read(Key.START, ClockModel::start);
            return problems.isEmpty() ? computing.and(clocks).and(start) : null;
        }

        /** After the change there is no adversary. */
        private Plan change(int n, Network before) {
            boolean sameDelay = texts.get(Key.LATER_DELAY).equals("same");
            boolean sameLoss = texts.get(Key.LATER_LOSS).equals("same");
            if (texts.get(Key.CHANGE_AT).equals("never")) {
                if (!sameDelay || !sameLoss) {
                    problems.put(
                            Key.CHANGE_AT,
                            "later-delay and later-loss need a time at which the network changes, such as 500ms");
                }
                return Plan.NOTHING;
            }
            Network later = network(n, sameDelay ? Key.DELAY : Key.LATER_DELAY, sameLoss ? Key.LOSS : Key.LATER_LOSS);
            Network calm = later == null ? Network.FAULTLESS : later.withAdversary(Adversary.NONE);
            return read(
                    Key.CHANGE_AT,
                    text -> FaultNotation.change(text, before == null ? Network.FAULTLESS : before, calm));
        }

        private static String oneOf(String text, String... words) {
            if (List.of(words).contains(text)) {
                return text;
            }
            throw new UnknownFormException(text);
        }

        private static double share(String text) {
            double share = text.equals("all") ? 1 : text.equals("none") ? 0 : FaultNotation.probability(text);
            if (share == 0) {
                throw new IllegalArgumentException("no claim would be checked; expected a share above 0, such as 1%");
            }
            return share;
        }

        private static int instances(String text) {
            int count = NamedValues.count(text, 1);
            if (count > RunDesign.MAX_INSTANCES) {
                throw new IllegalArgumentException("the limit is " + RunDesign.MAX_INSTANCES);
            }
            return count;
        }

        private long duration(String text) {
            if (text.equals("none")) {
                return 0;
            }
            Duration time = NamedValues.plain(text);
            if (time.isZero() || time.compareTo(Duration.ofDays(365)) > 0) {
                throw new IllegalArgumentException("expected a time above 0 and at most a year, but got " + text);
            }
            if (!texts.get(Key.INSTANCES).equals(Key.INSTANCES.byDefault())) {
                throw new IllegalArgumentException("instances is given too, so leave one of them out");
            }
            return time.toNanos();
        }
    }
}
