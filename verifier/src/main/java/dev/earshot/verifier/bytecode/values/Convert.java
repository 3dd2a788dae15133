package dev.earshot.verifier.bytecode.values;

import dev.earshot.verifier.bytecode.classes.Unreadable;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import java.lang.invoke.MethodType;
import org.objectweb.asm.Type;

/** Between the ints of bytecode, truth values, and boxes. */
public final class Convert {

    private Convert() {}

    /** The value as one of the declared type: an int becomes a truth value where boolean is declared, and so on. */
    public static Val toDeclared(Val value, Type type) {
        if (value instanceof Val.Poison || value instanceof Val.Clash) {
            return value;
        }
        return switch (type.getSort()) {
            case Type.BOOLEAN -> {
                if (value instanceof Val.Gathered) {
                    throw Gathering.used();
                }
                Term term = Numbers.asBool(value);
                if (term == null) {
                    throw new Unreadable("bit arithmetic on a boolean is not supported; use &&, || and !");
                }
                yield Val.bool(term);
            }
            case Type.INT, Type.SHORT, Type.BYTE ->
                Numbers.term(value) != null && Numbers.term(value).sort() == Sort.BOOL
                        ? Val.integer(integer(value))
                        : value;
            default -> value;
        };
    }

    /** The box of a primitive type; other classes as they are. */
    public static Class<?> box(Class<?> type) {
        return type.isPrimitive() ? MethodType.methodType(type).wrap().returnType() : type;
    }

    /** A primitive of the type in its box. */
    public static Val boxed(Val value, Type type) {
        Val declared = toDeclared(value, type);
        Class<?> box = switch (type.getSort()) {
            case Type.SHORT -> Short.class;
            case Type.BYTE -> Byte.class;
            default -> box(primitive(type));
        };
        Term term = box == Boolean.class ? Numbers.asBool(declared) : integer(declared);
        return Val.of(term, box);
    }

    /** An int that is one of few constants, as a term. */
    public static Val ofCases(Val value) {
        return Val.integer(integer(value));
    }

    /** The integer in a value that is one. */
    public static Term integer(Val value) {
        if (value instanceof Val.Gathered) {
            throw Gathering.used();
        }
        Term term = Numbers.asInt(value);
        if (term == null) {
            throw new Unreadable(
                    value instanceof Val.Cases
                            ? "the result of compareTo is only good for its sign; compare it with 0"
                            : "arithmetic on " + Describe.kind(value));
        }
        return term;
    }

    public static Class<?> primitive(Type type) {
        return switch (type.getSort()) {
            case Type.BOOLEAN -> boolean.class;
            case Type.LONG -> long.class;
            case Type.INT, Type.SHORT, Type.BYTE -> int.class;
            default -> throw new Unreadable(type.getClassName() + " arithmetic; use int, long or boolean");
        };
    }
}
