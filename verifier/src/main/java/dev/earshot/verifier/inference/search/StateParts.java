package dev.earshot.verifier.inference.search;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.formula.Function;
import dev.earshot.verifier.formula.Sort;
import dev.earshot.verifier.formula.Term;
import dev.earshot.verifier.formula.Terms;
import dev.earshot.verifier.transition.Layout;
import dev.earshot.verifier.transition.TransitionSystem;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * The state of one process, taken apart: what is true or false of it, and what can be compared. Sealed types and sets
 * are left out.
 */
public final class StateParts {
    final List<Formula> flags = new ArrayList<>();
    final List<Quantity> quantities = new ArrayList<>();

    private final Class<?> type;
    private final Subject subject;
    private final Set<Function> carried;

    /** @param carried see {@link Carried} */
    StateParts(Protocol<?> protocol, TransitionSystem system, Set<Function> carried, Subject subject) {
        this.carried = carried;
        this.type = protocol.type();
        this.subject = subject;
        for (int i = 0; i < system.variables().size(); i++) {
            Field field = protocol.fields().fields().get(i);
            Layout layout = system.variables().get(i).layout();
            if (field.getDeclaringClass() == DecidingProcess.class && layout instanceof Layout.Maybe decision) {
                Formula decided = Formula.flag(value(decision.present()), subject.java() + ".decided()");
                flags.add(decided);
                add(decision.content(), subject.java() + ".decision()", decided);
            } else if (isVisible(field, type)) {
                add(layout, subject.java() + "." + field.getName(), Formula.Junction.TRUE);
            }
        }
    }

    /** Whether claims that are nested in the class can name the field. */
    static boolean isVisible(Field field, Class<?> from) {
        Class<?> owner = field.getDeclaringClass();
        int modifiers = field.getModifiers();
        return owner == from
                || Modifier.isPublic(modifiers)
                || (!Modifier.isPrivate(modifiers) && owner.getPackageName().equals(from.getPackageName()));
    }

    /** What code in the package of the algorithm calls a class. */
    public static String name(Class<?> named, Class<?> from) {
        String name = Objects.requireNonNullElse(named.getCanonicalName(), named.getName());
        String home = from.getPackageName();
        return !home.isEmpty() && named.getPackageName().equals(home) ? name.substring(home.length() + 1) : name;
    }

    private Term value(Function function) {
        return Terms.apply(subject.moment().of(function), subject.pid());
    }

    private void add(Layout layout, String java, Formula guard) {
        if (layout instanceof Layout.Plain plain) {
            addPlain(plain, java, guard);
        } else if (layout instanceof Layout.Maybe maybe) {
            Term present = value(maybe.present());
            Formula there = Formula.and(
                    guard,
                    maybe.optional()
                            ? new Formula.Atom(present, java + ".isPresent()", java + ".isEmpty()", 1)
                            : new Formula.Atom(present, java + " != null", java + " == null", 1));
            flags.add(there);
            add(maybe.content(), maybe.optional() ? java + ".get()" : java, there);
        } else if (layout instanceof Layout.Product product && product.type().isRecord()) {
            for (int i = 0; i < product.components().size(); i++) {
                String component = product.type().getRecordComponents()[i].getName();
                add(product.components().get(i), java + "." + component + "()", guard);
            }
        }
    }

    private void addPlain(Layout.Plain plain, String java, Formula guard) {
        Term term = value(plain.function());
        Class<?> declared = plain.type();
        quantities.add(
                new Quantity(term, java, style(term.sort(), declared), guard, carried.contains(plain.function())));
        if (term.sort() == Sort.BOOL) {
            flags.add(Formula.and(guard, Formula.flag(term, java)));
            flags.add(Formula.and(guard, Formula.flag(term, java).not()));
        } else if (term.sort() instanceof Sort.Enumeration sort) {
            for (String constant : sort.constants()) {
                Term is = Terms.eq(term, Terms.constant(sort, constant));
                flags.add(Formula.and(
                        guard,
                        constant.startsWith("\"")
                                ? Formula.flag(is, constant + ".equals(" + java + ")")
                                : Formula.comparison(is, java, "==", name(declared, type) + "." + constant)));
            }
        }
    }

    private Quantity.Style style(Sort sort, Class<?> declared) {
        if (declared.isPrimitive() || declared.isEnum() || sort == Sort.PID) {
            return Quantity.Style.OPERATORS;
        }
        if (declared == BigInteger.class || declared == String.class) {
            return Quantity.Style.COMPARE_TO;
        }
        if (sort == Sort.INT || sort == Sort.BOOL) {
            return Quantity.Style.BOXED;
        }
        boolean isComparable = Arrays.stream(type.getTypeParameters())
                .allMatch(variable -> variable.getBounds()[0].getTypeName().startsWith(Comparable.class.getName()));
        return isComparable ? Quantity.Style.COMPARE_TO : Quantity.Style.EQUALS;
    }
}
