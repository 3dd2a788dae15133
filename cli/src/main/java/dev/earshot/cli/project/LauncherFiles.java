package dev.earshot.cli.project;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** The files that a project's script loads. All but its build are those of the installed launchers. */
@NullMarked
final class LauncherFiles {
    private static final String FOLDER = "/dev/earshot/cli/launcher/";
    private static final String QUICK_COMPILER = "quick-compiler.args";
    private static final List<String> SHARED = List.of(
            "java.sh",
            "start.sh",
            "catalogue.args",
            "collector.args",
            "growing-generation.args",
            "inlining.args",
            "jdk23.args",
            "late-compiler.args",
            "member.args",
            QUICK_COMPILER,
            "quick-inlining.args",
            "young-generation.args");

    private LauncherFiles() {}

    /** The text of each file, by its path in {@code .earshot}. */
    static Map<String, String> of(BuildTool tool) {
        Map<String, String> files = new LinkedHashMap<>();
        SHARED.forEach(name -> files.put("launcher/" + name, ProjectTemplates.text(FOLDER + name)));
        files.put("launcher/build.sh", tool.buildScript());
        files.put("launcher/options.cmd", ProjectTemplates.batch(FOLDER + "options.cmd", Map.of()));
        return files;
    }

    /** The options of the JIT compiler with which the launchers prove. */
    static List<String> compilerOptions() {
        return ProjectTemplates.text(FOLDER + QUICK_COMPILER)
                .lines()
                .filter(line -> line.startsWith("-"))
                .toList();
    }
}
