package dev.earshot.specs.lockstep;

import dev.earshot.specs.Awaiting;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Mailbox.Incoming;
import dev.earshot.specs.Outbox.Outgoing;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProcessHost;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.api.Internal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the rounds that must wait although no message is lost. It executes the first phases with all heard, and asks the
 * {@code enough} of each process that has no result yet. So each finding is an executed run, and a round that waits only with
 * other inputs or in later phases is missed.
 *
 * @param <P> the processes
 * @hidden
 */
@Internal
@NullMarked
public final class IdleRounds<P extends RoundProcess<?, ?>> {
    private static final int PHASES = 8;

    /** Longer inputs would hide the rest of a sentence. */
    private static final int MOST_SHOWN = 60;

    /** Why no silence ends the wait. */
    public enum Reason {
        /** The author has overridden {@code enough}. */
        OWN_ENOUGH("unless it is meant to wait, let enough() return true once no more can come"),
        /** A process waits for one that does not know it. */
        COORDINATORS_DIFFER("the processes differ in their coord(), so they cannot tell who waits; override enough()"),
        /** The algorithm may use its rounds as a clock. */
        NO_AGREEMENT("unless the round serves as a clock, override enough() or claim Consensus.agreement()"),
        /** The runtime was told to do without the rule. */
        RULE_OFF("override enough(), or switch on null messages with the rule silence");

        private final String advice;

        Reason(String advice) {
            this.advice = advice;
        }
    }

    /**
     * A round in which a process waits.
     *
     * @param place that of the round among all that the algorithm lists
     * @param text names the round, an example, and what to do
     */
    public record Finding(int place, Reason reason, String text) {}

    private final Protocol<P> protocol;
    private final List<Object> inputs;
    private final boolean hasRule;
    private final int n;
    /** Copies of the processes at the start of the round. */
    private final List<ProcessHost<P>> hosts = new ArrayList<>();

    private final List<Outgoing<Object>> sent = new ArrayList<>();

    private IdleRounds(Protocol<P> protocol, List<Object> inputs, boolean hasRule) {
        this.protocol = protocol;
        this.inputs = inputs;
        this.hasRule = hasRule;
        this.n = inputs.size();
        for (Pid p : PidSet.all(n)) {
            hosts.add(protocol.host(n, p, ProcessHost.Coordinators.rotating(n), ProcessHost.Coins.none()));
            sent.add(new Outgoing<>(n));
        }
    }

    /**
     * The first finding for each class of rounds, with different inputs and then with equal ones. Waiting and synchronous
     * algorithms have none, since their rounds close when all are heard of.
     *
     * @param sizes the groups to try, in this order; each must meet the algorithm's constraints
     * @param hasRule whether the runtime has the rule {@code silence}
     */
    public static List<Finding> of(Protocol<?> protocol, List<Integer> sizes, boolean hasRule) {
        if (protocol.spec().synchrony() != Spec.Synchrony.SAFE_ALWAYS) {
            return List.of();
        }
        Map<Class<?>, Finding> found = new LinkedHashMap<>();
        for (int n : sizes) {
            try {
                List<Object> different = protocol.someInputs(n);
                new IdleRounds<>(protocol, different, hasRule).search(found);
                List<Object> equal = Collections.nCopies(n, different.get(0));
                if (protocol.givenBrokenBy(equal).isEmpty()) {
                    new IdleRounds<>(protocol, equal, hasRule).search(found);
                }
            } catch (StepException | ProtocolException | IllegalArgumentException noSuchRun) {
                // there are no inputs to try, or the code throws, which verdicts and runs report
            }
        }
        return List.copyOf(found.values());
    }

    private void search(Map<Class<?>, Finding> found) {
        Lockstep<P> run = Lockstep.start(protocol, inputs);
        HeardOfSets complete = HeardOfSets.complete(n);
        PidSet working = PidSet.all(n);
        while (!working.isEmpty() && protocol.roundOrder().phase(run.round()) < PHASES) {
            int round = run.round();
            run.step(complete);
            run.checkEnough(complete);
            int place = protocol.roundOrder().place(round);
            Class<?> type = protocol.rounds().get(place);
            if (!found.containsKey(type)) {
                copyAndSend(run, round);
                firstWait(working, Awaiting.of(type), round).ifPresent(it -> found.put(type, it));
            }
            for (Pid p : working) {
                working = run.output(p).isPresent() ? working.without(p) : working;
            }
        }
    }

    private void copyAndSend(Lockstep<P> run, int round) {
        for (int p = 0; p < n; p++) {
            ProcessHost<P> host = hosts.get(p);
            protocol.fields().copy(run.before().at(Pid.of(p)), host.process());
            host.moveTo(round);
            sent.get(p).clear();
            host.send(sent.get(p));
        }
    }

    private Optional<Finding> firstWait(PidSet working, Awaiting awaiting, int round) {
        Reason reason = reason(awaiting);
        List<PidSet> told = new ArrayList<>();
        for (int q = 0; q < n; q++) {
            told.add(awaiting.waitingInVainFor(hosts.get(q), sent.get(q)));
        }
        return working.stream()
                .filter(p -> !hasEnough(p))
                .filter(p -> reason != Reason.COORDINATORS_DIFFER || !hearsOfAllAwaited(p, awaiting, told))
                .findFirst()
                .map(p -> new Finding(protocol.roundOrder().place(round), reason, text(p, round, reason)));
    }

    /** Why a process would wait in such a round. Where silence is said, only one reason is left. */
    private Reason reason(Awaiting awaiting) {
        if (awaiting == Awaiting.UNKNOWN) {
            return Reason.OWN_ENOUGH;
        } else if (!Awaiting.allowsSilence(protocol.spec())) {
            return Reason.NO_AGREEMENT;
        }
        return hasRule ? Reason.COORDINATORS_DIFFER : Reason.RULE_OFF;
    }

    /** It is asked after each message, the own one first, since it may test for an exact count. */
    private boolean hasEnough(Pid p) {
        ProcessHost<P> host = hosts.get(p.index());
        Incoming<Object> in = new Incoming<>(n);
        for (int i = 0; i < n; i++) {
            int from = (p.index() + i) % n;
            Object message = sent.get(from).to(p.index());
            if (message != null) {
                in.put(from, message);
            }
            if ((i == 0 || message != null) && ask(host, in)) {
                return true;
            }
        }
        return false;
    }

    private boolean ask(ProcessHost<P> host, Incoming<Object> in) {
        try {
            return host.enough(in.mailbox());
        } catch (RuntimeException | AssertionError e) {
            throw new ProtocolException(protocol.name() + "." + protocol.roundName(host.round()) + ".enough threw", e);
        }
    }

    /** @param told by sender, those to whom it says that it sends nothing */
    private boolean hearsOfAllAwaited(Pid p, Awaiting awaiting, List<PidSet> told) {
        return awaiting.awaitedBy(hosts.get(p.index())).stream()
                .allMatch(q -> sent.get(q.index()).to(p.index()) != null
                        || told.get(q.index()).contains(p));
    }

    private String text(Pid p, int round, Reason reason) {
        long count = sent.stream().filter(it -> it.to(p.index()) != null).count();
        String shown = inputs.stream().map(StateFields::show).collect(Collectors.joining(","));
        return "round " + protocol.roundName(round) + " waits although no message is lost: with n=" + n
                + (shown.length() <= MOST_SHOWN ? " and inputs " + shown : "") + ", " + p + " is sent " + count
                + (count == 1 ? " message" : " messages") + " in round " + (round + 1)
                + ", and enough() stays false; " + reason.advice;
    }
}
