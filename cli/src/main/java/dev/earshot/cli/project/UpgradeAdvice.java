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

    static String ofPom(String pom) {
        StringBuilder text = new StringBuilder();
        if (pom.contains(">earshot-rounds-runtime<")) {
            text.append("""

                    If members run only in your own actor system, earshot-akka with <type>pom</type> can replace
                    earshot-rounds-runtime and earshot-specs in pom.xml. It has far fewer libraries.
                    """);
        }
        if (pom.indexOf("<argLine>--enable-native-access") > pom.indexOf("</properties>")) {
            text.append("\nFor JaCoCo, move <argLine> into the <properties> of pom.xml.\n");
        }
        return text.toString();
    }

    private static boolean hasInSource(ProjectTexts texts, String code) throws IOException {
        return texts.named(".*\\.java").anyMatch(source -> source.contains(code));
    }
}
