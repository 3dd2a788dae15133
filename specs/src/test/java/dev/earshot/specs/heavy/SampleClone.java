package dev.earshot.specs.heavy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A small repository for the tests of the runner. */
record SampleClone(Path root) {
    SampleClone with(String... files) throws IOException {
        shell("git init -q && echo target/ >.gitignore");
        for (String file : files) {
            Files.createDirectories(root.resolve(file).getParent());
            Files.writeString(root.resolve(file), "first\n");
        }
        return this;
    }

    /** The files as they are now. */
    Checkout checkout(String environment) throws IOException {
        shell("git add --all");
        return new Checkout(root, root.resolve(".git/index"), environment);
    }

    void shell(String line) throws IOException {
        Process process = new ProcessBuilder("sh", "-c", line)
                .directory(root.toFile())
                .redirectErrorStream(true)
                .start();
        String printed = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.onExit().join().exitValue()).as("%s", printed).isZero();
    }
}
