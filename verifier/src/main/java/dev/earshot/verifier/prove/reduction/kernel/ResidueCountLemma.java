package dev.earshot.verifier.prove.reduction.kernel;

import static dev.earshot.verifier.logic.formula.Terms.add;
import static dev.earshot.verifier.logic.formula.Terms.and;
import static dev.earshot.verifier.logic.formula.Terms.apply;
import static dev.earshot.verifier.logic.formula.Terms.count;
import static dev.earshot.verifier.logic.formula.Terms.eq;
import static dev.earshot.verifier.logic.formula.Terms.exists;
import static dev.earshot.verifier.logic.formula.Terms.integer;
import static dev.earshot.verifier.logic.formula.Terms.ite;
import static dev.earshot.verifier.logic.formula.Terms.le;
import static dev.earshot.verifier.logic.formula.Terms.lt;
import static dev.earshot.verifier.logic.formula.Terms.mul;
import static dev.earshot.verifier.logic.formula.Terms.n;
import static dev.earshot.verifier.logic.formula.Terms.not;
import static dev.earshot.verifier.logic.formula.Terms.or;
import static dev.earshot.verifier.logic.formula.Terms.sub;
import static dev.earshot.verifier.prove.reduction.kernel.SideConditionException.require;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Var;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The number of positions in an interval that have given remainders. The lemma gives the size of a set, or a process
 * at which the set is not of that kind.
 *
 * @param member whether the process q is in the set
 * @param quotient the position of q, divided by the number of residues
 * @param residues for each remainder from 0, whether the set has it; without q
 * @param scale positive; the interval has the positions i with {@code from <= scale * i < to}, both without q
 */
public record ResidueCountLemma(Var q, Term member, Term quotient, List<Term> residues, long scale, Term from, Term to)
        implements TrustedLemma {
    /** Checks where the variable occurs. */
    public ResidueCountLemma {
        residues = List.copyOf(residues);
        require(scale > 0 && !residues.isEmpty(), "a divisor is not positive");
        require(
                Stream.concat(residues.stream(), Stream.of(from, to))
                        .noneMatch(it -> it.free().contains(q)),
                "a progression depends on its member");
    }

    @Override
    public Term formula() {
        Term position = apply(Function.POSITION, q);
        Term hasResidue = or(IntStream.range(0, modulus())
                .mapToObj(r -> and(residues.get(r), eq(position, add(mul(modulus(), quotient), integer(r)))))
                .toList());
        Term described = and(le(from, mul(scale, position)), lt(mul(scale, position), to), hasResidue);
        Term exception = exists(q, or(not(isFloor(quotient, position, modulus())), not(eq(member, described))));
        Term up = integer(scale - 1);
        return or(exception, floor(add(from, up), scale, low -> floor(add(to, up), scale, high -> size(low, high))));
    }

    private Term size(Term low, Term high) {
        Term start = clamp(low, integer(0));
        Term end = clamp(high, start);
        return floor(
                start,
                modulus(),
                first -> floor(
                        end, modulus(), last -> eq(count(q, member), sub(below(end, last), below(start, first)))));
    }

    /** How many naturals below the limit have one of the residues, given the number of whole periods among them. */
    private Term below(Term limit, Term periods) {
        Term sum = integer(0);
        for (int r = 0; r < modulus(); r++) {
            Term more = ite(lt(add(mul(modulus(), periods), integer(r)), limit), integer(1), integer(0));
            sum = add(sum, ite(residues.get(r), add(periods, more), integer(0)));
        }
        return sum;
    }

    private int modulus() {
        return residues.size();
    }

    private static Term clamp(Term number, Term least) {
        return ite(lt(number, least), least, ite(lt(n(), number), n(), number));
    }

    /** That the claim holds of the quotient, rounded down. */
    private static Term floor(Term dividend, long divisor, UnaryOperator<Term> claim) {
        Var k = Var.fresh("k", Sort.INT);
        return divisor == 1 ? claim.apply(dividend) : exists(k, and(isFloor(k, dividend, divisor), claim.apply(k)));
    }

    private static Term isFloor(Term k, Term dividend, long divisor) {
        return and(le(mul(divisor, k), dividend), lt(dividend, mul(divisor, add(k, integer(1)))));
    }
}
