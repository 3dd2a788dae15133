package dev.earshot.verifier.bytecode.classes;

/** What to write instead of the parts of the JDK that cannot be read. */
public final class Suggestions {
    /** A pattern for the qualified name of a method, and the advice. The first that matches counts. */
    private static final String ADVICE = """
            .*[.](random|shuffle)|.*Random[.].*|java.util.random.*: randomness that a proof cannot see; use coin() or in.commonCoin()
            java.(lang|math).(Number|Integer|Long|Short|Byte|Float|Double|Big.*)[.].*Value: a conversion that changes numbers that do not fit; use one type throughout
            java.lang.(Strict)?Math.(floor|ceil)(Div|Mod).*: a division that does not round towards zero; use / and % by a constant, and treat negative numbers apart
            java.lang.(Strict)?Math[.].*Exact: arithmetic that throws on overflow; use the plain operators on one type, which are proved not to overflow
            java.lang.Math[.].*: floating-point and bit arithmetic are not supported; compare integers instead, as in 3 * k > 2 * n
            java.lang.StrictMath[.].*: floating-point arithmetic is not supported; compare integers instead, as in 3 * k > 2 * n
            java.lang.String[.].*: strings are not supported; use an enum or a record
            java.lang.System[.].*: the clock, the environment or output; a round depends on its mailbox and state only
            java.lang.Thread[.].*: threads; rounds run alone
            dev.earshot.specs.Pid[.].*: the name of a process; use index(), or compare with ==
            .*[.](hashCode|toString|getClass): a round depends on what values are equal or smaller, not on their text, hash or class; use equals or instanceof
            dev.earshot.specs.PidSet.of.*: bits name processes, and a proof is for every n; use PidSet.of(p, q), or with in a loop
            dev.earshot.specs.PidSet[.].*: numbers in place of processes; use contains, size, or a loop over the set
            java.util.stream.*: not supported; write a loop, as in for (M m : in)
            java.util.concurrent.*: concurrency; rounds run alone
            java.n?io[.].*: input or output; a round depends on its mailbox and state only
            java.time.*: the clock; a round depends on its mailbox and state only
            java.util.Comparator[.].*: not supported; use comparingInt, or a lambda that compares
            java.util.OptionalDouble[.].*: floating-point arithmetic is not supported; use OptionalInt or OptionalLong
            java.util.Objects[.].*: not supported; compare the values themselves, with equals or compareTo
            java.util.Iterator[.].*: not supported; use for (M m : in), or removeIf
            java.util.(Arrays.ArrayList|Collections.Unmodifiable).*: a constant that is a view, whose content could change; declare it with List.of, Set.of, Map.of or copyOf
            java.util.Stack[.].*: not supported; use an ArrayDeque
            java.util[.].*: not supported; use a loop over a List, Set, Map or array, or use a new ArrayList, HashSet or HashMap, and fill it in init or update
            """;

    private Suggestions() {}

    public static Unreadable unknown(Class<?> owner, String method) {
        String advice = ADVICE.lines()
                .map(line -> line.split(": ", 2))
                .filter(cells -> (owner.getName() + "." + method).matches(cells[0]))
                .map(cells -> ": " + cells[1])
                .findFirst()
                .orElse(" is not supported; write what it does in your own static or private method");
        return new Unreadable(owner.getSimpleName() + "." + method + advice, method);
    }
}
