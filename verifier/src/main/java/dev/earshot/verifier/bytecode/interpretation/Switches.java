package dev.earshot.verifier.bytecode.interpretation;

import dev.earshot.verifier.bytecode.classes.IntComparison;
import dev.earshot.verifier.bytecode.classes.Unreadable;
import dev.earshot.verifier.bytecode.values.Describe;
import dev.earshot.verifier.bytecode.values.Numbers;
import dev.earshot.verifier.bytecode.values.Val;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.transition.Datum;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.objectweb.asm.Type;

/** The tables and bootstrap methods behind switches on enums and types. */
public final class Switches {
    private Switches() {}

    /** An element of a table that a compiler made: {@code $SwitchMap$…[e.ordinal()]}. */
    static Val element(Val.SwitchTable array, Val index) {
        int[] table = array.cases();
        if (index instanceof Val.Cases cases) {
            Map<Long, Term> byValue = new LinkedHashMap<>();
            for (Val.Case each : cases.cases()) {
                byValue.merge((long) table[(int) each.value()], each.guard(), Terms::or);
            }
            List<Val.Case> elements = new ArrayList<>();
            byValue.forEach((value, guard) -> elements.add(new Val.Case(guard, value)));
            return new Val.Cases(elements, false);
        }
        if (Numbers.term(index) instanceof Literal literal) {
            return Val.integer(table[(int) literal.value()]);
        }
        throw new Unreadable("a switch table is used in a way that no compiler generates; recompile the class");
    }

    /** The ordinal of an enum value: one case for each constant that it can be. */
    public static Val ordinal(Datum.Atom atom) {
        Object[] constants = atom.type().getEnumConstants();
        List<Val.Case> cases = new ArrayList<>();
        for (int i = 0; i < constants.length; i++) {
            Term guard = Terms.eq(atom.term(), Constants.enumConstant((Enum<?>) constants[i]));
            if (guard == Literal.TRUE) {
                return Val.integer(i);
            }
            cases.add(new Val.Case(guard, i));
        }
        return new Val.Cases(cases, false);
    }

    /**
     * {@code SwitchBootstraps.typeSwitch} and {@code enumSwitch}: the index of the first label from the restart on that
     * fits.
     */
    static Val select(Step step, Val selector, Val restart, Object[] labels) {
        Term none = selector.isSet();
        Term open = Literal.TRUE;
        List<Val.Case> cases = new ArrayList<>(List.of(new Val.Case(Terms.not(none), -1)));
        Val target = selector.target();
        for (int i = 0; i < labels.length; i++) {
            Term considered = Numbers.test(restart, IntComparison.LE, i);
            Term fits = Terms.and(none, considered, fits(step, target, labels[i]));
            cases.add(new Val.Case(Terms.and(open, fits), i));
            open = Terms.and(open, Terms.not(fits));
        }
        cases.add(new Val.Case(complete(target, labels, restart, open, none), labels.length));
        return new Val.Cases(cases, false);
    }

    private static Term fits(Step step, Val target, Object label) {
        if (label instanceof Type type) {
            return Casts.isInstance(step.machine(), target, step.load(type.getInternalName()));
        }
        if (label instanceof String name
                && target.datum() instanceof Datum.Atom atom
                && atom.type().isEnum()) {
            for (Object constant : atom.type().getEnumConstants()) {
                if (((Enum<?>) constant).name().equals(name)) {
                    return Terms.eq(atom.term(), Constants.enumConstant((Enum<?>) constant));
                }
            }
        }
        throw new Unreadable("a switch over " + Describe.kind(target) + " with a label of this kind; use if", "switch");
    }

    /** The default is not taken where the labels are all there is. */
    private static Term complete(Val target, Object[] labels, Val restart, Term open, Term set) {
        if (!(Numbers.term(restart) instanceof Literal start) || start.value() != 0) {
            return Terms.and(set, open);
        }
        if (target.datum() instanceof Datum.Choice choice
                && choice.cases().stream().allMatch(each -> List.of(labels).contains(Type.getType(each.type())))) {
            return Literal.FALSE;
        }
        if (target.datum() instanceof Datum.Atom atom
                && atom.type().isEnum()
                && Arrays.stream(labels)
                                .filter(String.class::isInstance)
                                .distinct()
                                .count()
                        == atom.type().getEnumConstants().length) {
            return Literal.FALSE;
        }
        return Terms.and(set, open);
    }
}
