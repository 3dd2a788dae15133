package dev.earshot.specs.types;

import dev.earshot.specs.Pid;
import dev.earshot.specs.PidMap;
import dev.earshot.specs.PidSet;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The kinds of value types. A primitive type and its box are of one kind. */
public enum Kind {
    BOOLEAN,
    BYTE,
    SHORT,
    CHAR,
    INT,
    LONG,
    BIG_INTEGER,
    FLOAT,
    DOUBLE,
    STRING,
    VOID,
    PID,
    PID_SET,
    /** An enum, also one whose constants have bodies. */
    ENUM,
    OPTIONAL,
    PID_MAP,
    LIST,
    MAP,
    RECORD,
    /** A sealed interface or class other than an enum. */
    SEALED,
    /** A type variable without an argument: the algorithm's own, or one of a raw type. */
    VARIABLE,
    /** Any other class, or an array. The model knows nothing of its values. */
    OTHER;

    private static final Map<Class<?>, Kind> KNOWN = new HashMap<>();

    static {
        BOOLEAN.has(boolean.class, Boolean.class);
        BYTE.has(byte.class, Byte.class);
        SHORT.has(short.class, Short.class);
        CHAR.has(char.class, Character.class);
        INT.has(int.class, Integer.class);
        LONG.has(long.class, Long.class);
        BIG_INTEGER.has(BigInteger.class);
        FLOAT.has(float.class, Float.class);
        DOUBLE.has(double.class, Double.class);
        STRING.has(String.class);
        VOID.has(Void.class);
        PID.has(Pid.class);
        PID_SET.has(PidSet.class);
        OPTIONAL.has(Optional.class);
        PID_MAP.has(PidMap.class);
        LIST.has(List.class);
        MAP.has(Map.class);
    }

    private static final ClassValue<Kind> OF_CLASS = new ClassValue<>() {
        @Override
        protected Kind computeValue(Class<?> type) {
            if (Enum.class.isAssignableFrom(type) && type != Enum.class) {
                return ENUM;
            }
            return KNOWN.getOrDefault(type, type.isRecord() ? RECORD : type.isSealed() ? SEALED : OTHER);
        }
    };

    private void has(Class<?>... classes) {
        for (Class<?> type : classes) {
            KNOWN.put(type, this);
        }
    }

    /** Whether the values are whole numbers. A character is none. */
    public boolean isInteger() {
        return this == BYTE || this == SHORT || this == INT || this == LONG || this == BIG_INTEGER;
    }

    /**
     * The whole number as a value of this kind.
     *
     * @throws ArithmeticException if the kind has no such value
     */
    public Number integer(BigInteger number) {
        return switch (this) {
            case BYTE -> number.byteValueExact();
            case SHORT -> number.shortValueExact();
            case INT -> number.intValueExact();
            case LONG -> number.longValueExact();
            case BIG_INTEGER -> number;
            default -> throw new ArithmeticException(this + " has no whole numbers");
        };
    }

    /** The kind of a declared class, or of the class of a value. The classes that implement lists and maps are other. */
    public static Kind of(Class<?> type) {
        return OF_CLASS.get(type);
    }
}
