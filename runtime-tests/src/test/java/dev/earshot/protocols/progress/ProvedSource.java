package dev.earshot.protocols.progress;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.protocols.Catalog;
import dev.earshot.specs.lockstep.Protocol;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.jspecify.annotations.NullMarked;

/** An algorithm with a proved termination claim, of which there is only the source. */
@NullMarked
record ProvedSource(Path file) {
    private static final Path CORPUS = Path.of("../corpus");
    private static final Pattern PACKAGE = Pattern.compile("(?m)^package (.*);");

    /** One of the algorithms that only these tests have. */
    static ProvedSource named(String name) {
        return new ProvedSource(Path.of("src/test/resources/crashes", name + ".java"));
    }

    /** An algorithm of the catalogue, or else one that is {@linkplain #named named} so, compiled into the folder. */
    static Protocol<?> protocol(String name, int n, Path folder) throws IOException, ClassNotFoundException {
        return Catalog.find(name).isPresent()
                ? Catalog.find(name).orElseThrow().load(n, Map.of())
                : fitting(named(name).load(folder), n).orElseThrow();
    }

    static List<ProvedSource> ofCorpus() throws IOException {
        List<String> rows = Files.readAllLines(CORPUS.resolve("answers.tsv"));
        int today = List.of(rows.get(0).split("\t", -1)).indexOf("today");
        List<ProvedSource> all = new ArrayList<>();
        for (String row : rows) {
            String[] cells = row.split("\t", -1);
            Path file = CORPUS.resolve(cells[0] + ".java");
            if (cells[today].startsWith("proved")
                    && Files.exists(file)
                    && Files.readString(file).contains("termination(")) {
                all.add(new ProvedSource(file));
            }
        }
        return all;
    }

    /** Compiles it into the folder. */
    Class<?> load(Path folder) throws IOException, ClassNotFoundException {
        String[] arguments = {
            "-proc:none",
            "-nowarn",
            "-g",
            "-cp",
            System.getProperty("java.class.path"),
            "-d",
            folder.toString(),
            file.toString()
        };
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments))
                .isZero();
        Matcher declared = PACKAGE.matcher(Files.readString(file));
        String name = file.getFileName().toString().replace(".java", "");
        // a loader of a folder holds no file open
        return new URLClassLoader(new URL[] {folder.toUri().toURL()}, getClass().getClassLoader())
                .loadClass(declared.find() ? declared.group(1) + "." + name : name);
    }

    /** The algorithm with the middle one of the values of its parameters, up to n, that its constraints allow. */
    static Optional<Protocol<?>> fitting(Class<?> type, int n) {
        Stream<Map<String, Integer>> choices = Stream.of(Map.of());
        for (String parameter : Protocol.parameterTexts(type).keySet()) {
            choices = choices.flatMap(it -> IntStream.rangeClosed(0, n).mapToObj(value -> {
                Map<String, Integer> more = new TreeMap<>(it);
                more.put(parameter, value);
                return more;
            }));
        }
        List<Protocol<?>> allowed = choices.<Protocol<?>>map(it -> Protocol.of(type, it))
                .filter(it -> it.brokenConstraint(n).isEmpty())
                .toList();
        return allowed.stream().skip(allowed.size() / 2).findFirst();
    }

    @Override
    public String toString() {
        return file.toString();
    }
}
