package dev.earshot.specs;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Describes a parameter: an {@code int} that is the same at every process of a run and fixed by its operator, such as the
 * number f of faults tolerated. It marks the field in which the constructor stores the argument.
 *
 * <p>The {@code int} arguments of an algorithm's constructor are its parameters, with or without this annotation. A value
 * that your own code passes, as in {@code () -> new Vote(1)}, is a constant that the verdict names, unless its field has
 * this annotation. A sequence that passes its parameter to a part reuses the part's own proof only if the field has it.
 *
 * <p>{@link Spec#constrain} says which values are allowed; a proof is for all of them.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.FIELD)
public @interface Parameter {
    /** What the parameter is, for help texts. */
    String value();
}
