package dev.earshot.verifier.logic.formula;

import java.util.List;

/**
 * What a function of role {@link Role#OPERATOR} stands for: the result of one mailbox operation at one place in the
 * code, for each receiver.
 *
 * <p>With receiver p and sender q: {@code member} says that q's message is in p's mailbox, {@code key} is what is read
 * from that message. Nothing is known of the result where the operation is not defined (empty mailbox, no witness).
 *
 * @param kind the operation
 * @param function its result; the arguments are the receivers
 * @param receivers the variables that stand for the function's arguments, of which the first is the receiver
 * @param sender the variable that stands for the sender, or for the element of a finite set
 * @param member of sort BOOL, over receivers and sender
 * @param key over receivers and sender: the value compared; for {@code ANY} the condition
 * @param rank of sort INT, over receivers: which key {@code SMALLEST} gives; for a choice, whether the code takes the
 *     lowest sender (1), the highest (-1) or any (0); 1 for the others
 */
public record MailboxOperator(
        Kind kind, Function function, List<Var> receivers, Var sender, Term member, Term key, Term rank) {
    /** The operations. */
    public enum Kind {
        /** The smallest key; the result has the sort of the key. */
        MIN,
        /** The largest key; the result has the sort of the key. */
        MAX,
        /**
         * The key at a rank in ascending order, counted from 1 with repetitions; the result has the sort of the key.
         */
        SMALLEST,
        /** The smallest of the keys received most often; the result has the sort of the key. */
        SMALLEST_MOST_OFTEN,
        /** A sender with the largest key; the result is a process, free among ties. */
        ARG_MAX,
        /** A sender of whose message the condition holds; the result is a process, free among those. */
        ANY
    }

    /**
     * Which of several eligible senders the running code takes. A proof allows each of them. An operator that chooses keeps
     * this as its rank.
     */
    public enum Tie {
        /** The lowest. */
        FIRST(1),
        /** The highest. */
        LAST(-1),
        /** Any, as in a hash table. */
        UNKNOWN(0);

        private final int rank;

        Tie(int rank) {
            this.rank = rank;
        }

        /** The tie of an operator; {@code FIRST} if it does not choose. */
        public static Tie of(MailboxOperator operator) {
            if (operator.kind() == Kind.SMALLEST || operator.rank().equals(FIRST.rank())) {
                return FIRST;
            }
            return operator.rank().equals(LAST.rank()) ? LAST : UNKNOWN;
        }

        /** The rank of an operator that chooses so. */
        public Term rank() {
            return Terms.integer(rank);
        }

        /** The tie in the opposite order. */
        public Tie reversed() {
            return this == UNKNOWN ? this : this == FIRST ? LAST : FIRST;
        }
    }

    /** The operator of these parts. */
    public MailboxOperator {
        receivers = List.copyOf(receivers);
        Terms.require(Sort.BOOL, member, "the mailbox of " + function.name());

        Terms.require(Sort.INT, rank, "the rank of " + function.name());
        if (!receivers.containsAll(rank.free())) {
            throw new IllegalArgumentException(
                    "the rank " + rank + " speaks of others than the receivers " + receivers);
        }
        boolean givesProcess = kind == Kind.ARG_MAX || kind == Kind.ANY;
        Sort result = givesProcess ? sender.sort() : key.sort();
        if (!function.result().equals(result) || function.role() != Role.OPERATOR) {
            throw new IllegalArgumentException(
                    kind + " with keys of sort " + key.sort() + " is an operator with result " + result
                            + ", but was declared as " + function.role() + " " + function);
        }
        if (kind == Kind.ANY ? key.sort() != Sort.BOOL : !Sort.isOrdered(key.sort())) {
            throw new IllegalArgumentException(kind + " cannot use keys of sort " + key.sort() + ": " + key);
        }
        if (!receivers.stream().map(Var::sort).toList().equals(function.parameters())) {
            throw new IllegalArgumentException(
                    "the receivers " + receivers + " do not fit the declaration " + function);
        }
    }

    /** One that needs no rank. */
    public MailboxOperator(Kind kind, Function function, List<Var> receivers, Var sender, Term member, Term key) {
        this(kind, function, receivers, sender, member, key, Terms.integer(1));
    }

    /** Whether the result is a sender that the code may choose among several. */
    public boolean isChoice() {
        return kind == Kind.ANY || kind == Kind.ARG_MAX;
    }

    /** The result at the receivers. */
    public Term result() {
        return Terms.apply(function, List.copyOf(receivers));
    }
}
