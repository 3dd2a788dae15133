package dev.earshot.verifier.inference.search;

import dev.earshot.verifier.blocks.BlockStepSearch;
import dev.earshot.verifier.formula.Function;
import dev.earshot.verifier.formula.Literal;
import dev.earshot.verifier.formula.Rewriting;
import dev.earshot.verifier.formula.Role;
import dev.earshot.verifier.formula.Sequent;
import dev.earshot.verifier.formula.Sequent.Labelled;
import dev.earshot.verifier.formula.Sort;
import dev.earshot.verifier.formula.Term;
import dev.earshot.verifier.formula.Terms;
import dev.earshot.verifier.formula.structure.Structure;
import dev.earshot.verifier.formula.structure.Value;
import dev.earshot.verifier.inference.clauses.InputCarryingFields;
import dev.earshot.verifier.inference.clauses.LiteralValuation;
import dev.earshot.verifier.obligation.Obligation;
import dev.earshot.verifier.obligation.Obligations;
import dev.earshot.verifier.obligation.Premises;
import dev.earshot.verifier.obligation.ProofObligation;
import dev.earshot.verifier.session.Session;
import dev.earshot.verifier.smt.IncrementalModelFinder;
import dev.earshot.verifier.smt.Outcome;
import dev.earshot.verifier.smt.ProofSearch;
import dev.earshot.verifier.smt.Prover;
import dev.earshot.verifier.transition.GuidedClaim;
import dev.earshot.verifier.transition.Layout;
import dev.earshot.verifier.transition.RoundRelation;
import dev.earshot.verifier.transition.RoundSystem;
import dev.earshot.verifier.transition.StatedClaim;
import dev.earshot.verifier.transition.Tense;
import dev.earshot.verifier.transition.Vocabulary;
import dev.earshot.verifier.transition.Vocabulary.FoundNames;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The goals of a system, and whether they follow from lemmas: in small groups, and for every n. */
final class InductionChecker implements AutoCloseable {
    /** An obligation of the author's; each of the ways is enough. */
    record TargetObligation(ProofObligation obligation, List<ProofGraphNode> ways) {}

    /** A state that satisfies the lemmas and violates a goal; else those lemmas that were needed, or all if the solver gave up. */
    record Answer(
            Optional<Supplier<Structure>> counterexample, List<CandidateLemma.AtPoint> needed, boolean isGivenUp) {}

    final RoundSystem system;
    final ProgramPoints points;
    final List<TargetObligation> wanted = new ArrayList<>();

    private final Prover prover;
    private final InferenceBudget budget;
    private final InputCarryingFields carried;
    private final List<Integer> groups;
    private final int least;
    /** The definition of the initial state, and what is given of it. */
    private final List<Labelled> background = new ArrayList<>();

    private final List<Labelled> constants;
    private final List<List<Labelled>> steps = new ArrayList<>();
    /** The ranges of integers; their constants would blind the search in small groups. */
    private final Set<Labelled> ranges = new HashSet<>();

    private final Set<Term> vocabulary = new LinkedHashSet<>();
    private final Map<List<Integer>, IncrementalModelFinder> solvers = new HashMap<>();
    private final Map<Integer, Term> fewValues = new HashMap<>();
    /** By round, the smallest group in which the solver gave up. */
    private final Map<Integer, Integer> tooLarge = new HashMap<>();
    /** By goal and group, the searches that found nothing. */
    private final Map<List<Object>, List<IncrementalModelFinder.Answer>> fruitless = new HashMap<>();

    /** @param groups in which counterexamples are searched */
    InductionChecker(
            Session session, Prover prover, List<Integer> groups, InputCarryingFields carried, InferenceBudget budget) {
        this.carried = carried;
        this.system = session.model().unguided();
        this.points = new ProgramPoints(system);
        this.least = session.groups().least();
        this.prover = prover;
        this.groups = groups;
        this.budget = budget;
        Premises premises = new Premises(system);
        background.add(premises.initialState());
        background.addAll(premises.given());
        constants = premises.constants();
        system.rounds().forEach(round -> steps.add(premises.stepping(round.index())));
        Stream.concat(background.stream(), steps.stream().flatMap(List::stream))
                .forEach(it -> vocabulary.add(it.formula()));
        collectObligations();
    }

    /** A placeholder among the invariants shows which obligations may assume them, and at which round. */
    private void collectObligations() {
        List<Term> markers = new ArrayList<>();
        List<StatedClaim.At> readings = new ArrayList<>();
        for (int round = 0; round < steps.size(); round++) {
            markers.add(Terms.apply(Function.of("lemmas at " + round, List.of(), Sort.BOOL, Role.NAME)));
            readings.add(new StatedClaim.At(round, markers.get(round), List.of()));
        }
        String name = FoundNames.unused("lemmas", FoundNames.taken(system));
        for (ProofObligation obligation : Obligations.of(system.withFound(
                List.of(new GuidedClaim(StatedClaim.Kind.INVARIANT, name, SpecStatementWriter.PLACE, readings))))) {
            ranges.addAll(obligation.ranges());
            List<ProofGraphNode> ways = new ArrayList<>();
            for (Sequent way : obligation.alternatives()) {
                List<Labelled> given = way.hypotheses().stream()
                        .filter(it -> !markers.contains(it.formula()))
                        .toList();
                way.hypotheses().stream()
                        .map(it -> markers.indexOf(it.formula()))
                        .filter(round -> round >= 0)
                        .findFirst()
                        .ifPresent(round -> ways.add(new ProofGraphNode(
                                point(obligation, round),
                                round,
                                new Sequent(way.name(), given, way.goal()),
                                Optional.empty(),
                                groups)));
            }
            if (!ways.isEmpty() && obligation.claim().equals(name)) {
                steps.set(obligation.round(), ways.get(0).sequent.hypotheses());
                vocabulary.addAll(premises(ways.get(0)));
            } else if (!ways.isEmpty()) {
                wanted.add(new TargetObligation(obligation, ways));
                if (obligation.kind() != Obligation.Kind.IN_RANGE) {
                    ways.forEach(way -> vocabulary.addAll(premises(way)));
                    ways.forEach(way -> vocabulary.add(way.sequent.goal().formula()));
                }
            }
        }
    }

    /** The place that follows this one, or the start. */
    int next(int round) {
        return system.places().place(round + 1);
    }

    int rounds() {
        return steps.size();
    }

    /** The goals of the good rounds that were collected so far. */
    private List<ProofGraphNode> links(String termination) {
        return wanted.stream()
                .filter(it -> it.obligation().kind() == Obligation.Kind.LINK
                        && it.obligation().claim().equals(termination))
                .map(it -> it.ways().get(0))
                .toList();
    }

    private int point(ProofObligation next, int round) {
        boolean isOfGoodRound = next.kind() == Obligation.Kind.LINK || next.kind() == Obligation.Kind.POSSIBLE;
        return isOfGoodRound && points.hasGaps(next.claim())
                ? points.before(next.claim(), links(next.claim()).size())
                : round;
    }

    /** That each way to the point establishes the formula. */
    List<ProofGraphNode> establishing(int point, Term formula, Optional<CandidateLemma.AtPoint> lemma) {
        if (points.isGap(point)) {
            ProgramPoints.Gap gap = points.gap(point);
            ProofGraphNode link = links(gap.termination()).get(gap.link());
            return List.of(new ProofGraphNode(
                    link.point, link.round, link.sequent.withGoal("lemma", after(link.round, formula)), lemma, groups));
        }
        return IntStream.range(ProofGraphNode.START, rounds())
                .filter(round -> next(round) == point)
                .mapToObj(round -> ending(round, formula, lemma))
                .toList();
    }

    List<ProofGraphNode> goalsOf(CandidateLemma.AtPoint lemma) {
        return establishing(lemma.point(), lemma.term(), Optional.of(lemma));
    }

    Term after(int round, Term formula) {
        return round == ProofGraphNode.START ? system.initially(formula) : system.after(round, formula);
    }

    /** That the formula holds at the end of the round. */
    private ProofGraphNode ending(int round, Term formula, Optional<CandidateLemma.AtPoint> lemma) {
        return new ProofGraphNode(
                round,
                round,
                new Sequent(
                        "inference",
                        round == ProofGraphNode.START ? constants : steps.get(round),
                        new Labelled("lemma", after(round, formula))),
                lemma,
                groups);
    }

    /** The symbols on which the goal depends through its round. */
    Set<Function> cone(ProofGraphNode goal) {
        Set<Function> cone =
                new HashSet<>(Rewriting.functions(goal.sequent.goal().formula()));
        Consumer<Term> add = term -> cone.addAll(Rewriting.functions(term));
        Set<String> general = new HashSet<>();
        Stream.concat(background.stream(), steps.get(goal.round).stream()).forEach(it -> general.add(it.label()));
        system.stated().forEach(name -> general.add(name + ", after"));
        goal.sequent.hypotheses().stream()
                .filter(it -> !general.contains(it.label()) && !ranges.contains(it))
                .map(Labelled::formula)
                .forEach(add);
        RoundRelation round = system.rounds().get(goal.round);
        round.updates().stream()
                .filter(it -> cone.contains(Tense.AFTER.of(it.function())))
                .map(Layout.Update::value)
                .forEach(add);
        for (int known = 0; known < cone.size(); ) {
            known = cone.size();
            round.operators().stream()
                    .filter(it -> cone.contains(it.function()))
                    .flatMap(it -> Stream.of(it.member(), it.key(), it.rank()))
                    .forEach(add);
        }
        if (round.arrival().isPresent()) {
            add.accept(round.sends());
            round.message().map(term -> {
                add.accept(term);
                return term;
            });
        }
        return cone;
    }

    private List<Term> premises(ProofGraphNode goal) {
        List<Term> formulas = new ArrayList<>();
        Stream.concat(background.stream(), goal.sequent.hypotheses().stream())
                .filter(it -> !ranges.contains(it))
                .forEach(it -> formulas.add(it.formula()));

        return formulas;
    }

    /** Searches the groups of the goal. A search that the solver gives up counts as a success: a proof comes later. */
    Answer check(ProofGraphNode goal, List<CandidateLemma.AtPoint> assumed) {
        return check(goal, assumed, goal.groups);
    }

    /** A counterexample to a goal with many conjuncts. If the solver gives up, that says nothing of single goals. */
    Optional<Structure> anyStep(ProofGraphNode goal, List<CandidateLemma.AtPoint> assumed) {
        return search(goal, assumed, groups.get(0)).structure().map(it -> total(it.get()));
    }

    private Answer check(ProofGraphNode goal, List<CandidateLemma.AtPoint> assumed, Collection<Integer> among) {
        Set<Term> needed = new HashSet<>();
        boolean isGivenUp = false;
        for (int n : among) {
            IncrementalModelFinder.Answer answer = search(goal, assumed, n);
            if (answer.structure().isPresent()) {
                return new Answer(
                        Optional.of(() -> total(answer.structure().get().get())), List.of(), false);
            }
            needed.addAll(answer.conflict());
            if (answer.isGivenUp()) {
                isGivenUp = true;
                tooLarge.merge(goal.round, n, Math::min);
            }
        }
        return new Answer(
                Optional.empty(),
                assumed.stream().filter(it -> needed.contains(it.term())).toList(),
                isGivenUp);
    }

    private IncrementalModelFinder.Answer search(ProofGraphNode goal, List<CandidateLemma.AtPoint> assumed, int n) {
        Set<Term> formulas = new LinkedHashSet<>(premises(goal));
        assumed.forEach(each -> formulas.add(each.term()));
        if (groups.contains(n) && goal.round != ProofGraphNode.START) {
            formulas.add(fewValues.computeIfAbsent(
                    goal.round,
                    round -> carried.few(
                            Rewriting.functions(Terms.and(premises(ending(round, Literal.TRUE, Optional.empty())))),
                            background.size() > 1 ? 2 : 1)));
        }
        Term claim = goal.sequent.goal().formula();
        List<IncrementalModelFinder.Answer> earlier =
                fruitless.computeIfAbsent(List.of(claim, n), any -> new ArrayList<>());
        for (IncrementalModelFinder.Answer each : earlier) {
            if (formulas.containsAll(each.conflict())) {
                budget.spend(InferenceBudget.STATE);
                return each;
            }
        }
        IncrementalModelFinder.Answer answer = solvers.computeIfAbsent(List.of(goal.round, n), any -> solver(n))
                .refute(List.copyOf(formulas), claim);
        budget.spend(InferenceBudget.QUESTION + answer.effort());
        if (answer.structure().isEmpty()) {
            earlier.add(answer);
        }
        return answer;
    }

    /** Whether the solver has given up on a goal of the same round, in the same group. */
    boolean isHard(ProofGraphNode goal) {
        return goal.groups.contains(tooLarge.get(goal.round));
    }

    /** Whether another small group has a counterexample to the goal with its support; it is searched from now on. */
    boolean failsInAnotherGroup(ProofGraphNode goal) {
        return failsIn(
                goal,
                Stream.concat(groups.stream(), IntStream.rangeClosed(least, 2).boxed())
                        .filter(n -> !tooLarge.containsValue(n)));
    }

    /** As {@link #failsInAnotherGroup}, for the next larger group, which takes much longer. */
    boolean failsInLargerGroup(ProofGraphNode goal) {
        return failsIn(goal, Stream.of(4, Math.min(LiteralValuation.LARGEST_GROUP, Collections.max(groups) + 1)));
    }

    /** Whether the goal with its support has a counterexample among blocks, so that no attempt can prove it. */
    boolean failsAmongBlocks(ProofGraphNode goal) {
        if (goal.round == ProofGraphNode.START) {
            return false;
        }
        BlockStepSearch.Result search = BlockStepSearch.refute(
                prover, system, goal.round, sequent(goal, goal.support), InferenceBudget.AMONG_BLOCKS);
        budget.spend(search.effort());
        return search.counterexample().isPresent();
    }

    private boolean failsIn(ProofGraphNode goal, Stream<Integer> sizes) {
        return sizes.filter(n -> !goal.groups.contains(n) && n <= tooLarge.getOrDefault(goal.round, n))
                .anyMatch(n ->
                        check(goal, goal.support, List.of(n)).counterexample().isPresent() && goal.groups.add(n));
    }

    private IncrementalModelFinder solver(int n) {
        List<Labelled> all = new ArrayList<>();
        vocabulary.forEach(formula -> all.add(new Labelled("formula " + all.size(), formula)));
        return IncrementalModelFinder.of(prover, n, new Sequent("inference", all, new Labelled("none", Literal.FALSE)));
    }

    /** Gives values to what the question did not speak of. */
    private Structure total(Structure partial) {
        budget.spend(InferenceBudget.QUESTION);
        List<Function> functions = new ArrayList<>(system.parameters());
        functions.addAll(List.of(
                Vocabulary.PHASE, Vocabulary.COORDINATOR, Vocabulary.ALIVE, Vocabulary.ALIVE_AFTER, Function.NUMBER));
        for (Tense tense : Tense.values()) {
            system.functions().forEach(function -> functions.add(tense.of(function)));
        }
        Structure.Builder builder = partial.toBuilder();
        functions.forEach(function -> builder.otherwise(function, Value.defaultOf(function.result())));
        return builder.build();
    }

    private Sequent sequent(ProofGraphNode goal, List<CandidateLemma.AtPoint> assumed) {
        List<Labelled> given = new ArrayList<>(goal.sequent.hypotheses());
        assumed.forEach(each -> given.add(new Labelled(label(assumed.indexOf(each)), each.term())));
        if (Stream.concat(given.stream(), Stream.of(goal.sequent.goal()))
                .anyMatch(it -> SpecStatementWriter.speaksOfStart(it.formula()))) {
            background.stream().filter(it -> !given.contains(it)).forEach(given::add);
        }
        return new Sequent(goal.sequent.name(), given, goal.sequent.goal());
    }

    /** Whether the prover's first attempts prove it for every n. */
    boolean isEvident(ProofGraphNode goal, List<CandidateLemma.AtPoint> assumed) {
        return glance(goal, assumed) instanceof Outcome.Proved;
    }

    private Outcome glance(ProofGraphNode goal, List<CandidateLemma.AtPoint> assumed) {
        Outcome outcome = prover.glance(sequent(goal, assumed));
        budget.spend(InferenceBudget.PROOF + outcome.effort());
        return outcome;
    }

    /** Tries a short proof for every n, and returns the support of the goal with those further lemmas that it needs. */
    Optional<List<CandidateLemma.AtPoint>> prove(ProofGraphNode goal, List<CandidateLemma.AtPoint> further) {
        return needed(goal.support, further, all -> briefly(goal, all));
    }

    /** Whether the prover's long attempts prove the goal from its support. */
    boolean isProvedAtLength(ProofGraphNode goal) {
        Outcome outcome = prover.prove(
                prover.searched(List.of(sequent(goal, goal.support)), least).get(0), Prover.Patience.LITTLE);
        budget.spend(InferenceBudget.PROOF + outcome.effort());
        return outcome instanceof Outcome.Proved;
    }

    /** Those of the lemmas from which the prover's first attempts prove the goal. */
    Optional<List<CandidateLemma.AtPoint>> proveAtOnce(ProofGraphNode goal, List<CandidateLemma.AtPoint> lemmas) {
        return needed(List.of(), lemmas, all -> glance(goal, all));
    }

    private Optional<List<CandidateLemma.AtPoint>> needed(
            List<CandidateLemma.AtPoint> fixed,
            List<CandidateLemma.AtPoint> further,
            java.util.function.Function<List<CandidateLemma.AtPoint>, Outcome> attempt) {
        List<CandidateLemma.AtPoint> all =
                Stream.concat(fixed.stream(), further.stream()).distinct().toList();
        if (!(attempt.apply(all) instanceof Outcome.Proved proof)) {
            return Optional.empty();
        }
        if (all.size() == fixed.size()) {
            return Optional.of(all);
        }
        Set<String> core = prover.core(proof.certificate());
        List<CandidateLemma.AtPoint> used = all.stream()
                .filter(it -> fixed.contains(it) || core.contains(label(all.indexOf(it))))
                .toList();
        // a hypothesis that defines a function is inlined, and so is in no core; a bound defines none
        boolean isEnough = all.stream().allMatch(it -> used.contains(it) || it.isBound())
                || attempt.apply(used) instanceof Outcome.Proved;
        return Optional.of(isEnough ? used : all);
    }

    private static String label(int index) {
        return "inferred lemma " + index;
    }

    private Outcome briefly(ProofGraphNode goal, List<CandidateLemma.AtPoint> assumed) {
        Outcome outcome = ProofSearch.Goal.briefly(prover, sequent(goal, assumed));
        budget.spend(3 * (InferenceBudget.PROOF + outcome.effort()));
        return outcome;
    }

    @Override
    public void close() {
        solvers.values().forEach(IncrementalModelFinder::close);
    }
}
