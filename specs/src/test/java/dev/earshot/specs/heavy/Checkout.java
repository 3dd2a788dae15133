package dev.earshot.specs.heavy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** The files of the checkout, committed or not, as an index of Git recorded them before the build. */
final class Checkout {
    private final Path root;
    private final Path index;
    private final String environment;

    /** Git's line for each path: the mode, the hash of the content, and the path. */
    private final Map<String, String> entries = new TreeMap<>();

    private final Map<PartInputs, String> keys = new ConcurrentHashMap<>();

    /** @param environment what every key covers besides files */
    Checkout(Path root, Path index, String environment) {
        this.root = root;
        this.index = index;
        this.environment = environment;
        for (String entry : git("", "ls-files", "--stage", "-z").split("\0")) {
            entries.put(entry.substring(entry.indexOf('\t') + 1), entry);
        }
    }

    /** Changes with the environment, and with the name, mode or content of an input. It is the same in every clone. */
    String key(PartInputs inputs) {
        return keys.computeIfAbsent(inputs, any -> {
            String listing = files(inputs)
                    .map(path -> inputs.readsOnlyTablesOf(path) ? path + tables(path) : entries.get(path))
                    .collect(joining("\0"));
            return git(environment + "\0" + listing, "hash-object", "--stdin").substring(0, 16);
        });
    }

    private String tables(String page) {
        return git("", "show", ":" + page)
                .lines()
                .filter(line -> line.startsWith("|"))
                .collect(joining("\n"));
    }

    /** The inputs that were edited, added or deleted after the index was made. */
    List<String> changed(PartInputs inputs) {
        String paths = git("", "ls-files", "--modified", "--others", "--exclude-standard", "-z");
        return Stream.of(paths.split("\0"))
                .filter(path -> !path.isEmpty() && inputs.contains(path))
                .toList();
    }

    /** Copies the inputs into the folder, and links the build folders of the root and of their module. */
    void copy(PartInputs inputs, Path folder) throws IOException {
        git(files(inputs).collect(joining("\0")), "checkout-index", "--prefix=" + folder + "/", "-z", "--stdin");
        for (String built : List.of("target", inputs.module() + "/target")) {
            Files.createSymbolicLink(folder.resolve(built), root.resolve(built));
        }
    }

    private Stream<String> files(PartInputs inputs) {
        return entries.keySet().stream().filter(inputs::contains);
    }

    private String git(String input, String... arguments) {
        ProcessBuilder builder = new ProcessBuilder("git").directory(root.toFile());
        builder.command().addAll(List.of(arguments));
        builder.environment().put("GIT_INDEX_FILE", index.toString());
        try {
            Process git = builder.redirectError(ProcessBuilder.Redirect.INHERIT).start();
            try (OutputStream stdin = git.getOutputStream()) {
                stdin.write(input.getBytes(UTF_8));
            }
            String output = new String(git.getInputStream().readAllBytes(), UTF_8);
            if (git.onExit().join().exitValue() != 0) {
                throw new IOException(String.join(" ", builder.command()) + " failed");
            }
            return output;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
