package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A command that fails removes the report that it would have written, and no other file. */
@NullMarked
class EarlierReportTest {
    private static final String REPORT = "RESULT proved=8 refuted=0 unknown=0\n";
    private static final String OBLIGATION = "{\"protocol\":\"Vote\",\"claim\":\"agreement\",\"good\":true}\n";
    private static final List<String> FILES = List.of(
            "earshot.txt",
            "earshot.json",
            "TEST-earshot.xml",
            "earshot.sarif",
            "earshot.html",
            "decided.jsonl",
            "explored.txt",
            "explored.json",
            "TEST-explored.xml",
            "explored.html",
            "TEST-mine.xml",
            "verify-Vote-agreement.itf.json");

    @TempDir
    Path folder;

    @BeforeEach
    void leaveEarlierFiles() throws IOException {
        Files.createDirectories(folder.resolve("r"));
        for (String name : FILES) {
            Files.writeString(folder.resolve("r").resolve(name), name.equals("decided.jsonl") ? OBLIGATION : REPORT);
        }
        Files.writeString(folder.resolve("Broken.java"), "class Broken {");
    }

    private String removed() {
        List<String> names = new ArrayList<>(FILES);
        names.removeIf(name -> Files.exists(folder.resolve("r").resolve(name)));
        return String.join(" ", names);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            verify Broken.java --out r --format junit                   | TEST-earshot.xml decided.jsonl
            verify Missing --out r                                      | earshot.txt decided.jsonl
            verify OneThirdRule --claim missing --out r --format json   | earshot.json decided.jsonl
            verify OneThirdRule --quick --stability 3 --out r --format sarif | earshot.sarif decided.jsonl
            verify OneThirdRule --effort much --format html --out r     | earshot.html decided.jsonl
            verify OneThirdRule --fromat junit --out=r                  | earshot.txt earshot.json TEST-earshot.xml earshot.sarif earshot.html decided.jsonl
            verify OneThirdRule --quik --format text --out=r            | earshot.txt decided.jsonl
            verify OneThirdRule --out r --format junit --claim          | TEST-earshot.xml decided.jsonl
            verify OneThirdRule --format xml --out r                    | earshot.txt earshot.json TEST-earshot.xml earshot.sarif earshot.html decided.jsonl
            verify Missing --format junit                               | ''
            explore Broken.java --n 3 --out r --format junit            | TEST-explored.xml
            explore Missing --n 3 --out r --format json                 | explored.json
            explore OneThirdRule --n many --out r --format html         | explored.html
            explore Missing --n 3 --out r --format xml                  | explored.json TEST-explored.xml explored.html
            explore Missing --n 3 --out r                               | ''
            """)
    void a_failed_command_leaves_no_report_of_its_own(String command, String removed) {
        Ran ran = Ran.in(folder, command.split(" "));

        assertThat(ran.exit()).isEqualTo(3);
        assertThat(removed()).isEqualTo(removed);
        assertThat(folder.resolve("r/.earshot.lock")).doesNotExist();
    }

    @Test
    void help_removes_nothing_and_a_failed_command_makes_no_folder() {
        assertThat(Ran.in(folder, "verify", "--out", "r", "--help").exit()).isZero();
        assertThat(Ran.in(folder, "verify", "Missing", "--out", "new").exit()).isEqualTo(3);

        assertThat(removed()).isEmpty();
        assertThat(folder.resolve("new")).doesNotExist();
    }

    @Test
    void the_report_of_a_command_that_is_still_running_stays() {
        try (Folders other = new Folders()) {
            other.take(Console.ofProcess(Map.of()), folder.resolve("r"), "--out");

            assertThat(Ran.in(folder, "verify", "Missing", "--out", "r").err())
                    .startsWith("error: another earshot command is writing to 'r'");
        }
        assertThat(removed()).isEmpty();
    }
}
