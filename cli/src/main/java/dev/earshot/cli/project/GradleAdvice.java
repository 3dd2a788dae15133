package dev.earshot.cli.project;

import java.io.IOException;
import java.nio.file.Files;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * The lines that an existing Gradle build lacks, in its own language. They apply a script with a task for the proofs,
 * so the project's tests may use any framework, or none.
 */
@NullMarked
final class GradleAdvice {
    private static final String SCRIPT = ".earshot/verify.gradle";

    private GradleAdvice() {}

    static String of(ProjectTexts texts) throws IOException {
        String scripts = texts.named(".*\\.gradle(\\.kts)?")
                .collect(Collectors.joining("\n"))
                .replaceAll("(?m)^[ \\t]*//.*", "");
        String build = script(texts, "build");
        boolean isKotlin = build.endsWith(".kts");
        StringBuilder text = new StringBuilder();
        BuildTool tool = BuildTool.GRADLE;
        if (!tool.version.matcher(texts.of(tool.versionFile)).find()) {
            text.append(UpgradeAdvice.addition(tool.versionFile, tool.versionLine()));
        }
        if (!scripts.contains(".earshot/repository")) {
            text.append(repository(texts));
        }
        if (scripts.contains(SCRIPT)) {
            return text.toString();
        }
        if (!scripts.contains("earshot-verifier") || !scripts.contains("useJUnitPlatform")) {
            String apply = (isKotlin ? "apply(from = \"$rootDir/" : "apply(from: \"$rootDir/") + SCRIPT + "\")";
            return text + atEnd(build, apply)
                    + "\nThen gradle test proves every algorithm in src/main, and fails if a claim does not hold."
                    + "\nIt also fails if there is none, unless you set earshot.skip.\n";
        }
        if (!scripts.contains("showStandardStreams")) {
            String tests = isKotlin ? "tasks.withType<Test>()" : "tasks.withType(Test)";
            text.append(atEnd(
                    build,
                    block(
                            "allprojects",
                            block(tests + ".configureEach", ProjectTemplates.text("gradle/logging.kts")))));
        }
        return text + UpgradeAdvice.ofTests(texts);
    }

    /** A repository in a build script would hide those of the settings, or be refused. */
    private static String repository(ProjectTexts texts) {
        String settings = script(texts, "settings");
        String repositories = BuildTool.GRADLE.repositories();
        return texts.of(settings).matches("(?s).*dependencyResolutionManagement.*repositories.*")
                ? atEnd(settings, block("dependencyResolutionManagement", repositories))
                : atEnd(script(texts, "build"), block("allprojects", repositories));
    }

    private static String script(ProjectTexts texts, String name) {
        return name + (Files.exists(texts.root().resolve(name + ".gradle")) ? ".gradle" : ".gradle.kts");
    }

    private static String atEnd(String file, String lines) {
        return UpgradeAdvice.addition("the end of " + file, lines);
    }

    private static String block(String head, String lines) {
        return head + " {\n" + ProjectTemplates.indented(lines, 4) + "}\n";
    }
}
