package dev.earshot.verifier.bytecode.printing;

import dev.earshot.verifier.bytecode.classes.ClassFiles;
import dev.earshot.verifier.bytecode.classes.Unreadable;
import dev.earshot.verifier.bytecode.interpretation.Call;
import dev.earshot.verifier.bytecode.interpretation.Casts;
import dev.earshot.verifier.bytecode.interpretation.Machine;
import dev.earshot.verifier.bytecode.iteration.ContainerContents;
import dev.earshot.verifier.bytecode.values.Describe;
import dev.earshot.verifier.bytecode.values.Numbers;
import dev.earshot.verifier.bytecode.values.PrintValues;
import dev.earshot.verifier.bytecode.values.Val;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.transition.Datum;
import java.lang.reflect.Method;
import java.util.Formattable;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.logging.Level;

/**
 * Reads the author's code that may run when a value becomes text: its {@code toString}, that of everything it holds, or a
 * logger's supplier.
 *
 * <p>A logger runs such code only at some levels, perhaps twice, and may swallow its exceptions. So the code must change
 * nothing, which is checked here, and must not throw, which becomes an obligation. It then makes no difference whether it
 * runs. For example, printing a mailbox of {@code record Vote(Ballot b)} reads {@code Ballot.toString} for the ballot of
 * every message that has one.
 */
final class TextConversion {
    private static final String TO_STRING = "()Ljava/lang/String;";

    private boolean hasOpaqueValues;

    /** Whether a value of a type variable was converted, whose {@code toString} is not known. */
    boolean hasOpaqueValues() {
        return hasOpaqueValues;
    }

    /** Reads the conversion of a value, which may be null. */
    void of(Call call, Val value) {
        withoutEffect(call, "toString()", inner -> convert(inner, value));
    }

    /** Reads a supplier, and the conversion of the string that it gives. */
    void ofSupplied(Call call, Val supplier) {
        withoutEffect(call, "a log call's lambda", inner -> {
            Val supplied = inner.applied(Supplier.class, supplier, inner.path());
            convert(inner, Casts.cast(inner, supplied, String.class));
        });
    }

    private static void withoutEffect(Call call, String what, Consumer<Call> code) {
        Call inner = call.apart().on(call.path().skippable());
        int coins = call.target().coins.size();
        call.machine().recorder.inPrint(() -> {
            try {
                code.accept(inner);
            } catch (Machine.NeverReturns alwaysThrows) {
                // that it is not reached has become an obligation
            }
        });
        if (coins != call.target().coins.size()
                || !inner.heap().entrySet().containsAll(call.heap().entrySet())) {
            throw call.refusal(
                    what + " has a side effect, and printing must not change a run; move the effect out of it");
        }
    }

    private void convert(Call call, Val value) {
        hasOpaqueValues |= value.equals(PrintValues.PLAIN);
        if (value instanceof Val.Poison
                || value.equals(PrintValues.PLAIN)
                || value.equals(PrintValues.TEXT)
                || value.equals(PrintValues.BUILDER)
                || isNumber(value)
                || value.target().datum() instanceof Datum.Nothing) {
            return;
        }
        value.requireUsable(call.name());
        if (value instanceof Val.Either either) {
            where(call, either.condition(), either.then());
            where(call, Terms.not(either.condition()), either.otherwise());
        } else if (!value.target().equals(value)) {
            where(call, value.isSet(), value.target());
        } else if (value instanceof Val.PrintArguments arguments) {
            arguments.elements().forEach(each -> of(call, each));
        } else if (value.datum() instanceof Datum.Choice choice) {
            choice.cases().forEach(each -> where(call, each.guard(), new Val.Data(each.content())));
        } else if (value.datum() instanceof Datum.Atom atom) {
            ofAtom(call, atom);
        } else if (value.datum() instanceof Datum.Product
                || Casts.isHelper(value)
                || value instanceof Val.Process
                || value instanceof Val.Live) {
            ofObject(call, value, Casts.known(call.machine(), value));
        } else if (!ContainerContents.visit(call, value, this::of)) {
            throw unknown(call, value);
        }
    }

    private static boolean isNumber(Val value) {
        return value instanceof Val.Cases
                || value instanceof Val.Distinct
                || value instanceof Val.Gathered
                || value instanceof Val.Fraction;
    }

    private void where(Call call, Term condition, Val value) {
        if (!condition.equals(Literal.FALSE)) {
            of(call.on(call.path().when(condition)), value);
        }
    }

    private void ofAtom(Call call, Datum.Atom atom) {
        if (!atom.type().isEnum()) {
            hasOpaqueValues |= Casts.known(call.machine(), new Val.Data(atom)) == null;
            return;
        }
        for (Object constant : atom.type().getEnumConstants()) {
            Val single = call.machine().constants.of(constant);
            Term is = Terms.eq(atom.term(), Numbers.term(single));
            if (!is.equals(Literal.FALSE)) {
                withoutEffect(
                        call.on(call.path().when(is)),
                        "toString()",
                        inner -> ofObject(inner, single, constant.getClass()));
            }
        }
    }

    private void ofObject(Call call, Val object, Class<?> type) {
        if (ClassFiles.isOfJdk(type)) {
            if (object.datum() instanceof Datum.Product) {
                ofComponents(call, object);
            } else if (!type.isEnum() && type != String.class && type != Class.class && type != Level.class) {
                throw unknown(call, object);
            }
            return;
        }
        // formatters call other methods of these
        if (Formattable.class.isAssignableFrom(type)
                || Number.class.isAssignableFrom(type)
                || Throwable.class.isAssignableFrom(type)) {
            throw unknown(call, object);
        }
        Method method = call.files().selected(type, "toString", TO_STRING);
        if (ClassFiles.isOfJdk(method.getDeclaringClass())) {
            // Object.toString calls hashCode
            Class<?> hashing = call.files().selected(type, "hashCode", "()I").getDeclaringClass();
            if (hashing != method.getDeclaringClass() || (hashing != Object.class && hashing != Enum.class)) {
                throw call.refusal(
                        type.getSimpleName() + " is printed with an inherited toString(); give it one of its own");
            }
            return;
        }
        ClassFiles.Code code = call.files().code(method);
        if (code.isOfRecord()) {
            ofComponents(call, object);
        } else {
            Val text = call.with(List.of(object)).inline(code);
            if (!text.equals(PrintValues.TEXT)) {
                text.requireUsable(call.name());
                call.require(text.isSet(), "toString() does not return null");
            }
        }
    }

    private void ofComponents(Call call, Val object) {
        if (!(object.datum() instanceof Datum.Product product)) {
            throw unknown(call, object);
        }
        product.components().forEach(each -> of(call, new Val.Data(each)));
    }

    private static Unreadable unknown(Call call, Val value) {
        return call.refusal("the text of " + Describe.kind(value)
                + " is not supported; print numbers, fields, messages or collections");
    }
}
