package dev.earshot.verifier.random.typed;

import java.util.List;

/**
 * A type that a proof cannot keep.
 *
 * @param named what a refusal of it says
 * @param declaration of the type, if the protocol declares it
 */
record UnsupportedType(String name, String named, String declaration) implements JavaType {
    static final List<UnsupportedType> ALL = List.of(
            new UnsupportedType("Double", "floating-point", ""),
            new UnsupportedType("Character", "Character", ""),
            new UnsupportedType("Object", "Object", ""),
            new UnsupportedType("java.math.BigDecimal", "BigDecimal", ""),
            new UnsupportedType("Deque<Integer>", "Deque", ""),
            new UnsupportedType("Collection<Pid>", "Collection", ""),
            new UnsupportedType("Collection<Pid>", "Collection", ""),
            new UnsupportedType("PidMap<PidSet>", "PidMap", ""),
            new UnsupportedType("PidMap<PidMap<Integer>>", "PidMap", ""),
            new UnsupportedType("Nothing", "Nothing", "enum Nothing {}"),
            new UnsupportedType("Open", "Open", "interface Open {}"),
            new UnsupportedType("Plain", "Plain", "abstract static class Plain {}"),
            new UnsupportedType("Chain", "Chain", "record Chain(int head, Optional<Chain> tail) {}"),
            new UnsupportedType("Link<Integer>", "Link", "record Link<T>(T head, Optional<Link<T>> tail) {}"),
            new UnsupportedType("Nest<Integer>", "Nest", "record Nest<T>(T head, Nest<Pair<T, T>> tail) {}"),
            new UnsupportedType(
                    "Tree<Integer>",
                    "Tree",
                    "sealed interface Tree<T> {} record TreeTip<T>() implements Tree<T> {}"
                            + " record TreeFork<T>(Tree<T> left, Tree<T> right) implements Tree<T> {}"));

    @Override
    public String build(ExpressionScope scope) {
        return "((" + name + ") null)";
    }
}
