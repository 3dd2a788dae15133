package dev.earshot.verifier.random.typed;

import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Supplier;

/** The random choices of one protocol, and its names. */
final class GeneratorChoices {
    /** Legal names of fields and components that the verifier, SMT-LIB or trace files also use. */
    private static final List<String> MEMBERS = List.of(
            ("x x0 x00 x_2 t t0 t1 n n0 phase round id ho sho alive coord input input0 self in p q e min max any"
                            + " best coin said card anyproc named1 proxy1 set value present kind tag heard decision"
                            + " echo update and not let select größe $x")
                    .split(" "));

    /** Legal names of types that the verifier or SMT-LIB also use; so few that several types get one name. */
    private static final List<String> TYPES =
            List.of("PID", "Int", "Bool", "Real", "Array", "Seq", "SET", "Value", "Kind", "None", "Some", "Unit");

    private final SplittableRandom random;
    private int locals;

    GeneratorChoices(long seed) {
        this.random = new SplittableRandom(seed);
    }

    int below(int bound) {
        return random.nextInt(bound);
    }

    boolean chance(double probability) {
        return random.nextDouble() < probability;
    }

    <T> T among(List<T> options) {
        return options.get(below(options.size()));
    }

    String word(String... options) {
        return options[below(options.length)];
    }

    /** Evaluates one of the alternatives. */
    @SafeVarargs
    final <T> T oneOf(Supplier<T>... alternatives) {
        return alternatives[below(alternatives.length)].get();
    }

    /** A name of a variable or a holder that nothing else has. */
    String fresh(String prefix) {
        return prefix + "_" + locals++ + "_";
    }

    /** A name for a field, a component or a constant, which is added to those taken. */
    String member(Set<String> taken) {
        return unused(MEMBERS, taken);
    }

    /** A name for a type, which is added to those taken. */
    String type(Set<String> taken) {
        return unused(TYPES, taken);
    }

    String unused(List<String> names, Set<String> taken) {
        String name = among(names.stream().filter(it -> !taken.contains(it)).toList());
        taken.add(name);
        return name;
    }
}
