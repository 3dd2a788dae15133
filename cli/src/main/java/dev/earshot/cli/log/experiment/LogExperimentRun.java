package dev.earshot.cli.log.experiment;

import dev.earshot.cli.console.InputException;
import dev.earshot.experiments.statistics.QuantileRecorder;
import dev.earshot.experiments.statistics.Quantiles;
import dev.earshot.log.data.ConfiguredMember;
import dev.earshot.log.session.RequestFailure;
import dev.earshot.log.session.SessionRequest;
import dev.earshot.log.slot.SlotProtocol;
import dev.earshot.runtime.faults.Faults;
import dev.earshot.specs.Pid;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.DoubleStream;

/** One seeded run of a group. Its client sits at the leader, and moves to the next member if that crashes. */
final class LogExperimentRun {
    private static final int MOST_COMMANDS = 1_000_000;
    private static final int MOST_INSTANT_ANSWERS = 1000;
    private static final int TIMEOUTS_TO_WAIT = 100;
    private static final byte[] COMMAND = new byte[16];
    private static final double MILLI = 1e6;

    final LogExperimentSettings conditions;
    final SlotProtocol protocol;
    final VirtualTimeScheduler time = new VirtualTimeScheduler();
    final SlotAgreementCheck agreement = new SlotAgreementCheck();
    final List<LogExperimentMember> members = new ArrayList<>();
    long messages;
    long syncs;
    /** The latencies of all commands, to be merged with those of other runs. */
    final QuantileRecorder histogram = new QuantileRecorder();

    private final SplittableRandom arrivals;
    private final Set<Command> waiting = new LinkedHashSet<>();
    private final DoubleStream.Builder latencies = DoubleStream.builder();
    private int contact;
    private int sent;
    private int instantAnswers;
    private boolean isLoaded;
    private boolean hasLeader;
    private long watchedAt;
    private long leaderless;

    LogExperimentRun(LogExperimentSettings conditions, SlotProtocol protocol, long seed) {
        this.conditions = conditions;
        this.protocol = protocol;
        SplittableRandom random = new SplittableRandom(seed);
        arrivals = random.split();
        Faults faults = Faults.seeded(random.nextLong()).network(conditions.network());
        for (int p = 0; p < conditions.n(); p++) {
            members.add(new LogExperimentMember(this, p, faults.from(Pid.of(p), conditions.n()), random.split()));
        }
    }

    /** Runs it, once. It ends early if {@link #agreement} is broken. */
    Map<LogExperimentMetric, Double> measure() {
        long patience = TIMEOUTS_TO_WAIT * conditions.timeout();
        if (!time.run(patience, () -> members.stream().allMatch(member -> member.replica.isReady()))) {
            throw new InputException("the members do not bootstrap the log within " + TIMEOUTS_TO_WAIT
                    + " timeouts; lower --loss or --delay, or raise --timeout");
        }
        watchLeader();
        messages = 0;
        syncs = 0;
        leaderless = 0;
        beginLoad();
        time.run(conditions.duration(), () -> agreement.brokenIn.isPresent());
        isLoaded = false;
        watchLeader();
        double answered = sent - waiting.size();
        Map<LogExperimentMetric, Double> measured = new EnumMap<>(LogExperimentMetric.class);
        measured.put(LogExperimentMetric.THROUGHPUT, answered * 1e9 / conditions.duration());
        measured.put(LogExperimentMetric.MESSAGES, messages == 0 ? 0 : messages / answered);
        measured.put(LogExperimentMetric.SYNCS, syncs == 0 ? 0 : syncs / answered);
        measured.put(LogExperimentMetric.LEADERLESS, leaderless / MILLI);

        // leaving out the commands that still wait would hide the slowest
        time.run(patience, () -> waiting.isEmpty() || agreement.brokenIn.isPresent());
        waiting.forEach(command -> latencies.add(Double.POSITIVE_INFINITY));
        waiting.forEach(command -> histogram.addUndecided(1, time.now() - command.arrived));
        Quantiles quantiles = Quantiles.of(latencies.build().toArray());
        measured.put(LogExperimentMetric.MEDIAN, quantiles.at(0.5));
        measured.put(LogExperimentMetric.P99, quantiles.at(0.99));
        measured.put(LogExperimentMetric.LONGEST, quantiles.at(1));
        return measured;
    }

    private void beginLoad() {
        isLoaded = true;
        conditions.crash().ifPresent(when -> time.after(when, this::crashLeader));
        int atOnce = conditions.load().rate() > 0 ? 1 : conditions.load().window();
        for (int i = 0; i < atOnce; i++) {
            arrive();
        }
    }

    private void arrive() {
        if (!isLoaded) {
            return;
        }
        if (++sent > MOST_COMMANDS
                || (conditions.load().rate() == 0 && conditions.load().window() > MOST_COMMANDS)) {
            throw new InputException("a run has more than " + MOST_COMMANDS + " commands, which is the limit; shorten"
                    + " --duration, lower --load, or give --delay or --sync more time");
        }
        if (instantAnswers > MOST_INSTANT_ANSWERS && conditions.load().rate() == 0) {
            throw new InputException("commands take no time, so a run would never end; give --delay or --sync some"
                    + " time, or --load a rate");
        }
        Command command = new Command();
        waiting.add(command);
        submit(command);
        if (conditions.load().rate() > 0) {
            time.after(conditions.load().untilNext(arrivals), this::arrive);
        }
    }

    private void submit(Command command) {
        ConfiguredMember leader = members.get(contact).replica.leader();
        if (leader != null
                && !members.get(LogExperimentMember.number(leader.name())).hasCrashed()) {
            contact = LogExperimentMember.number(leader.name());
        }
        LogExperimentMember member = members.get(contact);
        command.member = contact;
        member.take(() -> member.replica.submit(command));
    }

    private void crashLeader() {
        int leader = members.stream()
                .filter(LogExperimentMember::leads)
                .findFirst()
                .map(members::indexOf)
                .orElse(contact);
        members.get(leader).crash();
        watchLeader();
        contact = (leader + 1) % members.size();
        waiting.stream().filter(command -> command.member == leader).forEach(this::submit);
    }

    /** Counts the time in which no member leads. */
    void watchLeader() {
        leaderless += hasLeader ? 0 : time.now() - watchedAt;
        watchedAt = time.now();
        hasLeader = members.stream().anyMatch(LogExperimentMember::leads);
    }

    private final class Command implements SessionRequest {
        private final long arrived = time.now();
        int member;

        @Override
        public byte[] command() {
            return COMMAND;
        }

        @Override
        public void answered(long index, byte[] answer) {
            waiting.remove(this);
            instantAnswers = time.now() == arrived ? instantAnswers + 1 : 0;
            latencies.add((time.now() - arrived) / MILLI);
            histogram.add((double) (time.now() - arrived));
            if (conditions.load().rate() == 0) {
                time.after(0, LogExperimentRun.this::arrive);
            }
        }

        /** It stays among those that wait. */
        @Override
        public void failed(RequestFailure failure, String message) {}
    }
}
