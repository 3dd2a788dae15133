package dev.earshot.verifier.logic.transition;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Var;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * What the code says of outputs, for the checks that connect the claims to the results of a run.
 *
 * @param process the variable of {@code present}
 * @param present by the place of a round, whether the process has an output at its start
 * @param functions the state functions on which an output depends
 * @param claims those of the specification, and the goal of each termination under its name. What is known about null
 *     references has not simplified them
 * @param redirected the claims again, where they read the result of each p at {@link #SOURCE source(p)}; none if results
 *     cannot be told
 * @param askingForResult the names of the claims whose code calls {@code output()}, which a formula need not show
 * @param askingForRound the names of those whose code asks for the round, other than through {@code output()}
 * @param agreement {@code Consensus.agreement()}, whether or not it is claimed; absent if outputs cannot be compared
 * @param irrevocability {@code Consensus.irrevocability()}, likewise
 */
@NullMarked
public record OutputReading(
        Var process,
        List<Term> present,
        Set<Function> functions,
        List<GuidedClaim> claims,
        List<GuidedClaim> redirected,
        Set<String> askingForResult,
        Set<String> askingForRound,
        Optional<GuidedClaim> agreement,
        Optional<GuidedClaim> irrevocability) {
    /** The process whose output is the result of p: p itself, or the one that has told it. */
    public static final Function SOURCE = Function.of("result-source", List.of(Sort.PID), Sort.PID, Role.STATE);

    /** Copies the collections. */
    public OutputReading {
        present = List.copyOf(present);
        functions = Set.copyOf(functions);
        claims = List.copyOf(claims);
        redirected = List.copyOf(redirected);
        askingForResult = Set.copyOf(askingForResult);
        askingForRound = Set.copyOf(askingForRound);
    }

    /** Whether the formula reads a result at its {@link #SOURCE source}. */
    public static boolean isRedirected(Term formula) {
        Set<Function> read = Rewriting.functions(formula);
        return read.contains(SOURCE) || read.contains(Tense.AFTER.of(SOURCE));
    }

    /** Whether the claim or one of its side conditions does. */
    public static boolean isRedirected(GuidedClaim claim) {
        return claim.at().stream()
                .anyMatch(at -> isRedirected(at.formula())
                        || at.defined().stream().anyMatch(each -> isRedirected(each.closed())));
    }

    /** The state functions that decide whether a process has an output. */
    public Set<Function> deciding() {
        return present.stream()
                .flatMap(term -> Rewriting.functions(term).stream())
                .filter(functions::contains)
                .collect(Collectors.toSet());
    }

    /** What the claims of these names and kinds say at a round. */
    public List<Labelled> stated(int round, Predicate<String> names, GuidedClaim.Kind... kinds) {
        return claims.stream()
                .filter(claim -> names.test(claim.name()) && List.of(kinds).contains(claim.kind()))
                .flatMap(claim -> claim.at(round).map(at -> new Labelled(claim.name(), at.formula())).stream())
                .toList();
    }

    /** The reading with its terms changed. */
    public OutputReading map(UnaryOperator<Term> change) {
        return new OutputReading(
                process,
                present.stream().map(change).toList(),
                functions,
                claims.stream().map(claim -> claim.map(change)).toList(),
                redirected.stream().map(claim -> claim.map(change)).toList(),
                askingForResult,
                askingForRound,
                agreement.map(claim -> claim.map(change)),
                irrevocability.map(claim -> claim.map(change)));
    }
}
