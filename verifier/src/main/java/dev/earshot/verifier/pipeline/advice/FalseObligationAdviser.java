package dev.earshot.verifier.pipeline.advice;

import static dev.earshot.verifier.pipeline.advice.AdviceFormatting.quoted;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.lockstep.Violation;
import dev.earshot.verifier.infer.auxiliary.OverflowExplainer;
import dev.earshot.verifier.infer.search.InvariantSuggestions;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.transition.GoodRoundChain;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.Vocabulary;
import dev.earshot.verifier.pipeline.advice.ClaimAdvice.SuggestedStep;
import dev.earshot.verifier.pipeline.search.NextStatement;
import dev.earshot.verifier.prove.obligation.ComposedObligation;
import dev.earshot.verifier.prove.obligation.Premises;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.verdict.Diagnosis.Cause;
import dev.earshot.verifier.verdict.Example;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Advises on obligations that have a counterexample, though no run was found that breaks their claim. */
final class FalseObligationAdviser {
    private static final String NOT_EXECUTED = "a counterexample of the solver, which no execution confirms";

    private final Protocol<?> protocol;
    private final AdviceChecker trials;
    private final Set<String> invalid;
    private final Supplier<InvariantSuggestions.ProvedSuggestions> inference;

    private @Nullable List<String> inferred;
    /** The claim whose advice shows what was inferred. */
    private String pastedAt = "";

    /** @param inference gives invariants with which some of the invalid obligations are proved, or none */
    FalseObligationAdviser(
            Protocol<?> protocol,
            AdviceChecker trials,
            Set<String> invalid,
            Supplier<InvariantSuggestions.ProvedSuggestions> inference) {
        this.invalid = invalid;
        this.protocol = protocol;
        this.trials = trials;
        this.inference = inference;
    }

    /** @param step the counterexample as the real code executed it, if it did */
    ClaimAdvice of(OpenObligation open, Structure counterexample, Optional<Trace> step) {
        SolverModelView model = new SolverModelView(open.system(), counterexample);
        List<Labelled> leftOut = leftOut(open);
        if (leftOut.stream().allMatch(premise -> model.holds(premise.formula(), Map.of()))) {
            return fromAll(open, model, step);
        }
        return trials.counterexample(open.assuming(leftOut))
                .map(whole -> fromAll(open, new SolverModelView(open.system(), whole), Optional.empty())
                        .because(ProofAdviser.RESTRICTED + ", nor from all invariants and lemmas"))
                .orElseGet(() -> tooFew(open, model, leftOut));
    }

    /** The premises that the author's {@code using} removes. */
    static List<Labelled> leftOut(OpenObligation open) {
        Optional<GuidedClaim> claim =
                open.claim().filter(it -> it.guidance().using().isPresent());
        if (claim.isEmpty() || open.isInitial()) {
            return List.of();
        }
        List<Labelled> all = open.composed().isPresent() ? ofPhase(open) : ofRound(open, claim.get());
        all.removeAll(open.sequent().hypotheses());
        all.removeIf(
                premise -> open.system().presence().stream().anyMatch(found -> OpenObligation.isOf(premise, found)));
        return all;
    }

    /** The stated claims that the composed obligation would have without {@code using}. */
    private static List<Labelled> ofPhase(OpenObligation open) {
        ComposedObligation composed = open.composed().orElseThrow();
        List<Labelled> all = new ArrayList<>(composed.phase().premises(open.step()));
        ofRound(open, open.claim().orElseThrow())
                .forEach(each -> all.add(composed.phase().at(open.step(), each)));
        all.removeIf(premise -> open.system().claims().stream().noneMatch(it -> OpenObligation.isOf(premise, it)));
        return all;
    }

    private static List<Labelled> ofRound(OpenObligation open, GuidedClaim claim) {
        List<Labelled> all = new ArrayList<>(open.obligation().consistent());
        if (open.isAcrossRound()) {
            all.addAll(new Premises(open.system())
                    .lemmasFor(claim, open.obligation().round()));
        }
        return all;
    }

    /** Drops one left-out claim after the other, as long as small groups have no counterexample. */
    private ClaimAdvice tooFew(OpenObligation open, SolverModelView model, List<Labelled> leftOut) {
        List<Labelled> needed = leftOut;
        List<String> names = new ArrayList<>();
        for (GuidedClaim claim : open.system().claims()) {
            List<Labelled> fewer = needed.stream()
                    .filter(premise -> !OpenObligation.isOf(premise, claim))
                    .toList();
            if (fewer.size() < needed.size()) {
                if (trials.holds(open.assuming(fewer))) {
                    needed = fewer;
                } else {
                    names.add(claim.name());
                }
            }
        }
        Sequent mended = open.assuming(needed);
        boolean isProved = trials.proves(mended);
        // where small groups are too hard to search, nothing says that all premises would do
        boolean isUntested = !isProved && needed.equals(leftOut) && !trials.holds(mended);
        String result = isProved ? "then this obligation is proved" : "then no counterexample is found in small groups";
        Example example = open.example(
                model.structure(),
                Example.Source.MODEL,
                "a counterexample of the solver that satisfies only what using(…) names");
        return new SuggestedStep(
                        "the proof needs more than using(…) allows it",
                        isUntested
                                ? "remove " + open.proof()
                                        + ".using(…), to get a proof or a counterexample from all invariants and lemmas"
                                : "add " + AdviceFormatting.arguments(names) + " to " + open.proof() + ".using(…); "
                                        + result)
                .of(Cause.CLAIM, Optional.of(example))
                .because(ProofAdviser.RESTRICTED);
    }

    private ClaimAdvice fromAll(OpenObligation open, SolverModelView model, Optional<Trace> step) {
        Optional<Example> example = step.isPresent()
                ? Optional.empty()
                : Optional.of(open.view(model.structure(), 0)
                        .example(
                                Example.Source.MODEL,
                                NOT_EXECUTED,
                                open.round(0).index()));
        if (open.kind() == ProofObligation.Kind.IN_RANGE) {
            return overflow(open).of(Cause.CLAIM, example);
        }
        if (open.isInitial()) {
            return new SuggestedStep(
                            "it is false for these inputs or parameters",
                            "exclude them with spec.given or spec.constrain, unless init should handle them")
                    .of(Cause.CLAIM, example);
        }
        if (open.kind() == ProofObligation.Kind.ENFORCED) {
            return new SuggestedStep(
                            "these heard-of sets satisfy what is enforced, and not the assumption",
                            "make the condition of spec.enforce false for them")
                    .of(Cause.CLAIM, example);
        }
        Optional<TieBreakDetector.Tie> tie = TieBreakDetector.deciding(open, model.structure(), trials);
        // what was inferred for an earlier claim closes this one too, so there is nothing else to do
        SuggestedStep next = (inferred == null ? Optional.<SuggestedStep>empty() : inferred(open))
                .or(() -> new RestatementAdviser(open, model, trials).step())
                .or(() -> inferred(open))
                .or(() -> tie.map(it -> untied(open, it, step.isPresent())))
                .orElseGet(() -> excluded(open, step));
        return next.of(
                Cause.CLAIM,
                example,
                tie.map(TieBreakDetector.Tie::text).stream().toList());
    }

    /** The advice on an integer that may leave its type. */
    static SuggestedStep overflow(OpenObligation open) {
        OverflowExplainer.Explanation explanation = OverflowExplainer.explained(open.system(), open.obligation());
        return new SuggestedStep(
                "no run was seen to overflow, but no bound was proved: " + explanation.cause(),
                explanation.cure() + "; if it is bounded already, state the bound as an invariant");
    }

    private Optional<SuggestedStep> inferred(OpenObligation open) {
        String name = open.obligation().name();
        if (!invalid.contains(name) || !inference.get().closed().contains(name)) {
            return Optional.empty();
        }
        if (inferred == null) {
            inferred = inference.get().statements();
            pastedAt = open.obligation().claim();
        }
        String evidence = "it does not follow from the stated invariants, but from those that inference found";
        String then = "with " + (inferred.size() == 1 ? "it" : "them") + " this obligation is proved";
        return Optional.of(
                pastedAt.equals(open.obligation().claim())
                        ? new SuggestedStep(evidence, "paste this into specify; " + then, inferred)
                        : new SuggestedStep(evidence, "paste what is shown for " + quoted(pastedAt) + "; " + then));
    }

    /** @param isExecuted whether the choice that the code makes breaks the claim too */
    private static SuggestedStep untied(OpenObligation open, TieBreakDetector.Tie tie, boolean isExecuted) {
        String evidence = "a proof must allow either message, and without such ties this group has no counterexample";
        String choose = tie.isOfMaximum()
                ? "break the tie with maxBy(key, second)"
                : "choose with min, max or maxBy instead of any";
        return new SuggestedStep(
                evidence,
                isExecuted
                        ? "state an invariant" + after(open) + " by which such messages are equal; if they can differ, "
                                + choose
                        : choose + ", unless an invariant can say that such messages are equal");
    }

    private static String after(OpenObligation open) {
        return NextStatement.before(open.system(), open.round(0).index());
    }

    /** Says what has to be stated, and of which fields. */
    private SuggestedStep excluded(OpenObligation open, Optional<Trace> step) {
        String watched = open.kind() == ProofObligation.Kind.DEFINED ? Violation.DEFINEDNESS : open.name();
        List<String> fields = step.map(trace -> new RelevantFieldFinder(protocol, trace, watched).fields())
                .orElse(List.of());
        String next = NextStatement.excluding(
                open.obligation(), open.step(), after(open), step.isPresent() ? "the first state" : "this state");
        if (!fields.isEmpty()) {
            List<String> silent =
                    fields.stream().filter(field -> !isMentioned(open, field)).toList();
            next += ": the violation depends on " + AdviceFormatting.joined(fields)
                    + (silent.isEmpty()
                            ? ""
                            : ", and no premise about that state mentions " + AdviceFormatting.joined(silent));
        }
        if (open.kind() == ProofObligation.Kind.DEFINED
                && step.flatMap(Trace::violation).map(Violation::where).isPresent()) {
            // only a command ends at a run in which a claim throws, so the state may even be initial
            return new SuggestedStep(
                    "it throws in a state that the invariants allow",
                    "guard the operation in the claim; or, if no run starts in or reaches such a state, " + next);
        }
        return new SuggestedStep(
                "it does not follow from the invariants"
                        + (open.kind() == ProofObligation.Kind.LINK
                                ? " and the conditions of "
                                        + (open.step() > 0 ? "these good rounds" : "this good round")
                                : ", though the runs that were searched do not break it"),
                next);
    }

    /** Whether an invariant, or a claim of the termination, speaks of the field in the first state. */
    private static boolean isMentioned(OpenObligation open, String field) {
        List<GuidedClaim> stated = new ArrayList<>(open.system().claims());
        open.termination().flatMap(GoodRoundChain::start).ifPresent(stated::add);
        open.termination().ifPresent(chain -> chain.links().forEach(link -> stated.add(link.reached())));
        Set<Function> mentioned = new HashSet<>();
        open.sequent().hypotheses().stream()
                .filter(premise ->
                        stated.stream().anyMatch(claim -> claim.name().equals(premise.label())))
                .forEach(premise -> mentioned.addAll(Rewriting.functions(premise.formula())));
        return field.equals(RelevantFieldFinder.ALIVE)
                ? mentioned.contains(Vocabulary.ALIVE)
                : open.system().variables().stream()
                        .filter(variable -> variable.name().equals(field))
                        .flatMap(variable -> variable.functions().stream())
                        .anyMatch(mentioned::contains);
    }
}
