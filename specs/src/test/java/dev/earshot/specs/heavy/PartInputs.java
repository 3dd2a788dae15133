package dev.earshot.specs.heavy;

import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The files that a part can read: its module, the sources of its class path, and what {@value #TABLE} adds or removes.
 *
 * @param globs the last one that matches a path decides; one that begins with {@code !} removes the path
 */
public record PartInputs(String module, List<String> globs) {
    public static final String TABLE = ".ci/heavy-inputs.tsv";

    private static final String TABLES = "#tables";

    private static final Map<String, PathMatcher> MATCHERS = new ConcurrentHashMap<>();

    /**
     * @param classPath the jars that other modules have built, relative to the root
     * @param table the lines of {@value #TABLE}
     */
    public static PartInputs of(String module, String testClass, List<String> classPath, List<String> table) {
        List<String> globs = new ArrayList<>(List.of(module + "/**"));
        for (String jar : classPath) {
            String sources = jar.endsWith("-tests.jar") ? "/src/**" : "/src/main/**";
            globs.add(jar.substring(0, jar.indexOf("/target/")) + sources);
        }
        for (String line : table) {
            if (line.isBlank() || line.startsWith("#")) {
                continue;
            }
            String[] cells = line.strip().split("\\s+", -1);
            if (cells.length != 2) {
                throw new IllegalArgumentException(
                        TABLE + " has the line '" + line + "'; write a glob of tests, a tab and a glob of files");
            }
            if (matches(cells[0], module + "/" + testClass)) {
                globs.add(cells[1]);
            }
        }
        return new PartInputs(module, List.copyOf(globs));
    }

    /** @param path relative to the root */
    public boolean contains(String path) {
        return !deciding(path).startsWith("!");
    }

    /** Whether the part reads only the tables of this page, so that its prose can be reworded. */
    boolean readsOnlyTablesOf(String path) {
        return deciding(path).endsWith(TABLES);
    }

    private String deciding(String path) {
        return globs.stream().filter(glob -> matches(files(glob), path)).reduce("!", (earlier, later) -> later);
    }

    private static String files(String glob) {
        return glob.substring(
                glob.startsWith("!") ? 1 : 0, glob.length() - (glob.endsWith(TABLES) ? TABLES.length() : 0));
    }

    private static boolean matches(String glob, String path) {
        // in an ASCII locale, Path refuses other characters
        return MATCHERS.computeIfAbsent(glob, any -> FileSystems.getDefault().getPathMatcher("glob:" + glob))
                .matches(Path.of(path.replaceAll("\\P{ASCII}", "_")));
    }
}
