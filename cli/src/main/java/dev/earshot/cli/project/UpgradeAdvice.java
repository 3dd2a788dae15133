package dev.earshot.cli.project;

import java.io.IOException;
import org.jspecify.annotations.NullMarked;

/** What a new project has and an existing one lacks. Its own files are not edited for this. */
@NullMarked
final class UpgradeAdvice {
    private UpgradeAdvice() {}

    /** Lines to paste, with their place. */
    static String addition(String place, String lines) {
        return "\nAdd to " + place + ":\n\n" + ProjectTemplates.indented(lines, 2);
    }

    /** For a project that proves in its tests. */
    static String ofTests(ProjectTexts texts) throws IOException {
        if (texts.named(".*\\.java").anyMatch(source -> source.contains("Algorithms.beside("))) {
            return "";
        }
        return """

                So that the build proves every algorithm, add this to a test, with one of yours in place of MyVote:

                  @org.junit.jupiter.api.TestFactory
                  java.util.stream.Stream<org.junit.jupiter.api.DynamicTest> every_algorithm_is_proved() {
                      return dev.earshot.verifier.junit.Algorithms.beside(MyVote.class).obligations();
                  }
                """;
    }
}
