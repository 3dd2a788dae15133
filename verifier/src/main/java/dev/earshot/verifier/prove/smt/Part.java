package dev.earshot.verifier.prove.smt;

import java.util.List;

/** A part of what has to be shown for a goal. */
public sealed interface Part {
    /**
     * One question to a solver.
     *
     * @param text a complete script in SMT-LIB 2; what is to be shown holds if it is unsatisfiable
     */
    record Script(String text) implements Part {}

    /**
     * Something that can be shown in several ways; one is enough.
     *
     * @param goal what is shown, for people
     */
    record AnyOf(String goal, List<Way> ways) implements Part {
        /** Copies the list. */
        public AnyOf {
            ways = List.copyOf(ways);
        }
    }

    /**
     * One way to show something.
     *
     * @param name the witnesses it uses
     * @param parts all of them have to be shown
     */
    record Way(String name, List<Part> parts) {
        /** Copies the list. */
        public Way {
            parts = List.copyOf(parts);
        }
    }
}
