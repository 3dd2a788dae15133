package dev.earshot.specs.engine.types;

import java.io.Serializable;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Method;
import java.util.Optional;

/** Asks a lambda for its method and for what it has captured. */
public final class SerializedLambdas {
    private SerializedLambdas() {}

    /** Empty unless the object is a serialisable lambda that reflection can reach. */
    public static Optional<SerializedLambda> of(Object lambda) {
        if (!(lambda instanceof Serializable) || !lambda.getClass().isHidden()) {
            return Optional.empty();
        }
        try {
            Method form = lambda.getClass().getDeclaredMethod("writeReplace");
            form.setAccessible(true);
            return Optional.of((SerializedLambda) form.invoke(lambda));
        } catch (ReflectiveOperationException | RuntimeException closed) {
            return Optional.empty();
        }
    }
}
