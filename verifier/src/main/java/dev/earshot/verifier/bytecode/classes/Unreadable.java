package dev.earshot.verifier.bytecode.classes;

import java.lang.reflect.Field;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Thrown where a construct cannot be read; caught where its place is known, and turned into a {@link Refusal}. */
public final class Unreadable extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient List<String> tokens;
    private transient Field field;
    private int instruction;

    /** The caret points at the first of the tokens that is found in the line. */
    public Unreadable(String message, String... tokens) {
        super(message, null, false, false);
        // the simple name of an anonymous class is empty
        this.tokens = Stream.of(tokens).filter(token -> !token.isEmpty()).toList();
    }

    /** A refusal of something that the logic cannot express: a nonlinear product, or a number outside its range. */
    public static Unreadable of(RuntimeException problem) {
        return problem instanceof Unreadable known
                ? known
                : new Unreadable(
                        problem instanceof ArithmeticException
                                ? "a number exceeds the range of long, which is the limit for proofs ("
                                        + problem.getMessage() + "); use smaller constants"
                                : problem.getMessage());
    }

    /** The same problem as one of the type of a field. */
    public static Unreadable ofField(Field field, Unreadable problem) {
        Unreadable named = new Unreadable("field " + field.getName() + ": " + problem.getMessage(), field.getName());
        named.field = field;
        return named;
    }

    /** The field whose type cannot be read, if that is the problem. */
    public Optional<Field> field() {
        return Optional.ofNullable(field);
    }

    List<String> tokens() {
        return tokens;
    }

    /** The same problem at the instruction with this index, in the method that is entered. */
    public Unreadable at(int index) {
        instruction = index;
        return this;
    }

    public int instruction() {
        return instruction;
    }
}
