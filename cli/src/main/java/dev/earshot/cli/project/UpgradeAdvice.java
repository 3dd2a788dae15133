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
        String pom = texts.of("pom.xml");
        StringBuilder text = new StringBuilder();
        if (!hasInSource(texts, "Algorithms.beside(")) {
            text.append("""

                    So that the build proves every algorithm, add this to a test, with one of yours in place of MyVote:

                      @org.junit.jupiter.api.TestFactory
                      java.util.stream.Stream<org.junit.jupiter.api.DynamicTest> every_algorithm_is_proved() {
                          return dev.earshot.verifier.junit.Algorithms.beside(MyVote.class).obligations();
                      }
                    """);
        }
        if (!hasInSource(texts, ".requireProvedConstructors()") && !pom.contains("requireProvedConstructors>")) {
            text.append("""

                    A public constructor that no proof covers is a warning. So that it fails the build, call
                    .requireProvedConstructors() before .obligations() in the test of every algorithm.
                    """);
        }
        return text.toString();
    }

    private static boolean hasInSource(ProjectTexts texts, String code) throws IOException {
        return texts.named(".*\\.java").anyMatch(source -> source.contains(code));
    }
}
