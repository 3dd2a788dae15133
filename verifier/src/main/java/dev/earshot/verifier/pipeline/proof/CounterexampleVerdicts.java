package dev.earshot.verifier.pipeline.proof;

import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.prove.obligation.ComposedObligation;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.prove.session.Memo;
import dev.earshot.verifier.prove.smt.ModelQuery;
import dev.earshot.verifier.prove.smt.Outcome;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.prove.smt.SearchResult;
import dev.earshot.verifier.prove.smt.numbers.LargeConstantSubstitutes;
import dev.earshot.verifier.refute.Counterexamples;
import dev.earshot.verifier.refute.Culprits;
import dev.earshot.verifier.refute.Execution;
import dev.earshot.verifier.refute.IntegerShrinker;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Turns the solver's counterexamples into verdicts, by executing them on the real code. */
final class CounterexampleVerdicts {
    /** Where the code can follow no counterexample of the smallest group, groups up to this size are searched for one. */
    private static final int LARGEST = 3;

    private final Prover prover;
    private final Function<ProofObligation, Optional<Counterexamples<?>>> executors;
    private final Culprits culprits;
    private final String className;

    /** The first counterexample is shown at once, and again in the report. */
    private final Memo<Counterexample, Shown> shown = new Memo<>(it -> judge(it.single(), it.composed(), it.refuted()));

    private record Counterexample(
            ProofObligation single, Optional<ComposedObligation> composed, Outcome.Refuted refuted) {}

    /**
     * A verdict, and the model that it shows.
     *
     * @param model that of a composed obligation is in the symbols of its phase
     */
    record Shown(Verdict verdict, Outcome.Refuted model) {}

    /** @param executors give none for an obligation whose goal was inferred, since no code can evaluate that */
    CounterexampleVerdicts(
            Prover prover,
            Function<ProofObligation, Optional<Counterexamples<?>>> executors,
            Culprits culprits,
            String className) {
        this.prover = prover;
        this.executors = executors;
        this.culprits = culprits;
        this.className = className;
    }

    /** @param composed the form of the obligation that the model refutes, unless that is the single round */
    Shown of(ProofObligation single, Optional<ComposedObligation> composed, Outcome.Refuted refuted) {
        return shown.of(new Counterexample(single, composed, refuted));
    }

    private Shown judge(ProofObligation single, Optional<ComposedObligation> composed, Outcome.Refuted refuted) {
        Optional<Counterexamples<?>> executor = executors.apply(single);
        if (executor.isEmpty()) {
            return new Shown(unknown("the solver has a counterexample to what was inferred"), refuted);
        }
        if (composed.isPresent()) {
            return ofPhase(executor.get(), composed.get(), refuted);
        }
        Verdict verdict = executed(
                model -> executor.get().execute(single, model),
                refuted.structure(),
                single.alternatives().get(0));
        return new Shown(verdict, refuted);
    }

    /** The model lacks the fields outside the goal's cone, so one is searched that has all and that the code can follow. */
    private Shown ofPhase(Counterexamples<?> executor, ComposedObligation composed, Outcome.Refuted refuted) {
        Sequent sequent = Counterexamples.executable(composed);
        SearchResult search = search(sequent, refuted.n());
        for (int n = refuted.n() + 1; n <= LARGEST && !(search instanceof SearchResult.Found); n++) {
            search = search(sequent, n);
        }
        if (!(search instanceof SearchResult.Found)) {
            // its execution tells why the code does not follow
            sequent = composed.complete();
            search = search(sequent, refuted.n());
        }
        if (search instanceof SearchResult.Found found) {
            return new Shown(
                    executed(model -> executor.execute(composed, model), found.structure(), sequent),
                    new Outcome.Refuted(found.structure().n(), found.structure(), refuted.effort()));
        }
        return new Shown(
                unknown("the solver has a counterexample for n=" + refuted.n()
                        + ", but found none with all fields that could be executed"),
                refuted);
    }

    /** Small integers come first, since a guard against an overflow makes the others costly. */
    private SearchResult search(Sequent sequent, int n) {
        boolean hasGuard = LargeConstantSubstitutes.withoutFarBounds(sequent).isPresent();
        ModelQuery small = prover.query("illustration").among(n).integers(ModelQuery.Integers.SMALL);
        return hasGuard && prover.search(sequent, small).last() instanceof SearchResult.Found found
                ? found
                : prover.refute(sequent, n);
    }

    private Verdict executed(Function<Structure, Execution> execute, Structure model, Sequent refuted) {
        Execution execution = execute.apply(model);
        if (execution instanceof Execution.Reproduced
                && execute.apply(IntegerShrinker.in(model, refuted)) instanceof Execution.Reproduced smaller) {
            execution = smaller;
        }
        if (execution instanceof Execution.Reproduced reproduced) {
            List<Verdict.FalsePart> parts = ObligationProver.parts(culprits, className, reproduced.trace());
            return reproduced.trace().schedule().start().isPresent()
                    ? new Verdict.NotInductive(reproduced.trace(), parts, "")
                    : new Verdict.Refuted(reproduced.trace(), parts);
        }
        return unknown(
                execution instanceof Execution.Undefined undefined
                        ? undefined.why()
                        : ((Execution.OnlyWithFreeChoice) execution).why());
    }

    private static Verdict unknown(String why) {
        return new Verdict.Unknown(why, Optional.empty(), "");
    }
}
