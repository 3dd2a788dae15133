package dev.earshot.verifier.prove.obligation;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.CodePlace;
import dev.earshot.verifier.logic.transition.GoodRoundChain;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.GuidedClaim.Guidance;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Vocabulary;
import dev.earshot.verifier.logic.transition.Vocabulary.FoundNames;
import dev.earshot.verifier.logic.transition.WitnessInstantiation;
import dev.earshot.verifier.prove.obligation.ProofObligation.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The obligations of an algorithm. If all are valid, then in every run whose heard-of sets satisfy the assumptions
 * every invariant and property holds at the start of every round, every step claim across every round, and no operation
 * fails; and in every good phase the goal is reached.
 *
 * <p>The invariants are proved together, so that a claim is established only if the obligations of all invariants are
 * valid, its own are, and the assumptions are satisfiable. Lemmas count as invariants in this. There is no circle, since a
 * lemma is proved without the invariants at the end of its round, and without later lemmas.
 */
public final class Obligations {
    /** The name of the claim that no operation fails. */
    public static final String DEFINEDNESS = "every operation is defined";

    /** How the goal for an author's heard-of sets is labelled, before their place. */
    public static final String GIVEN_SETS = "the heard-of sets given at ";

    /** The smallest groups for which an assumption may be possible, tried in order. */
    static final int LARGEST_SMALLEST_GROUP = 4;

    private final RoundSystem system;
    private final Premises premises;
    private final IntegerRangePremises integers;
    private final DefinednessObligations operations;
    private final List<ProofObligation> obligations = new ArrayList<>();
    private final PartProofReuse reuse;
    private final Map<ProofObligation, String> settled = new LinkedHashMap<>();
    private final Set<String> names = new HashSet<>();

    private Obligations(RoundSystem system) {
        this.system = system;
        this.premises = new Premises(system);
        this.reuse = new PartProofReuse(system);
        this.integers = new IntegerRangePremises(system);
        this.operations = new DefinednessObligations(system, premises, integers, this::add);
    }

    /** All obligations that are to be proved, in the order in which reports show them. */
    public static List<ProofObligation> of(RoundSystem system) {
        return List.copyOf(all(system).obligations);
    }

    /** The other obligations of a sequence, each with the part whose proof shows that no run breaks it. */
    public static Map<ProofObligation, String> settled(RoundSystem system) {
        return system.settled().isEmpty() ? Map.of() : all(system).settled;
    }

    /** The name or the words of a {@linkplain #settled settled} obligation in a report. */
    public static String byProofOf(String part, String obligation) {
        return obligation + ", by the proof of " + part;
    }

    private static Obligations all(RoundSystem system) {
        Obligations made = new Obligations(system);
        made.given();
        made.assumptions();
        made.premises.lemmas().forEach(made::lemma);
        made.premises.invariants().forEach(made::invariant);
        made.operations.ofOthers();
        system.claims().forEach(made::claim);
        system.terminations().forEach(made::termination);
        return made;
    }

    /** The obligations that the operations of the code and of the claims do not fail. */
    public static List<ProofObligation> ofOperations(RoundSystem system) {
        Obligations made = new Obligations(system);
        made.operations.ofOthers();
        return List.copyOf(made.obligations);
    }

    /** The obligation with other sequents, and the same origin. */
    public static ProofObligation rewritten(ProofObligation it, UnaryOperator<Sequent> change) {
        return it.with(it.name(), it.alternatives().stream().map(change).toList(), it.ranges());
    }

    private int next(int round) {
        return system.places().place(round + 1);
    }

    private String roundName(int round) {
        return premises.relation(round).name();
    }

    /** As in {@code "agreement" after round Vote}. */
    private String words(String claim, String when, int round) {
        return quoted(claim) + " " + when + " round " + roundName(round);
    }

    private static String quoted(String name) {
        return '"' + name + '"';
    }

    private void add(
            Kind kind,
            String claim,
            String name,
            String words,
            CodePlace where,
            int round,
            List<Sequent> alternatives,
            List<Labelled> consistent) {
        add(integers.withRanges(new ProofObligation(
                        kind,
                        claim,
                        name,
                        where,
                        round,
                        alternatives,
                        consistent,
                        OperationOrigin.STATEMENT,
                        List.of()))
                .inWords(words));
    }

    private void add(ProofObligation it) {
        add(it, reuse.ofClaim(it));
    }

    private void add(ProofObligation it, Optional<String> part) {
        String unique = FoundNames.unused(it.name(), names);
        obligations.add(it.with(unique, it.alternatives(), it.ranges()));
        part.ifPresent(this::settleLast);
    }

    private void settleLast(String part) {
        settled.put(obligations.remove(obligations.size() - 1), part);
    }

    /**
     * An obligation as its author guides it. All premises must be consistent, whichever of them the proof uses;
     * lemmas are left out of that, since a false one would make every claim look vacuous.
     *
     * @param goal the claim's formula, with its witnesses
     */
    private ProofObligation guided(
            Kind kind, String claim, String name, GuidedClaim stated, int round, List<Labelled> given, Term goal) {
        List<Labelled> usable = new ArrayList<>(given);
        if (kind != Kind.FOLLOWS) {
            usable.addAll(premises.lemmasFor(stated, round));
        }
        usable.removeIf(premises.leftOutBy(stated, round));
        Sequent sequent = premises.sequent(name, usable, stated.name(), goal);
        List<Labelled> consistent = premises.sinceStart(given, goal);
        return integers.withRanges(new ProofObligation(
                kind,
                claim,
                name,
                stated.where(),
                round,
                List.of(sequent),
                consistent,
                OperationOrigin.STATEMENT,
                List.of()));
    }

    /**
     * The conditions on the initial state are satisfiable, so that claims are not vacuous, and their code does not
     * throw.
     */
    private void given() {
        List<Labelled> start = premises.constants();
        start.add(premises.initialState());
        for (GuidedClaim given : premises.stated()) {
            GuidedClaim.At at = given.at().get(0);
            operations.ofGiven(given, start);
            start.add(new Labelled(given.name(), at.formula()));
            String name = "possible initially: " + given.name();
            Sequent sequent = new Sequent(name, start, new Labelled(given.name(), Literal.TRUE));
            String words = "the possibility of " + quoted(given.name()) + " after init";
            add(Kind.INITIAL, given.name(), name, words, given.where(), 0, List.of(sequent), start);
        }
    }

    private void assumptions() {
        for (int round = 0; round < system.rounds().size(); round++) {
            int here = round;
            List<GuidedClaim> stated = system.assumptions().stream()
                    .filter(assumption -> assumption.at(here).isPresent())
                    .toList();
            if (!stated.isEmpty()) {
                String names = stated.stream().map(GuidedClaim::name).collect(Collectors.joining(", "));
                String name = "possible in " + roundName(round) + ": " + names;
                String all = stated.stream().map(GuidedClaim::name).collect(Collectors.joining("\" and \""));
                possible(stated.get(0).name(), name, words(all, "in", round), stated, round, premises.at(round));
            }
            for (GuidedClaim assumption : stated) {
                enforced(assumption, round);
            }
        }
    }

    private void enforced(GuidedClaim assumption, int round) {
        system.enforced().filter(it -> it.implies(assumption)).ifPresent(enforced -> {
            List<Labelled> given = premises.at(round);
            given.addAll(premises.unenforceable(round));
            given.add(new Labelled(enforced.name(), enforced.formula(round)));
            String claim = assumption.name();
            String name = "enforced in " + roundName(round) + ": " + enforced.name() + " implies " + claim;
            String words = words(claim, "in", round) + ", if it waits until " + quoted(enforced.name());
            Sequent sequent = premises.sequent(
                    name, given, claim, assumption.at(round).orElseThrow().formula());
            add(Kind.ENFORCED, claim, name, words, enforced.where(), round, List.of(sequent), sequent.hypotheses());
        });
    }

    /** Heard-of sets that may satisfy a condition: whether p hears of q, by name. */
    private static final Map<String, BinaryOperator<Term>> HEARD = new LinkedHashMap<>();

    static {
        HEARD.put("all hear of all", (p, q) -> Literal.TRUE);
        HEARD.put("all hear of all that are alive", (p, q) -> Terms.apply(Vocabulary.ALIVE, q));
        HEARD.put(
                "all hear of the coordinator",
                (p, q) -> Terms.eq(q, Terms.apply(Vocabulary.COORDINATOR, Vocabulary.phase())));
        HEARD.put("all hear of themselves", Terms::eq);
        HEARD.put("all hear of all others", (p, q) -> Terms.not(Terms.eq(p, q)));
        HEARD.put("nobody hears of anybody", (p, q) -> Literal.FALSE);
    }

    /**
     * The conditions on heard-of sets are satisfiable together. The witnesses tried are the author's, then simple sets.
     * They have no altered messages, and are tried for all n and for all large enough n.
     */
    private void possible(
            String claim, String name, String subject, List<GuidedClaim> stated, int round, List<Labelled> given) {
        Term condition = Terms.and(stated.stream()
                .flatMap(it -> it.at(round).stream())
                .map(GuidedClaim.At::formula)
                .toList());
        List<Sequent> alternatives = new ArrayList<>();
        Map<String, BinaryOperator<Term>> tried = new LinkedHashMap<>();
        for (GuidedClaim each : stated) {
            for (Guidance.Witness sets : each.guidance().heardOf(round)) {
                String label = GIVEN_SETS + sets.where();
                tried.put(tried.containsKey(label) ? label + " (" + tried.size() + ")" : label, sets::of);
            }
        }
        tried.putAll(HEARD);
        List<BinaryOperator<Term>> links = demandedLinks(condition);
        if (!links.isEmpty()) {
            tried.put(
                    "all hear of those that they must",
                    (p, q) -> Terms.or(
                            links.stream().map(link -> link.apply(p, q)).toList()));
        }
        // ProofObligation.smallestGroup relies on this order
        for (int least = 1; least <= LARGEST_SMALLEST_GROUP; least++) {
            for (Map.Entry<String, BinaryOperator<Term>> heard : tried.entrySet()) {
                Term goal = Rewriting.replace(
                        condition,
                        (function, arguments) -> function == Vocabulary.HEARD || function == Vocabulary.SAFELY_HEARD
                                ? heard.getValue().apply(arguments.get(0), arguments.get(1))
                                : Terms.apply(function, arguments));
                List<Labelled> with = new ArrayList<>(given);
                with.add(new Labelled("n >= " + least, Terms.ge(Terms.n(), Terms.integer(least))));
                alternatives.add(premises.sequent(name, with, heard.getKey() + ", n >= " + least, goal));
            }
        }
        List<Labelled> together = new ArrayList<>(given);
        together.addAll(premises.arrivals(round));
        together.add(new Labelled(name, condition));
        add(
                Kind.POSSIBLE,
                claim,
                name,
                "the possibility of " + subject,
                stated.get(0).where(),
                round,
                alternatives,
                together);
    }

    /** When p must hear of q, by each conjunct about all p and q that asks nothing else of heard-of sets. */
    private static List<BinaryOperator<Term>> demandedLinks(Term condition) {
        if (condition instanceof Apply all && all.is(Operator.AND)) {
            return all.arguments().stream()
                    .flatMap(part -> demandedLinks(part).stream())
                    .toList();
        }
        if (!(condition instanceof Bind pairs
                && pairs.is(Binder.FOR_ALL)
                && pairs.variables().stream().map(Var::sort).toList().equals(List.of(Sort.PID, Sort.PID)))) {
            return List.of();
        }
        Var p = pairs.variables().get(0);
        Var q = pairs.variables().get(1);
        Term heard = Terms.apply(Vocabulary.HEARD, p, q);
        Term unheard = Rewriting.rewrite(pairs.body(), part -> part == heard ? Literal.FALSE : part);
        boolean asksMore =
                !Collections.disjoint(Rewriting.functions(unheard), List.of(Vocabulary.HEARD, Vocabulary.SAFELY_HEARD));
        return asksMore || unheard == pairs.body() || unheard instanceof Literal
                ? List.of()
                : List.of(
                        (receiver, sender) -> Terms.not(Rewriting.substitute(unheard, Map.of(p, receiver, q, sender))));
    }

    private void lemma(GuidedClaim lemma) {
        for (GuidedClaim.At at : lemma.at()) {
            String name = "lemma for " + roundName(at.round()) + ": " + lemma.name();
            Term goal = WitnessInstantiation.goal(lemma, at);
            add(guided(Kind.KEPT, lemma.name(), name, lemma, at.round(), premises.stepping(at.round()), goal)
                    .inWords(words(lemma.name(), "in", at.round())));
        }
    }

    private void invariant(GuidedClaim invariant) {
        String claim = invariant.name();
        invariant.at(0).ifPresent(at -> {
            List<Labelled> given = premises.constants();
            given.add(premises.initialState());
            given.addAll(premises.given());
            String name = "initially: " + claim;
            Sequent sequent = new Sequent(
                    name, given, new Labelled(claim, system.initially(WitnessInstantiation.goal(invariant, at))));
            add(
                    Kind.INITIAL,
                    claim,
                    name,
                    quoted(claim) + " after init",
                    invariant.where(),
                    0,
                    List.of(sequent),
                    given);
        });
        for (int round = 0; round < system.rounds().size(); round++) {
            Optional<GuidedClaim.At> after = invariant.at(next(round));
            if (after.isPresent()) {
                Term goal = system.after(round, WitnessInstantiation.goal(invariant, after.get()));
                String name = roundName(round) + " keeps: " + claim;
                List<Labelled> given = premises.stepping(round);
                given.addAll(reuse.atHandover(premises, round));
                add(guided(Kind.KEPT, claim, name, invariant, round, given, goal)
                        .inWords(words(claim, "after", round)));
            }
        }
    }

    private void claim(GuidedClaim claim) {
        for (GuidedClaim.At at : claim.isLemma() ? List.<GuidedClaim.At>of() : claim.at()) {
            int round = at.round();
            String name = roundName(round) + ": " + claim.name();
            switch (claim.kind()) {
                case PROPERTY, PROPERTY_SINCE_START ->
                    add(guided(
                                    Kind.FOLLOWS,
                                    claim.name(),
                                    "at the start of " + name,
                                    claim,
                                    round,
                                    premises.at(round),
                                    WitnessInstantiation.goal(claim, at))
                            .inWords(words(claim.name(), "before", round)));
                case STEP ->
                    add(guided(
                                    Kind.STEP,
                                    claim.name(),
                                    "across " + name,
                                    claim,
                                    round,
                                    premises.across(round),
                                    WitnessInstantiation.goal(claim, at))
                            .inWords(words(claim.name(), "in", round)));
                case CONSTRAINT, ASSUMPTION, INVARIANT, INVARIANT_SINCE_START, REACHABLE, CONDITION, REACHED -> {}
            }
        }
    }

    private void termination(GoodRoundChain chain) {
        Optional<GuidedClaim> reached = chain.start();
        for (int i = 0; i < chain.links().size(); i++) {
            int round = system.places().inPhases(i);
            GoodRoundChain.Link link = chain.links().get(i);
            List<Labelled> from = new ArrayList<>();
            reached.flatMap(claim -> claim.at(round).map(at -> new Labelled(claim.name(), at.formula())))
                    .ifPresent(from::add);
            String step = "good round " + (i + 1) + ", " + roundName(round) + ": ";
            String good = "good round " + (i + 1);
            condition(chain, link, round, step, good + " of " + quoted(chain.name()), from);

            List<Labelled> given = premises.stepping(round);
            given.addAll(from);
            given.addAll(premises.conditions(link, round));
            GuidedClaim then = link.reached();
            Term goal = system.after(
                    round,
                    Terms.implies(
                            reuse.reached(chain, i),
                            WitnessInstantiation.goal(then, then.at(next(round)).orElseThrow())));
            add(guided(Kind.LINK, chain.name(), step + then.name(), then, round, given, goal)
                    .inWords(quoted(chain.name()) + " in " + good)
                    .ofLink(i));
            reuse.ofLink(chain, i).ifPresent(this::settleLast);
            reached = Optional.of(link.reached());
        }
    }

    private void condition(
            GoodRoundChain chain,
            GoodRoundChain.Link link,
            int round,
            String step,
            String subject,
            List<Labelled> from) {
        if (link.conditions().isEmpty()) {
            return;
        }
        List<GuidedClaim> stated = new ArrayList<>(link.conditions());
        stated.addAll(system.assumptions());
        List<Labelled> given = premises.at(round);
        given.addAll(from);
        String names = link.conditions().stream().map(GuidedClaim::name).collect(Collectors.joining(", "));
        possible(chain.name(), step + "possible: " + names, subject, stated, round, given);
    }
}
