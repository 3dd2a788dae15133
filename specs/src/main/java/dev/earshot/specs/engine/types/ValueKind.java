package dev.earshot.specs.engine.types;

import dev.earshot.specs.Pid;
import dev.earshot.specs.PidMap;
import dev.earshot.specs.PidSet;
import java.math.BigInteger;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Deque;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.Stack;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.Vector;

/** The kinds of value types. A primitive type and its box are of one kind. */
public enum ValueKind {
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
    /** {@code OptionalInt}, {@code OptionalLong} or {@code OptionalDouble}. */
    OPTIONAL_NUMBER,
    PID_MAP,
    LIST,
    SET,
    MAP,
    /** A queue, or a collection that is not declared as a list or a set. */
    COLLECTION,
    ARRAY,
    RECORD,
    /** A concrete class of the author that {@link ObjectReflection} can take apart, or {@code BitSet}. */
    OBJECT,
    /** A sealed interface or class other than an enum. */
    SEALED,
    /** A type variable without an argument: the algorithm's own, or one of a raw type. */
    VARIABLE,
    /** Any other class. The model knows nothing of its values. */
    OTHER;

    private static final Map<Class<?>, ValueKind> KNOWN = new HashMap<>();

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
        OPTIONAL_NUMBER.has(OptionalInt.class, OptionalLong.class, OptionalDouble.class);
        LIST.has(List.class, ArrayList.class, LinkedList.class, Stack.class, Vector.class);
        SET.has(Set.class, HashSet.class, LinkedHashSet.class, EnumSet.class);
        SET.has(SortedSet.class, NavigableSet.class, TreeSet.class);
        MAP.has(Map.class, HashMap.class, LinkedHashMap.class, EnumMap.class);
        MAP.has(SortedMap.class, NavigableMap.class, TreeMap.class);
        COLLECTION.has(Collection.class, Queue.class, Deque.class, ArrayDeque.class, PriorityQueue.class);
        OBJECT.has(BitSet.class);
    }

    private static final ClassValue<ValueKind> OF_CLASS = new ClassValue<>() {
        @Override
        protected ValueKind computeValue(Class<?> type) {
            if (Enum.class.isAssignableFrom(type) && type != Enum.class) {
                return ENUM;
            }
            ValueKind known = type.isArray() ? ARRAY : KNOWN.get(type);
            if (known != null) {
                return known;
            }
            return type.isRecord()
                    ? RECORD
                    : type.isSealed() ? SEALED : ObjectReflection.accepts(type) ? OBJECT : OTHER;
        }
    };

    private void has(Class<?>... classes) {
        for (Class<?> type : classes) {
            KNOWN.put(type, this);
        }
    }

    /** Whether the values are collections, maps or arrays. */
    public boolean isContainer() {
        return this == LIST || this == SET || this == MAP || this == COLLECTION || this == ARRAY;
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

    /** The kind of a declared class, or of the class of a value. The JDK's private collection classes are other. */
    public static ValueKind of(Class<?> type) {
        return OF_CLASS.get(type);
    }
}
