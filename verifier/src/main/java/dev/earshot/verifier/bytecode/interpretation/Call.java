package dev.earshot.verifier.bytecode.interpretation;

import dev.earshot.verifier.bytecode.classes.ClassFiles;
import dev.earshot.verifier.bytecode.classes.Refusals;
import dev.earshot.verifier.bytecode.classes.Site;
import dev.earshot.verifier.bytecode.classes.Unreadable;
import dev.earshot.verifier.bytecode.values.Convert;
import dev.earshot.verifier.bytecode.values.Describe;
import dev.earshot.verifier.bytecode.values.Numbers;
import dev.earshot.verifier.bytecode.values.Path;
import dev.earshot.verifier.bytecode.values.StackFrame;
import dev.earshot.verifier.bytecode.values.Val;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.Datum;
import dev.earshot.verifier.logic.transition.Definedness;
import java.math.BigInteger;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.objectweb.asm.Type;

/**
 * A call with its context.
 *
 * @param arguments the receiver first, if there is one
 */
public record Call(
        Machine machine,
        String name,
        String descriptor,
        List<Val> arguments,
        Map<Object, Val> heap,
        Path path,
        Site site) {
    public Val argument(int index) {
        return arguments.get(index);
    }

    public Target target() {
        return machine.target;
    }

    public Model model() {
        return machine.model;
    }

    public ClassFiles files() {
        return machine.files;
    }

    public Refusals refusals() {
        return machine.refusals;
    }

    /** A refusal that points at this call. */
    public Unreadable refusal(String message) {
        return new Unreadable(message, name);
    }

    /** The argument that is not null, or its datum, as that kind; the method has no meaning for any other. */
    public <T> T as(Class<T> kind, int index) {
        Object operand = Datum.class.isAssignableFrom(kind) ? datum(index) : nonNull(index);
        if (!kind.isInstance(operand)) {
            throw refusalOf(argument(index));
        }
        return kind.cast(operand);
    }

    public Unreadable refusalOf(Val operand) {
        return refusal(name + " of " + Describe.kind(operand));
    }

    /** Reads the code in place of this call; null for void. */
    public Val inline(ClassFiles.Code code) {
        return machine.call(code, arguments, heap, path, site);
    }

    /** A call of another method at the same place. */
    Call of(String method, String type, List<Val> values) {
        return new Call(machine, method, type, values, heap, path, site);
    }

    /** The same call under another name. */
    public Call named(String other) {
        return new Call(machine, other, descriptor, arguments, heap, path, site);
    }

    public Call with(List<Val> changed) {
        return new Call(machine, name, descriptor, changed, heap, path, site);
    }

    /** The same call on another heap. */
    public Call in(Map<Object, Val> other) {
        return new Call(machine, name, descriptor, arguments, other, path, site);
    }

    /** The same call on a copy of the heap. */
    public Call apart() {
        return in(new LinkedHashMap<>(heap));
    }

    public Call on(Path other) {
        return new Call(machine, name, descriptor, arguments, heap, other, site);
    }

    /** An obligation; what follows it is only executed where it holds. */
    public void require(Term holds, String what) {
        if (machine.doubtsFailures && holds == Literal.FALSE) {
            noteModelled(holds, what);
        }
        machine.target.require(holds, what, path, site, true);
        if (holds == Literal.FALSE) {
            throw new Machine.NeverReturns();
        }
    }

    /** An obligation without which the code may go on, but in a way that the logic does not describe. */
    public void requireModelled(Term holds, String what) {
        noteModelled(holds, what);
        if (holds == Literal.FALSE) {
            throw new Machine.NeverReturns();
        }
    }

    /** The same, where the reading goes on even if it never holds. */
    public void noteModelled(Term holds, String what) {
        machine.target.require(Definedness.Kind.MODELLED, holds, what, path, site, false);
    }

    /** Notes what a finite structure must satisfy for the formula to have its true value there. */
    public void noteEnumerated(Term holds, String what) {
        machine.target.require(Definedness.Kind.ENUMERATED, holds, what, path, site, false);
    }

    /** An argument that must not be null. */
    public Val nonNull(int index) {
        return machine.dereference(argument(index), name, this);
    }

    /** The datum of an argument that is not null. */
    public Datum datum(int index) {
        return datum(nonNull(index));
    }

    public Datum datum(Val value) {
        if (machine.iteration.snapshot(this, value) instanceof Val.Data data) {
            return data.datum();
        }
        value.requireNoView();
        throw new Unreadable(name + " is used on " + Describe.kind(value) + ", which is not supported", name);
    }

    /** The term of an argument that is not null and of the sort. */
    public Term term(int index, Sort sort) {
        return term(nonNull(index), sort);
    }

    public Term term(Val value, Sort sort) {
        Term term = sort == Sort.INT
                ? Numbers.asInt(value)
                : sort == Sort.BOOL ? Numbers.asBool(value) : Numbers.term(value);
        if (term == null || !term.sort().equals(sort)) {
            throw refusal(name + " is used on " + Describe.kind(value) + ", where " + sort + " is expected");
        }
        return term;
    }

    /** What the body gives, executed where the guard holds; null if it never returns there. */
    public Val guarded(Term guard, Function<Call, Val> body) {
        if (guard == Literal.TRUE) {
            return Objects.requireNonNullElse(body.apply(this), Val.Poison.WORD);
        }
        Call on = apart().on(path.when(guard));
        Val result;
        try {
            result = body.apply(on);
        } catch (Machine.NeverReturns never) {
            return null;
        }
        if (!on.heap.equals(heap)) {
            heap.putAll(StackFrame.join(guard, new StackFrame(0, on.heap), new StackFrame(0, heap)).heap);
        }
        return result == null ? Val.Poison.WORD : result;
    }

    /** What the object of the functional interface gives for these values. */
    public Val applied(Class<?> functional, Val function, Path where, Val... values) {
        return Lambdas.apply(this.on(where), functional, function, List.of(values));
    }

    /** Applies a condition, an object of a functional interface, to these values. */
    public Term holds(Class<?> functional, Val function, Path where, Val... values) {
        Val result;
        try {
            result = applied(functional, function, where, values);
        } catch (Machine.NeverReturns never) {
            return Literal.FALSE;
        }
        if (result instanceof Val.Poison) {
            return Var.fresh("unknown", Sort.BOOL);
        }
        Term term = Numbers.asBool(result);
        if (term == null) {
            throw new Unreadable("the condition given to " + name + " is " + Describe.kind(result), name);
        }
        return term;
    }

    /** What is in a box, as the primitive type; that the box is not null is an obligation. */
    private Val unboxed(Val value, Type to) {
        Class<?> primitive = Convert.primitive(to);
        Val box = machine.dereference(value, name, this);
        if (box instanceof Val.Poison || box instanceof Val.Cases) {
            return box;
        }
        List<Class<?>> widths = List.of(Byte.class, Short.class, Integer.class, Long.class, BigInteger.class);
        if (box.datum() instanceof Datum.Atom atom
                && widths.indexOf(atom.type()) > "BSIJ".indexOf(to.getDescriptor())) {
            throw refusal(Describe.kind(box) + " is narrowed by an unchecked cast; remove the cast");
        }
        Sort sort = primitive == boolean.class ? Sort.BOOL : Sort.INT;
        if (box.datum() instanceof Datum.Atom atom && atom.term().sort() != sort) {
            throw refusal(
                    Describe.kind(box) + " is unboxed as " + primitive + " by an unchecked cast; remove the cast");
        }
        return Val.of(term(box, sort), primitive);
    }

    /** The value, given as one type, as another: between primitives and boxes. */
    public Val adapted(Val value, Type from, Type to) {
        boolean isPrimitive = from.getSort() < Type.ARRAY && from.getSort() != Type.VOID;
        boolean wantsPrimitive = to.getSort() < Type.ARRAY && to.getSort() != Type.VOID;
        if (value instanceof Val.Poison) {
            return value;
        }
        if (isPrimitive && wantsPrimitive) {
            Val declared = Convert.toDeclared(value, from);
            return !from.equals(to) && Convert.primitive(to) == long.class
                    ? Val.of(Convert.integer(declared), long.class)
                    : declared;
        }
        if (isPrimitive) {
            return Convert.boxed(value, from);
        }
        if (wantsPrimitive) {
            return unboxed(value, to);
        }
        return value;
    }
}
