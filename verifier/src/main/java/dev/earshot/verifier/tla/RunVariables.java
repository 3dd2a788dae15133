package dev.earshot.verifier.tla;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.MailboxOperator;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.transition.Coin;
import dev.earshot.verifier.logic.transition.GoodRoundChain;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.Layout;
import dev.earshot.verifier.logic.transition.RoundRelation;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Vocabulary;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Which variables a module needs besides the state. Each one multiplies the states that TLC must visit.
 *
 * @param hasPhase whether the phase is counted; the states are then bounded by it, and otherwise they are finitely many
 */
record RunVariables(
        boolean hasRound,
        boolean hasPhase,
        Coordinator coordinator,
        boolean hasCommonCoin,
        boolean hasAlive,
        boolean hasInitial) {
    /** For which numbers the algorithm asks who coordinates. */
    enum Coordinator {
        NONE,
        /** Always for the same. */
        FIXED,
        /** For that of the phase. */
        OF_PHASE,
        BY_NUMBER
    }

    static RunVariables of(RoundSystem system) {
        List<Term> terms = terms(system);
        Set<Function> used = new HashSet<>();
        terms.forEach(term -> used.addAll(Rewriting.functions(term)));
        system.constraints().forEach(it -> it.at().forEach(at -> terms.add(at.formula())));
        Set<Term> numbers = new HashSet<>();
        terms.forEach(term -> Rewriting.visit(term, part -> {
            if (part instanceof Apply apply && apply.is(Vocabulary.COORDINATOR)) {
                numbers.add(apply.argument(0));
            }
        }));
        Coordinator coordinator = coordinator(numbers);
        boolean hasRound = system.rounds().size() > 1;
        return new RunVariables(
                hasRound,
                coordinator == Coordinator.BY_NUMBER
                        || terms.stream().anyMatch(RunVariables::readsPhase)
                        || grows(system)
                        || (!hasRound && forbidsStuttering(system)),
                coordinator,
                system.rounds().stream().flatMap(it -> it.coins().stream()).anyMatch(RunVariables::isCommon),
                used.contains(Vocabulary.ALIVE) || used.contains(Vocabulary.ALIVE_AFTER),
                used.stream().anyMatch(it -> it.role() == Role.INITIAL));
    }

    static boolean isCommon(Coin coin) {
        return coin.function().parameters().isEmpty();
    }

    private static Coordinator coordinator(Set<Term> numbers) {
        if (numbers.size() != 1) {
            return numbers.isEmpty() ? Coordinator.NONE : Coordinator.BY_NUMBER;
        }
        Term number = numbers.iterator().next();
        return number instanceof Literal
                ? Coordinator.FIXED
                : number.equals(Vocabulary.phase()) ? Coordinator.OF_PHASE : Coordinator.BY_NUMBER;
    }

    /** Asking for its coordinator does not count. */
    private static boolean readsPhase(Term term) {
        Term rest = Rewriting.replace(
                term,
                (function, at) -> function.equals(Vocabulary.COORDINATOR)
                        ? Terms.apply(function, Terms.n())
                        : Terms.apply(function, at));
        return Rewriting.functions(rest).contains(Vocabulary.PHASE);
    }

    /** Whether a round may compute ever new integers. */
    private static boolean grows(RoundSystem system) {
        Stream<Term> stored = system.rounds().stream()
                .flatMap(round -> Stream.concat(
                        round.updates().stream()
                                .filter(it -> it.value().sort() == Sort.INT
                                        || it.function().parameters().contains(Sort.INT))
                                .map(Layout.Update::value),
                        round.operators().stream()
                                .filter(it -> it.function().result() == Sort.INT)
                                .map(MailboxOperator::key)));
        Set<Term> values = new HashSet<>();
        stored.forEach(term -> addCases(term, values));
        return values.stream()
                .anyMatch(
                        term -> !isCaseDistinction(term) && Rewriting.contains(term, RunVariables::computesFromState));
    }

    /** A condition only selects among the values, whatever it computes. */
    private static void addCases(Term term, Set<Term> values) {
        if (values.add(term) && isCaseDistinction(term)) {
            ((Apply) term).arguments().subList(1, 3).forEach(it -> addCases(it, values));
        }
    }

    private static boolean isCaseDistinction(Term term) {
        return term.sort() == Sort.INT && term instanceof Apply apply && apply.is(Operator.ITE);
    }

    private static boolean computesFromState(Term term) {
        return term instanceof Apply apply
                && (apply.is(Operator.ADD) || apply.is(Operator.MUL))
                && Formulas.speaksOf(
                        apply,
                        it -> it.result() == Sort.INT && (it.role() == Role.STATE || it.role() == Role.OPERATOR));
    }

    /** TLA+ exempts a step that changes no variable from a step claim, so then every round must change the phase. */
    private static boolean forbidsStuttering(RoundSystem system) {
        return system.claims().stream()
                .filter(claim -> claim.kind() == GuidedClaim.Kind.STEP)
                .flatMap(claim -> claim.at().stream())
                .anyMatch(at -> !system.stuttering(at.formula()).equals(Literal.TRUE));
    }

    /** All terms that the module has, except its constraints. */
    private static List<Term> terms(RoundSystem system) {
        List<GuidedClaim> stated = new ArrayList<>(system.assumptions());
        stated.addAll(system.claims());
        stated.addAll(system.presence());
        for (GoodRoundChain chain : system.terminations()) {
            chain.start().ifPresent(stated::add);
            chain.links().forEach(link -> stated.addAll(link.conditions()));
            chain.links().forEach(link -> stated.add(link.reached()));
        }
        List<Term> terms = new ArrayList<>();
        stated.forEach(claim -> claim.at().forEach(at -> terms.add(ClaimTexts.withDefinedness(at))));
        system.initial().updates().forEach(it -> terms.add(it.value()));
        terms.addAll(RoundText.conditions(system.initial().defined(), any -> true));
        for (RoundRelation round : system.rounds()) {
            terms.add(round.sends());
            terms.addAll(Formulas.terms(round.message()));
            round.operators().forEach(it -> terms.addAll(List.of(it.member(), it.key(), it.rank())));
            round.updates().forEach(it -> terms.add(it.value()));
            terms.addAll(RoundText.conditions(round.defined(), any -> true));
        }
        return terms;
    }
}
