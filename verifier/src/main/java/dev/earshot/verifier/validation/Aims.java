package dev.earshot.verifier.validation;

import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;

/**
 * What matters to a piece of code, because it or what was read of it mentions it.
 *
 * @param integers in increasing order
 * @param texts in increasing order
 * @param isExtreme whether groups are tiny, and most integers are at the ends of their types
 */
record Aims(List<Long> integers, List<String> texts, boolean isExtreme) {
    /**
     * What the terms mention, and what their class files do.
     *
     * @param constants integers as {@code Long} and texts as {@code String}
     */
    static Aims of(List<Root> roots, Collection<?> constants) {
        TreeSet<Long> integers = new TreeSet<>();
        TreeSet<String> texts = new TreeSet<>();
        for (Root root : roots) {
            Rewriting.visit(root.term(), part -> {
                if (part instanceof Literal literal && literal.sort() == Sort.INT) {
                    integers.add(literal.value());
                }
            });
        }
        for (Object constant : constants) {
            if (constant instanceof Long integer) {
                integers.add(integer);
            } else {
                texts.add((String) constant);
            }
        }
        return new Aims(List.copyOf(integers), List.copyOf(texts), false);
    }

    /** The same with the integers that nearly all code mentions, so that most statements have the same aims. */
    Aims withSmallIntegers() {
        TreeSet<Long> more = new TreeSet<>(integers);
        more.addAll(List.of(-1L, 0L, 1L, 2L, 3L));
        return new Aims(List.copyOf(more), texts, isExtreme);
    }

    /** The same for cases with extreme values. */
    Aims extreme() {
        return new Aims(integers, texts, true);
    }
}
