package dev.earshot.cli.project;

import dev.earshot.cli.console.InputException;
import dev.earshot.protocols.Catalog;
import dev.earshot.protocols.Entry;
import dev.earshot.protocols.consensus.LastVoting;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** What {@code --akka} adds to a project: a cluster node that books seats, its test, its configuration, and a script that starts three. */
@NullMarked
final class AkkaProjectFiles {
    /** The tutorial's algorithm would not survive the crash of one node in three. */
    static final String ALGORITHM = "LastVoting";

    private static final List<String> CLASSES = List.of("ClusterNode", "Seats", "SeatsTest");
    private static final int N = 3;

    private AkkaProjectFiles() {}

    /** Refuses an algorithm or a name with which the node would not compile or start. */
    static void check(StarterAlgorithm starter) {
        Entry entry = starter.original().orElseThrow();
        if (!fits(entry)) {
            throw new InputException("--from is '" + entry.name()
                    + "', but the application of --akka needs consensus on any values, without parameters; choose one of "
                    + Catalog.entries().stream()
                            .filter(AkkaProjectFiles::fits)
                            .map(Entry::name)
                            .collect(Collectors.joining(", ")));
        }
        String name = starter.names().className();
        if (CLASSES.stream()
                .anyMatch(it -> new JavaSourceRenamer(source(it, starter.names().packageName(), "$"))
                        .words()
                        .contains(name))) {
            throw new InputException("--name is '" + name
                    + "', which the application uses for something else; choose another, such as My" + name);
        }
    }

    private static boolean fits(Entry entry) {
        return entry.type().getPackageName().equals(LastVoting.class.getPackageName())
                && entry.type().getTypeParameters().length == 1
                && entry.defaults(N).isEmpty();
    }

    private static String source(String name, String packageName, String protocol) {
        return ProjectTemplates.filled("akka/" + name + ".java", Map.of("package", packageName, "protocol", protocol));
    }

    /** Adds its files to those of the project. */
    static void addTo(Map<String, String> files, StarterAlgorithm starter) {
        AlgorithmClassName names = starter.names();
        for (String name : CLASSES) {
            files.put(
                    names.file(name.endsWith("Test") ? "test" : "main", name),
                    source(name, names.packageName(), names.className()));
        }
        for (String resource : List.of("application.conf", "logback.xml")) {
            files.put("src/main/resources/" + resource, ProjectTemplates.text("akka/" + resource));
        }
        files.put("cluster.cmd", ProjectTemplates.batch("akka/cluster.cmd", Map.of("package", names.packageName())));
        files.merge(".gitignore", "/journal/\n", String::concat);
        files.merge("README.md", ProjectTemplates.text("akka/README.md"), String::concat);
    }

    static String script(AlgorithmClassName names) {
        return ProjectTemplates.filled("akka/cluster.sh", Map.of("package", names.packageName()));
    }
}
