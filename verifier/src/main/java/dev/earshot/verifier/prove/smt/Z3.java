package dev.earshot.verifier.prove.smt;

import com.microsoft.z3.BoolExpr;
import com.microsoft.z3.Context;
import com.microsoft.z3.Params;
import com.microsoft.z3.Solver;
import com.microsoft.z3.Statistics;
import com.microsoft.z3.Status;
import com.microsoft.z3.Version;
import com.microsoft.z3.Z3Exception;
import dev.earshot.verifier.prove.smt.watchdog.NativeCallWatchdog;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongConsumer;

/** Z3 contexts: the right version, one per call, closed always, interruptible from another thread. */
final class Z3 {
    /** The version in the root pom; another one may prove less, or be wrong where this one is right. */
    static final String VERSION = "4.14.1";

    /** Computing time allowed for a resource unit, about 20 times what it takes. */
    private static final long UNITS_PER_MILLISECOND = 150;

    /** How much longer than its own limit the solver is waited for, and then once more after an interruption. */
    private static final Duration GRACE = Duration.ofSeconds(10);

    /** What every check gives from {@link #cancel} on, before anything is built for it. */
    static final Check CANCELLED = unknown("cancelled", 0);

    /** The price of making a context and a solver, and of freeing them. */
    private static final long CONTEXT = 10_000;

    /** By open context, the units that it has used. Z3 counts those of all its checks together. */
    private final Map<Context, Long> open = new ConcurrentHashMap<>();
    /** In which the solver is still at work, on a thread that was left behind. */
    private final Set<Context> abandoned = ConcurrentHashMap.newKeySet();

    private final AtomicInteger stoppedByClock = new AtomicInteger();
    private final Duration least;
    private final long pace;
    private final LongConsumer meter;
    private volatile boolean cancelled;

    /** What is done with a context. */
    interface Use<R> {
        R with(Context context);
    }

    Z3() {
        this(units -> {});
    }

    /** @param meter is told the units of each check, and the prices of the work around it */
    Z3(LongConsumer meter) {
        this(Duration.ofSeconds(10), UNITS_PER_MILLISECOND, meter);
    }

    /**
     * @param least computing time that every check is allowed, however few its units are
     * @param pace how many units a check is to use at least in a millisecond
     */
    Z3(Duration least, long pace) {
        this(least, pace, units -> {});
    }

    private Z3(Duration least, long pace, LongConsumer meter) {
        this.meter = meter;
        this.least = least;
        this.pace = pace;
        String version = loaded();
        if (!isPinned(version)) {
            throw new AssertionError("Z3 " + VERSION + " is required, but " + version
                    + " was loaded; is another libz3 on java.library.path?");
        }
    }

    private static String loaded() {
        try {
            Z3Loader.install();
            return Version.getFullVersion();
        } catch (LinkageError | UnsupportedOperationException e) {
            throw UnsupportedPlatformException.of(e);
        }
    }

    /** Whether the full version text, as in {@code Z3 4.14.1.0}, is of the pinned version. */
    static boolean isPinned(String fullVersion) {
        return fullVersion.matches("(Z3 )?" + VERSION.replace(".", "\\.") + "(\\.0)?");
    }

    /** Runs the use in a context of its own, which is closed afterwards unless the solver is still at work in it. */
    <R> R in(Use<R> use) {
        return in(new Context(), use);
    }

    /** The same, with this answer if {@link #cancel} hits the solver outside a check, as while a model is read. */
    <R> R unlessCancelled(R instead, Use<R> use) {
        try {
            return in(use);
        } catch (Z3Exception e) {
            if (cancelled) {
                return instead;
            }
            throw e;
        }
    }

    /** The same in a context whose solvers can tell a proof. */
    <R> R withProofs(Use<R> use) {
        return in(new Context(Map.of("proof", "true")), use);
    }

    <R> R in(Context context, Use<R> use) {
        open.put(context, 0L);
        try {
            charge(CONTEXT);
            return use.with(context);
        } finally {
            close(context);
        }
    }

    /** A context for many calls, which the caller gives to {@link #close}. */
    Context opened() {
        Context context = new Context();
        open.put(context, 0L);
        return context;
    }

    void close(Context context) {
        // let a concurrent interrupt finish, or the solver would write to freed memory
        synchronized (context) {
            open.remove(context);
        }
        if (!abandoned.remove(context)) {
            context.close();
        }
    }

    /** Makes all running and later checks answer unknown; callable from any thread. */
    void cancel() {
        cancelled = true;
        open.keySet().forEach(context -> {
            synchronized (context) {
                if (open.containsKey(context)) {
                    interrupt(context);
                }
            }
        });
    }

    private static void interrupt(Context context) {
        try {
            context.interrupt();
        } catch (Z3Exception ofAnotherCall) {
            // the binding reports the context's last error, which the interrupted thread may just have set
        }
    }

    /** Tells the meter of work that the solver does not count. No budget of a check includes it. */
    void charge(long units) {
        meter.accept(units);
    }

    void abandon(Context context) {
        abandoned.add(context);
    }

    /** Whether a thread that was left behind may still work in the context. Z3 forbids a second thread there. */
    boolean isAbandoned(Context context) {
        return abandoned.contains(context);
    }

    boolean isCancelled() {
        return cancelled;
    }

    /** How many checks the clock ended before their units were used. */
    int stoppedByClock() {
        return stoppedByClock.get();
    }

    static void add(Solver solver, BoolExpr formula) {
        solver.add(new BoolExpr[] {formula});
    }

    /**
     * Asks the solver, within the units. It stops by itself when they are used up, or after about twenty times what
     * they take; if it does neither, it is left behind, and its context with it.
     */
    Check check(Context context, Solver solver, Params params, long units) {
        return check(context, solver, params, units, new BoolExpr[0]);
    }

    /** The same, where these propositions are true for this check alone. */
    Check check(Context context, Solver solver, Params params, long units, BoolExpr[] assumed) {
        if (isAbandoned(context)) {
            return unknown("the solver is still at work on a check that was abandoned", 0);
        }
        long millis = Math.max(least.toMillis(), units / pace);
        params.add("ctrl_c", false);
        params.add("rlimit", (int) units);
        solver.setParameters(params);
        if (cancelled) {
            return CANCELLED;
        }
        AtomicBoolean late = new AtomicBoolean();
        Runnable stop = () -> {
            late.set(true);
            interrupt(context);
        };
        Optional<Status> status;
        try {
            status = NativeCallWatchdog.caught(
                    () -> assumed.length == 0 ? solver.check() : solver.check(assumed),
                    Duration.ofMillis(millis),
                    stop,
                    GRACE,
                    () -> {
                        if (cancelled || late.get()) {
                            interrupt(context);
                        }
                    });
        } catch (Z3Exception e) {
            return unknown("the solver failed: " + e.getMessage(), 0);
        }
        if (status.isEmpty()) {
            abandon(context);
            stoppedByClock.incrementAndGet();
            return unknown("the solver did not return after " + millis / 1_000 + " s and was abandoned", 0);
        }
        long effort = effort(solver.getStatistics());
        Check check = switch (status.get()) {
            case UNSATISFIABLE -> new Check(Check.Verdict.UNSATISFIABLE, effort, "");
            case SATISFIABLE -> new Check(Check.Verdict.SATISFIABLE, effort, "");
            case UNKNOWN ->
                cancelled
                        ? unknown("cancelled", effort)
                        : unknown(solver.getReasonUnknown(), effort, units, late.get(), millis);
        };
        long before = open.getOrDefault(context, effort);
        open.replace(context, effort);
        charge(Math.max(0, effort - before));
        return check;
    }

    /**
     * Finds out what stopped the solver. Its message does not distinguish the effort limit from the time limit, so the
     * clock decides between those.
     */
    private Check unknown(String reason, long effort, long units, boolean late, long millis) {
        boolean byUnits = reason.startsWith("max. resource limit");
        if (!byUnits && late) {
            stoppedByClock.incrementAndGet();
            return new Check(
                    Check.Verdict.UNKNOWN,
                    effort,
                    "the solver was stopped by the clock, after " + millis + " ms of computing, before its budget of "
                            + units + " units was used; on a faster machine another run may decide it",
                    Check.Limit.CLOCK);
        }
        if (byUnits || reason.equals("canceled")) {
            return Check.outOfUnits(effort, units);
        }
        return unknown(reason.contains("incomplete") ? "no further instances help" : reason, effort);
    }

    private static Check unknown(String reason, long effort) {
        return new Check(Check.Verdict.UNKNOWN, effort, reason);
    }

    private static long effort(Statistics statistics) {
        for (Statistics.Entry entry : statistics.getEntries()) {
            if (entry.Key.equals("rlimit count")) {
                return entry.isUInt() ? Integer.toUnsignedLong(entry.getUIntValue()) : (long) entry.getDoubleValue();
            }
        }
        return 0;
    }
}
