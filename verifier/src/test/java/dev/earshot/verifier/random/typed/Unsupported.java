package dev.earshot.verifier.random.typed;

import java.util.List;

/**
 * A type that a proof cannot keep.
 *
 * @param named what a refusal of it says
 * @param declaration of the type, if the protocol declares it
 */
record Unsupported(String name, String named, String declaration) implements JavaType {
    static final List<Unsupported> ALL = List.of(
            new Unsupported("Double", "floating-point", ""),
            new Unsupported("Character", "Character", ""),
            new Unsupported("Object", "Object", ""),
            new Unsupported("java.math.BigDecimal", "BigDecimal", ""),
            new Unsupported("Deque<Integer>", "Deque", ""),
            new Unsupported("Collection<Pid>", "Collection", ""),
            new Unsupported("Collection<Pid>", "Collection", ""),
            new Unsupported("PidMap<PidSet>", "PidMap", ""),
            new Unsupported("PidMap<PidMap<Integer>>", "PidMap", ""),
            new Unsupported("Nothing", "Nothing", "enum Nothing {}"),
            new Unsupported("Open", "Open", "interface Open {}"),
            new Unsupported("Plain", "Plain", "abstract static class Plain {}"),
            new Unsupported("Chain", "Chain", "record Chain(int head, Optional<Chain> tail) {}"),
            new Unsupported("Link<Integer>", "Link", "record Link<T>(T head, Optional<Link<T>> tail) {}"),
            new Unsupported("Nest<Integer>", "Nest", "record Nest<T>(T head, Nest<Pair<T, T>> tail) {}"),
            new Unsupported(
                    "Tree<Integer>",
                    "Tree",
                    "sealed interface Tree<T> {} record TreeTip<T>() implements Tree<T> {}"
                            + " record TreeFork<T>(Tree<T> left, Tree<T> right) implements Tree<T> {}"));

    @Override
    public String build(Scope scope) {
        return "((" + name + ") null)";
    }
}
