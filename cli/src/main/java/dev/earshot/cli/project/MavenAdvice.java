package dev.earshot.cli.project;

import dev.earshot.cli.console.InputException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.xml.sax.SAXException;
import org.xml.sax.SAXParseException;

/**
 * The lines that an existing Maven build lacks.
 *
 * <p>They bind Earshot's plugin, and name neither JUnit nor Surefire. Whether a test runs depends on the versions of
 * those two, on parents and on filters, and a test that does not run fails no build.
 */
@NullMarked
final class MavenAdvice {
    private static final String PLUGIN = "build/plugins/plugin[artifactId='earshot-maven-plugin']";
    private static final String BOUND_GOAL = PLUGIN + "//goal[.='verify']";
    private static final String SUREFIRE = "plugins/plugin[artifactId='maven-surefire-plugin']/version";
    private static final String REPOSITORY = """
            <%1$s>
              <id>earshot</id><url>file:///${maven.multiModuleProjectDirectory}/.earshot/repository</url>
            </%1$s>
            """;
    private static final String EXECUTIONS =
            "<executions><execution><phase>test</phase><goals><goal>verify</goal></goals></execution></executions>\n";

    private final ProjectTexts texts;
    private final Path shown;
    private final Pom root;
    private final List<Pom> all;

    /** @param shown the root's pom, as the user would name it */
    MavenAdvice(ProjectTexts texts, Path shown) throws IOException {
        this.texts = texts;
        this.shown = shown;
        try {
            this.root = Pom.parse(texts.of("pom.xml"));
        } catch (SAXException e) {
            throw new InputException(shown + (e instanceof SAXParseException at ? ":" + at.getLineNumber() : "")
                    + " cannot be read as XML; correct it, and run this again: " + e.getMessage());
        }
        this.all = texts.named("pom\\.xml").flatMap(MavenAdvice::ifWellFormed).toList();
    }

    private static Stream<Pom> ifWellFormed(String text) {
        try {
            return Stream.of(Pom.parse(text));
        } catch (SAXException e) {
            // a template or a fixture, and no module
            return Stream.empty();
        }
    }

    /** @throws InputException if the build would pass without running its tests */
    String text() throws IOException {
        refuseSilentSurefire();
        boolean hasVerifier = anyHas(".//dependency[artifactId='earshot-verifier']");
        boolean isBound = anyHas(BOUND_GOAL);
        boolean provesInTests = hasVerifier && runsJupiter();
        StringBuilder text = new StringBuilder();
        if (!root.has("properties/earshot.version")) {
            text.append(addition("properties", BuildTool.MAVEN.versionLine()));
        }
        text.append(repository("repositories", "repository"));
        // the script calls a goal of the plugin, also if the build does not
        text.append(repository("pluginRepositories", "pluginRepository"));
        if (!anyHas("dependencies/dependency[groupId='dev.earshot']")) {
            text.append(addition("dependencies", element("dependency", coordinates("earshot-specs"))));
        }
        if (!isBound && provesInTests) {
            text.append(UpgradeAdvice.ofTests(texts));
        } else if (!isBound) {
            text.append(plugin());
            text.append(
                    hasVerifier
                            ? "\nWithout the plugin, a false claim may pass: this pom does not name Surefire 3, and Surefire 2"
                                    + "\nskips the tests of JUnit 5.12 and later without failing.\n"
                            : "\nThen mvn test proves every algorithm in src/main, and fails if a claim does not hold."
                                    + "\nIt also fails if there is none, so leave the plugin out until you have one.\n");
        }
        if (!provesInTests && root.has("modules")) {
            text.append(modulesOfOtherParents());
        }
        return text.toString();
    }

    /** A pom may list modules without being their parent, as where each inherits from Spring Boot. */
    private String modulesOfOtherParents() {
        List<String> own = all.stream().map(pom -> pom.value("artifactId")).toList();
        List<String> apart = all.stream()
                .filter(pom -> !own.contains(pom.value("parent/artifactId")) && !pom.has(BOUND_GOAL))
                .map(pom -> pom.value("artifactId"))
                .filter(name -> !name.equals(root.value("artifactId")))
                .toList();
        return apart.isEmpty()
                ? ""
                : "\nThese modules do not inherit from this pom: " + String.join(", ", apart)
                        + ".\nIf one has algorithms, its own pom needs all of Earshot's lines, or they are not proved.\n";
    }

    private boolean anyHas(String path) {
        return all.stream().anyMatch(pom -> pom.has(path));
    }

    private String surefire() {
        String used = root.value("build/" + SUREFIRE);
        return used.isEmpty() ? root.value("build/pluginManagement/" + SUREFIRE) : used;
    }

    private boolean runsJupiter() {
        return surefire().matches("[3-9](\\.[0-9]+)+");
    }

    /** Releases up to 0.7.0 advised the BOM to every project. Surefire 2 starts its JUnit with too old a launcher. */
    private void refuseSilentSurefire() {
        if (surefire().startsWith("2.")
                && root.has("dependencyManagement//dependency[groupId='dev.earshot'][artifactId='earshot']")
                && anyHas("dependencies/dependency[groupId='org.junit.jupiter']")
                && !anyHas(".//dependency[artifactId='junit-bom' or artifactId='junit-platform-launcher']")) {
            throw new InputException(shown + " has Surefire " + surefire()
                    + ", which runs no test with the JUnit of Earshot's BOM, so the build passes whatever fails;"
                    + " set the version of maven-surefire-plugin to 3.6.1, and run this again");
        }
    }

    private String repository(String list, String name) {
        return root.has(list + "/*[contains(url, '.earshot/repository')]")
                ? ""
                : addition(list, REPOSITORY.formatted(name));
    }

    private String plugin() {
        if (root.has(PLUGIN)) {
            return UpgradeAdvice.addition("the <plugin> earshot-maven-plugin in pom.xml", EXECUTIONS);
        }
        return addition("build/plugins", element("plugin", coordinates("earshot-maven-plugin") + EXECUTIONS));
    }

    /** The lines come wrapped in those elements of the path that the pom lacks. */
    private String addition(String path, String lines) {
        if (path.isEmpty() || root.has(path)) {
            String place = path.isEmpty() ? "" : "<" + path.replace("/", "><") + ">";
            return UpgradeAdvice.addition("<project>" + place + " in pom.xml", lines);
        }
        int slash = path.lastIndexOf('/');
        return addition(path.substring(0, Math.max(0, slash)), element(path.substring(slash + 1), lines));
    }

    private static String coordinates(String artifact) {
        return "<groupId>dev.earshot</groupId><artifactId>" + artifact
                + "</artifactId><version>${earshot.version}</version>\n";
    }

    private static String element(String name, String lines) {
        return "<" + name + ">\n" + ProjectTemplates.indented(lines, 2) + "</" + name + ">\n";
    }
}
