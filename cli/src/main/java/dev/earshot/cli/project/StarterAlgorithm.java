package dev.earshot.cli.project;

import dev.earshot.cli.console.InputException;
import dev.earshot.protocols.Catalog;
import dev.earshot.protocols.Entry;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Spec.Synchrony;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The algorithm with which a project starts, and its test.
 *
 * @param sources the Java files, by their paths in the project
 * @param original the algorithm of the catalogue that is copied; empty for that of the tutorial
 */
@NullMarked
record StarterAlgorithm(AlgorithmClassName names, Map<String, String> sources, Optional<Entry> original) {
    /** The algorithm that the tutorial ends with. */
    static final String TUTORIAL = "TwoThirdsVote";

    /** The size of the group in examples, which every algorithm of the catalogue allows. */
    static final int N = 4;

    /**
     * A copy of the tutorial's algorithm.
     *
     * @throws InputException if the name clashes with one that the code uses
     */
    static StarterAlgorithm ofTutorial(AlgorithmClassName names) {
        Map<String, JavaSourceRenamer> originals =
                Map.of(TUTORIAL, new JavaSourceRenamer(ProjectTemplates.text("/tutorial/" + TUTORIAL + ".java")));
        Map<String, String> renamed = Map.of(TUTORIAL, names.className());
        return of(names, DecidingProcess.class, originals, renamed, "", Optional.empty());
    }

    /**
     * A copy of an algorithm of the catalogue. A superclass from the catalogue is copied too, since its state is
     * package-private.
     *
     * @param isDeployed whether the project has an application that runs the algorithm
     * @throws InputException if the name clashes with one that the code uses
     */
    static StarterAlgorithm of(Entry entry, AlgorithmClassName names, BundledArtifacts artifacts, boolean isDeployed) {
        Map<String, JavaSourceRenamer> originals = new LinkedHashMap<>();
        Map<String, String> renamed = new LinkedHashMap<>();
        Class<?> type = entry.type();
        for (String name = names.className(); isOfCatalogue(type); name += "Base") {
            String algorithm = type.getSimpleName();
            String source =
                    StarterQuorum.in(algorithm, StarterClaims.in(algorithm, artifacts.source(type)), isDeployed);
            originals.put(algorithm, new JavaSourceRenamer(source));
            renamed.put(algorithm, name);
            type = type.getSuperclass();
        }
        String notice =
                "// A modified copy of %s from Earshot " + ProjectTemplates.version() + ", Apache License 2.0.\n";
        return of(names, type, originals, renamed, notice, Optional.of(entry));
    }

    private static StarterAlgorithm of(
            AlgorithmClassName names,
            Class<?> base,
            Map<String, JavaSourceRenamer> originals,
            Map<String, String> renamed,
            String notice,
            Optional<Entry> original) {
        // a name of the test's own, so that all other words of the test are those that it uses
        JavaSourceRenamer test = new JavaSourceRenamer(test(names.packageName(), "$", original));
        for (String name : renamed.values()) {
            boolean used = Stream.concat(originals.values().stream(), Stream.of(test))
                    .anyMatch(source -> source.words().contains(name));
            if ((used && !renamed.containsKey(name)) || inherits(base, name)) {
                throw new InputException("--name is '" + names.className() + "', but the algorithm or its test uses "
                        + name + " for something else; choose another, such as My" + names.className());
            }
        }
        Map<String, String> sources = new LinkedHashMap<>();
        originals.forEach((name, source) -> sources.put(
                names.file("main", renamed.getOrDefault(name, name)),
                notice.replace("%s", name) + source.copy(names.packageName(), renamed)));
        sources.put(
                names.file("test", names.className() + "Test"), test(names.packageName(), names.className(), original));
        return new StarterAlgorithm(names, sources, original);
    }

    /** Whether the copy uses public types of other algorithms of the catalogue. */
    boolean usesCatalogue() {
        return sources.values().stream()
                .anyMatch(text -> text.contains("\nimport " + Catalog.class.getPackageName() + "."));
    }

    /** Why the test samples the claims and does not prove them. */
    Optional<String> unproved() {
        return original.flatMap(Entry::unproved);
    }

    /** The arguments of commands to try, the first of which is {@link #check}. */
    List<String> examples() {
        String subject = " " + names.className() + " " + group();
        // a run keeps to the assumptions of these only with timeouts or an adversary that suit the parameters
        boolean needsSetting = original.filter(entry -> entry.synchrony() == Synchrony.SYNCHRONOUS
                        || entry.load(N, Map.of()).isAltered())
                .isPresent();
        return needsSetting
                ? Stream.of(check(), "sample" + subject).distinct().toList()
                : List.of(check(), "simulate" + subject, "run" + subject);
    }

    /** The options that choose a group and its parameters. */
    private String group() {
        return "--n " + N
                + parameters(original).entrySet().stream()
                        .map(each -> " -P " + each.getKey() + "=" + each.getValue())
                        .collect(Collectors.joining());
    }

    /** The arguments of the command that checks the claims as the test does. */
    String check() {
        return unproved().isEmpty() ? "verify " + names.className() : "sample " + names.className() + " " + group();
    }

    private static Map<String, Integer> parameters(Optional<Entry> original) {
        return original.map(entry -> entry.defaults(N)).orElse(Map.of());
    }

    private static boolean isOfCatalogue(Class<?> type) {
        return type.getName().startsWith(Catalog.class.getPackageName() + ".");
    }

    /** Inside a class, a member type of a superclass hides the class's own name. */
    private static boolean inherits(Class<?> base, String name) {
        return Stream.<Class<?>>iterate(base, type -> type != null, Class::getSuperclass)
                .flatMap(type -> Stream.of(type.getDeclaredClasses()))
                .anyMatch(member -> member.getSimpleName().equals(name));
    }

    private static String test(String packageName, String protocol, Optional<Entry> original) {
        String arguments = parameters(original).entrySet().stream()
                .map(each -> "\"" + each.getKey() + "\", " + each.getValue())
                .collect(Collectors.joining(", "));
        Optional<String> unproved = original.flatMap(Entry::unproved);
        return ProjectTemplates.filled(
                unproved.isEmpty() ? "ProtocolTest.java" : "SampledTest.java",
                Map.of(
                        "package", packageName,
                        "protocol", protocol,
                        "parameters", arguments,
                        "n", String.valueOf(N),
                        "reason", unproved.orElse("")));
    }
}
