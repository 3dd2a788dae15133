package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlatformTest {
    @TempDir
    Path folder;

    private Process onRiscV(String... command) throws Exception {
        List<String> line = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Dos.arch=riscv64",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                "dev.earshot.cli.Main"));
        line.addAll(List.of(command));
        return new ProcessBuilder(line).directory(folder.toFile()).start();
    }

    @Tag("medium")
    @Test
    void where_the_solver_cannot_be_loaded_proving_is_refused_with_the_platforms_on_which_it_can() throws Exception {
        Process process = onRiscV("verify", "TwoPhaseCommit", "--cases", "1");
        String said = new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);

        // a slow machine prints progress first
        assertThat(said.replaceAll("(?m)^TwoPhaseCommit: .*\n", ""))
                .isEqualTo("error: the solver, Z3 4.14.1, cannot be loaded on " + System.getProperty("os.name")
                        + " riscv64: Unsupported CPU architecture: riscv64;"
                        + " proving needs Linux on amd64 or aarch64 with glibc 2.34 and libstdc++ with"
                        + " GLIBCXX_3.4.30 (3.4.29 on aarch64) or newer, macOS 13 or newer on amd64 or aarch64, or"
                        + " Windows on amd64 or x86 with MSVCP140.dll of the Visual C++ Redistributable;"
                        + " exploring, sampling and running need only Java\n");
        assertThat(process.waitFor()).isEqualTo(3);
    }

    @Tag("medium")
    @Test
    void what_needs_no_solver_works_there() throws Exception {
        assertThat(onRiscV("explore", "OneThirdRule", "--n", "2").waitFor()).isZero();
    }

    @Tag("medium")
    @ParameterizedTest
    @CsvSource({"amd64, 30", "aarch64, 29"})
    void the_versions_that_the_refusal_names_are_the_newest_that_the_solver_is_linked_with(String processor, int cxx)
            throws IOException {
        String library;
        try (InputStream in = getClass().getResourceAsStream("/com/microsoft/z3/linux/" + processor + "/libz3.so")) {
            library = new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
        }

        assertThat(newest(library, "GLIBC_2.")).isEqualTo(34);
        assertThat(newest(library, "GLIBCXX_3.4.")).isEqualTo(cxx);
    }

    private static int newest(String library, String prefix) {
        Matcher version = Pattern.compile(Pattern.quote(prefix) + "([0-9]+)").matcher(library);
        // indexOf is much faster than the matcher at finding the prefix in 30 MB
        return IntStream.iterate(library.indexOf(prefix), at -> at >= 0, at -> library.indexOf(prefix, at + 1))
                .filter(at -> version.region(at, library.length()).lookingAt())
                .map(at -> Integer.parseInt(version.group(1)))
                .max()
                .orElseThrow();
    }
}
