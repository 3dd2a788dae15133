package dev.earshot.verifier.prove.obligation;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.transition.GoodRoundChain;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.RoundRelation;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Tense;
import dev.earshot.verifier.logic.transition.Vocabulary;
import dev.earshot.verifier.prove.reduction.MailboxAxioms;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/** The hypotheses for proofs about an algorithm, by the round that they are about. */
public final class Premises {
    private final RoundSystem system;

    // Made once, since their variables are fresh: obligations share searches only if their premises are equal.
    private final Term numbered = Vocabulary.numbered();
    private final Map<Integer, Term> aliveSteps = new ConcurrentHashMap<>();
    private final Map<Integer, List<Labelled>> operators = new ConcurrentHashMap<>();

    private final Map<Function, Boolean> spoken = new ConcurrentHashMap<>();

    /** The premises of an algorithm. */
    public Premises(RoundSystem system) {
        this.system = system;
    }

    /** What is true of every run: the constraints on parameters. */
    public List<Labelled> constants() {
        List<Labelled> premises = new ArrayList<>();
        premises.add(new Labelled("phases count from 0", Terms.ge(Vocabulary.phase(), Terms.integer(0))));
        premises.addAll(constraints());
        return premises;
    }

    /** What parameters and n satisfy. */
    public List<Labelled> constraints() {
        List<Labelled> premises = processes();
        premises.addAll(constraints(false));
        return premises;
    }

    private List<Labelled> constraints(boolean ofStart) {
        return system.constraints().stream()
                .filter(constraint -> isOfStart(constraint) == ofStart)
                .map(constraint ->
                        new Labelled(constraint.name(), constraint.at().get(0).formula()))
                .toList();
    }

    /** Its operations count too: the formula of {@code x + 1 > x} has no x. */
    private static boolean isOfStart(GuidedClaim constraint) {
        return constraint.at().get(0).terms().anyMatch(Rewriting::speaksOfStart);
    }

    /** What is given of the initial state, as it was stated. */
    List<GuidedClaim> stated() {
        return system.constraints().stream().filter(Premises::isOfStart).toList();
    }

    /** The conditions on the initial state, over {@code x0}. */
    public List<Labelled> given() {
        return constraints(true);
    }

    /** What every group has. */
    List<Labelled> processes() {
        List<Labelled> premises = new ArrayList<>();
        premises.add(new Labelled("there are processes", Terms.ge(Terms.n(), Terms.integer(1))));
        if (spoken.computeIfAbsent(Function.NUMBER, it -> system.speaksOf(it) || isInCode(it))) {
            premises.add(new Labelled("processes have different numbers", numbered));
        }
        return premises;
    }

    /** What is true at the start of a round: the constants and every invariant stated there. */
    public List<Labelled> at(int round) {
        List<Labelled> premises = constants();
        if (round < system.places().opening()) {
            premises.add(new Labelled("the opening is in phase 0", Terms.le(Vocabulary.phase(), Terms.integer(0))));
        }
        for (GuidedClaim invariant : invariants()) {
            invariant.at(round).ifPresent(at -> premises.add(new Labelled(invariant.name(), at.formula())));
        }
        return premises;
    }

    /** What is true when a round sends: the state at its start, and what the operators of {@code send} give. */
    List<Labelled> sending(int round) {
        List<Labelled> premises = at(round);
        relation(round).operatorsOfSend().forEach(operator -> premises.addAll(MailboxAxioms.of(operator)));
        return premises;
    }

    /**
     * What is true when a round receives: the state at its start, the assumptions, and what mailbox operations give.
     */
    public List<Labelled> receiving(int round) {
        List<Labelled> premises = at(round);
        premises.addAll(environment(round));
        return premises;
    }

    /**
     * What is known of a round that the runtime closes, besides the enforced condition: the assumptions that only limit
     * what is altered, which no waiting can bring about.
     */
    public List<Labelled> unenforceable(int round) {
        List<Labelled> premises = new ArrayList<>();
        for (GuidedClaim assumption : system.assumptions()) {
            if (system.enforced().filter(it -> it.implies(assumption)).isEmpty()) {
                assumption.at(round).ifPresent(at -> premises.add(new Labelled(assumption.name(), at.formula())));
            }
        }
        if (relation(round).arrival().isPresent()) {
            premises.addAll(operators(round));
            premises.addAll(arrivals(round));
        }
        return premises;
    }

    /** What is known of a round besides the state at its start: the assumptions, and what mailbox operations give. */
    public List<Labelled> environment(int round) {
        List<Labelled> premises = new ArrayList<>();
        for (GuidedClaim assumption : system.assumptions()) {
            assumption.at(round).ifPresent(at -> premises.add(new Labelled(assumption.name(), at.formula())));
        }
        premises.addAll(operators(round));
        premises.addAll(arrivals(round));
        return premises;
    }

    /** What is known of messages that may be altered; nothing, if they never are. */
    List<Labelled> arrivals(int round) {
        List<Term> assumed = system.assumptions().stream()
                .flatMap(it -> it.at(round).stream())
                .map(GuidedClaim.At::formula)
                .toList();
        return Arrivals.premises(relation(round), operators(round), Terms.and(assumed));
    }

    /**
     * What is true while a round waits for messages: the heard-of sets are those so far, of which nothing is assumed
     * yet.
     */
    List<Labelled> waiting(int round) {
        List<Labelled> premises = at(round);
        premises.addAll(operators(round));
        return premises;
    }

    private List<Labelled> operators(int round) {
        return operators.computeIfAbsent(
                round,
                it -> relation(it).operators().stream()
                        .flatMap(operator ->
                                MailboxAxioms.of(operator, relation(it).operators()).stream())
                        .toList());
    }

    /** What is true across a round. */
    public List<Labelled> stepping(int round) {
        List<Labelled> premises = receiving(round);
        premises.add(relationOf(round));
        if (speaksOf(Vocabulary.ALIVE) || speaksOf(Vocabulary.ALIVE_AFTER)) {
            Term step = aliveSteps.computeIfAbsent(round, it -> Vocabulary.aliveStep(relation(it)));
            premises.add(new Labelled("who stays alive", step));
        }
        return premises;
    }

    /** What is true across a round, the invariants at its end included. */
    List<Labelled> across(int round) {
        List<Labelled> premises = stepping(round);
        invariants().forEach(invariant -> atEnd(invariant, round).ifPresent(premises::add));
        return premises;
    }

    /** The reading of an invariant at the end of a round, if it is stated there. */
    public Optional<Labelled> atEnd(GuidedClaim invariant, int round) {
        return invariant
                .at(system.places().place(round + 1))
                .map(at -> new Labelled(invariant.name() + ", after", system.after(round, at.formula())));
    }

    /** What a round does, as a formula. */
    public Labelled relationOf(int round) {
        return new Labelled("round " + relation(round).name(), relation(round).formula());
    }

    /** The initial state, over {@code x0}. */
    public Labelled initialState() {
        return new Labelled("init", system.initial().formula(Tense.INITIAL));
    }

    /**
     * The premises with the definition of the initial state, and what is given of it, if they or the goal speak of it.
     */
    List<Labelled> sinceStart(List<Labelled> premises, Term goal) {
        if (!Rewriting.speaksOfStart(goal)
                && premises.stream().noneMatch(it -> Rewriting.speaksOfStart(it.formula()))) {
            return premises;
        }
        List<Labelled> all = new ArrayList<>(premises);
        all.add(initialState());
        all.addAll(given());
        return all;
    }

    private boolean speaksOf(Function function) {
        return spoken.computeIfAbsent(function, system::speaksOf);
    }

    private boolean isInCode(Function function) {
        List<Term> terms = new ArrayList<>();
        system.initial().updates().forEach(update -> terms.add(update.value()));
        for (RoundRelation round : system.rounds()) {
            round.updates().forEach(update -> terms.add(update.value()));
            round.defined().forEach(each -> terms.add(each.condition()));
            round.operators().forEach(each -> terms.addAll(List.of(each.member(), each.key(), each.rank())));
        }
        return terms.stream().anyMatch(term -> Rewriting.functions(term).contains(function));
    }

    /** The invariants, those about null references first. */
    List<GuidedClaim> invariants() {
        List<GuidedClaim> invariants = new ArrayList<>(system.presence());
        system.claims().stream().filter(GuidedClaim::isInvariant).forEach(invariants::add);
        return invariants;
    }

    /** The lemmas, in the order stated. */
    List<GuidedClaim> lemmas() {
        return system.claims().stream().filter(GuidedClaim::isLemma).toList();
    }

    /** The lemmas about a round. */
    List<Labelled> lemmasOf(int round) {
        return lemmas().stream()
                .flatMap(lemma -> lemma.at(round).map(at -> new Labelled(lemma.name(), at.formula())).stream())
                .toList();
    }

    /** What is true of a good round besides the assumptions. */
    public List<Labelled> conditions(GoodRoundChain.Link link, int round) {
        List<Labelled> premises = new ArrayList<>();
        for (GuidedClaim condition : link.conditions()) {
            condition.at(round).ifPresent(at -> {
                premises.add(new Labelled(condition.name(), at.formula()));
                premises.addAll(Arrivals.unaltered(relation(round), at.formula()));
            });
        }
        return premises;
    }

    /** The lemmas about a round that the proof of a claim may use: all, or for a lemma those stated before it. */
    public List<Labelled> lemmasFor(GuidedClaim claim, int round) {
        return lemmas().stream()
                .takeWhile(lemma -> !(claim.isLemma() && lemma.name().equals(claim.name())))
                .flatMap(lemma -> lemma.at(round).map(at -> new Labelled(lemma.name(), at.formula())).stream())
                .toList();
    }

    /** Whether a premise is an invariant or a lemma that the author leaves out of the proof of the claim. */
    Predicate<Labelled> leftOutBy(GuidedClaim claim, int round) {
        Set<Labelled> out = new HashSet<>();
        for (GuidedClaim other : system.claims()) {
            if ((other.isInvariant() || other.isLemma())
                    && !claim.guidance().uses(other.name())
                    && !other.equals(claim)) {
                // by formula too, since a claim of a good round may have the name of an invariant
                other.at().forEach(at -> out.add(new Labelled(other.name(), at.formula())));
                atEnd(other, round).ifPresent(out::add);
            }
        }
        return out::contains;
    }

    /** The relation of the round with this place in the phase. */
    RoundRelation relation(int round) {
        return system.rounds().get(round);
    }

    /** The sequent, with the definition of the initial state if it speaks of that. */
    public Sequent sequent(String name, List<Labelled> premises, String goalName, Term goal) {
        return new Sequent(name, sinceStart(premises, goal), new Labelled(goalName, goal));
    }
}
