package dev.earshot.runtime.faults;

/** A run whose processes and links can be broken and repaired; times in nanoseconds. */
public interface Operated {
    /** The process stops and forgets everything that is not in a journal. */
    void crash(int process);

    /**
     * The process comes back. With a {@linkplain Faults#journals(Delay) journal} it resumes its instances; without one
     * it takes part in later instances only.
     */
    void restart(int process);

    /** The process handles nothing for this long; incoming messages wait. */
    void pause(int process, long nanos);

    /** What happens between processes. */
    Faults faults();
}
