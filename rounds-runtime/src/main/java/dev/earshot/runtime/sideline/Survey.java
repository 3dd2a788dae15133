package dev.earshot.runtime.sideline;

/**
 * Says when a member measures its round trips. That may cost messages, so it does not while its instances are quick. If they are
 * slow, it does for some beats, and again when their duration has changed. All times are nanoseconds.
 */
final class Survey {
    /** It ends after so many beats in which nobody was late. */
    private static final int BEATS = 8;

    /** The mean of a beat moves the duration by this part of their difference. */
    private static final int SMOOTHING = 4;

    private long sum;
    private int count;

    /** How long instances take. */
    private long duration;

    /** How long they took when the last survey found nobody late. */
    private long explained;

    private int beatsLeft;

    boolean isOn() {
        return beatsLeft > 0;
    }

    /** An instance has decided or timed out, so long after it began. */
    void waited(long nanos) {
        sum += nanos;
        count++;
    }

    /**
     * Ends a beat.
     *
     * @param margin instances are quick up to this duration
     * @param wasAnyLate whether some peer was late in the beat
     */
    void endBeat(long margin, boolean wasAnyLate) {
        if (count > 0) {
            duration += (sum / count - duration) / SMOOTHING;
        }
        sum = 0;
        count = 0;
        if (wasAnyLate) {
            beatsLeft = BEATS;
        } else if (isOn()) {
            beatsLeft--;
            explained = duration;
        } else if (duration <= margin) {
            explained = 0;
        } else if (duration > 2 * explained || 2 * duration < explained) {
            beatsLeft = BEATS;
        }
    }
}
