package dev.earshot.verifier;

import dev.earshot.specs.api.Internal;
import dev.earshot.specs.lockstep.Trace;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** What is known of a claim or an obligation. The outcomes are never blurred into each other. */
public sealed interface Verdict {
    /** The outcome in capitals, with its strength, as it stands in every report. */
    String strength();

    /**
     * Valid for every n and every value of the parameters that the constraints allow.
     *
     * @param constraints their names; none if n is arbitrary, and every parameter
     */
    record Proved(List<String> constraints) implements Verdict {
        /** Copies the list. */
        public Proved {
            constraints = List.copyOf(constraints);
        }

        /** As in {@code all n}, {@code all n with: 0 <= f < n}. */
        public String reach() {
            return constraints.isEmpty() ? "all n" : "all n with: " + String.join(", ", constraints);
        }

        @Override
        public String strength() {
            return "PROVED for " + reach();
        }
    }

    /** A run was found that satisfies a reachability claim. */
    record Witnessed(Trace trace) implements Verdict {
        /** Holds a run from an initial state. */
        public Witnessed {
            requireInitial(trace);
        }

        @Override
        public String strength() {
            return "REACHED n=" + trace.schedule().n();
        }
    }

    /**
     * A part of a claim that is false where a run ends: one of its conjuncts.
     *
     * @param text the part, as it was read
     * @param where its source line, as precisely as the class file allows
     * @param bindings of which processes and values it is false, by the name of the variable in the text, outermost
     *     first
     */
    record FalsePart(String text, Place where, Map<String, String> bindings) {
        /** Copies the map. */
        public FalsePart {
            bindings = Collections.unmodifiableMap(new LinkedHashMap<>(bindings));
        }
    }

    /**
     * Rounds that the real code has executed lead from a state that satisfies the invariants to one that breaks the
     * claim. They begin with the first round of a phase, or of the opening. The first state may be unreachable.
     *
     * @param parts which parts of the claim are false in the other state; none if that cannot be determined
     * @param hint the next step, as a sentence; may be empty
     */
    record NotInductive(Trace step, List<FalsePart> parts, String hint) implements Verdict {
        /** Copies the list. */
        public NotInductive {
            parts = List.copyOf(parts);
        }

        /** A verdict that lists no false parts. */
        public NotInductive(Trace step) {
            this(step, List.of(), "");
        }

        @Override
        public String strength() {
            return "NOT INDUCTIVE n=" + step.schedule().n();
        }
    }

    /**
     * An execution from an initial state breaks the claim.
     *
     * @param parts which parts of the claim are false where it ends; none if that cannot be determined
     */
    record Refuted(Trace trace, List<FalsePart> parts) implements Verdict {
        /** A verdict that lists no false parts. */
        public Refuted(Trace trace) {
            this(trace, List.of());
        }

        /** Holds a run from an initial state in which something was found false. */
        public Refuted {
            parts = List.copyOf(parts);
            requireInitial(trace);
            if (trace.violation().isEmpty()) {
                throw new AssertionError("called refuted by a run that breaks nothing:\n" + trace.table());
            }
        }

        @Override
        public String strength() {
            return "REFUTED n=" + trace.schedule().n();
        }
    }

    /** The premises contradict each other, so that a proof would say nothing. */
    record Vacuous(String why) implements Verdict {
        @Override
        public String strength() {
            return "VACUOUS";
        }
    }

    /**
     * Neither proved nor refuted.
     *
     * @param held where it holds all the same, by a bounded check
     * @param leaf the proof goal that failed, as text; may be empty
     * @param hint the next step, as a sentence; may be empty
     */
    record Unknown(String why, Optional<Held> held, String leaf, String hint) implements Verdict {
        /** A verdict without advice. */
        public Unknown(String why, Optional<Held> held, String leaf) {
            this(why, held, leaf, "");
        }

        @Override
        public String strength() {
            return held.filter(it -> it.to() > 1)
                    .map(it -> "UNKNOWN, holds for " + it)
                    .orElse("UNKNOWN");
        }
    }

    /**
     * Proved from claims that are not proved themselves, or under assumptions that are not shown to be satisfiable. It
     * holds if they do; it is not called proved.
     *
     * @param claims those, in the order stated
     * @param broken whether one of them is known to be false, so that nothing is known of this one
     */
    record Given(List<String> claims, boolean broken) implements Verdict {
        /** Copies the list. */
        public Given {
            claims = List.copyOf(claims);
        }

        /** The claims, as in {@code "validity" and "agreement"}; just their number if there are many. */
        public String others() {
            return claims.size() > 2
                    ? claims.size() + " unproved claims"
                    : claims.stream().map(claim -> "\"" + claim + "\"").collect(Collectors.joining(" and "));
        }

        @Override
        public String strength() {
            return broken ? "UNKNOWN, rests on " + others() : "proved, given " + others();
        }
    }

    /**
     * Where something was seen to hold: in groups of some sizes, with few values.
     *
     * @param from the smallest group
     * @param to the largest group
     * @param smallest the lower end of the range in which all integers were tried
     * @param largest the upper end of that range
     * @param further integers near which others were tried besides, ascending
     * @param values how many values of each ordered type
     */
    record Held(int from, int to, long smallest, long largest, List<Long> further, int values) {
        /** Copies the list. */
        public Held {
            further = List.copyOf(further);
        }

        /**
         * What lies within both.
         *
         * @hidden
         */
        @Internal
        public Held meet(Held other) {
            return new Held(
                    Math.max(from, other.from),
                    Math.min(to, other.to),
                    Math.max(smallest, other.smallest),
                    Math.min(largest, other.largest),
                    further.stream().filter(other.further::contains).toList(),
                    Math.min(values, other.values));
        }

        /** As in {@code n=2..7 with integers -1..3}. */
        @Override
        public String toString() {
            String sizes = from == to ? "" + from : Math.max(2, from) + ".." + to;
            String near = further.isEmpty()
                    ? ""
                    : " and near " + further.stream().map(String::valueOf).collect(Collectors.joining(", "));
            return "n=" + sizes + " with integers " + smallest + ".." + largest + near;
        }
    }

    /** Whether the verdict is a success: proved, or reached for a reachability claim. */
    default boolean isGood() {
        return this instanceof Proved || this instanceof Witnessed;
    }

    private static void requireInitial(Trace trace) {
        if (trace.schedule().start().isPresent()) {
            throw new AssertionError(
                    "called an execution, but it starts in a state that may be unreachable:\n" + trace.table());
        }
    }
}
