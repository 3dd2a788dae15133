package dev.earshot.verifier.tla;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Chooses the runs of TLC, and writes their configuration files. */
final class Configurations {
    private final ModuleContext module;
    private final ExportPlan plan;
    private final List<String> constants = new ArrayList<>();
    private final List<Check> checks = new ArrayList<>();
    private final Map<String, String> files = new LinkedHashMap<>();

    /** A configuration cannot hold a negative number, so the module defines it. By its text, the name. */
    private final Map<String, String> negatives = new LinkedHashMap<>();

    /** @param text all definitions, which declare no constant that they do not use */
    Configurations(ModuleContext module, ExportPlan plan, String text) {
        this.module = module;
        this.plan = plan;
        constants.addAll(module.parameters.values());
        Stream.of("Values", "Numbers", "Phases", "Coordinators")
                .filter(it -> Pattern.compile("\\b" + it + "\\b").matcher(text).find())
                .forEach(constants::add);
    }

    /** Those that the module must declare. */
    List<String> constants() {
        return constants;
    }

    List<String> definitions() {
        return negatives.entrySet().stream()
                .map(it -> Blocks.define(it.getValue(), it.getKey()))
                .toList();
    }

    List<Check> checks() {
        return checks;
    }

    Map<String, String> files() {
        return files;
    }

    /**
     * Adds the check of all claims of a module, and one for each claim that has a run. If a run breaks a claim, the first
     * check has its instance too, so it never passes where a fault is known.
     */
    void add(String name, String specification, String bound, List<ClaimTexts.Exported> claims) {
        List<ClaimTexts.Exported> safety =
                claims.stream().filter(it -> !it.isReachable()).toList();
        Optional<Bounds> broken = safety.stream()
                .flatMap(it -> Stream.ofNullable(plan.runs().get(it.claim())))
                .min(Comparator.comparing(Bounds::n).thenComparing(Bounds::phases));
        List<String> head = new ArrayList<>(List.of("SPECIFICATION " + specification, "CHECK_DEADLOCK FALSE"));
        if (module.variables.hasPhase()) {
            head.add("CONSTRAINT " + bound);
        }
        Bounds ofAll = broken.orElse(plan.usual());
        Check.Expectation expected = broken.isPresent() ? Check.Expectation.VIOLATION : Check.Expectation.NO_ERROR;
        add(new Check(name, name, Optional.empty(), expected, ofAll, instance(ofAll)), head, safety);
        for (ClaimTexts.Exported claim : claims) {
            Bounds run = plan.runs().get(claim.claim());
            if (run != null) {
                Check.Expectation expectation =
                        claim.isReachable() ? Check.Expectation.REACHED : Check.Expectation.VIOLATION;
                add(
                        new Check(
                                fileName(claim.operator()),
                                name,
                                Optional.of(claim.claim()),
                                expectation,
                                run,
                                instance(run)),
                        head,
                        List.of(claim));
            }
        }
    }

    /** Some file systems ignore case, and all limit the length. */
    private String fileName(String operator) {
        String name = module.name + "_" + operator.substring(0, Math.min(operator.length(), 60));
        return checks.stream().anyMatch(it -> it.configuration().equalsIgnoreCase(name))
                ? name + "_" + checks.size()
                : name;
    }

    private void add(Check check, List<String> head, List<ClaimTexts.Exported> claims) {
        List<String> lines = new ArrayList<>();
        lines.add(Blocks.comment(
                switch (check.expectation()) {
                    case NO_ERROR -> "Earshot knows no run against these claims.";
                    case VIOLATION -> "Earshot has a run of this size that breaks a claim. TLC should find one.";
                    case REACHED -> "The claim is reachable. TLC should show a run, as a violation of its negation.";
                }));
        lines.addAll(head);
        lines.addAll(List.of("CONSTANTS", "  None = None", "  Null = Null"));
        values(check.bounds())
                .forEach((constant, value) -> lines.add("  " + constant
                        + (value.contains("-")
                                ? " <- "
                                        + negatives.computeIfAbsent(
                                                value, any -> module.names.define("Checked" + Names.capital(constant)))
                                : " = " + value)));
        claims.forEach(it -> lines.addAll(it.checks()));
        checks.add(check);
        files.put(check.configuration() + ".cfg", String.join("\n", lines) + "\n");
    }

    private String instance(Bounds bounds) {
        return values(bounds).entrySet().stream()
                .map(it -> it.getKey() + " = " + it.getValue())
                .collect(Collectors.joining(", "));
    }

    private Map<String, String> values(Bounds bounds) {
        Map<String, String> values = new LinkedHashMap<>();
        values.put("N", Integer.toString(bounds.n()));
        module.parameters.forEach((field, constant) -> values.put(
                constant,
                Expressions.integer(Objects.requireNonNull(bounds.parameters().get(field)))));
        Map<String, Supplier<String>> others = new LinkedHashMap<>();
        others.put("Values", () -> set(bounds.values()));
        others.put("Numbers", () -> set(bounds.numbers()));
        others.put("Phases", () -> Integer.toString(bounds.phases()));
        others.put("Coordinators", () -> Integer.toString(bounds.coordinators()));
        others.keySet().retainAll(constants);
        others.forEach((constant, value) -> values.put(constant, value.get()));
        return values;
    }

    private static String set(Set<Long> numbers) {
        return numbers.stream().map(Expressions::integer).collect(Collectors.joining(", ", "{", "}"));
    }
}
