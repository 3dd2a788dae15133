package dev.earshot.verifier.bytecode.interpretation;

import dev.earshot.specs.Pid;
import dev.earshot.specs.PidMap;
import dev.earshot.specs.PidSet;
import dev.earshot.verifier.bytecode.classes.ClassFiles;
import dev.earshot.verifier.bytecode.classes.IntComparison;
import dev.earshot.verifier.bytecode.classes.Suggestions;
import dev.earshot.verifier.bytecode.classes.Unreadable;
import dev.earshot.verifier.bytecode.values.ComparatorKey;
import dev.earshot.verifier.bytecode.values.Convert;
import dev.earshot.verifier.bytecode.values.DatumParts;
import dev.earshot.verifier.bytecode.values.Describe;
import dev.earshot.verifier.bytecode.values.Numbers;
import dev.earshot.verifier.bytecode.values.Val;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.Datum;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import org.objectweb.asm.Type;

/** {@code ==}, {@code equals} and {@code compareTo}. */
public final class Equality {
    private static final String EQUALS = "(Ljava/lang/Object;)Z";

    private Equality() {}

    /** {@code a == b} of references. */
    static Term identical(Val a, Val b) {
        if (a.equals(Val.Data.NULL) || b.equals(Val.Data.NULL)) {
            return Terms.not((a.equals(Val.Data.NULL) ? b : a).isSet());
        }
        if (a instanceof Val.Process p && b instanceof Val.Process q) {
            if (p.view() != q.view() && !p.view().equals(q.view())) {
                throw new Unreadable("== of processes in different states; compare p.id() == q.id()", "==");
            }
            return Terms.eq(p.pid(), q.pid());
        }
        Datum left = a.datum();
        Datum right = b.datum();
        if (left == null || right == null || !isInterned(left) || !isInterned(right)) {
            throw new Unreadable(
                    "== compares references of "
                            + Describe.kind(
                                    left == null ? a : Datum.target(left) instanceof Datum.Nothing ? b : a.target())
                            + ", not values; use equals",
                    "==");
        }
        return sameReference(left, right);
    }

    private static boolean isInterned(Datum datum) {
        Datum target = Datum.target(datum);
        return target instanceof Datum.Nothing
                || target instanceof Datum.Atom atom
                        && (atom.term().sort() == Sort.PID || atom.type().isEnum());
    }

    private static Term sameReference(Datum a, Datum b) {
        Term first = Datum.isSet(a);
        Term second = Datum.isSet(b);
        Datum left = Datum.target(a);
        Datum right = Datum.target(b);
        Term same = left instanceof Datum.Nothing || right instanceof Datum.Nothing
                ? Literal.TRUE
                : atoms((Datum.Atom) left, (Datum.Atom) right);
        return Terms.or(Terms.and(first, second, same), Terms.and(Terms.not(first), Terms.not(second)));
    }

    /** Whether it is {@code equals}, of whatever class. */
    static boolean isEquals(Method method) {
        return method.getName().equals("equals")
                && Type.getMethodDescriptor(method).equals(EQUALS);
    }

    /** Whether it is {@code compareTo} of the natural order, of whatever class. */
    static boolean isComparison(Method method) {
        return method.getName().equals("compareTo")
                && method.getParameterCount() == 1
                && Comparable.class.isAssignableFrom(method.getDeclaringClass());
    }

    /** {@code a.equals(b)}, which runs the method; the receiver is not null, the other may be. */
    static Term equals(Call call, Method method) {
        Val receiver = call.argument(0);
        Val other = call.argument(1);
        if (isWritten(call.machine(), method)) {
            return call.term(call.inline(call.files().code(method)), Sort.BOOL);
        }
        if (other instanceof Val.Poison || other instanceof Val.Clash) {
            throw new Unreadable(other instanceof Val.Clash clash ? clash.message() : "a value after an error");
        }
        return other.isSet() == Literal.FALSE
                ? Literal.FALSE
                : Terms.and(other.isSet(), builtIn(call, receiver, other.target()));
    }

    /** Whether the method was written by an author, and not by the JDK, the library, or the compiler for a record. */
    private static boolean isWritten(Machine machine, Method method) {
        Class<?> owner = method.getDeclaringClass();
        if (ClassFiles.isOfJdk(owner) || owner == Pid.class || owner == PidSet.class || owner == PidMap.class) {
            return false;
        }
        return !owner.isRecord() || !machine.files.code(method).isOfRecord();
    }

    /** {@code a.equals(b)} as a library's code calls it; a is not null. */
    public static Term equal(Call call, Val a, Val b) {
        if (a.datum() instanceof Datum.Nothing) {
            return Literal.TRUE;
        }
        Call of = call.of("equals", EQUALS, List.of(a, b));
        Call before = call.apart();
        Val result = Invocations.ofObject(of, Object.class);
        if (!call.heap().entrySet().containsAll(before.heap().entrySet())) {
            throw call.refusal(
                    "an equals method has side effects, and the library may skip the call; let it only compare");
        }
        return call.term(result, Sort.BOOL);
    }

    /**
     * {@code Objects.equals}, which also the {@code equals} of records and options calls. It returns true for identical
     * objects without calling {@code equals}, so that method must be reflexive. It does call it with null.
     */
    public static Term nullSafe(Call call, Val a, Val b) {
        Term first = a.isSet();
        Term second = b.isSet();
        Term both = Terms.and(first, second);
        Term same = where(call, both, inner -> {
            requireReflexive(inner, Casts.isHelper(a.target()) ? new Val.Data(inner.datum(a.target())) : a.target());
            return equal(inner, a.target(), b.target());
        });
        Term onlyFirst =
                a.target().datum() instanceof Datum.Keyed ? Literal.FALSE : Terms.and(first, Terms.not(second));
        Term equalsNull = where(call, onlyFirst, inner -> equal(inner, a.target(), Val.Data.NULL));
        return Terms.or(
                Terms.and(both, same),
                Terms.and(Terms.not(first), Terms.not(second)),
                Terms.and(onlyFirst, equalsNull));
    }

    /** The test where the guard holds. The JDK skips it for identical objects, and once another component differs. */
    private static Term where(Call call, Term guard, Function<Call, Term> test) {
        Call inner = call.apart().on(call.path().when(guard).skippable());
        try {
            return guard == Literal.FALSE ? guard : test.apply(inner);
        } catch (Machine.NeverReturns always) {
            call.noteModelled(Terms.not(guard), "equals does not fail");
            return Literal.FALSE;
        }
    }

    private static void requireReflexive(Call call, Val value) {
        Class<?> type = Casts.known(call.machine(), value);
        if (value.datum() instanceof Datum.Choice choice) {
            choice.cases().forEach(each -> requireReflexive(call, new Val.Data(each.content())));
        } else if (type != null
                && !type.isInterface()
                && !ClassFiles.isOfLibrary(type)
                && !type.isArray()
                && isWritten(call.machine(), call.files().selected(type, "equals", EQUALS))
                && equal(call, value, value) != Literal.TRUE) {
            throw call.refusal("this comparison takes a " + type.getSimpleName()
                    + " to equal itself, but its equals may not be reflexive; write a reflexive equals");
        }
    }

    /**
     * Refuses values with a hand-written {@code equals}. It need not be transitive, so the number of distinct values
     * could depend on their order.
     */
    public static void requireBuiltIn(Call call, Datum datum) {
        requireBuiltIn(call, datum, "count what tells them apart, as in " + call.name() + "(p -> p.value.key())");
    }

    public static void requireBuiltIn(Call call, Datum datum, String advice) {
        refuseWritten(call, datum, "equals", EQUALS, "a custom equals; " + advice);
    }

    /** Refuses values with a hand-written {@code hashCode}, which a hash table would run although it is not read. */
    public static void requireBuiltInHash(Call call, Datum datum) {
        refuseWritten(call, datum, "hashCode", "()I", "a custom hashCode; remove that hashCode");
    }

    private static void refuseWritten(Call call, Datum datum, String method, String descriptor, String what) {
        if (Casts.isHelper(new Val.Data(datum))) {
            throw identity(new Val.Data(datum));
        }
        if (datum instanceof Datum.Product product
                && product.type().isRecord()
                && isWritten(call.machine(), call.files().selected(product.type(), method, descriptor))) {
            throw call.refusal(call.name() + " of values of " + product.type().getSimpleName() + ", which has " + what);
        }
        DatumParts.parts(datum).forEach(part -> refuseWritten(call, part, method, descriptor, what));
    }

    /** What {@code equals} of the JDK, the library, or of a record gives for values that are not null. */
    private static Term builtIn(Call call, Val a, Val b) {
        if (a instanceof Val.Process || b instanceof Val.Process) {
            return identical(a, b);
        }
        if (a instanceof Val.Live left && b instanceof Val.Live right) {
            return ofObjects(call, left.object(), right.object());
        }
        if (Casts.isHelper(a)) {
            throw identity(a);
        }
        Datum left = call.datum(a);
        Datum right = call.datum(b);
        if (left instanceof Datum.Nothing || right instanceof Datum.Nothing) {
            return Literal.TRUE;
        }
        if (right instanceof Datum.Choice choice) {
            return Terms.or(choice.cases().stream()
                    .filter(each -> each.guard() != Literal.FALSE)
                    .map(each -> Terms.and(each.guard(), builtIn(call, a, new Val.Data(each.content()))))
                    .toList());
        }
        if (left instanceof Datum.Atom first && right instanceof Datum.Atom second) {
            return atoms(first, second);
        }
        if (left instanceof Datum.Maybe first && right instanceof Datum.Maybe second) {
            return options(call, first, second);
        }
        if (left instanceof Datum.Table first && right instanceof Datum.Table second) {
            String advice = "compare the entries of the maps one by one, or remove that equals";
            requireBuiltIn(call, first, advice);
            requireBuiltIn(call, second, advice);
            Var key = first.key().renewed();
            Call each = call.on(call.path().each(key, Literal.TRUE, false));
            return Terms.forAll(key, nullSafe(each, new Val.Data(first.at(key)), new Val.Data(second.at(key))));
        }
        if (left instanceof Datum.Members first && right instanceof Datum.Members second) {
            Term other = Rewriting.substitute(second.body(), second.element(), first.element());
            return Terms.forAll(first.element(), Terms.eq(first.body(), other));
        }
        if (left instanceof Datum.Product first
                && right instanceof Datum.Product second
                && first.type() == second.type()) {
            return components(call, first, second);
        }
        return different(a, b);
    }

    private static Unreadable identity(Val object) {
        return new Unreadable(
                "a comparison of " + Describe.kind(object) + ", which may depend on its identity; make it a record",
                "equals");
    }

    /** Objects that exist: of the JDK's classes those whose {@code equals} is known, of others the same object. */
    private static Term ofObjects(Call call, Object left, Object right) {
        boolean identity =
                call.files().selected(left.getClass(), "equals", EQUALS).getDeclaringClass() == Object.class;
        if (identity && call.target().kind == Target.Kind.CLAIM && !(left instanceof Class<?>)) {
            // it may stand for an object of which each process has its own
            throw identity(new Val.Live(left));
        }
        if (identity) {
            return Literal.of(left == right);
        }
        if (left instanceof String) {
            return Literal.of(left.equals(right));
        }
        throw Suggestions.unknown(left.getClass(), "equals");
    }

    /** Values of different classes are different, unless one is of the algorithm's value type, which may be any. */
    private static Term different(Val a, Val b) {
        if (isOpen(a) || isOpen(b)) {
            throw new Unreadable(
                    "a comparison of " + Describe.kind(a) + " and " + Describe.kind(b) + "; compare values of one type",
                    "equals");
        }
        return Literal.FALSE;
    }

    private static boolean isOpen(Val value) {
        Term term = Numbers.term(value);
        return term != null && term.sort() instanceof Sort.Values;
    }

    private static Term options(Call call, Datum.Maybe a, Datum.Maybe b) {
        Term both = Terms.and(a.present(), b.present());
        Term same = where(call, both, inner -> nullSafe(inner, new Val.Data(a.content()), new Val.Data(b.content())));
        return Terms.and(Terms.eq(a.present(), b.present()), Terms.or(Terms.not(a.present()), same));
    }

    private static Term components(Call call, Datum.Product left, Datum.Product right) {
        List<Term> parts = new ArrayList<>();
        for (int i = 0; i < left.components().size(); i++) {
            parts.add(nullSafe(
                    call,
                    new Val.Data(left.components().get(i)),
                    new Val.Data(right.components().get(i))));
        }
        return Terms.and(parts);
    }

    /** Whether the record has the {@code equals} that the compiler writes. */
    public static boolean isStructural(Class<?> record) {
        ClassFiles files = new ClassFiles();
        return files.code(record, "equals", EQUALS).isOfRecord();
    }

    private static Term atoms(Datum.Atom a, Datum.Atom b) {
        if (a.type() == String.class != (b.type() == String.class)
                && (a.term().sort() instanceof Sort.Values || b.term().sort() instanceof Sort.Values)) {
            throw new Unreadable(
                    "a string constant is compared with a value from outside; use Optional or null in place of the constant",
                    "equals");
        }
        boolean open = a.term().sort() instanceof Sort.Values || b.term().sort() instanceof Sort.Values;
        if (open && !a.term().sort().equals(b.term().sort())) {
            throw new Unreadable(
                    "a comparison of " + Describe.kind(a) + " of type "
                            + a.term().sort() + " and " + Describe.kind(b) + " of type "
                            + b.term().sort() + "; compare values of one type",
                    "equals");
        }
        return Convert.box(a.type()) == Convert.box(b.type()) ? Terms.eq(a.term(), b.term()) : Literal.FALSE;
    }

    /** The sign of {@code a.compareTo(b)}; neither is null. */
    public static Val compared(Call call, Val a, Val b) {
        if (a instanceof Val.Data left
                && b instanceof Val.Data right
                && left.datum() instanceof Datum.Atom first
                && right.datum() instanceof Datum.Atom second
                && first.term().sort().equals(second.term().sort())
                && Sort.isOrdered(first.term().sort())) {
            boolean alike = Convert.box(first.type()) == Convert.box(second.type());
            call.require(Literal.of(alike), "the values compared are of one class");
            return Numbers.comparison(first.term(), second.term(), true);
        }
        throw new Unreadable(
                "a comparison of " + Describe.kind(a) + " and " + Describe.kind(b)
                        + "; only numbers, enums and values have an order here",
                "compareTo");
    }

    /** What a comparator gives for two values. */
    public static Val compared(Call call, ComparatorKey ordering, Val a, Val b) {
        if (ordering instanceof ComparatorKey.Natural) {
            Casts.cast(call, b, Comparable.class);
            return Invocations.ofObject(call.of("compareTo", "(Ljava/lang/Object;)I", List.of(a, b)), Comparable.class);
        }
        if (ordering instanceof ComparatorKey.Written written) {
            return call.applied(Comparator.class, written.comparator(), call.path(), a, b);
        }
        if (ordering instanceof ComparatorKey.By by) {
            Val left = call.applied(by.functional(), by.key(), call.path(), a);
            Val right = call.applied(by.functional(), by.key(), call.path(), b);
            // the key of comparingInt and its like is compared as its box is
            Type key = Type.getReturnType(Lambdas.functional(by.functional()));
            Type box = Type.getType(Object.class);
            return compared(call, by.order(), call.adapted(left, key, box), call.adapted(right, key, box));
        }
        if (ordering instanceof ComparatorKey.Reversed reversed) {
            return compared(call, reversed.order(), b, a);
        }
        ComparatorKey.Then then = (ComparatorKey.Then) ordering;
        Val first = compared(call, then.first(), a, b);
        Term same = Numbers.test(first, IntComparison.EQ, 0);
        Val second = call.guarded(same, inner -> compared(inner, then.second(), a, b));
        return second == null
                ? first
                : Numbers.comparison(
                        either(IntComparison.LT, first, same, second),
                        Terms.and(same, Numbers.test(second, IntComparison.EQ, 0)),
                        either(IntComparison.GT, first, same, second),
                        true);
    }

    private static Term either(IntComparison comparison, Val first, Term same, Val second) {
        return Terms.or(Numbers.test(first, comparison, 0), Terms.and(same, Numbers.test(second, comparison, 0)));
    }
}
