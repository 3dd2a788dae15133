package dev.earshot.verifier.prove.smt;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.z3.Version;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class Z3LoaderTest {
    @TempDir
    Path folder;

    /** Solves the empty problem, and prints the number of temporary folders. */
    static final class Start {
        public static void main(String[] args) {
            if (Boolean.parseBoolean(args[0])) {
                Version.getFullVersion();
            }
            String answer = new Z3().in(context -> context.mkSolver().check().toString());
            System.out.print(answer + " "
                    + Path.of(System.getProperty("java.io.tmpdir")).toFile().list().length);
        }
    }

    private String start(boolean usesZ3Before) throws Exception {
        ProcessBuilder builder = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--enable-native-access=ALL-UNNAMED",
                "-XX:TieredStopAtLevel=1",
                "-Djava.io.tmpdir=" + Files.createTempDirectory(folder, ""),
                "-cp",
                System.getProperty("java.class.path"),
                Start.class.getName(),
                Boolean.toString(usesZ3Before));
        builder.environment().put("XDG_CACHE_HOME", folder.resolve("cache").toString());
        Process process = builder.redirectErrorStream(true).start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(said).isZero();
        return said;
    }

    @Tag("medium")
    @Test
    void z3_is_loaded_from_the_cache_without_a_temporary_copy() throws Exception {
        assertThat(start(false)).endsWith("SATISFIABLE 0");
        assertThat(folder.resolve("cache/earshot")).isDirectoryRecursivelyContaining("glob:**/libz3.*");
    }

    @Tag("medium")
    @Test
    void a_cache_that_cannot_be_written_costs_a_temporary_copy() throws Exception {
        Files.createFile(folder.resolve("cache"));

        assertThat(start(false)).endsWith("SATISFIABLE 1");
    }

    @Tag("medium")
    @Test
    void an_application_that_has_loaded_z3_gets_no_second_copy() throws Exception {
        assertThat(start(true)).endsWith("SATISFIABLE 1");
        assertThat(folder.resolve("cache")).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource({"Linux, amd64", "Linux, aarch64", "Mac OS X, x86_64", "Mac OS X, aarch64", "Windows 11, amd64"})
    void each_platform_has_its_folder_in_the_jar(String system, String processor) {
        assertThat(Version.class.getResource(Z3Loader.platform(system, processor) + "/turnkey.xml"))
                .isNotNull();
    }
}
