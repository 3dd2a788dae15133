package dev.earshot.specs.heavy;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The parts that concern one change.
 *
 * @param reason says why, and is printed with each of them that is chosen
 */
record Concern(String reason, List<HeavyPart> parts) {
    /**
     * The concerns of changed files: first the tests that cover them, and then the others in the order of the files.
     *
     * @param covers lines with a test class, a tab, and the start of the paths that it covers without naming them
     */
    static List<Concern> of(List<String> changed, List<HeavyPart> all, PackageUses uses, List<String> covers) {
        Map<String, Predicate<HeavyPart>> byReason = new LinkedHashMap<>();
        for (String line : covers) {
            String[] cells = line.split("\t", -1);
            if (changed.stream().anyMatch(file -> file.startsWith(cells[1]))) {
                byReason.put(
                        cells[0] + " covers a changed file",
                        part -> part.testClass().equals(cells[0]));
            }
        }
        for (String file : changed) {
            PackageUses.classOf(file)
                    .ifPresent(name -> byReason.putIfAbsent(
                            name + " has changed", part -> part.testClass().equals(name)));
            PackageUses.packageOf(file)
                    .filter(name -> !byReason.containsKey("tests " + name))
                    .ifPresent(name -> {
                        byReason.put("tests " + name, part -> distance(uses, part, name) == 0);
                        all.stream()
                                .mapToInt(part -> distance(uses, part, name))
                                .filter(distance -> distance > 0)
                                .min()
                                .ifPresent(least -> byReason.put(
                                        "uses " + name + (least == 1 ? "" : " indirectly"),
                                        part -> distance(uses, part, name) == least));
                    });
        }
        List<Concern> concerns = new ArrayList<>();
        byReason.forEach((reason, test) ->
                concerns.add(new Concern(reason, all.stream().filter(test).toList())));
        concerns.removeIf(concern -> concern.parts().isEmpty());
        return concerns;
    }

    /** -1 if the part does not use the package. */
    private static int distance(PackageUses uses, HeavyPart part, String name) {
        return uses.distances(part.testClass()).getOrDefault(name, -1);
    }
}
