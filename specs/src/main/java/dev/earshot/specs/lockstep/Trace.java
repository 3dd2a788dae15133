package dev.earshot.specs.lockstep;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.MajorityClaim;
import dev.earshot.specs.Pid;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.api.Internal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.StringJoiner;
import java.util.function.Predicate;

/**
 * A schedule and what it led to: the states at the start of every round, and the claim that broke, if one did. A trace
 * always comes from executing its schedule. The exception is a state of nondeterministic code, for which the trace
 * reports that execution gives a different one.
 *
 * @param fields the names of the state fields
 * @param states by round, process and field; one more than there are rounds, unless the code of a round threw
 * @param protocol the algorithm whose execution gave the states, if one did; {@code equals} ignores it
 * @param loop the index in the schedule of the first round that repeats; empty unless this trace is a lasso
 */
public record Trace(
        Schedule schedule,
        List<String> fields,
        List<List<List<Object>>> states,
        Optional<Violation> violation,
        Optional<Protocol<?>> protocol,
        OptionalInt loop) {
    /** A trace without a loop whose states were put together in another way than by an execution. */
    public Trace(
            Schedule schedule, List<String> fields, List<List<List<Object>>> states, Optional<Violation> violation) {
        this(schedule, fields, states, violation, Optional.empty(), OptionalInt.empty());
    }

    /**
     * Executes the schedule, up to the first claim that is false: a claim of the specification, or one that a good
     * phase should have established. The trace's schedule ends there, and has the coins that were tossed.
     *
     * @throws dev.earshot.specs.ProtocolException if the code of a claim threw, or processes shared more than messages
     */
    public static <P extends RoundProcess<?, ?>> Trace execute(Protocol<P> protocol, Schedule schedule) {
        return execute(protocol, schedule, name -> true, false);
    }

    /**
     * Executes the schedule up to the first state in which one claim is false, ignoring the others. The claim
     * is also false at the end of an observed run if a told result would break it there, since a schedule does not say who
     * was told.
     *
     * @param claim its name; that of a claim of good phases follows the termination's, as in
     *     {@code all decide: all vote}
     * @throws dev.earshot.specs.ProtocolException if the code of a claim threw, or processes shared more than messages
     */
    public static <P extends RoundProcess<?, ?>> Trace execute(Protocol<P> protocol, Schedule schedule, String claim) {
        try {
            return execute(protocol, schedule, claim::equals, true);
        } catch (ProtocolException e) {
            boolean asked =
                    claim.equals(Violation.DEFINEDNESS) && schedule.start().isEmpty();
            return (asked ? failingInit(protocol, schedule) : Optional.<Trace>empty()).orElseThrow(() -> e);
        }
    }

    /** The run without rounds in which {@code init} throws, if it does; its state is what {@code init} left behind. */
    static <P extends RoundProcess<?, ?>> Optional<Trace> failingInit(Protocol<P> protocol, Schedule schedule) {
        RecordedCoins coins = RecordedCoins.replayed(schedule.coins(), 0);
        List<List<Object>> state = new ArrayList<>();
        Optional<Violation> thrown = Optional.empty();
        for (int p = 0; p < schedule.n(); p++) {
            var host = protocol.host(schedule.n(), Pid.of(p), schedule.coordination(), coins);
            try {
                host.init(schedule.inputs().get(p));
            } catch (Throwable e) {
                Thrown.refuseOfMachine(e);
                Violation violation = new Violation(
                        Violation.DEFINEDNESS,
                        null,
                        0,
                        List.of(Pid.of(p)),
                        protocol.name() + ".init of p" + p + " with input "
                                + StateFields.show(schedule.inputs().get(p)) + " threw " + Thrown.text(e));
                thrown = thrown.or(() -> Optional.of(violation));
            }
            state.add(
                    Collections.unmodifiableList(Arrays.asList(protocol.fields().values(host.process()))));
        }
        return thrown.map(violation -> new Trace(
                schedule.first(0).with(coins.made()),
                protocol.fields().names(),
                List.of(state),
                Optional.of(violation)));
    }

    private static <P extends RoundProcess<?, ?>> Trace execute(
            Protocol<P> protocol, Schedule schedule, Predicate<String> watched, boolean isOfOneClaim) {
        RecordedCoins coins = RecordedCoins.replayed(schedule.coins(), 0);
        Lockstep<P> run = schedule.start(protocol, coins);
        ClaimWatch<P> claims = new ClaimWatch<>(protocol, watched);
        GoodPhaseWatch<P> goodPhases = new GoodPhaseWatch<>(protocol, watched);
        List<List<List<Object>>> states = new ArrayList<>();
        Optional<Violation> violation = Optional.empty();
        Optional<Spec.Constraint<P>> broken = Optional.empty();
        // the results of an observed run are noted when its outputs are checked
        boolean observed = schedule.rounds().stream().anyMatch(HeardOfSets::isObserved);
        // the searches for other claims do not watch this one, and their runs must repeat
        Optional<MinorityResultWatch<P>> minorities = protocol.spec()
                .majorityClaim()
                .filter(any -> isOfOneClaim && watched.test(MajorityClaim.NAME))
                .filter(any -> !observed && schedule.start().isEmpty())
                .map(claim -> new MinorityResultWatch<>(run, claim));
        int done = 0;
        try {
            while (true) {
                states.add(values(run));
                broken = broken.or(() -> brokenConstraint(run));
                if (observed || watched.test(Violation.DEFINEDNESS)) {
                    run.checkOutputs();
                }
                violation = claims.check(run)
                        .or(() -> goodPhases.check(run))
                        .or(() -> minorities.flatMap(MinorityResultWatch::check));
                if (violation.isEmpty() && schedule.start().isPresent() && done == 1) {
                    violation = goodPhases.checkAlone(run);
                }
                if (violation.isPresent() || done == schedule.rounds().size()) {
                    break;
                }
                HeardOfSets next = schedule.rounds().get(done++);
                minorities.ifPresent(it -> it.precede(next));
                run.step(next);
            }
            // a run without rounds has no place for the mark
            boolean isTelling =
                    observed || (schedule.rounds().isEmpty() && schedule.start().isEmpty());
            if (violation.isEmpty()
                    && isOfOneClaim
                    && isTelling
                    && protocol.telling().mightHappen()) {
                violation = new ToldRunWatch<>(run, goodPhases, watched)
                        .violation()
                        .filter(any -> protocol.telling().mayHappen());
            }
        } catch (StepException e) {
            violation = Optional.of(Violation.undefined(e));
        }
        run.refuseSharing();
        if (violation.isPresent()
                && broken.isPresent()
                && protocol.brokenConstraint(schedule.n(), schedule.coordination())
                        .isEmpty()) {
            throw new ProtocolException("the constraint \"" + broken.get().name() + "\" at "
                    + ProtocolException.place(broken.get().where())
                    + " becomes false during a run; a constraint may depend only on parameters and n(), so use"
                    + " given or assume instead");
        }
        Schedule executed = schedule.first(done).with(coins.made());
        return new Trace(
                executed,
                protocol.fields().names(),
                List.copyOf(states),
                violation,
                Optional.of(protocol),
                OptionalInt.empty());
    }

    /** The same run, ending in another violation or in none. */
    public Trace withViolation(Optional<Violation> other) {
        return new Trace(schedule, fields, states, other, protocol, loop);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Trace that
                && schedule.equals(that.schedule)
                && fields.equals(that.fields)
                && states.equals(that.states)
                && violation.equals(that.violation)
                && loop.equals(that.loop);
    }

    @Override
    public int hashCode() {
        return Objects.hash(schedule, fields, states, violation, loop);
    }

    /**
     * This trace as a lasso: the rounds from this index of the schedule to its end can repeat for ever without reaching
     * the goal. The caller has checked that.
     *
     * @throws IllegalArgumentException if the trace has a violation, or no round has this index
     * @hidden
     */
    @Internal
    public Trace withLoop(int start) {
        if (violation.isPresent()) {
            throw new IllegalArgumentException("a run that ends in a violation has no loop");
        }
        if (start < 0 || start >= schedule.rounds().size()) {
            throw new IllegalArgumentException("a loop cannot start at index " + start + " of "
                    + schedule.rounds().size() + " rounds");
        }
        return new Trace(schedule, fields, states, violation, protocol, OptionalInt.of(start));
    }

    private static <P extends RoundProcess<?, ?>> Optional<Spec.Constraint<P>> brokenConstraint(Lockstep<P> run) {
        return run.protocol().spec().constraints().stream()
                .filter(constraint -> !Evaluation.holds(
                        constraint.name(),
                        constraint.where(),
                        run.round(),
                        () -> run.now().processes().stream().allMatch(constraint.condition()::holds)))
                .findFirst();
    }

    /** Executes the schedule without checking claims, and ends the trace with this violation of determinism. */
    public static <P extends RoundProcess<?, ?>> Trace indeterminate(
            Protocol<P> protocol, Schedule schedule, Violation violation) {
        return execute(protocol, schedule, violation.claim()).withViolation(Optional.of(violation));
    }

    /**
     * Executes the schedule of a run in which a process threw this exception, possibly from code that lock-step never
     * calls.
     */
    public static <P extends RoundProcess<?, ?>> Trace undefined(
            Protocol<P> protocol, Schedule schedule, Pid process, String thrown) {
        Trace again = execute(protocol, schedule, Violation.DEFINEDNESS);
        Optional<Violation> violation = again.violation()
                .or(() -> Optional.of(new Violation(
                        Violation.DEFINEDNESS, null, schedule.rounds().size(), List.of(process), thrown)));
        return again.withViolation(violation);
    }

    /** This trace with the observed last state of a process whose code is nondeterministic. */
    public Trace ending(Pid p, Object[] state) {
        List<List<List<Object>>> other = new ArrayList<>(states);
        int last = schedule.rounds().size();
        if (states.size() > last) {
            List<List<Object>> ran = new ArrayList<>(states.get(last));
            ran.set(p.index(), Collections.unmodifiableList(Arrays.asList(state)));
            other.set(last, ran);
        }
        return new Trace(schedule, fields, List.copyOf(other), violation, protocol, loop);
    }

    /**
     * The trace of a schedule that broke a claim once, but not in the same way when executed again.
     *
     * @param again what it led to the second time
     */
    public static <P extends RoundProcess<?, ?>> Trace unrepeated(
            Protocol<P> protocol, Schedule schedule, Violation broken, Trace again) {
        return indeterminate(protocol, schedule, Violation.unrepeated(broken, again));
    }

    static List<List<Object>> values(Lockstep<?> run) {
        List<List<Object>> state = new ArrayList<>();
        for (Object[] process : run.values()) {
            state.add(Collections.unmodifiableList(Arrays.asList(process)));
        }
        return List.copyOf(state);
    }

    /**
     * The rounds as a table of round by process: what each heard and what changed; heard-of sets as indices, and what
     * altered messages said by sender.
     *
     * <pre>
     *   round |  p0                 |  p1
     *   init  |  x=1 decided=false  |  x=0 decided=false
     *     1   |  heard {0,1}  x=0   |  heard {}
     * </pre>
     */
    public String table() {
        List<List<String>> rows = new ArrayList<>();
        List<String> header = new ArrayList<>(List.of("round"));
        int first = schedule.start().map(Moment::round).orElse(0);
        List<String> init = new ArrayList<>(List.of(schedule.start().isPresent() ? "state" : "init "));
        for (int p = 0; p < schedule.n(); p++) {
            header.add(Pid.of(p).toString());
            init.add(changes(null, states.get(0).get(p)));
        }
        rows.add(header);
        rows.add(init);
        // long runs repeat their cells
        Map<String, String> cells = new HashMap<>();
        for (int r = 0; r < schedule.rounds().size(); r++) {
            HeardOfSets heard = schedule.rounds().get(r);
            List<String> row = new ArrayList<>(List.of(String.format(Locale.ROOT, "%3d  ", first + r + 1)));
            for (int p = 0; p < schedule.n(); p++) {
                String changed = r + 1 < states.size()
                        ? changes(states.get(r).get(p), states.get(r + 1).get(p))
                        : "";
                String cell = heard(heard, Pid.of(p));
                row.add(cells.computeIfAbsent(changed.isEmpty() ? cell : cell + "  " + changed, same -> same));
            }
            rows.add(List.copyOf(row));
        }
        return laidOut(rows);
    }

    private static String heard(HeardOfSets sets, Pid p) {
        if (sets.stopped().contains(p)) {
            return "stopped";
        }
        StringJoiner altered = new StringJoiner(", ", " altered {", "}").setEmptyValue("");
        for (HeardOfSets.Altered one : sets.altered()) {
            if (one.receiver().equals(p)) {
                altered.add(one.sender() + ": " + StateFields.show(one.message()));
            }
        }
        return "heard " + sets.of(p) + altered;
    }

    private String changes(List<Object> from, List<Object> to) {
        StringJoiner text = new StringJoiner(" ");
        for (int i = 0; i < fields.size(); i++) {
            boolean changed = from == null
                    ? !StateFields.show(to.get(i)).equals("-") && !Boolean.FALSE.equals(to.get(i))
                    : Content.differ(from.get(i), to.get(i));
            if (changed) {
                text.add(fields.get(i) + "=" + StateFields.show(to.get(i)));
            }
        }
        return text.toString();
    }

    private static String laidOut(List<List<String>> rows) {
        int[] widths = new int[rows.get(0).size()];
        for (List<String> row : rows) {
            Arrays.setAll(
                    widths, column -> Math.max(widths[column], row.get(column).length()));
        }
        StringBuilder text = new StringBuilder();
        for (List<String> row : rows) {
            StringJoiner line = new StringJoiner(" |  ", "  ", "");
            for (int column = 0; column < row.size(); column++) {
                line.add(row.get(column)
                        + " ".repeat(widths[column] - row.get(column).length()));
            }
            text.append(line.toString().stripTrailing()).append('\n');
        }
        return text.toString();
    }
}
