package dev.earshot.specs.lockstep;

import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * Makes processes with the constructor for the parameters. Unlike an author's supplier, it knows what it passes, so every
 * argument is a parameter.
 *
 * @param arguments in the order of the constructor
 */
@NullMarked
record ProcessMaker<P>(Supplier<P> construction, Map<String, Integer> arguments) implements Supplier<P> {
    @Override
    public P get() {
        return construction.get();
    }

    /** The parameters of a process that the supplier has made. */
    static Map<String, Integer> parameters(Supplier<?> maker, Object process) {
        return ClassParameters.of(process.getClass())
                .values(maker instanceof ProcessMaker<?> known ? known.arguments : Map.of(), process);
    }

    /** A supplier that applies the function to each process, and gives it the same parameters. */
    static <P, Q> Supplier<Q> mapped(Supplier<P> maker, Function<? super P, Q> change) {
        Supplier<Q> changed = () -> change.apply(maker.get());
        return maker instanceof ProcessMaker<P> known ? new ProcessMaker<>(changed, known.arguments) : changed;
    }
}
