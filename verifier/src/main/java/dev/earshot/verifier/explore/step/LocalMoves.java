package dev.earshot.verifier.explore.step;

import dev.earshot.specs.Pid;
import dev.earshot.specs.RoundProcess;
import dev.earshot.verifier.explore.question.Setup;
import dev.earshot.verifier.explore.state.MaskSet;
import dev.earshot.verifier.explore.state.Memory;
import dev.earshot.verifier.explore.state.VectorTable;
import java.nio.IntBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The choices of single processes, from every heard-of set that is allowed, each computed once. One per thread.
 *
 * @param <P> the process
 */
public final class LocalMoves<P extends RoundProcess<?, ?>> {
    /** What tells two heard-of sets apart that lead to the same state. */
    public enum Detail {
        /** Nothing: one with the fewest missing messages stands for all. */
        STATE,
        /** Which of the processes alive so far they contain. */
        ALIVE,
        /** Being contained in no other: the largest ones stand for all. */
        LARGEST,
        /** Everything. */
        SET
    }

    private static final Comparator<int[]> BY_STATE =
            Comparator.<int[]>comparingInt(pair -> pair[0]).thenComparingInt(pair -> pair[1]);

    private static final int UNTIL_CHECKED = 1024;

    private final LocalStep<P> step;
    private final int n;
    private final boolean isAltered;
    private final AlteredMessages<P> alterations;
    private final Map<Object, Integer> constraintIds = new HashMap<>();
    private final VectorTable keys;
    private final List<Moves> known = new ArrayList<>();
    private long knownBytes;
    private int received;
    private final int[] key;
    private final int[] mailbox;

    private final List<int[]> found = new ArrayList<>();
    private final Check check;

    /** @param check is told of every update, or null */
    public LocalMoves(Setup<P> setup, LocalStep<P> step, Check check) {
        this.check = check;
        this.step = step;
        this.n = setup.n();
        this.isAltered = setup.protocol().isAltered();
        this.alterations = new AlteredMessages<>(setup, step);
        this.keys = new VectorTable(n + 7);
        this.key = new int[n + 7];
        this.mailbox = new int[n];
    }

    /** The situation of one process: what it is sent, by sender, is read from {@code inbound}. */
    public record Situation(int round, int coordinator, int p, int local, int[] inbound) {}

    /**
     * The cause of a process's move to a state.
     *
     * @param tosses the outcomes of its coins
     * @param altered the messages that arrive altered, by sender
     */
    public record Cause(List<Boolean> tosses, Map<Pid, Object> altered) {}

    /** Tests whether an update does the same in other situations that are taken to be alike. */
    public interface Check {
        /** @param mailbox by sender, the message received; 0 for none */
        void check(Situation at, int[] mailbox, int outcome);
    }

    /**
     * The choices where messages may be altered.
     *
     * @param altered by the size of a heard-of set, how many of its messages
     * @param honest as bits, the senders whose messages are not among them
     */
    public Moves ofAltered(Situation at, MaskSet allowed, int[] altered, int honest, Detail detail, int alive) {
        Object both = Arrays.asList(allowed, IntBuffer.wrap(altered), honest);
        int constraint = constraintIds.computeIfAbsent(both, it -> constraintIds.size() + 1);
        int added = lookUp(at, constraint, detail, alive);
        if (added < 0) {
            return known.get(~added);
        }
        found.clear();
        int end = 1 << n;
        for (int heard = first(allowed, 0); heard >= 0 && heard < end; heard = first(allowed, heard + 1)) {
            int set = heard;
            hear(at, set, detail, alive);
            alterations.each(
                    at.round(),
                    mailbox,
                    altered[Integer.bitCount(heard)],
                    honest,
                    () -> receive(at, set, detail, alive));
        }
        return keep();
    }

    /** The choices under a constraint; all heard-of sets without one. */
    public Moves of(Situation at, MaskSet allowed, Detail detail, int alive) {
        int single = allowed == null ? -1 : allowed.single();
        if (single >= 0) {
            found.clear();
            hear(at, single, detail, alive);
            return made();
        }
        int constraint = allowed == null ? 0 : constraintIds.computeIfAbsent(allowed, set -> constraintIds.size() + 1);
        int added = lookUp(at, constraint, detail, alive);
        if (added < 0) {
            return known.get(~added);
        }
        found.clear();
        if (allowed == null && detail == Detail.STATE) {
            subsetsOfSenders(at);
        } else {
            int end = 1 << n;
            for (int heard = first(allowed, 0); heard >= 0 && heard < end; heard = first(allowed, heard + 1)) {
                hear(at, heard, detail, alive);
            }
        }
        return keep();
    }

    /**
     * The cause of a move to that state when the process hears of all senders in the situation; empty if there is no
     * such move.
     *
     * @param at what it is sent by those of which it hears
     * @param altered as bits, the senders whose messages arrive altered
     */
    public Optional<Cause> cause(Situation at, int altered, int next) {
        if (altered == 0) {
            return tosses(at, at.inbound(), next);
        }
        int[] received = at.inbound().clone();
        List<Cause> causes = new ArrayList<>();
        alterations.each(at.round(), received, n, ~altered, () -> {
            if (causes.isEmpty() && differing(at, received) == altered) {
                tosses(at, received, next).ifPresent(causes::add);
            }
        });
        return causes.stream().findFirst();
    }

    /** The senders whose received message differs from the sent one, as bits. */
    private int differing(Situation at, int[] received) {
        int senders = 0;
        for (int q = 0; q < n; q++) {
            senders |= received[q] == at.inbound()[q] ? 0 : 1 << q;
        }
        return senders;
    }

    private Optional<Cause> tosses(Situation at, int[] received, int next) {
        return step.tosses(at.round(), at.coordinator(), at.p(), at.local(), received, next)
                .map(tosses -> {
                    Map<Pid, Object> altered = new LinkedHashMap<>();
                    for (int q = 0; q < n; q++) {
                        if (received[q] != at.inbound()[q]) {
                            altered.put(Pid.of(q), step.messageNumbered(received[q]));
                        }
                    }
                    return new Cause(tosses, altered);
                });
    }

    private static int first(MaskSet allowed, int from) {
        return allowed == null ? from : allowed.next(from);
    }

    /**
     * The choices of a process for which only the multiset of messages matters, its situation renamed so that it is p0.
     *
     * @param first a sender whose message counts by itself, or negative
     * @param second another one, or the same one or negative
     * @param inbound the messages by sender
     * @param arranged receives the process whose message stands at each place of the heard-of sets
     */
    public Moves ofSenders(
            int round, int coordinator, int local, int first, int second, int[] inbound, int[] arranged) {
        int place = 0;
        if (first >= 0) {
            arranged[place++] = first;
        }
        if (second >= 0 && second != first) {
            arranged[place++] = second;
        }
        int alone = place;
        for (int q = 0; q < n; q++) {
            if (q == first || q == second) {
                continue;
            }
            int at = place++;
            while (at > alone && inbound[arranged[at - 1]] > inbound[q]) {
                arranged[at] = arranged[at - 1];
                at--;
            }
            arranged[at] = q;
        }
        int[] messages = new int[n];
        for (int i = 0; i < n; i++) {
            messages[i] = inbound[arranged[i]];
        }
        return ofCounts(new Situation(round, coordinator, 0, local, messages), alone);
    }

    /** The choices of p0, the messages after those that count by themselves being sorted. */
    private Moves ofCounts(Situation at, int alone) {
        int added = lookUp(at, 0, Detail.STATE, 0);
        if (added < 0) {
            return known.get(~added);
        }
        found.clear();
        int silent = 0;
        for (int q = 0; q < n; q++) {
            silent |= at.inbound()[q] == 0 ? 1 << q : 0;
        }
        countsFrom(at, 0, silent, alone);
        return keep();
    }

    private void countsFrom(Situation at, int place, int heard, int alone) {
        if (place == n) {
            hear(at, heard, Detail.STATE, 0);
            return;
        }
        int message = at.inbound()[place];
        int end = place + 1;
        while (place >= alone && end < n && at.inbound()[end] == message) {
            end++;
        }
        if (message == 0) {
            countsFrom(at, end, heard, alone);
            return;
        }
        int more = heard;
        countsFrom(at, end, more, alone);
        for (int q = place; q < end; q++) {
            more |= 1 << q;
            countsFrom(at, end, more, alone);
        }
    }

    private int lookUp(Situation at, int constraint, Detail detail, int alive) {
        key[0] = at.round();
        key[1] = at.coordinator() + 1;
        key[2] = at.p();
        key[3] = at.local();
        key[4] = constraint;
        key[5] = detail.ordinal();
        key[6] = detail == Detail.ALIVE || detail == Detail.SET && isAltered ? alive : 0;
        System.arraycopy(at.inbound(), 0, key, 7, n);
        return keys.add(key);
    }

    private void subsetsOfSenders(Situation at) {
        int senders = 0;
        for (int q = 0; q < n; q++) {
            senders |= at.inbound()[q] == 0 ? 0 : 1 << q;
        }
        int silent = (1 << n) - 1 & ~senders;
        for (int subset = senders; ; subset = subset - 1 & senders) {
            hear(at, subset | silent, Detail.STATE, 0);
            if (subset == 0) {
                return;
            }
        }
    }

    private void hear(Situation at, int heard, Detail detail, int alive) {
        for (int q = 0; q < n; q++) {
            mailbox[q] = (heard >>> q & 1) == 0 ? 0 : at.inbound()[q];
        }
        receive(at, heard, detail, alive);
    }

    private void receive(Situation at, int heard, Detail detail, int alive) {
        if (++received % UNTIL_CHECKED == 0) {
            step.deadline.work(UNTIL_CHECKED);
        }
        int outcome = step.update(at.round(), at.coordinator(), at.p(), at.local(), mailbox, 0);
        if (check != null) {
            check.check(at, mailbox, outcome);
        }
        int safe = isAltered ? heard & ~differing(at, mailbox) : heard;
        if (outcome >= LocalStep.FAILED) {
            note(outcome, heard, safe, detail, alive);
        } else {
            for (int each : step.all(outcome)) {
                note(each, heard, safe, detail, alive);
            }
        }
    }

    /** Keeps a heard-of set and what it leads to, unless another stands for it. */
    private void note(int next, int heard, int safe, Detail detail, int alive) {
        for (int i = found.size() - 1; i >= 0; i--) {
            int[] other = found.get(i);
            if (other[0] != next) {
                continue;
            }
            boolean sameAlive = ((safe ^ other[2]) & alive) == 0;
            boolean isAlike = switch (detail) {
                case STATE -> true;
                case ALIVE -> sameAlive;
                case LARGEST -> (heard & ~other[1]) == 0;
                case SET -> heard == other[1] && sameAlive;
            };
            if (isAlike) {
                if (heard == other[1] ? Integer.bitCount(safe) > Integer.bitCount(other[2]) : better(heard, other[1])) {
                    other[1] = heard;
                    other[2] = safe;
                }
                return;
            }
            if (detail == Detail.LARGEST && (other[1] & ~heard) == 0) {
                found.remove(i);
            }
        }
        found.add(new int[] {next, heard, safe});
    }

    private static boolean better(int heard, int than) {
        int difference = Integer.bitCount(heard) - Integer.bitCount(than);
        return difference > 0 || difference == 0 && heard < than;
    }

    /** The approximate size of the caches in bytes. */
    public long bytes() {
        return keys.bytes() + knownBytes;
    }

    private Moves keep() {
        Moves choices = made();
        known.add(choices);
        knownBytes += 3L * Memory.OF_ARRAY + 2L * choices.size() * Integer.BYTES;
        return choices;
    }

    private Moves made() {
        found.sort(BY_STATE);
        int[] next = new int[found.size()];
        int[] heard = new int[found.size()];
        int[] safe = isAltered ? new int[found.size()] : heard;
        for (int i = 0; i < next.length; i++) {
            next[i] = found.get(i)[0];
            heard[i] = found.get(i)[1];
            safe[i] = found.get(i)[2];
        }
        return new Moves(next, heard, safe);
    }
}
