package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The scripts that try Earshot in other builds and under Wine. The rows that are missing here are a stage of CI. */
@Tag("heavy")
class OtherSystemsTest {
    private static void passes(String line) throws Exception {
        Process process = new ProcessBuilder("sh", "-c", line)
                .directory(Repository.root().toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(process.waitFor()).as("%s", output).isZero();
    }

    @Test
    void surefire_and_junit_of_any_age_fail_for_a_false_claim() throws Exception {
        passes(".ci/builds surefire_3_2 surefire_3_6 surefire_unnamed");
    }

    @Test
    void so_do_spring_boot_junit_4_and_modules_without_tests() throws Exception {
        passes(".ci/builds spring_boot_3 spring_boot_4 junit_4 modules_without_tests");
    }

    @Test
    void so_do_released_projects_and_builds_that_rerun_tests() throws Exception {
        passes(".ci/builds released_project namesakes");
    }

    @Test
    void so_do_existing_gradle_builds() throws Exception {
        passes(".ci/builds gradle_junit_4 gradle_modules");
    }

    @Test
    void a_new_gradle_project_shows_its_verdicts() throws Exception {
        passes(".ci/builds gradle_new");
    }

    @Test
    void the_command_the_script_the_plugin_and_junit_agree_through_the_edits_of_a_maven_project() throws Exception {
        passes(".ci/builds same_verdicts");
    }

    @Test
    void so_they_do_in_a_gradle_project() throws Exception {
        passes(".ci/builds gradle_same_verdicts");
    }

    @Test
    void the_command_works_under_wine_and_unpacks_z3_once() throws Exception {
        passes(".ci/windows command");
    }

    @Test
    void a_maven_project_works_under_wine() throws Exception {
        passes(".ci/windows project");
    }
}
