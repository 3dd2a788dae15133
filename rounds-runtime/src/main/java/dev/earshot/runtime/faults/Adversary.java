package dev.earshot.runtime.faults;

/**
 * An adversary that knows the algorithm and attacks the rotating coordinator of each phase. Messages to and from that
 * process in that phase are lost or late, whatever happens to others. With rotating coordinators this is the worst that
 * a fault of one process at a time can do (the adversary of "Impossibility of distributed consensus with one faulty
 * process", M. Fischer, N. Lynch, M. Paterson, 1985, delays one process at a time, too).
 *
 * @param delay the extra delay of such messages in nanoseconds; {@link Faults.Sender#LOST} if they are lost; 0 for no
 *     attack
 * @param phases in this many phases of each instance, from the first on
 * @param lies how it alters messages, in all phases
 */
public record Adversary(long delay, int phases, Lies lies) {
    /** There is none. */
    public static final Adversary NONE = new Adversary(0, 0);

    /** Checks the numbers. */
    public Adversary {
        if (delay < Faults.Sender.LOST || phases < 0) {
            throw new IllegalArgumentException(
                    "an adversary that delays by " + delay + " ns in " + phases + " phases; neither may be negative");
        }
    }

    /** One that alters nothing. */
    public Adversary(long delay, int phases) {
        this(delay, phases, Lies.NONE);
    }

    /** Cuts coordinators off in this many phases. */
    public static Adversary cut(int phases) {
        return new Adversary(Faults.Sender.LOST, phases);
    }

    /**
     * Whether it turns against a message of the phase between these two; the phase is negative if the message has none.
     *
     * @param first the index of the coordinator of phase 0
     */
    boolean isAgainst(int from, int to, int phase, int first, int n) {
        if (delay == 0 || phase < 0 || phase >= phases) {
            return false;
        }
        int coordinator = (phase % n + first) % n;
        return coordinator == from || coordinator == to;
    }
}
