package dev.earshot.cli.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The tables of ARCHITECTURE.md name each package, and all that it imports from its own module. */
class ArchitecturePageTest {
    private static final String PAGE = MainSourceFile.read(MainSourceFile.ROOT.resolve("ARCHITECTURE.md"));
    private static final Pattern ROW = Pattern.compile("(?m)^\\| (`[^|]+)\\|[^|]+\\|([^|]*)\\|$");
    private static final Pattern CODE = Pattern.compile("`([\\w.]+)`");
    private static final Pattern IMPORT =
            Pattern.compile("\\nimport (?:static )?dev\\.earshot\\.([a-z0-9.]+[A-Z]\\w*)");

    @Test
    void a_package_uses_only_what_its_row_allows() {
        assertThat(forbidden(PAGE)).isEmpty();
    }

    @Test
    void a_use_that_a_row_leaves_out_is_seen() {
        assertThat(forbidden(PAGE.replace("| `run`, `plot` |", "| `run` |")))
                .containsExactly("experiments.report uses experiments.plot");
    }

    @Test
    void a_package_without_a_row_is_seen() {
        assertThat(forbidden(PAGE.replace("`runtime.sideline`", "`runtime.other`")))
                .contains("runtime.sideline has no row");
    }

    private static List<String> forbidden(String page) {
        Map<String, List<String>> rows = rows(page.substring(page.indexOf("## specs")));
        return MainSourceFile.ALL.stream()
                .filter(source ->
                        !source.module().equals("protocols") && source.name().startsWith("dev/earshot/"))
                .flatMap(source -> {
                    String user = row(
                            rows,
                            source.name().substring("dev/earshot/".length()).replace('/', '.'));
                    if (!rows.containsKey(user)) {
                        return Stream.of(user + " has no row");
                    }
                    return IMPORT.matcher(source.text())
                            .results()
                            .map(found -> row(rows, found.group(1)))
                            .filter(used -> module(used).equals(module(user)) && !mayUse(rows, user, used))
                            .map(used -> user + " uses " + used);
                })
                .distinct()
                .toList();
    }

    private static Map<String, List<String>> rows(String tables) {
        Map<String, List<String>> rows = new HashMap<>();
        ROW.matcher(tables)
                .results()
                .forEach(row -> names(row.group(1)).forEach(name -> {
                    String module = module(name);
                    rows.put(
                            name,
                            names(row.group(2))
                                    .map(used -> used.equals(module) ? used : module + "." + used)
                                    .toList());
                }));
        return rows;
    }

    private static Stream<String> names(String cell) {
        return CODE.matcher(cell).results().map(found -> found.group(1));
    }

    /** The row of a class. That of a module's root package has no subpackages. */
    private static String row(Map<String, List<String>> rows, String type) {
        return rows.keySet().stream()
                .filter(name -> name.contains(".") && (type + ".").startsWith(name + "."))
                .max(Comparator.comparing(String::length))
                .orElse(type.substring(0, type.lastIndexOf('.')));
    }

    private static boolean mayUse(Map<String, List<String>> rows, String user, String used) {
        return user.equals(used)
                || rows.getOrDefault(user, List.of()).stream().anyMatch(next -> mayUse(rows, next, used));
    }

    private static String module(String name) {
        return name.split("\\.", 2)[0];
    }
}
