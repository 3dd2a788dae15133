package dev.earshot.specs.engine.loading;

import java.util.List;

/** What an {@link Operation} names, in place of an index into the constant pool. Classes have their internal names. */
public sealed interface Operand permits Operand.Literal, Operand.Descriptor, Operand.Access, Operand.CallSite {
    /** Stands where an operation names nothing. */
    Operand NONE = new Literal(' ', "");

    /** The ways to use a field or method, in the order of the kinds of method handles (JVM Specification, 5.4.3.5). */
    enum Use {
        GET_FIELD,
        GET_STATIC,
        PUT_FIELD,
        PUT_STATIC,
        INVOKE_VIRTUAL,
        INVOKE_STATIC,
        INVOKE_SPECIAL,
        CONSTRUCT,
        INVOKE_INTERFACE
    }

    /**
     * A number or a string.
     *
     * @param type the descriptor of a number, or a quotation mark
     * @param value for a floating-point number, its bits in decimal
     */
    record Literal(char type, String value) implements Operand {}

    /** A class, an array type or a method type. */
    record Descriptor(String text) implements Operand {}

    /** A use of a field or method, by an instruction or through a handle. */
    record Access(Use use, String owner, String name, String descriptor) implements Operand {}

    /**
     * A dynamic call or constant, such as a lambda or a concatenation.
     *
     * @param bootstrap the bootstrap method, and then its arguments
     */
    record CallSite(String name, String descriptor, List<Operand> bootstrap) implements Operand {}
}
