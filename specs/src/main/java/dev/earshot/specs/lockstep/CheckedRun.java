package dev.earshot.specs.lockstep;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.engine.output.ProtocolOutput;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A lock-step run that keeps its states, and throws an {@link AssertionError} with its table when a claim breaks. */
@NullMarked
final class CheckedRun<P extends RoundProcess<?, ?>> {
    private final Protocol<P> protocol;
    private final Schedule start;
    private final Lockstep<P> run;
    private final ClaimWatch<P> claims;
    private final GoodPhaseWatch<P> goodPhases;
    private final List<HeardOfSets> rounds = new ArrayList<>();
    private final List<List<List<Object>>> states = new ArrayList<>();
    private boolean hasThrown;

    CheckedRun(Protocol<P> protocol, Schedule start, Predicate<String> checked) {
        this.protocol = protocol;
        this.start = start;
        this.run = start.start(protocol);
        this.claims = new ClaimWatch<>(protocol, checked);
        this.goodPhases = new GoodPhaseWatch<>(protocol, checked);
        states.add(Trace.values(run));
    }

    Lockstep<P> lockstep() {
        return run;
    }

    void step(HeardOfSets heard) {
        if (hasThrown) {
            throw new IllegalStateException("the run cannot go on, since the code threw in round " + rounds.size());
        }
        // the test may have set fields
        states.set(rounds.size(), Trace.values(run));
        try {
            run.step(heard);
        } catch (StepException e) {
            hasThrown = true;
            rounds.add(heard);
            throw failure(Violation.undefined(e), e.getCause());
        }
        rounds.add(heard);
        states.add(Trace.values(run));
        check();
    }

    /** Checks the current state. */
    void check() {
        try {
            run.checkOutputs();
        } catch (StepException e) {
            throw failure(Violation.undefined(e), e.getCause());
        }
        run.refuseSharing();
        Optional<Violation> violation = claims.check(run, goodPhases);
        if (violation.isPresent()) {
            throw failure(violation.get(), null);
        }
    }

    String table() {
        return new Trace(start.withRounds(rounds), protocol.fields().names(), states, Optional.empty()).table();
    }

    private AssertionError failure(Violation violation, @Nullable Throwable cause) {
        String when = rounds.isEmpty() ? "at the start" : "in round " + rounds.size();
        String where = violation.place().isEmpty() ? "" : " (" + violation.place() + ")";
        String excuse = brokenAssumption()
                .map(it -> "  note: " + it + "; the claims do not apply to such a run\n")
                .orElse("");
        return new AssertionError(
                "\"" + violation.claim() + "\" breaks " + when + where + ": " + violation.falsePart() + "\n" + table()
                        + excuse,
                cause);
    }

    private Optional<String> brokenAssumption() {
        try {
            return ProtocolOutput.muted(() -> start.withRounds(rounds)
                    .brokenAssumption(protocol, protocol.spec().assumptions()));
        } catch (StepException e) {
            // the test has set fields, so the schedule gives another run
            return Optional.empty();
        }
    }
}
