package dev.earshot.specs;

import dev.earshot.specs.api.Internal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.StringJoiner;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * What a process received in one round: at most one message from each process it heard of.
 *
 * <p>It is unspecified which message {@link #any} returns and how {@link #maxBy} breaks ties: a proof allows every
 * choice. A run takes the message of the lowest process, so that runs can be replayed. {@link #where} returns a
 * filtered mailbox that supports the same operations.
 *
 * @param <M> the messages of the round
 */
public final class Mailbox<M> implements Iterable<M> {
    /** By sender; null where nothing was heard. */
    final Object[] bySender;

    /** The unfiltered mailbox; this mailbox itself unless {@link #where} made it. */
    private final Mailbox<M> whole;

    int size;
    /** Whether conditions are evaluated on every message, without short-circuiting. */
    boolean looksAtAll;
    /** Whether, in that mode, a condition threw or the compared values were not totally ordered. */
    boolean threw;

    /** In that mode, how often one message was chosen among others; an iteration counts as two choices. */
    int choices;

    Mailbox(int n) {
        this.bySender = new Object[n];
        this.whole = this;
    }

    private Mailbox(Mailbox<M> whole) {
        this.bySender = new Object[whole.bySender.length];
        this.whole = whole;
    }

    @SuppressWarnings("unchecked")
    private M at(int sender) {
        return (M) bySender[sender];
    }

    /** The process that last updated its state from this mailbox, if any. */
    RoundProcess<?, ?> receiver;

    /**
     * The common coin of this round: the same side at every process and in every call, whatever was received. It is free in
     * a proof, and seeded in a run, so it is no secret. Only to be called in {@code update}.
     */
    public boolean commonCoin() {
        if (receiver == null || !receiver.updating) {
            throw new ProtocolException(
                    "commonCoin() outside update(); ask it in update() and keep the outcome in a field");
        }
        return receiver.coins.toss(Pid.of(0), ProcessHost.Coins.common(receiver.round));
    }

    /** A mailbox with the process's own copy of each message. */
    Mailbox<M> copied(UnaryOperator<Object> copy) {
        Mailbox<M> own = new Mailbox<>(whole);
        own.receiver = receiver;
        Arrays.setAll(own.bySender, q -> copy.apply(bySender[q]));
        own.size = size;
        return own;
    }

    /** The number of messages. */
    public int size() {
        return size;
    }

    /** Whether nothing was heard. */
    public boolean isEmpty() {
        return size == 0;
    }

    /** Whether more than n/2 processes were heard of. */
    public boolean isMajority() {
        return 2 * size > bySender.length;
    }

    /** Whether all n processes were heard of. */
    public boolean isComplete() {
        return size == bySender.length;
    }

    /** Whether the process was heard of. */
    public boolean has(Pid sender) {
        return bySender[sender.index()] != null;
    }

    /**
     * The message of the process.
     *
     * @throws NoSuchElementException if it was not heard of
     */
    public M from(Pid sender) {
        M message = at(sender.index());
        if (message == null) {
            throw new NoSuchElementException(
                    "from(" + sender + "): nothing was heard from " + sender + "; ask has(" + sender + ") first");
        }
        return message;
    }

    /** The senders of the messages. */
    public PidSet senders() {
        return PidSet.ofFilled(bySender);
    }

    /** A mailbox with only the messages that satisfy the condition. */
    public Mailbox<M> where(Condition<M> condition) {
        Mailbox<M> part = new Mailbox<>(whole);
        part.receiver = receiver;
        for (int q = 0; q < bySender.length; q++) {
            M message = at(q);
            if (message != null && condition.holds(message)) {
                part.bySender[q] = message;
                part.size++;
            }
        }
        return part;
    }

    /** The number of messages of which the condition holds. */
    public int count(Condition<M> condition) {
        int count = 0;
        for (int q = 0; q < bySender.length; q++) {
            M message = at(q);
            if (message != null && condition.holds(message)) {
                count++;
            }
        }
        return count;
    }

    /** The number of messages equal to the value. */
    public int countOf(M value) {
        int count = 0;
        for (Object message : bySender) {
            if (message != null && message.equals(value)) {
                count++;
            }
        }
        return count;
    }

    /** Whether the condition holds of some message. */
    public boolean exists(Condition<M> condition) {
        return first(condition, true) >= 0;
    }

    /** Whether the condition holds of every message; true for an empty mailbox. */
    public boolean forAll(Condition<M> condition) {
        return first(condition, false) < 0;
    }

    /** The first sender for whose message the condition has this value, or -1. */
    private int first(Condition<M> condition, boolean wanted) {
        if (whole.looksAtAll) {
            return firstOfAll(condition, wanted);
        }
        for (int q = 0; q < bySender.length; q++) {
            M message = at(q);
            if (message != null && condition.holds(message) == wanted) {
                return q;
            }
        }
        return -1;
    }

    private int firstOfAll(Condition<M> condition, boolean wanted) {
        int first = -1;
        for (int q = 0; q < bySender.length; q++) {
            M message = at(q);
            try {
                if (message != null && condition.holds(message) == wanted && first < 0) {
                    first = q;
                }
            } catch (Throwable e) {
                whole.threw = true;
                if (first < 0) {
                    throw e;
                }
            }
        }
        return first;
    }

    /**
     * Some message.
     *
     * @throws NoSuchElementException if nothing was heard
     */
    public M any() {
        noteChoices(1);
        for (int q = 0; q < bySender.length; q++) {
            if (bySender[q] != null) {
                return at(q);
            }
        }
        throw empty("any()");
    }

    /**
     * Some message of which the condition holds.
     *
     * @throws NoSuchElementException if there is none
     */
    public M any(Condition<M> condition) {
        noteChoices(1);
        int q = first(condition, true);
        if (q >= 0) {
            return at(q);
        }
        throw new NoSuchElementException(
                "any(condition): none of the " + size + " messages satisfies it; ask exists(condition) first");
    }

    /**
     * The smallest message in its natural order.
     *
     * @throws NoSuchElementException if nothing was heard
     */
    public M min() {
        return extreme("min()", -1);
    }

    /**
     * The largest message in its natural order.
     *
     * @throws NoSuchElementException if nothing was heard
     */
    public M max() {
        return extreme("max()", 1);
    }

    private M extreme(String operation, int direction) {
        noteOrder(bySender);
        M best = null;
        for (int q = 0; q < bySender.length; q++) {
            M message = at(q);
            if (message != null && (best == null || compare(message, best) * direction > 0)) {
                best = message;
            }
        }
        if (best == null) {
            throw empty(operation);
        }
        return best;
    }

    /**
     * The smallest of the values read from the messages.
     *
     * @throws NoSuchElementException if nothing was heard
     * @throws NullPointerException if one of the values is null
     */
    public <K extends Comparable<K>> K min(Term<M, K> term) {
        return extreme("min(term)", term, -1);
    }

    /**
     * The largest of the values read from the messages.
     *
     * @throws NoSuchElementException if nothing was heard
     * @throws NullPointerException if one of the values is null
     */
    public <K extends Comparable<K>> K max(Term<M, K> term) {
        return extreme("max(term)", term, 1);
    }

    private <K extends Comparable<K>> K extreme(String operation, Term<M, K> term, int direction) {
        Object[] keys = whole.looksAtAll ? new Object[bySender.length] : null;
        K best = null;
        for (int q = 0; q < bySender.length; q++) {
            M message = at(q);
            if (message != null) {
                K key = ordered(operation, q, term);
                if (keys != null) {
                    keys[q] = key;
                }
                if (best == null || Integer.signum(key.compareTo(best)) == direction) {
                    best = key;
                }
            }
        }
        noteOrder(keys);
        if (best == null) {
            throw empty(operation);
        }
        return best;
    }

    /**
     * The k-th smallest message in its natural order, counted from 1. Equal messages count as often as they were
     * received.
     *
     * @throws NoSuchElementException unless {@code 1 <= k <= size()}
     */
    public M smallest(int k) {
        return ranked(k, message -> message);
    }

    /**
     * The k-th smallest of the values read from the messages, counted from 1.
     *
     * @throws NoSuchElementException unless {@code 1 <= k <= size()}
     * @throws NullPointerException if one of the values is null
     */
    public <K extends Comparable<K>> K smallest(int k, Term<M, K> term) {
        return ranked(k, term);
    }

    @SuppressWarnings("unchecked")
    private <K> K ranked(int k, Term<M, K> term) {
        if (k < 1 || k > size) {
            throw new NoSuchElementException(
                    "smallest(" + k + ") of a mailbox of size " + size + "; count from 1, and ask size() first");
        }
        Object[] keys = new Object[size];
        int next = 0;
        for (int q = 0; q < bySender.length; q++) {
            if (bySender[q] != null) {
                keys[next++] = ordered("smallest(k, term)", q, term);
            }
        }
        noteOrder(keys);
        Arrays.sort(keys);
        return (K) keys[k - 1];
    }

    /**
     * A message with the largest key.
     *
     * @throws NoSuchElementException if nothing was heard
     */
    public M maxBy(IntTerm<M> key) {
        noteChoices(1);
        M best = null;
        int bestKey = 0;
        for (int q = 0; q < bySender.length; q++) {
            M message = at(q);
            if (message != null) {
                int ofMessage = key.of(message);
                if (best == null || ofMessage > bestKey) {
                    best = message;
                    bestKey = ofMessage;
                }
            }
        }
        if (best == null) {
            throw empty("maxBy(key)");
        }
        return best;
    }

    /**
     * As {@link #maxBy(IntTerm)}, for a key of type {@code long}.
     *
     * @throws NoSuchElementException if nothing was heard
     */
    public M maxByLong(ToLongFunction<M> key) {
        noteChoices(1);
        M best = null;
        long bestKey = 0;
        for (M message : this) {
            long ofMessage = key.applyAsLong(message);
            if (best == null || ofMessage > bestKey) {
                best = message;
                bestKey = ofMessage;
            }
        }
        if (best == null) {
            throw empty("maxByLong(key)");
        }
        return best;
    }

    /**
     * A message with the largest key; the largest second key breaks ties. The choice is unspecified only if both keys
     * are equal.
     *
     * @throws NoSuchElementException if nothing was heard
     * @throws NullPointerException if a second key is null
     */
    public <K extends Comparable<K>> M maxBy(IntTerm<M> key, Term<M, K> second) {
        noteChoices(1);
        M best = null;
        int bestKey = 0;
        K bestSecond = null;
        for (int q = 0; q < bySender.length; q++) {
            M message = at(q);
            if (message != null) {
                int ofMessage = key.of(message);
                K secondOfMessage = ordered("maxBy(key, second)", q, second);
                if (best == null
                        || ofMessage > bestKey
                        || ofMessage == bestKey && secondOfMessage.compareTo(bestSecond) > 0) {
                    best = message;
                    bestKey = ofMessage;
                    bestSecond = secondOfMessage;
                }
            }
        }
        if (best == null) {
            throw empty("maxBy(key, second)");
        }
        return best;
    }

    /** The sort key of the message from q. */
    private <K> K ordered(String operation, int q, Term<M, K> term) {
        K key = term.of(at(q));
        if (key == null) {
            throw new NullPointerException(
                    operation + ": the value read from the message of p" + q + " is null, which has no order");
        }
        return key;
    }

    /**
     * The union of the sets read from the messages; empty if nothing was heard.
     *
     * @throws NullPointerException if one of the sets is null
     */
    public PidSet union(Term<M, PidSet> term) {
        PidSet union = PidSet.empty();
        for (int q = 0; q < bySender.length; q++) {
            if (bySender[q] != null) {
                union = union.or(term.of(at(q)));
            }
        }
        return union;
    }

    /**
     * The intersection of the sets read from the messages.
     *
     * @throws NoSuchElementException if nothing was heard
     * @throws NullPointerException if one of the sets is null
     */
    public PidSet intersection(Term<M, PidSet> term) {
        if (isEmpty()) {
            throw empty("intersection(term)");
        }
        PidSet common = PidSet.all(bySender.length);
        for (int q = 0; q < bySender.length; q++) {
            if (bySender[q] != null) {
                common = common.and(term.of(at(q)));
            }
        }
        return common;
    }

    /**
     * The smallest, in natural order, of the values received most often.
     *
     * @throws NoSuchElementException if nothing was heard
     */
    public M smallestMostOften() {
        return mostOften("smallestMostOften()", bySender);
    }

    /**
     * The smallest, in natural order, of the values that are read from most messages.
     *
     * @throws NoSuchElementException if nothing was heard
     * @throws NullPointerException if one of the values is null
     * @since 0.7.0
     */
    public <K extends Comparable<K>> K smallestMostOften(Term<M, K> term) {
        String operation = "smallestMostOften(term)";
        Object[] keys = new Object[bySender.length];
        for (int q = 0; q < bySender.length; q++) {
            if (bySender[q] != null) {
                keys[q] = ordered(operation, q, term);
            }
        }
        return mostOften(operation, keys);
    }

    @SuppressWarnings("unchecked")
    private <K> K mostOften(String operation, Object[] values) {
        noteOrder(values);
        if (size == 0) {
            throw empty(operation);
        }
        return (K) Plurality.smallestOf(values, size);
    }

    /**
     * When short-circuiting is off, records whether the order of these values can affect the result or make a
     * comparison throw.
     */
    private void noteOrder(Object[] values) {
        if (whole.looksAtAll) {
            try {
                whole.threw |= !Ordering.isOneOrder(values);
            } catch (Throwable e) {
                whole.threw = true;
            }
        }
    }

    private void noteChoices(int more) {
        if (whole.looksAtAll) {
            whole.choices += more;
        }
    }

    @SuppressWarnings("unchecked")
    private int compare(M left, M right) {
        return Integer.signum(((Comparable<M>) left).compareTo(right));
    }

    private static NoSuchElementException empty(String operation) {
        return new NoSuchElementException(operation + " of an empty mailbox; ask isEmpty() first");
    }

    /** The messages in the order of their senders. */
    @Override
    public Iterator<M> iterator() {
        noteChoices(2);
        return new Iterator<>() {
            private int next = following(0);

            private int following(int from) {
                int q = from;
                while (q < bySender.length && bySender[q] == null) {
                    q++;
                }
                return q;
            }

            @Override
            public boolean hasNext() {
                return next < bySender.length;
            }

            @Override
            public M next() {
                if (!hasNext()) {
                    throw new NoSuchElementException();
                }
                M message = at(next);
                next = following(next + 1);
                return message;
            }
        };
    }

    /** The messages as a stream, in the order of their senders. */
    public Stream<M> stream() {
        return StreamSupport.stream(spliterator(), false);
    }

    /** The messages by sender, as in {@code {p0: 3, p2: 1}}. */
    @Override
    public String toString() {
        StringJoiner text = new StringJoiner(", ", "{", "}");
        for (int q = 0; q < bySender.length; q++) {
            if (bySender[q] != null) {
                text.add("p" + q + ": " + bySender[q]);
            }
        }
        return text.toString();
    }

    /** Checks whether comparable values are totally ordered. */
    static final class Ordering {
        private Ordering() {}

        /**
         * Whether the values are totally ordered: of two unequal values exactly one is smaller, and the order is
         * transitive. The minimum then does not depend on the iteration order. Nulls are left out.
         *
         * @throws RuntimeException if two cannot be compared
         */
        static boolean isOneOrder(Object[] values) {
            List<Object> distinct = new ArrayList<>();
            for (Object value : values) {
                if (value != null && !distinct.contains(value)) {
                    distinct.add(value);
                }
            }
            int[] smaller = new int[distinct.size()];
            for (int i = 0; i < smaller.length; i++) {
                for (int k = 0; k < i; k++) {
                    int one = sign(distinct.get(i), distinct.get(k));
                    if (one == 0 || one != -sign(distinct.get(k), distinct.get(i))) {
                        return false;
                    }
                    smaller[one < 0 ? k : i]++;
                }
            }
            // in a total order, each value has a different number of smaller ones
            boolean[] met = new boolean[smaller.length];
            for (int count : smaller) {
                if (met[count]) {
                    return false;
                }
                met[count] = true;
            }
            return true;
        }

        @SuppressWarnings("unchecked")
        private static int sign(Object left, Object right) {
            return Integer.signum(((Comparable<Object>) left).compareTo(right));
        }
    }

    /**
     * The engine's side of a {@link Mailbox}: one slot per sender, filled as messages are heard and reused from round
     * to round. The mailbox shows the slots as they are, without a copy.
     *
     * @param <M> the messages of the round
     * @hidden
     */
    @Internal
    public static final class Incoming<M> {
        private final Mailbox<M> mailbox;

        /** Empty slots for n senders, {@code n >= 1}. */
        public Incoming(int n) {
            this.mailbox = new Mailbox<>(n);
        }

        /** The author's view of these slots. */
        public Mailbox<M> mailbox() {
            return mailbox;
        }

        /**
         * Puts the sender's message in its slot, unless the slot is taken.
         *
         * @return whether the slot was free
         * @throws NullPointerException if the message is null
         */
        public boolean put(int sender, M message) {
            if (message == null) {
                throw new NullPointerException("a null message from p" + sender);
            }
            if (mailbox.bySender[sender] != null) {
                return false;
            }
            mailbox.bySender[sender] = message;
            mailbox.size++;
            return true;
        }

        /** Whether the sender was heard. */
        public boolean has(int sender) {
            return mailbox.bySender[sender] != null;
        }

        /** The number of senders heard. */
        public int size() {
            return mailbox.size;
        }

        /** The senders heard. */
        public PidSet heard() {
            return mailbox.senders();
        }

        /**
         * Turns exhaustive evaluation on or off. While it is on, conditions are evaluated on every message without
         * short-circuiting, and ordered values are compared pairwise. If nothing throws then and the order is total,
         * the result does not depend on the order of the messages, unless the code asks for that order.
         */
        public void lookAtAll(boolean all) {
            mailbox.looksAtAll = all;
            mailbox.threw = false;
            mailbox.choices = 0;
        }

        /** Whether a condition threw during exhaustive evaluation, or the compared values were not totally ordered. */
        public boolean conditionThrew() {
            return mailbox.threw;
        }

        /**
         * Whether, since exhaustive evaluation was turned on, the code may have seen more of the order of senders than
         * which message comes first.
         *
         * @hidden
         */
        @Internal
        public boolean hasSeenOrder() {
            return mailbox.threw || mailbox.choices > 1;
        }

        /**
         * Whether, since then, the code has chosen a message.
         *
         * @hidden
         */
        @Internal
        public boolean hasChosen() {
            return mailbox.choices > 0;
        }

        /** Empties the slots. */
        public void clear() {
            if (mailbox.size > 0) {
                Arrays.fill(mailbox.bySender, null);
                mailbox.size = 0;
            }
        }
    }
}
