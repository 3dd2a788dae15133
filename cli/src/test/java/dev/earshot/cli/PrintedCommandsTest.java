package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands that reports print begin with the word that started this Earshot. */
class PrintedCommandsTest {
    @TempDir
    Path folder;

    @AfterEach
    void forget_the_launcher() {
        System.clearProperty("earshot.command");
        System.clearProperty("earshot.classpath");
    }

    @Test
    void a_replay_line_names_the_launcher_and_leaves_the_projects_classes_to_it() throws IOException {
        System.setProperty("earshot.command", "../my votes/earshot");
        System.setProperty("earshot.classpath", Tutorial.compiled(folder, "MajorityVote"));

        Ran sampled = Ran.in(folder, "sample", "MajorityVote", "--n", "3", "--out=-runs");

        String file = "./-runs/sample-MajorityVote-agreement.itf.json";
        assertThat(sampled.out()).contains("\n  replay:  '../my votes/earshot' replay " + file + "\n");
        assertThat(Ran.in(folder, "replay", file).out()).endsWith(" same=true\n");
    }

    @Test
    void help_and_advice_name_the_launcher() {
        System.setProperty("earshot.command", "/opt/100% ${x}/earshot");

        assertThat(Ran.in(folder, "completion", "--help").out())
                .contains("source <('/opt/100% ${x}/earshot' completion)");
        assertThat(Ran.in(folder, "show", "EIGByz").err()).contains("try '/opt/100% ${x}/earshot' sample EIGByz --n 4");
    }
}
