package dev.earshot.verifier.prove.obligation;

import dev.earshot.specs.RoundPredicate;
import dev.earshot.specs.RoundPredicate.HeardOfForm;
import dev.earshot.specs.Spec.Assumption;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.Definedness;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.RoundRelation;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Tense;
import dev.earshot.verifier.verdict.Premise;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Whether a proof for liars in the first f positions covers any f liars. It does if renaming the processes changes
 * nothing: the code uses no position, and the specification uses positions only to say who the liars are.
 */
@NullMarked
final class ByzantineSymmetryCheck {
    private static final Function LIAR = Function.of("is-liar", List.of(Sort.PID), Sort.BOOL, Role.ENVIRONMENT);

    private final RoundSystem system;
    private final boolean isAssumed;
    /** The comparisons by which the assumptions name a liar, as in {@code position(q) < f}. */
    private final Set<Term> tests = new LinkedHashSet<>();

    /** @param conditions those of good rounds that the proof has besides the assumptions */
    ByzantineSymmetryCheck(Protocol<?> protocol, RoundSystem system, List<GuidedClaim> conditions) {
        this.system = system;
        Stream<Assumption<?>> ofGoodRounds = protocol.spec().terminations().stream()
                .flatMap(phases -> phases.links().stream())
                .flatMap(link -> link.conditions().stream());
        List<String> names = Stream.concat(protocol.spec().assumptions().stream(), ofGoodRounds)
                .filter(ByzantineSymmetryCheck::isOfFirstLiars)
                .map(Assumption::name)
                .toList();
        List<GuidedClaim> assumed = Stream.concat(system.assumptions().stream(), conditions.stream())
                .filter(assumption -> names.contains(assumption.name()))
                .toList();
        this.isAssumed = !assumed.isEmpty();
        // a second such assumption, with another f, tells the processes between the two apart
        assumed.stream()
                .limit(1)
                .map(GuidedClaim::at)
                .flatMap(List::stream)
                .forEach(at ->
                        Rewriting.visit(at.formula(), part -> positioned(part).ifPresent(process -> tests.add(part))));
    }

    private static boolean isOfFirstLiars(Assumption<?> assumption) {
        return assumption
                .named()
                .map(RoundPredicate::form)
                .filter(form ->
                        form.shape() == HeardOfForm.Shape.LIARS && form.dependsOn() == HeardOfForm.DependsOn.POSITIONS)
                .isPresent();
    }

    /** The premise that the liars are exactly the first f, if a proof by these sequents needs it. */
    Optional<Premise> premise(List<Sequent> sequents) {
        if (!isAssumed) {
            return Optional.empty();
        }
        if (code().anyMatch(ByzantineSymmetryCheck::usesPositions)) {
            return Optional.of(premise("code"));
        }
        boolean specified = sequents.stream()
                .flatMap(sequent -> Stream.concat(sequent.hypotheses().stream(), Stream.of(sequent.goal())))
                .map(Sequent.Labelled::formula)
                .distinct()
                .map(Rewriting.rewriter(this::withLiars))
                .anyMatch(ByzantineSymmetryCheck::usesPositions);
        return specified ? Optional.of(premise("specification")) : Optional.empty();
    }

    private static Premise premise(String what) {
        return new Premise(
                Premise.Kind.FIRST_LIARS,
                "only the first f processes lie, not any f, as the " + what + " tells processes apart");
    }

    private Stream<Term> code() {
        List<Term> terms = new ArrayList<>(List.of(system.initial().formula(Tense.NOW)));
        List<Definedness> defined = new ArrayList<>(system.initial().defined());
        for (RoundRelation round : system.rounds()) {
            terms.addAll(List.of(round.formula(), round.sends()));
            round.arrival().ifPresent(arrival -> terms.add(arrival.safe()));
            round.operators().forEach(it -> terms.addAll(List.of(it.member(), it.key(), it.rank())));
            defined.addAll(round.defined());
            round.waiting().ifPresent(defined::addAll);
        }
        return Stream.concat(terms.stream(), defined.stream().map(Definedness::condition));
    }

    private static boolean usesPositions(Term term) {
        return Rewriting.functions(term).stream().anyMatch(function -> function.role() == Role.RING);
    }

    /** A test for a liar, or its negation, without the position; any other term as it is. */
    private Term withLiars(Term part) {
        Optional<Term> process = positioned(part);
        for (Term test : process.isPresent() ? tests : Set.<Term>of()) {
            if (positioned(test).orElseThrow() instanceof Var named) {
                Term same = Rewriting.substitute(test, named, process.get());
                Term liar = Terms.apply(LIAR, process.get());
                if (part.equals(same) || part.equals(Terms.not(same))) {
                    return part.equals(same) ? liar : Terms.not(liar);
                }
            }
        }
        return part;
    }

    /** The one process whose position a comparison of integers is about, if the term is such a comparison. */
    private static Optional<Term> positioned(Term part) {
        if (!(part instanceof Apply comparison)
                || part.sort() != Sort.BOOL
                || comparison.arguments().stream().anyMatch(argument -> argument.sort() != Sort.INT)
                || Rewriting.contains(part, Bind.class::isInstance)) {
            return Optional.empty();
        }
        Set<Term> processes = new LinkedHashSet<>();
        Rewriting.visit(part, inner -> {
            if (inner instanceof Apply apply && apply.is(Function.POSITION)) {
                processes.add(apply.argument(0));
            }
        });
        return processes.size() == 1 ? processes.stream().findFirst() : Optional.empty();
    }
}
