package dev.earshot.verifier.refute.blocks;

import dev.earshot.verifier.prove.smt.circuit.Circuit;
import dev.earshot.verifier.prove.smt.circuit.LinearForm;
import dev.earshot.verifier.prove.smt.circuit.Proposition;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Sums, quotients and comparisons of {@link Cases}. */
final class CaseArithmetic {
    private record Division(LinearForm dividend, long divisor) {}

    private final Circuit circuit;
    private final Partition partition;
    private final Map<Division, LinearForm> quotients = new HashMap<>();

    CaseArithmetic(Circuit circuit, Partition partition) {
        this.circuit = circuit;
        this.partition = partition;
    }

    /** Returns {@code condition ? a : b}. */
    Cases choose(Proposition condition, Cases a, Cases b) {
        Map<LinearForm, Proposition> both = new LinkedHashMap<>();
        for (Cases side : new Cases[] {a, b}) {
            for (LinearForm form : side.conditions().keySet()) {
                both.computeIfAbsent(form, any -> circuit.choose(condition, a.when(form), b.when(form)));
            }
        }
        return new Cases(both);
    }

    /** Applies the function to each case. */
    Cases flatMap(Cases argument, Function<LinearForm, Cases> function) {
        Map<LinearForm, Proposition> results = new LinkedHashMap<>();
        argument.conditions()
                .forEach((form, when) -> function.apply(form)
                        .conditions()
                        .forEach((result, then) -> results.merge(result, circuit.and(when, then), circuit::or)));
        return new Cases(results);
    }

    /** Returns {@code a + times * b}. */
    Cases plus(Cases a, long times, Cases b) {
        return flatMap(a, one -> flatMap(b, other -> Cases.of(one.plus(times, other))));
    }

    /** Rounds towards zero, as Java does. */
    Cases divide(Cases dividend, long divisor) {
        return flatMap(
                dividend,
                form -> form.isConstant()
                        ? Cases.of(form.constant() / divisor)
                        : Cases.of(quotients.computeIfAbsent(new Division(form, divisor), this::quotient)));
    }

    private LinearForm quotient(Division division) {
        if (partition.hasPosition(division.dividend())) {
            throw new Unencodable("a division of a position");
        }
        LinearForm quotient = LinearForm.unknown("quotient " + quotients.size());
        LinearForm rest = division.dividend().plus(-division.divisor(), quotient);
        LinearForm most = LinearForm.of(division.divisor() - 1);
        circuit.require(circuit.choose(
                partition.isNegative(division.dividend()),
                circuit.and(circuit.atMost(most.times(-1), rest), circuit.atMost(rest, LinearForm.ZERO)),
                circuit.and(circuit.atMost(LinearForm.ZERO, rest), circuit.atMost(rest, most))));
        return quotient;
    }

    Proposition less(Cases a, Cases b) {
        return compare(a, b, this::less);
    }

    Proposition equal(Cases a, Cases b) {
        return compare(
                a,
                b,
                (one, other) ->
                        circuit.and(less(one, other).not(), less(other, one).not()));
    }

    private Proposition less(LinearForm one, LinearForm other) {
        return partition.isNegative(one.minus(other));
    }

    private Proposition compare(Cases a, Cases b, BiFunction<LinearForm, LinearForm, Proposition> relation) {
        return select(a, one -> select(b, other -> relation.apply(one, other)));
    }

    /** Whether the test holds of the case at hand. */
    private Proposition select(Cases cases, Function<LinearForm, Proposition> test) {
        Proposition some = Proposition.FALSE;
        boolean isTrueOfAll = true;
        for (Map.Entry<LinearForm, Proposition> each : cases.conditions().entrySet()) {
            Proposition holds = test.apply(each.getKey());
            isTrueOfAll &= holds.equals(Proposition.TRUE);
            some = circuit.or(some, circuit.and(each.getValue(), holds));
        }
        return isTrueOfAll ? Proposition.TRUE : some;
    }
}
