package dev.earshot.runtime.sim;

import dev.earshot.runtime.core.Counters;
import dev.earshot.runtime.core.ProcessContext;
import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.faults.Faults;
import dev.earshot.runtime.faults.Incident;
import dev.earshot.runtime.faults.Journals;
import dev.earshot.runtime.faults.Operated;
import dev.earshot.runtime.member.Batch;
import dev.earshot.runtime.member.Heartbeats;
import dev.earshot.runtime.member.Instance;
import dev.earshot.runtime.member.MemberMachine;
import dev.earshot.runtime.member.Transport;
import dev.earshot.runtime.policy.RoundPolicy;
import dev.earshot.runtime.progress.RuleSet;
import dev.earshot.runtime.text.DurationText;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.api.Internal;
import dev.earshot.specs.lockstep.Protocol;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/**
 * A group of n processes in virtual time: the same {@link MemberMachine members} that actors drive, with the time
 * supplied by an event queue. Times are in nanoseconds after the start. Computing takes no time unless the faults say
 * so.
 *
 * <p>The same protocol, policy, faults, seeds and calls give the same run, on every machine: the order of simultaneous
 * events depends on nothing else.
 *
 * <p>With {@linkplain Faults#journals(dev.earshot.runtime.faults.Delay) journals}, a process that restarts resumes the
 * instances that are not {@linkplain #over over}, and starts those that it missed. A crash is then no outcome: a
 * process is reported absent only if it is down when all that are up have reported, and some process has. Observers see
 * each step once it is synced.
 *
 * @param <P> the processes
 */
public final class Simulation<P extends RoundProcess<?, ?>> implements Operated {
    private static final long MOST_AT_ONCE = 1 << 18;

    private record Happening(long at, long order, Runnable what) {}

    /** Sees messages of rounds, to draw them. */
    @FunctionalInterface
    public interface Sight {
        /** A message that is not lost was sent, and arrives when it is due. */
        void sent(long instance, int round, int from, int to, long at, long due);
    }

    private final Protocol<P> protocol;
    private final int n;
    private final RoundPolicy policy;
    private final Faults faults;
    private final long coins;
    private final boolean likeGroup;
    private final List<Faults.Sender> senders = new ArrayList<>();
    private final List<ProcessContext<P>> contexts = new ArrayList<>();
    private final List<Transport> transports = new ArrayList<>();
    private final List<MemberMachine<P>> members = new ArrayList<>();
    private final Agenda agenda;
    private final Mail mail = new Mail();
    private final PriorityQueue<Happening> happenings =
            new PriorityQueue<>(Comparator.comparingLong(Happening::at).thenComparingLong(Happening::order));
    /** The processes to which something happened, which may want to send or be told the time, in this order. */
    private final int[] touched;

    private final boolean[] isTouched;
    private int touchedCount;
    private final Deque<Long> over = new ArrayDeque<>();
    /** Of the instances that are not over, and do not begin with p0. */
    private final Map<Long, Integer> firstCoordinators = new HashMap<>();
    /** Null without journals. */
    private final CrashRecoveryState<P> recovery;
    /** The machines that restarts have replaced: their number, and what they had counted. */
    private int replaced;

    private long replacedMessages;
    private Counters.Counts replacedCounts;
    /** Null unless silent processes are suspected. */
    private HeartbeatSchedule<P> heartbeats;

    private Sight sight;
    private long now;
    private long order;
    private long lastNumber;
    /** Whether the number of some instance did not follow the one before. */
    private boolean hasGaps;

    /**
     * A group at time 0.
     *
     * @param faults the message faults, which have their own random seed
     * @param coins the seed of coin tosses, and of the syncs of journals
     * @throws RefusedException if the algorithm cannot be run like this
     */
    public Simulation(Protocol<P> protocol, int n, RoundPolicy policy, Faults faults, long coins) {
        this(protocol, n, policy, faults, coins, UnaryOperator.identity());
    }

    /**
     * A group at time 0 whose messages go another way.
     *
     * @param through wraps the transport of each process
     * @throws RefusedException if the algorithm cannot be run like this
     * @hidden
     */
    @Internal
    public Simulation(
            Protocol<P> protocol,
            int n,
            RoundPolicy policy,
            Faults faults,
            long coins,
            UnaryOperator<Transport> through) {
        this(protocol, n, policy, faults, coins, through, false);
    }

    /**
     * A group whose processes may hold back their notices for a second, as those of a group on Akka do.
     *
     * @hidden
     */
    @Internal
    public Simulation(
            Protocol<P> protocol,
            int n,
            RoundPolicy policy,
            Faults faults,
            long coins,
            UnaryOperator<Transport> through,
            boolean likeGroup) {
        this.likeGroup = likeGroup;
        ProcessContext.check(protocol, n, policy);
        this.protocol = protocol;
        this.n = n;
        this.policy = policy;
        this.faults = faults;
        this.coins = coins;
        this.agenda = new Agenda(n);
        this.touched = new int[n];
        this.isTouched = new boolean[n];
        for (int p = 0; p < n; p++) {
            int self = p;
            senders.add(faults.from(Pid.of(p), n));
            contexts.add(context(p));
            transports.add(through.apply((to, batch) -> post(self, to, batch)));
        }
        Journals journals = faults.journals().orElse(null);
        this.recovery = journals == null ? null : new CrashRecoveryState<>(contexts, journals, ~coins);
        for (ProcessContext<P> context : contexts) {
            members.add(machine(context));
        }
        if (RuleSet.of(policy).suspects()) {
            suspectAfter(RuleSet.SILENCE);
        }
    }

    private ProcessContext<P> context(int process) {
        ProcessContext<P> context =
                ProcessContext.of(protocol, senders.get(process).site(), policy);
        context.coordinateFrom(number -> firstCoordinators.isEmpty() ? 0 : firstCoordinators.getOrDefault(number, 0));
        return context;
    }

    private MemberMachine<P> machine(ProcessContext<P> context) {
        int p = context.self().index();
        // a process that recovers must not repeat its earlier tosses
        MemberMachine.Builder<P> machine = MemberMachine.builder(context, transports.get(p))
                // the lower half decides the common coin
                .seed(coins + ((long) replaced << Integer.SIZE))
                .faults(senders.get(p))
                .overseen();
        if (likeGroup) {
            machine.noticesAfter(Duration.ofSeconds(1).toNanos());
        }
        if (recovery != null) {
            machine.journal(recovery.journal(p)).syncTime(recovery.journal(p)::beginSync);
        }
        MemberMachine<P> built = machine.build();
        if (hasGaps) {
            built.allowGaps();
        }
        return built;
    }

    /**
     * From now on a process stops waiting for another one that neither it nor its peers have heard for this long, if the
     * algorithm allows any heard-of sets. It waits again as soon as it hears that one. Processes then send heartbeats every
     * 250 ms, which the faults lose and delay like messages, so a suspicion can be wrong. Under the default rules the time
     * is a second, as among deployed members; under other rules, nobody is suspected without this call.
     *
     * @throws IllegalArgumentException if the time is negative
     */
    public void suspectAfter(Duration silent) {
        if (silent.isNegative()) {
            throw new IllegalArgumentException(
                    "the time until a process is suspected must not be negative, but is " + DurationText.of(silent));
        }
        long patience = TimeUnit.NANOSECONDS.convert(silent);
        heartbeats = new HeartbeatSchedule<>(members, faults, patience, now);
        for (int p = 0; p < n; p++) {
            members.get(p).suspectBy(heartbeats.add(contexts.get(p), senders.get(p), this::carry), now);
            touch(p);
        }
    }

    private void carry(int to, Heartbeats.Heartbeat heartbeat) {
        heartbeats.of(to).receive(heartbeat, now);
        touch(to);
    }

    /**
     * From now on rounds wait for a silent process until their timeouts, however long it has been silent.
     *
     * @since 0.10.0
     */
    public void neverSuspect() {
        for (int p = 0; p < n && heartbeats != null; p++) {
            members.get(p).suspectBy(null, now);
            touch(p);
        }
        heartbeats = null;
    }

    /** Whom the process suspects for their silence. */
    PidSet suspected(int process) {
        return members.get(process).suspected();
    }

    /** Something other than heartbeats has happened. */
    private void disturbed() {
        if (heartbeats != null) {
            heartbeats.disturbed(now);
        }
    }

    /** Shows messages from now on. */
    public void show(Sight messages) {
        sight = messages;
    }

    private void post(int from, int to, Batch batch) {
        mail.add(from, to, batch);
        if (sight != null) {
            batch.look((instance, round, delay) -> sight.sent(instance, round, from, to, now, now + delay));
        }
    }

    /**
     * Schedules an action for a time, or as the next event if that time is past. It runs before the messages and timers
     * of that time, and after actions scheduled earlier.
     */
    public void at(long time, Runnable what) {
        happenings.add(new Happening(time, order++, what));
    }

    /** Schedules the incidents; those due now have happened when this returns. */
    public void plan(List<Incident> incidents) {
        for (Incident incident : incidents) {
            if (incident.at() <= now) {
                incident.on(this);
            } else if (recovery != null && incident instanceof Incident.Restart restart) {
                recovery.expect(restart.process(), 1);
                at(restart.at(), () -> {
                    restart.on(this);
                    recovery.expect(restart.process(), -1);
                });
            } else {
                at(incident.at(), () -> incident.on(this));
            }
        }
    }

    /**
     * Starts an instance, now.
     *
     * @param number above those of all instances before
     * @param inputs of p0, p1, …
     * @throws IllegalArgumentException if the number is not above them, or the number of inputs is not n
     */
    public void start(long number, List<?> inputs, Instance<P> instance) {
        start(number, inputs, instance, false);
    }

    /**
     * Starts an instance whose coordinators take turns from this process on.
     *
     * @hidden
     */
    @Internal
    public void start(long number, List<?> inputs, Pid firstCoordinator, Instance<P> instance) {
        if (firstCoordinator.index() != 0) {
            firstCoordinators.put(number, firstCoordinator.index());
        }
        start(number, inputs, instance, false);
    }

    /** @param patient whether the instance waits for a process with a journal whose restart is planned */
    void start(long number, List<?> given, Instance<P> instance, boolean patient) {
        List<?> inputs = protocol.inputs().copies(given);
        if (number <= lastNumber || inputs.size() != n) {
            throw new IllegalArgumentException("instance " + number + " after instance " + lastNumber + ", with "
                    + inputs.size() + " inputs for a group of " + n);
        }
        protocol.requireOrdered(inputs);
        if (!hasGaps && lastNumber != 0 && number != lastNumber + 1) {
            hasGaps = true;
            members.forEach(MemberMachine::allowGaps);
        }
        lastNumber = number;
        disturbed();
        Instance<P> told = recovery == null ? instance : recovery.open(number, inputs, instance, patient);
        for (int p = 0; p < n; p++) {
            // a process with a journal starts it when it is back
            if (recovery == null || recovery.isUp(p)) {
                members.get(p).start(number, inputs.get(p), told, now);
                touch(p);
            }
        }
    }

    /** The instance stops waiting for processes with journals that are down. */
    void giveUpDown(long number) {
        if (recovery != null) {
            recovery.giveUpDown(number);
        }
    }

    /** Null without journals. */
    CrashRecoveryState<P> recovery() {
        return recovery;
    }

    /**
     * Advances to the time of the next event, and executes it. Heartbeats are events only while an instance runs or another
     * event is to come, and not for long, so they keep no simulation going.
     *
     * @param limit the latest time to advance to
     * @return false if nothing happens until then
     */
    public boolean advance(long limit) {
        settle();
        long other = happenings.isEmpty()
                ? agenda.first()
                : Math.min(agenda.first(), happenings.peek().at());
        long next = heartbeats == null ? other : heartbeats.nextEvent(other, limit, now);
        if (next > limit) {
            return false;
        }
        now = Math.max(now, next);
        if (other <= now) {
            disturbed();
        }
        while (!happenings.isEmpty() && happenings.peek().at() <= now) {
            happenings.poll().what().run();
        }
        Agenda ticks = heartbeats == null ? agenda : heartbeats.ticks();
        for (int p = ticks.due(0, now); p >= 0; p = ticks.due(p + 1, now)) {
            members.get(p).tick(now);
            touch(p);
        }
        settle();
        return true;
    }

    /**
     * Sends the pending messages, and delivers those without delay.
     *
     * @throws RefusedException if that does not end: rounds whose messages take no time may follow each other for ever
     */
    public void settle() {
        if (touchedCount == 0 && mail.isEmpty() && over.isEmpty()) {
            return;
        }
        long left = Math.max(MOST_AT_ONCE, 1000L * n * n);
        for (int i = 0; i < touchedCount; i++) {
            flush(members.get(touched[i]));
        }
        while (!mail.isEmpty()) {
            if (left-- == 0) {
                throw new RefusedException(
                        "at " + now + " ns rounds repeat without time passing; give messages a delay above zero");
            }
            int from = mail.sender();
            int to = mail.destination();
            members.get(to).receive(from, mail.take(), now);
            touch(to);
            flush(members.get(to));
        }
        leaveWhatIsOver();
        for (int i = 0; i < touchedCount; i++) {
            int p = touched[i];
            isTouched[p] = false;
            agenda.set(p, members.get(p).nextTickOfInstances());
            if (heartbeats != null) {
                heartbeats.schedule(p);
            }
        }
        touchedCount = 0;
    }

    /**
     * Marks the instance as over; the caller has seen every process report its outcome. The processes leave it once all
     * events due now are handled.
     */
    public void over(long number) {
        over.addLast(number);
    }

    private void leaveWhatIsOver() {
        while (!over.isEmpty()) {
            long number = over.pollFirst();
            if (recovery != null) {
                recovery.close(number);
            }
            for (int p = 0; p < n; p++) {
                members.get(p).over(number);
                touch(p);
            }
            firstCoordinators.remove(number);
        }
    }

    private void flush(MemberMachine<P> member) {
        if (member.gathered() > 0) {
            member.flush();
        }
    }

    private void touch(int p) {
        if (!isTouched[p]) {
            isTouched[p] = true;
            touched[touchedCount++] = p;
        }
    }

    @Override
    public void crash(int process) {
        if (recovery == null) {
            members.get(process).crash();
        } else if (members.get(process).isUp()) {
            recovery.crash(members.get(process));
        }
        disturbed();
        touch(process);
    }

    @Override
    public void restart(int process) {
        MemberMachine<P> old = members.get(process);
        if (recovery == null) {
            old.restart(lastNumber);
        } else if (!old.isUp()) {
            replaced++;
            replacedMessages += old.posted();
            replacedCounts = replacedCounts == null ? old.counts() : replacedCounts.plus(old.counts());
            contexts.set(process, context(process));
            members.set(process, machine(contexts.get(process)));
            if (heartbeats != null) {
                members.get(process).resumeHeartbeats(heartbeats.of(process));
            }
            recovery.recover(members.get(process), now);
        }
        disturbed();
        touch(process);
    }

    @Override
    public void pause(int process, long nanos) {
        members.get(process).pause(nanos, now);
        disturbed();
        touch(process);
    }

    @Override
    public Faults faults() {
        return faults;
    }

    /** The time now. */
    public long now() {
        return now;
    }

    /** How many messages were sent so far, of any kind, lost ones included. */
    public long messages() {
        return replacedMessages
                + members.stream().mapToLong(MemberMachine::posted).sum();
    }

    /** How many syncs of journals have reached their disks so far. */
    public long syncs() {
        return recovery == null ? 0 : recovery.syncs();
    }

    /** The counts of unused messages and timers, over all instances. */
    public Counters.Counts counts() {
        Counters.Counts counts = members.stream()
                .map(MemberMachine::counts)
                .reduce(Counters.Counts::plus)
                .orElseThrow();
        return replacedCounts == null ? counts : counts.plus(replacedCounts);
    }
}
