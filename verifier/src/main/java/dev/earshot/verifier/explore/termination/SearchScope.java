package dev.earshot.verifier.explore.termination;

import dev.earshot.specs.lockstep.Inputs;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * The runs that one search is about, and the words for them. That the search has found no counterexample says nothing of
 * other runs.
 *
 * @param n the size of the group
 * @param values how many input values were tried; empty if they are known to be all there are
 * @param hasSmallParameters whether small values of the parameters stand for all that the claim is about
 */
@NullMarked
record SearchScope(int n, OptionalInt values, boolean hasSmallParameters) {
    SearchScope(int n, OptionalInt values) {
        this(n, values, false);
    }

    /** @param asked the number of values in the options of the search, of which a record makes more */
    static SearchScope of(Inputs inputs, int asked, int n) {
        int tried = inputs.domain(asked, n).size();
        Class<?> type = inputs.type();
        boolean areAll = type == Void.class
                || (type == Boolean.class && tried == 2)
                || (type.isEnum() && tried == type.getEnumConstants().length);
        return new SearchScope(n, areAll ? OptionalInt.empty() : OptionalInt.of(tried));
    }

    static SearchScope of(Protocol<?> protocol, ExplorationOptions options, boolean hasSmallParameters) {
        SearchScope ofInputs = of(protocol.inputs(), options.values(), options.n());
        return hasSmallParameters ? ofInputs.withSmallParameters() : ofInputs;
    }

    SearchScope withSmallParameters() {
        return new SearchScope(n, values, true);
    }

    /** As in "n=1 to 3 with 2 input values". The scopes are in ascending order of their sizes. */
    static String text(Collection<SearchScope> scopes) {
        Map<String, List<Integer>> byRestrictions = scopes.stream()
                .collect(Collectors.groupingBy(
                        SearchScope::restrictions,
                        LinkedHashMap::new,
                        Collectors.mapping(SearchScope::n, Collectors.toList())));
        return byRestrictions.entrySet().stream()
                .map(entry -> sizes(entry.getValue()) + entry.getKey())
                .collect(Collectors.joining(" and "));
    }

    /** As in "n=3 with 2 input values". */
    String text() {
        return text(List.of(this));
    }

    /** As in " with 2 input values"; empty if there are no others. */
    String withValues() {
        return values.isEmpty()
                ? ""
                : " with " + values.getAsInt() + (values.getAsInt() == 1 ? " input value" : " input values");
    }

    private String restrictions() {
        return hasSmallParameters
                ? withValues() + (values.isEmpty() ? " with" : " and") + " small parameters"
                : withValues();
    }

    private static String sizes(List<Integer> sizes) {
        int first = sizes.get(0);
        int last = sizes.get(sizes.size() - 1);
        return sizes.size() > 2 && last - first == sizes.size() - 1
                ? "n=" + first + " to " + last
                : sizes.stream().map(String::valueOf).collect(Collectors.joining(", ", "n=", ""));
    }
}
