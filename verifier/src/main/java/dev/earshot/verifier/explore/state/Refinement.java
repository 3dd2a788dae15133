package dev.earshot.verifier.explore.state;

import dev.earshot.specs.ProtocolException;

/** Thrown when something turns out to matter that the current search does not keep: it starts again, keeping it. */
public class Refinement extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** What a state must hold besides the fields of the processes, or which reduction cannot be used. */
    public enum What {
        /** The processes heard of by all in every earlier round. */
        ALIVE,
        /** The coordinator of the phase, or the number of the phase modulo n where they take turns. */
        COORDINATOR,
        /** Both sides of the common coin. */
        COMMON_COIN,
        /** One coordinator for all phases. */
        ONE_COORDINATOR,
        /** Several coordinators at one time. */
        SEVERAL_COORDINATORS,
        /** The number of the round, not only its place in the phase. */
        ROUND_NUMBER,
        /** The heard-of sets of each round, one by one. */
        HEARD,
        /** Senders in any order, since an update depends on their order. */
        ANY_ORDER,
        /** Senders one by one, since it matters which of several messages is looked at first. */
        SENDERS,
        /** Processes are not symmetric. */
        NO_SYMMETRY,
        /** Values are not symmetric. */
        NO_VALUE_SYMMETRY,
        /** Ballots themselves, not only their order. */
        BALLOTS,
        /** Fields that were forgotten. */
        FIELDS,
        /** The decision of each process, not only the value that is decided. */
        DECISIONS;

        /** Whether it only says which states may be explored as one, or how that is tested. */
        boolean isAboutReduction() {
            return this == ANY_ORDER
                    || this == SENDERS
                    || this == NO_SYMMETRY
                    || this == NO_VALUE_SYMMETRY
                    || this == BALLOTS
                    || this == FIELDS
                    || this == DECISIONS;
        }
    }

    /** Thrown when code asks for a coordinator that the state does not keep. */
    public static final class Coordinator extends Refinement {
        private static final long serialVersionUID = 1L;

        private static final int LARGEST_NUMBER = 1_000;

        private final int number;
        private final int phase;

        Coordinator(int number, int phase) {
            super(What.COORDINATOR, "coordinator number " + number + " was asked for");
            this.number = number;
            this.phase = phase;
        }

        int number() {
            return number;
        }

        /** @throws ProtocolException if no run can name a coordinator of this number */
        public void requireSmall() {
            if (number < 0 || number > LARGEST_NUMBER && number > phase + 1L) {
                throw BeyondLimits.error("rotating(" + number + "): a coordinator's number must be between 0 and "
                        + LARGEST_NUMBER + ", or at most that of the next phase; use a smaller number");
            }
        }

        /** The table that keeps it, too. */
        public CoordinatorTable addedTo(CoordinatorTable table) {
            return table.and(number, phase);
        }
    }

    /** Thrown when a state or a message names a process, so that sorting the processes does not rename them. */
    public static final class Named extends Refinement {
        private static final long serialVersionUID = 1L;

        public Named() {
            super(What.NO_SYMMETRY, "states or messages name processes");
        }
    }

    /** Thrown when numbers in states need more bits. */
    public static final class Bits extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Bits() {
            super(null, null, false, false);
        }
    }

    private final What what;

    public Refinement(What what, String why) {
        super(why, null, false, false);
        this.what = what;
    }

    /** Values are not symmetric, since this treats them differently. */
    public static Refinement valuesApart(String what) {
        return new Refinement(What.NO_VALUE_SYMMETRY, what + " treats values differently");
    }

    /** It matters who has decided, for this reason. */
    public static Refinement decisionsApart(String why) {
        return new Refinement(What.DECISIONS, why);
    }

    public What what() {
        return what;
    }
}
