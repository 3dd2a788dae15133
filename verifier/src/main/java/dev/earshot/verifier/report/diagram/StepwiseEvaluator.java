package dev.earshot.verifier.report.diagram;

import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Spec.Assumption;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.lockstep.ClaimWatch;
import dev.earshot.specs.lockstep.Evaluation;
import dev.earshot.specs.lockstep.GoodPhaseWatch;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Thrown;
import dev.earshot.specs.lockstep.Violation;
import dev.earshot.verifier.report.diagram.ClaimEvaluation.Status;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Evaluates all that a specification says, step by step along one run. */
final class StepwiseEvaluator<P extends RoundProcess<?, ?>> {
    private final Lockstep<P> run;
    private final Spec<P> spec;
    private final ClaimWatch<P> claims;
    private final List<GoodPhaseWatch<P>> goodPhases = new ArrayList<>();
    /** The round in which the run is taken up; -1 if it begins with {@code init}. */
    private final int takenUp;

    private List<ClaimEvaluation> last = List.of();
    private Optional<MarkedRounds> firstMissedGoal = Optional.empty();

    StepwiseEvaluator(Lockstep<P> run, boolean resumed) {
        this.run = run;
        this.takenUp = resumed ? run.round() : -1;
        this.spec = run.protocol().spec();
        this.claims = new ClaimWatch<>(run.protocol());
        spec.terminations().forEach(phases -> goodPhases.add(GoodPhaseWatch.of(run.protocol(), phases)));
    }

    /** Those of the current state and of the round that led to it; to be called once in each state. */
    List<ClaimEvaluation> now() {
        last = run.reading("a claim or an assumption", this::evaluated);
        return last;
    }

    /**
     * For a round that led to no state.
     *
     * @param heard whether all had sent, so that the assumptions apply
     */
    List<ClaimEvaluation> cutShort(boolean heard) {
        Iterator<Assumption<P>> assumptions = spec.assumptions().iterator();
        List<ClaimEvaluation> all = new ArrayList<>();
        for (ClaimEvaluation it : last) {
            all.add(
                    it.kind().equals(ClaimEvaluation.ASSUMPTION)
                            ? assumption(assumptions.next(), heard, run.round())
                            : new Row(it.name(), it.kind(), it.where()).is(Status.NOT_ASKED));
        }
        return all;
    }

    private ClaimEvaluation assumption(Assumption<P> it, boolean heard, int round) {
        return new Row(it.name(), ClaimEvaluation.ASSUMPTION, it.where())
                .asked(heard && it.appliesIn(round), () -> run.keeps(it));
    }

    private Optional<Violation> failure(GoodPhases<P> phases, GoodPhaseWatch<P> watch) {
        boolean isFirst = run.hasStepped() && run.round() == takenUp + 1;
        Optional<Violation> failure =
                watch.check(run).or(() -> isFirst ? watch.checkTakenUp(phases, run) : Optional.empty());
        int step = run.round() - Math.max(0, takenUp);
        firstMissedGoal = firstMissedGoal.or(() -> failure.flatMap(it -> MarkedRounds.goodRounds(spec, it, step)));
        return failure;
    }

    /** The first good rounds so far after which their claim was false. */
    Optional<MarkedRounds> firstMissedGoal() {
        return firstMissedGoal;
    }

    private List<ClaimEvaluation> evaluated() {
        List<ClaimEvaluation> all = new ArrayList<>();
        boolean stepped = run.hasStepped();
        for (Spec.Constraint<P> it : spec.constraints()) {
            all.add(new Row(it.name(), "constraint", it.where())
                    .condition(!stepped, run.round(), () -> run.now().forAll(it.condition())));
        }
        for (Assumption<P> it : spec.given()) {
            all.add(new Row(it.name(), "given", it.where())
                    .condition(!stepped, 0, () -> it.claim().holds(run.initial())));
        }
        for (Assumption<P> it : spec.assumptions()) {
            all.add(assumption(it, stepped, run.round() - 1));
        }
        for (Claim<P> it : spec.claims()) {
            Row row = new Row(it.name(), it.kind().name().toLowerCase(Locale.ROOT), it.where());
            all.add(
                    ClaimWatch.isAsked(run.protocol(), it, run.round(), stepped)
                            ? row.claim(() -> claims.check(it, run), () -> Status.TRUE)
                            : row.is(Status.NOT_ASKED));
        }
        for (int i = 0; i < goodPhases.size(); i++) {
            GoodPhases<P> it = spec.terminations().get(i);
            GoodPhaseWatch<P> watch = goodPhases.get(i);
            all.add(new Row(it.name(), "termination", it.where())
                    .claim(
                            () -> failure(it, watch),
                            () -> watch.completed().isEmpty() ? Status.NOT_ASKED : Status.TRUE));
        }
        return all;
    }

    private record Row(String name, String kind, StackTraceElement where) {
        ClaimEvaluation is(Status status) {
            return new ClaimEvaluation(name, kind, status, List.of(), "", where);
        }

        ClaimEvaluation condition(boolean asked, int round, BooleanSupplier value) {
            return asked(asked, () -> Evaluation.holds(name, where, round, value));
        }

        ClaimEvaluation asked(boolean asked, BooleanSupplier value) {
            return asked
                    ? claim(Optional::empty, () -> value.getAsBoolean() ? Status.TRUE : Status.FALSE)
                    : is(Status.NOT_ASKED);
        }

        ClaimEvaluation claim(Supplier<Optional<Violation>> check, Supplier<Status> otherwise) {
            try {
                return check.get().map(this::broken).orElseGet(() -> is(otherwise.get()));
            } catch (ProtocolException e) {
                String thrown = ValueFormatter.printable(Thrown.text(e.getCause() == null ? e : e.getCause()));
                return new ClaimEvaluation(name, kind, Status.THREW, List.of(), thrown, where);
            }
        }

        private ClaimEvaluation broken(Violation violation) {
            if (kind.equals(ClaimEvaluation.REACHABLE)) {
                return is(Status.FALSE);
            }
            String part = violation.claim().equals(name) ? "" : "\"" + violation.claim() + "\" is ";
            return new ClaimEvaluation(
                    name,
                    kind,
                    Status.FALSE,
                    violation.witnesses().stream().distinct().toList(),
                    ValueFormatter.printable(part + violation.falsePart()),
                    where);
        }
    }
}
