package dev.earshot.verifier.explore;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.Compilers;
import dev.earshot.verifier.explore.ReferenceExplorer.Keeps;
import dev.earshot.verifier.explore.answer.Exploration;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import dev.earshot.verifier.explore.question.Setup;
import dev.earshot.verifier.explore.search.SearchScale;
import dev.earshot.verifier.explore.search.Searches;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** An algorithm of one round in a few words of Java, for the tests of reductions. */
record Sketch(String name, String fields, String init, String send, String update, String claims) {
    private static final String SOURCE = """
            import dev.earshot.specs.*;
            import dev.earshot.specs.heardof.*;
            import java.util.*;
            public class SELF extends CoordinatedProcess<Integer, Integer> {
                %s
                protected void init(Integer input) { %s }
                protected List<Round<?>> rounds() { return List.of(new Step()); }
                class Step extends Round<Integer> {
                    public void send(Outbox<Integer> out) { %s }
                    public void update(Mailbox<Integer> in) { %s }
                }
                static final class Claims implements Specification<SELF> {
                    public void specify(Spec<SELF> spec) { %s }
                }
            }
            """;

    /** The algorithms, by name. */
    static Map<String, Protocol<?>> compiled(List<Sketch> sketches, Path folder) throws Exception {
        List<Protocol<?>> protocols = compiledSources(
                sketches.stream()
                        .map(it -> SOURCE.formatted(it.fields, it.init, it.send, it.update, it.claims))
                        .toList(),
                folder);
        Map<String, Protocol<?>> named = new LinkedHashMap<>();
        for (int i = 0; i < sketches.size(); i++) {
            named.put(sketches.get(i).name(), protocols.get(i));
        }
        return named;
    }

    /** The algorithms of source files whose public class is called SELF. */
    static List<Protocol<?>> compiledSources(List<String> sources, Path folder) throws Exception {
        Path own = Files.createTempDirectory(folder, "sketches");
        List<Path> files = new ArrayList<>();
        for (String source : sources) {
            String name = "P" + files.size();
            files.add(Files.writeString(own.resolve(name + ".java"), source.replace("SELF", name)));
        }
        ClassLoader loader = Compilers.javac(files, Files.createDirectory(own.resolve("classes")), "-g", "-nowarn");
        List<Protocol<?>> protocols = new ArrayList<>();
        while (protocols.size() < files.size()) {
            protocols.add(Protocol.of(loader.loadClass("P" + protocols.size()), Map.of()));
        }
        return protocols;
    }

    static ExplorationOptions among(int n) {
        return ExplorationOptions.of(n).withThreads(1);
    }

    /** The last search, with every reduction from the first round on and every cross-check in full. */
    static <P extends RoundProcess<?, ?>> Searches.Done<P> searched(Protocol<P> protocol, ExplorationOptions options) {
        return new Searches<>(Setup.of(protocol, options), SearchScale.THOROUGH).run();
    }

    /** The exploration in that way, with its counterexamples executed. */
    static Exploration explored(Protocol<?> protocol, ExplorationOptions options) {
        return Explorer.explore(protocol, options, SearchScale.THOROUGH);
    }

    /** By claim, the fewest rounds after which it is false, or a reachable one true. */
    static Map<String, Integer> depths(Exploration exploration) {
        Map<String, Integer> depths = new HashMap<>();
        exploration
                .summary()
                .claims()
                .forEach(result -> result.rounds().ifPresent(rounds -> depths.put(result.claim(), rounds)));
        return depths;
    }

    /** The same as the reference explorer finds it within so many rounds. */
    static Map<String, Integer> depthsOfReference(Protocol<?> protocol, int n, int rounds, Keeps... more) {
        Set<Keeps> keeps = EnumSet.of(Keeps.ROUND_NUMBER, Keeps.INITIAL_STATE);
        keeps.addAll(List.of(more));
        return ReferenceExplorer.explore(protocol, among(n).withRounds(rounds), keeps)
                .depths();
    }
}
