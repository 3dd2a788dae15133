package dev.earshot.specs.heavy;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Asks Git what has changed. */
final class ChangedFiles {
    private ChangedFiles() {}

    /** The files that have changed since the base, the latest change first. Uncommitted changes are the latest. */
    static List<String> since(String base, Path repository) throws IOException, InterruptedException {
        Set<String> files = new LinkedHashSet<>(git(repository, "diff", "--name-only", "--no-renames", "HEAD"));
        files.addAll(git(repository, "ls-files", "--others", "--exclude-standard"));
        files.addAll(git(
                repository, "log", "--topo-order", "--name-only", "--no-renames", "--format=", base + "..HEAD", "--"));
        files.remove("");
        return List.copyOf(files);
    }

    private static List<String> git(Path repository, String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("git"));
        command.addAll(List.of(arguments));
        Process git = new ProcessBuilder(command)
                .directory(repository.toFile())
                .redirectErrorStream(true)
                .start();
        String printed = new String(git.getInputStream().readAllBytes(), UTF_8);
        if (git.waitFor() != 0) {
            throw new IllegalArgumentException(
                    "the changes cannot be listed; name a commit of this clone as the base. Git says: "
                            + printed.strip());
        }
        return printed.lines().toList();
    }
}
