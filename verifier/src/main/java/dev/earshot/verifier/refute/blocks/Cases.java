package dev.earshot.verifier.refute.blocks;

import dev.earshot.verifier.prove.smt.circuit.Assignment;
import dev.earshot.verifier.prove.smt.circuit.LinearForm;
import dev.earshot.verifier.prove.smt.circuit.Proposition;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The value of a term: linear forms, each with the condition under which it is the value. Exactly one condition holds. A
 * truth value is 0 or 1, a process is the index of its block, and an element of an ordered sort is its rank.
 *
 * <p>For example, whom a process hears of two blocks is counted by 0, s0, s1 and s0 + s1. The solver's arithmetic so sees
 * only sizes and parameters. It is much slower on sums of conditional terms.
 */
record Cases(Map<LinearForm, Proposition> conditions) {
    private static final int MOST = 1_000;

    static final Cases ZERO = of(0);

    /** Takes the map over, and drops its impossible cases. */
    Cases {
        conditions.values().removeIf(Proposition.FALSE::equals);
        if (conditions.size() > MOST) {
            throw new Unencodable("a number with more than " + MOST + " cases");
        }
    }

    static Cases of(long constant) {
        return of(LinearForm.of(constant));
    }

    static Cases of(LinearForm form) {
        return new Cases(new LinkedHashMap<>(Map.of(form, Proposition.TRUE)));
    }

    static Cases of(Proposition truth) {
        Map<LinearForm, Proposition> both = new LinkedHashMap<>();
        both.put(LinearForm.ZERO, truth.not());
        both.put(LinearForm.ONE, truth);
        return new Cases(both);
    }

    /** The constant of a form that must be one, such as an index. */
    static long constant(LinearForm form) {
        if (!form.isConstant()) {
            throw new Unencodable("an index or key that depends on sizes");
        }
        return form.constant();
    }

    Proposition when(LinearForm form) {
        return conditions.getOrDefault(form, Proposition.FALSE);
    }

    /** The condition that a truth value is true. */
    Proposition isTrue() {
        return when(LinearForm.ONE);
    }

    long value(Assignment assignment) {
        return conditions.entrySet().stream()
                .filter(each -> assignment.holds(each.getValue()))
                .mapToLong(each -> assignment.value(each.getKey()))
                .findFirst()
                .orElse(0);
    }
}
