package dev.earshot.verifier.explore.question;

import dev.earshot.specs.api.Internal;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The deadline of one exploration, counted from its start and shared by all its searches.
 *
 * @hidden
 */
@Internal
public final class Deadline {
    /** The search for a shortest run takes whole rounds, and may have so many times the steps. */
    private static final long SHORTEST = 25;

    /** The {@linkplain #work work} of running the author's code once. */
    public static final int EXECUTION = 8;

    private static final long WORK_PER_STEP = 16;
    /** So much work takes no time, whatever the budget. */
    private static final long FREE_WORK = 1_000_000;
    /** The deadline is checked each time that this much more work is done. */
    private static final int WORK_UNTIL_CHECKED = 1 << 12;

    private final ExplorationOptions options;
    private final long workPerStep;
    private final AtomicLong work = new AtomicLong();
    private final long started = System.nanoTime();
    private final AtomicLong steps = new AtomicLong();

    /**
     * Thrown where something takes longer than it may and cannot be left half done.
     *
     * @hidden
     */
    public static final class Passed extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Passed(String why) {
            super(why);
        }
    }

    public Deadline(ExplorationOptions options) {
        this(options, WORK_PER_STEP);
    }

    private Deadline(ExplorationOptions options, long workPerStep) {
        this.options = options;
        this.workPerStep = workPerStep;
    }

    /** A deadline that starts now, for the searches of shortest runs. */
    public Deadline forShortest() {
        return new Deadline(options, SHORTEST * WORK_PER_STEP);
    }

    /** Why to stop now, if so. */
    public Optional<String> passed() {
        if (options.cancelled().getAsBoolean()) {
            return Optional.of("cancelled");
        }
        return options.budget()
                .time()
                .filter(time -> System.nanoTime() - started > time.toNanos())
                .map(time -> "more than " + time.toMillis() + " ms");
    }

    /**
     * Counts steps, see {@link ExplorationOptions.Budget}; otherwise like {@link #check}.
     *
     * @throws Passed if the deadline has passed, or there were too many steps
     */
    public void spend(long more) {
        long most = options.budget().steps();
        if (steps.addAndGet(more) > most) {
            throw new Passed("more than " + most + " steps");
        }
        check();
    }

    /**
     * Counts work that gives no successors, such as listing initial states or the mailboxes of one process. A unit is
     * one look-up in a table. The budget for it grows with that of steps.
     *
     * @throws Passed if the deadline has passed, or there was too much work
     */
    public void work(long more) {
        long done = work.addAndGet(more);
        if (done / WORK_UNTIL_CHECKED == (done - more) / WORK_UNTIL_CHECKED) {
            return;
        }
        if ((done - FREE_WORK) / workPerStep > options.budget().steps()) {
            throw new Passed("more work on initial states and mailboxes than "
                    + options.budget().steps() + " steps allow");
        }
        if (done > FREE_WORK) {
            check();
        }
    }

    /**
     * Checks the search for the shortest run to a finding. It follows a search that may have spent all steps, so it
     * has a budget of its own.
     *
     * @param done its steps so far
     * @throws Passed if the deadline has passed, or there were too many steps
     */
    public void checkShortest(long done) {
        if (done / SHORTEST > options.budget().steps()) {
            throw new Passed("more than " + SHORTEST * options.budget().steps() + " steps");
        }
        check();
    }

    /**
     * Checks the deadline.
     *
     * @throws Passed if it has passed
     */
    public void check() {
        passed().ifPresent(why -> {
            throw new Passed(why);
        });
    }
}
