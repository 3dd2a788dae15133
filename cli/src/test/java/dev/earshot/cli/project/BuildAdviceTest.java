package dev.earshot.cli.project;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code new --add} prints. {@code .ci/builds} pastes it into real builds. */
class BuildAdviceTest {
    private static final Path RELEASED = Path.of("src/test/resources/releases/0.10.0/project-pom.xml");

    @TempDir
    Path folder;

    private String advice(String file, String text) throws IOException {
        Files.writeString(folder.resolve(file), text);
        return new ProjectFolder(folder, Path.of("shop"))
                .upgrade(
                        file.equals("pom.xml") ? BuildTool.MAVEN : BuildTool.GRADLE,
                        new BundledArtifacts(FixtureRepository.shared()))
                .advice();
    }

    @Test
    void the_lines_repeat_no_element_of_the_pom_and_leave_its_tests_alone() throws IOException {
        String advice = advice("pom.xml", """
                \uFEFF<project xmlns="http://maven.apache.org/POM/4.0.0">
                  <name>Sm&oslash;r</name>
                  <!-- <repositories></repositories> -->
                  <dependencies></dependencies>
                  <build><pluginManagement><plugins></plugins></pluginManagement></build>
                </project>
                """);

        assertThat(advice)
                .contains("Add to <project> in pom.xml:\n\n  <repositories>\n    <repository>\n")
                .contains("Add to <project><dependencies> in pom.xml:\n\n  <dependency>\n")
                .contains("Add to <project><build> in pom.xml:\n\n  <plugins>\n    <plugin>\n")
                .doesNotContain("junit", "surefire", "import");
        assertThat(folder.resolve(".mvn/jvm.config")).hasContent("--enable-native-access=ALL-UNNAMED");
    }

    @Test
    void a_build_that_runs_no_test_is_refused_and_left_as_it_is() throws IOException {
        String pom = Files.readString(RELEASED)
                .replace(">3.6.1<", ">${surefire}<")
                .replace("<properties>", "<properties><surefire>2.22.2</surefire>");

        assertThatThrownBy(() -> advice("pom.xml", pom))
                .hasMessage("shop/pom.xml has Surefire 2.22.2, which runs no test with the JUnit of Earshot's BOM, so"
                        + " the build passes whatever fails; set the version of maven-surefire-plugin to 3.6.1, and"
                        + " run this again");
        assertThat(folder.toFile().list()).containsExactly("pom.xml");
        assertThat(folder.resolve("pom.xml")).hasContent(pom);
    }

    @Test
    void a_build_whose_surefire_is_unknown_is_told_to_bind_the_plugin() throws IOException {
        assertThat(advice("pom.xml", Files.readString(RELEASED).replace("<version>3.6.1</version>", "")))
                .contains(
                        "Add to the <plugin> earshot-maven-plugin in pom.xml:\n\n  <executions>",
                        "a false claim may pass");
    }

    @Test
    void a_gradle_build_that_does_not_run_jupiter_is_told_to_apply_the_task() throws IOException {
        assertThat(advice("build.gradle.kts", """
                dependencies { testImplementation("dev.earshot:earshot-verifier") }
                // tasks.test { useJUnitPlatform() }
                """)).contains("  apply(from = \"$rootDir/.earshot/verify.gradle\")\n");
    }

    @Test
    void a_module_that_would_not_inherit_the_lines_is_named() throws IOException {
        String module = "<project><parent><artifactId>%s</artifactId></parent><artifactId>%s</artifactId></project>";
        Files.writeString(
                Files.createDirectory(folder.resolve("core")).resolve("pom.xml"), module.formatted("all", "core"));
        Files.writeString(
                Files.createDirectory(folder.resolve("web")).resolve("pom.xml"), module.formatted("boot", "web"));

        assertThat(advice("pom.xml", "<project><artifactId>all</artifactId><modules/></project>"))
                .contains("These modules do not inherit from this pom: web.\n");
    }

    @Test
    void a_malformed_pom_is_refused_with_its_line() {
        assertThatThrownBy(() -> advice("pom.xml", "<project>\n<build></project>"))
                .hasMessageStartingWith("shop/pom.xml:2 cannot be read as XML; correct it, and run this again: ");
        assertThat(folder.toFile().list()).containsExactly("pom.xml");
    }

    @Test
    void a_project_gets_a_script_for_windows_unless_it_has_its_own() throws IOException {
        Path script = folder.resolve("earshot.cmd");
        advice("pom.xml", "<project/>");
        assertThat(script).content().contains("-Dearshot.project=").doesNotContainPattern("[^\r]\n");

        Files.writeString(script, "mine");
        advice("pom.xml", "<project/>");

        assertThat(script).hasContent("mine");
    }
}
