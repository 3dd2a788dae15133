package dev.earshot.cli;

import dev.earshot.cli.project.FixtureRepository;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/**
 * A shell session in a document, replayed. Each command begins with {@code $ } and may go on after a backslash at the end
 * of a line; what follows is what it prints, on stdout and stderr.
 *
 * <p>The commands are {@code earshot …} or {@code ./earshot …}, run in this JVM; {@code javac …} and {@code java …};
 * {@code cp -r FROM TO}; {@code cd FOLDER}; {@code cat FILE}; {@code echo $?}, the exit code of the command before; and
 * {@code mvn -q compile}, for which javac stands in. Two are not run: {@code git clone …}, and any other {@code mvn …},
 * which must be a line of {@code .ci/run}. A path below {@code ~/.local} is one of an installed Earshot.
 *
 * <p>The blocks of one page share a transcript, and so its files and its current folder.
 */
final class Transcript {
    private static final Pattern MEASURED = Pattern.compile("[0-9]+\\.[0-9]+ (s|ms|us)\\b");
    private static final Pattern WORD = Pattern.compile("\\s*((?:[^\\s'\"\\\\]|'[^']*'|\"[^\"]*\"|\\\\.)+)");
    private static final Pattern SHELL_ONLY = Pattern.compile("[|<>&;*?`~(){}#]|\\$");

    private static final String INSTALLED = "~/.local/";
    private static final String JAR = INSTALLED + "lib/earshot/earshot-cli.jar";
    private static final String MANUAL = INSTALLED + "share/doc/earshot/";

    private Path folder;
    private int exit;

    /** Starts in the folder. */
    Transcript(Path folder) {
        this.folder = folder;
    }

    /** What is wrong with a block, or an empty string if its commands print what it says, or its diff applies. */
    String fault(Block block) {
        return block.language().equals("diff") ? DiffBlock.fault(block, folder) : replay(block);
    }

    private String replay(Block block) {
        List<String> lines = block.lines();
        if (lines.isEmpty() || !lines.get(0).startsWith("$ ")) {
            return block.place() + ": a console block begins with a command, \"$ earshot …\"";
        }
        for (int i = 0; i < lines.size(); ) {
            StringBuilder command = new StringBuilder(lines.get(i++).substring(2));
            while (command.toString().endsWith("\\") && i < lines.size()) {
                command.setLength(command.length() - 1);
                command.append(lines.get(i++).strip());
            }
            List<String> expected = new ArrayList<>();
            while (i < lines.size() && !lines.get(i).startsWith("$ ")) {
                expected.add(lines.get(i++));
            }
            String fault = replay(command.toString(), expected);
            if (!fault.isEmpty()) {
                return block.place() + ": " + fault;
            }
        }
        return "";
    }

    private String replay(String command, List<String> expected) {
        if (command.startsWith("mvn ") && !command.equals("mvn -q compile")) {
            boolean tested = read(Repository.root().resolve(".ci/run"))
                    .lines()
                    .map(String::strip)
                    .anyMatch(command::equals);
            return tested && (expected.isEmpty() || expected.equals(List.of("…")))
                    ? ""
                    : "$ " + command + " is not a line of .ci/run, or is followed by more than a line …";
        }
        if (command.startsWith("git clone ") || command.equals("cd earshot")) {
            return expected.isEmpty() ? "" : "$ " + command + " is not replayed, so nothing may be said to come of it";
        }
        String printed;
        if (command.equals("echo $?")) {
            printed = exit + "\n";
        } else {
            List<String> words = words(command);
            if (words.isEmpty()) {
                return "$ " + command + " takes a shell; write plain words, or '…' and \"…\"";
            }
            switch (words.get(0)) {
                case "earshot", "./earshot" -> {
                    Ran ran = earshot(words);
                    exit = ran.exit();
                    printed = ran.both();
                }
                case "javac" -> printed = javac(words.subList(1, words.size()));
                case "mvn" -> printed = compileProject();
                case "java" -> printed = java(words.subList(1, words.size()));
                case "cp" -> printed = copy(path(words.get(words.size() - 2)), path(words.get(words.size() - 1)));
                case "cd" -> printed = enter(path(words.get(1)));
                case "cat" -> printed = read(path(words.get(1)));
                default -> {
                    return "$ " + command
                            + " cannot be replayed; there are earshot, javac, java, cp, cat FILE, echo $?,"
                            + " git clone, cd and mvn";
                }
            }
        }
        return match(expected, printed.lines().toList())
                ? ""
                : "$ " + command + "\nprints\n" + printed + "which is not\n" + String.join("\n", expected);
    }

    /** The words of a command, without their quotes; none if a shell would do more than split it into words. */
    static List<String> words(String command) {
        List<String> words = new ArrayList<>();
        Matcher matcher = WORD.matcher(command);
        int end = 0;
        while (matcher.find() && matcher.start() == end) {
            end = matcher.end();
            String word = matcher.group(1);
            String bare = word.replaceFirst("^" + Pattern.quote(INSTALLED), "")
                    .replaceAll("'[^']*'", "")
                    .replaceAll("\"[^\"$`]*\"", "")
                    .replaceAll("\\\\.", "");
            if (SHELL_ONLY.matcher(bare).find() || bare.contains("\"")) {
                return List.of();
            }
            words.add(unquoted(word));
        }
        return end == command.stripTrailing().length() ? words : List.of();
    }

    private static String unquoted(String word) {
        StringBuilder text = new StringBuilder();
        char quote = 0;
        for (int i = 0; i < word.length(); i++) {
            char c = word.charAt(i);
            if (quote == 0 && (c == '\'' || c == '"')) {
                quote = c;
            } else if (c == quote) {
                quote = 0;
            } else if (quote == 0 && c == '\\') {
                text.append(word.charAt(++i));
            } else {
                text.append(c);
            }
        }
        return text.toString();
    }

    /** Whether the lines are the expected ones, where a line {@code …} is any lines and a … in a line is any text. */
    private boolean match(List<String> expected, List<String> actual) {
        if (expected.isEmpty()) {
            return actual.isEmpty();
        }
        List<String> rest = expected.subList(1, expected.size());
        if (expected.get(0).strip().equals("…")) {
            return IntStream.rangeClosed(0, actual.size())
                    .anyMatch(skipped -> match(rest, actual.subList(skipped, actual.size())));
        }
        String line = Stream.of(normalised(expected.get(0)).split("…", -1))
                .map(Pattern::quote)
                .collect(Collectors.joining(".*"));
        return !actual.isEmpty()
                && normalised(actual.get(0)).matches(line)
                && match(rest, actual.subList(1, actual.size()));
    }

    private String normalised(String text) {
        return MEASURED.matcher(text.replace(folder.toString(), ".")).replaceAll("<time>");
    }

    /** Runs the command as a launcher does, which tells it the word that started it, and beside a repository. */
    private Ran earshot(List<String> words) {
        String command = System.setProperty("earshot.command", words.get(0));
        String repository = System.setProperty(
                "earshot.repository", FixtureRepository.shared().toString());
        try {
            return Ran.deriving(
                    folder,
                    words.stream()
                            .skip(1)
                            .map(word -> word.startsWith(MANUAL) ? path(word).toString() : word)
                            .toArray(String[]::new));
        } finally {
            restore("earshot.command", command);
            restore("earshot.repository", repository);
        }
    }

    private static void restore(String property, String value) {
        if (value == null) {
            System.clearProperty(property);
        } else {
            System.setProperty(property, value);
        }
    }

    private Path path(String word) {
        return word.startsWith(MANUAL)
                ? Repository.root().resolve(word.substring(MANUAL.length()))
                : folder.resolve(word).normalize();
    }

    /** The class path of this test stands for the installed jar, and the modules of this clone for their own. */
    private String classPath(String written) {
        return Stream.of(written.split(":"))
                .map(entry -> entry.equals(JAR)
                        ? System.getProperty("java.class.path")
                        : (entry.endsWith("/target/classes") ? Repository.root().resolve(entry) : path(entry))
                                .toString())
                .collect(Collectors.joining(File.pathSeparator));
    }

    private List<String> resolved(List<String> arguments) {
        List<String> all = new ArrayList<>();
        String before = "";
        for (String word : arguments) {
            boolean isPath = before.equals("-d") || word.endsWith(".java");
            all.add(before.equals("-cp") ? classPath(word) : isPath ? path(word).toString() : word);
            before = word;
        }
        return all;
    }

    private String javac(List<String> arguments) {
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        exit = ToolProvider.getSystemJavaCompiler()
                .run(null, said, said, resolved(arguments).toArray(String[]::new));
        return said.toString(StandardCharsets.UTF_8);
    }

    private String compileProject() {
        List<String> arguments = new ArrayList<>(List.of("-g", "-cp", JAR, "-d", "target/classes"));
        try (Stream<Path> files = Files.walk(path("src/main/java"))) {
            files.map(Path::toString).filter(file -> file.endsWith(".java")).forEach(arguments::add);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return javac(arguments);
    }

    /** Copies a file or a folder, into the target if that is a folder. */
    static String copy(Path from, Path to) {
        Path target = Files.isDirectory(to) ? to.resolve(from.getFileName()) : to;
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, target.resolve(from.relativize(file)));
            }
            return "";
        } catch (IOException e) {
            return "cp: " + e + "\n";
        }
    }

    private String enter(Path next) {
        if (!Files.isDirectory(next)) {
            return "cd: no folder " + next + "\n";
        }
        folder = next;
        return "";
    }

    private String java(List<String> arguments) {
        try {
            Path java = Path.of(System.getProperty("java.home"), "bin", "java");
            List<String> command = new ArrayList<>(List.of(java.toString(), "-XX:TieredStopAtLevel=1"));
            command.addAll(resolved(arguments));
            Process process = new ProcessBuilder(command)
                    .directory(folder.toFile())
                    .redirectErrorStream(true)
                    .start();
            String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            exit = process.waitFor();
            return printed;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new AssertionError("interrupted while java ran", e);
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
