package dev.earshot.verifier.infer.search;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Vocabulary.FoundNames;
import dev.earshot.verifier.prove.obligation.ComposedObligation;
import dev.earshot.verifier.prove.obligation.ComposedObligations;
import dev.earshot.verifier.prove.obligation.Obligations;
import dev.earshot.verifier.prove.obligation.Premises;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The goals of a system: the author's obligations, and that a lemma is established. Each is made by the rules of a
 * verification, so that the verification has the same sequents with more hypotheses.
 */
final class InductionGoals {
    /** An obligation of the author's; each of the ways is enough. */
    record TargetObligation(ProofObligation obligation, List<ProofGraphNode> ways) {}

    final RoundSystem system;
    final ProgramPoints points;
    final List<TargetObligation> wanted = new ArrayList<>();

    final InvariantSearch.Pass pass;
    private final ComposedObligations composer;
    /** The definition of the initial state, and what is given of it. */
    private final List<Labelled> background = new ArrayList<>();

    private final List<Labelled> constants;
    /** By round, the obligation that it keeps a placeholder. */
    private final List<ProofObligation> keeping = new ArrayList<>();

    private final List<Term> placeholders = new ArrayList<>();
    private final Map<Term, String> labels = new HashMap<>();

    private int compositions;

    InductionGoals(RoundSystem system, InvariantSearch.Pass pass) {
        this.pass = pass;
        this.system = system;
        this.points = new ProgramPoints(system);
        this.composer = new ComposedObligations(system);
        Premises premises = new Premises(system);
        background.add(premises.initialState());
        background.addAll(premises.given());
        constants = premises.constants();
        collectObligations();
    }

    /** A placeholder among the invariants shows which obligations may assume them. */
    private void collectObligations() {
        List<GuidedClaim.At> readings = new ArrayList<>();
        for (int round = 0; round < rounds(); round++) {
            placeholders.add(Terms.apply(Function.of("lemmas at " + round, List.of(), Sort.BOOL, Role.NAME)));
            readings.add(new GuidedClaim.At(round, placeholders.get(round), List.of()));
        }
        String name = FoundNames.unused("lemmas", FoundNames.taken(system));
        GuidedClaim placeholder =
                new GuidedClaim(GuidedClaim.Kind.INVARIANT, name, SpecStatementWriter.PLACE, readings);
        for (ProofObligation each : Obligations.of(system.withFound(List.of(placeholder)))) {
            if (each.alternatives().stream()
                    .noneMatch(way -> way.hypotheses().stream().anyMatch(this::isPlaceholder))) {
                continue;
            }
            ProofObligation plain = Obligations.rewritten(each, this::withoutPlaceholders);
            if (each.claim().equals(name)) {
                keeping.add(plain);
            } else {
                wanted.add(new TargetObligation(
                        plain,
                        plain.alternatives().stream()
                                .map(way -> new ProofGraphNode(
                                        single(plain, way, point(plain)), Optional.of(plain), Optional.empty()))
                                .toList()));
            }
        }
    }

    private boolean isPlaceholder(Labelled hypothesis) {
        return placeholders.contains(hypothesis.formula());
    }

    private Sequent withoutPlaceholders(Sequent sequent) {
        return new Sequent(
                sequent.name(),
                sequent.hypotheses().stream().filter(it -> !isPlaceholder(it)).toList(),
                sequent.goal());
    }

    int rounds() {
        return system.rounds().size();
    }

    /** The obligations of the good rounds that were collected so far. */
    private List<TargetObligation> links(String termination) {
        return wanted.stream()
                .filter(it -> it.obligation().kind() == ProofObligation.Kind.LINK
                        && it.obligation().claim().equals(termination))
                .toList();
    }

    private int point(ProofObligation next) {
        boolean isOfGoodRound =
                next.kind() == ProofObligation.Kind.LINK || next.kind() == ProofObligation.Kind.POSSIBLE;
        return isOfGoodRound && points.hasGaps(next.claim())
                ? points.before(next.claim(), links(next.claim()).size())
                : next.round();
    }

    private GoalForm single(ProofObligation obligation, Sequent way, int point) {
        int round = obligation.round();
        return new GoalForm(
                point, round, 0, way, premises(way, obligation.ranges()), term -> system.after(round, term));
    }

    private GoalForm composed(ComposedObligation whole) {
        int first = whole.phase().round(0).index();
        return new GoalForm(
                first,
                first,
                whole.step(),
                whole.sequent(),
                premises(whole.sequent(), whole.composed().ranges()),
                term -> whole.phase()
                        .at(whole.step(), system.after(whole.single().round(), term)));
    }

    private List<Term> premises(Sequent sequent, List<Labelled> ranges) {
        return Stream.concat(background.stream(), sequent.hypotheses().stream())
                .filter(it -> !ranges.contains(it))
                .map(Labelled::formula)
                .toList();
    }

    /** Lets the goal assume the earlier rounds of its phase, if it has any and the pass is by phases. */
    ProofGraphNode compose(ProofGraphNode goal) {
        if (pass == InvariantSearch.Pass.BY_PHASES) {
            goal.obligation.flatMap(composer::of).map(this::composed).ifPresent(goal::restate);
            compositions += goal.form.isComposed() ? 1 : 0;
        }
        return goal;
    }

    /** How many goals were composed so far. */
    int compositions() {
        return compositions;
    }

    /** That each way to its point establishes the lemma. */
    List<ProofGraphNode> of(CandidateLemma.AtPoint lemma) {
        return single(lemma).stream().map(this::compose).toList();
    }

    /** The same goals, each about its round alone. */
    List<ProofGraphNode> single(CandidateLemma.AtPoint lemma) {
        if (points.isGap(lemma.point())) {
            ProgramPoints.Gap gap = points.gap(lemma.point());
            TargetObligation link = links(gap.termination()).get(gap.link());
            return List.of(establishing(
                    lemma, link.obligation(), link.ways().get(0).single.point()));
        }
        return IntStream.range(GoalForm.START, rounds())
                .filter(round -> system.places().place(round + 1) == lemma.point())
                .mapToObj(round ->
                        round == GoalForm.START ? initially(lemma) : establishing(lemma, keeping.get(round), round))
                .toList();
    }

    private ProofGraphNode establishing(CandidateLemma.AtPoint lemma, ProofObligation like, int point) {
        Term goal = system.after(like.round(), lemma.term());
        ProofObligation own = Obligations.rewritten(like, sequent -> sequent.withGoal("lemma", goal));
        return new ProofGraphNode(single(own, own.alternatives().get(0), point), Optional.of(own), Optional.of(lemma));
    }

    private ProofGraphNode initially(CandidateLemma.AtPoint lemma) {
        Sequent sequent = new Sequent(
                "inference",
                Stream.concat(constants.stream(), background.stream()).toList(),
                new Labelled("lemma", system.initially(lemma.term())));
        GoalForm form = new GoalForm(
                GoalForm.START, GoalForm.START, 0, sequent, premises(sequent, List.of()), system::initially);
        return new ProofGraphNode(form, Optional.empty(), Optional.of(lemma));
    }

    /** Formulas with all the sorts and large numbers that the goals speak of, except those about overflow. */
    Set<Term> vocabulary() {
        Set<Term> formulas = new LinkedHashSet<>();
        keeping.forEach(it -> formulas.addAll(premises(it.alternatives().get(0), it.ranges())));
        wanted.stream()
                .filter(it -> it.obligation().kind() != ProofObligation.Kind.IN_RANGE)
                .flatMap(it -> it.ways().stream())
                .forEach(way -> {
                    formulas.addAll(way.single.premises());
                    formulas.add(way.single.goal());
                });
        return formulas;
    }

    /** Whether a process may stand for a block of any size: there are no parameters, and no process has a place. */
    boolean treatsProcessesAlike() {
        return system.parameters().isEmpty()
                && Rewriting.functions(Terms.and(List.copyOf(vocabulary()))).stream()
                        .noneMatch(it -> it.role() == Role.RING || it.equals(Function.NUMBER));
    }

    /** The sequent that the goal follows from the lemmas. */
    Sequent sequent(ProofGraphNode goal, List<CandidateLemma.AtPoint> lemmas) {
        Sequent own = goal.form.sequent();
        List<Labelled> given = new ArrayList<>(own.hypotheses());
        lemmas.forEach(each -> given.add(new Labelled(label(each), each.term())));
        if (Stream.concat(given.stream(), Stream.of(own.goal()))
                .anyMatch(it -> Rewriting.speaksOfStart(it.formula()))) {
            background.stream().filter(it -> !given.contains(it)).forEach(given::add);
        }
        return new Sequent(own.name(), given, own.goal());
    }

    /** A lemma has the same label in all sequents, since one proof may serve several. */
    String label(CandidateLemma.AtPoint lemma) {
        return labels.computeIfAbsent(lemma.term(), any -> "inferred lemma " + labels.size());
    }
}
