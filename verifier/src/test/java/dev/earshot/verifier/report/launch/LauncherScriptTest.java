package dev.earshot.verifier.report.launch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.engine.plumbing.ShellWords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LauncherScriptTest {
    @TempDir
    Path folder;

    @Test
    void a_module_uses_the_script_of_its_project_and_else_the_installed_command() throws IOException {
        Path module = Files.createDirectory(folder.resolve("core"));
        Path script = executable(folder.resolve("earshot"));
        assertThat(LauncherScript.ofBuild(module)).isEqualTo("earshot");

        Files.createFile(folder.resolve("settings.gradle.kts"));
        assertThat(LauncherScript.ofBuild(module)).isEqualTo(script.toString());
    }

    @Test
    void a_project_with_a_clone_of_earshot_uses_its_launcher() throws IOException {
        Files.createFile(folder.resolve("pom.xml"));
        Path script =
                executable(Files.createDirectory(folder.resolve("earshot")).resolve("earshot"));

        assertThat(LauncherScript.ofBuild(folder)).isEqualTo(script.toString());
    }

    @Test
    void words_are_quoted_where_a_shell_would_change_them() {
        assertThat(ShellWords.line(List.of("a/b.json", "my votes", "it's", "$HOME", "")))
                .isEqualTo("a/b.json 'my votes' 'it'\\''s' '$HOME' ''");
        assertThat(ShellWords.forWindows("C:\\runs\\a.json")).isEqualTo("C:\\runs\\a.json");
        assertThat(ShellWords.forWindows("a;my votes")).isEqualTo("\"a;my votes\"");
    }

    private static Path executable(Path file) throws IOException {
        assertThat(Files.createFile(file).toFile().setExecutable(true)).isTrue();
        return file;
    }

    @Test
    void the_commands_of_a_project_name_neither_its_checkout_nor_the_jars_of_earshot() throws Exception {
        Path root =
                Files.createDirectories(folder.resolve("it's mine/.earshot")).getParent();
        Files.createFile(root.resolve("pom.xml"));
        assertThat(Files.createFile(root.resolve("earshot")).toFile().setExecutable(true))
                .isTrue();
        String classes =
                root + "/a/classes:/m2/dev/earshot/earshot-protocols/1/earshot-protocols-1.jar:/other" + root + "/b";

        assertThat(LauncherScript.portable(ShellWords.line(List.of(root + "/earshot", classes)), root.resolve("a")))
                .isEqualTo("'./earshot' " + ShellWords.quoted("./a/classes:/other" + root + "/b"));
    }

    @Test
    void the_script_of_a_project_finds_only_the_main_classes_of_its_modules() throws IOException {
        Files.createFile(folder.resolve("pom.xml"));
        Path module = folder.resolve("core");
        assertThat(LauncherScript.finds(module.resolve("target/classes"), module))
                .isFalse();

        Files.createDirectory(folder.resolve(".earshot"));
        executable(folder.resolve("earshot"));

        assertThat(LauncherScript.finds(module.resolve("target/classes"), module))
                .isTrue();
        assertThat(LauncherScript.finds(module.resolve("build/classes/java/main"), module))
                .isTrue();
        assertThat(LauncherScript.finds(module.resolve("target/test-classes"), module))
                .isFalse();
        assertThat(LauncherScript.finds(folder.resolveSibling("other/target/classes"), module))
                .isFalse();
    }
}
