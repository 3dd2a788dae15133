package dev.earshot.cli.verify;

import dev.earshot.cli.console.InputException;
import dev.earshot.verifier.SecondSolver;
import dev.earshot.verifier.SecondSolverException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * A solver that a command starts: it gets the name of a file with scripts as its last argument, and prints its answers.
 */
public final class CommandSolver implements SecondSolver, AutoCloseable {
    /** For the scripts of one proof; a net, as a command may have limits of its own. */
    private static final Duration LIMIT = Duration.ofMinutes(2);

    /** The most that a command may print about one proof, in bytes; an answer has at most eight. */
    private static final int OUTPUT = 1 << 20;

    /** How often the size of the output is looked at. */
    private static final long POLL_MILLIS = 50;

    /** How many characters of a line that is no answer are repeated. */
    private static final int QUOTED = 200;

    private final String command;
    private final List<String> words;
    private final Duration limit;
    private final Set<Process> running = ConcurrentHashMap.newKeySet();

    /** @param command program and arguments, separated by spaces */
    public CommandSolver(String command) {
        this(command, LIMIT);
    }

    public CommandSolver(String command, Duration limit) {
        this.command = command;
        this.words = List.of(command.strip().split("\\s+"));
        this.limit = limit;
    }

    /**
     * Asks a question with a known answer, and one more.
     *
     * @throws InputException if the command does not start a solver
     */
    void tryOut() throws InterruptedException {
        String no = "(set-logic ALL)\n(declare-fun x () Int)\n(assert (< x x))\n(check-sat)\n";
        String yes = "(set-logic ALL)\n(declare-fun x () Int)\n(assert (< x 1))\n(check-sat)\n";
        try {
            List<Answer> answers = answers(List.of(no, yes));
            if (!answers.equals(List.of(Answer.UNSATISFIABLE, Answer.SATISFIABLE))) {
                throw new InputException("--second-solver '" + command + "' answers " + answers
                        + " to two test problems, instead of unsat and sat;"
                        + " give a command that takes an SMT-LIB 2 file as its last argument, such as cvc5 or z3");
            }
        } catch (SecondSolverException e) {
            throw new InputException(
                    "--second-solver '" + command + "' does not work as a solver: " + e.getMessage()
                            + "; give a command that takes an SMT-LIB 2 file as its last argument, such as cvc5 or z3",
                    e);
        }
    }

    @Override
    public String name() {
        return command;
    }

    @Override
    public List<Answer> answers(List<String> scripts) throws SecondSolverException, InterruptedException {
        Path questions = null;
        Path said = null;
        try {
            questions = Files.createTempFile("earshot-", ".smt2");
            said = Files.createTempFile("earshot-", ".out");
            Files.writeString(questions, String.join("(reset)\n", scripts));
            int exit = run(questions, said);
            List<Answer> answers = answers(printed(said), scripts.size());
            if (exit != 0) {
                throw new SecondSolverException("it ends with exit code " + exit);
            }
            return answers;
        } catch (IOException e) {
            throw new SecondSolverException(e.getMessage());
        } finally {
            delete(questions);
            delete(said);
        }
    }

    /** Runs the command, and gives its exit code. */
    private int run(Path questions, Path said) throws IOException, SecondSolverException, InterruptedException {
        List<String> line = new ArrayList<>(words);
        line.add(questions.toString());
        Process process = new ProcessBuilder(line)
                .redirectErrorStream(true)
                .redirectOutput(said.toFile())
                .start();
        running.add(process);
        try {
            process.getOutputStream().close();
            long waited = 0;
            boolean ended;
            do {
                ended = process.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS);
                waited += POLL_MILLIS;
                if (Files.size(said) > OUTPUT) {
                    throw new SecondSolverException("it prints more than " + (OUTPUT >> 20) + " MB");
                }
                if (!ended && waited >= limit.toMillis()) {
                    throw new SecondSolverException("no answer within " + limit.toSeconds() + " s");
                }
            } while (!ended);
            return process.exitValue();
        } finally {
            end(process);
            running.remove(process);
        }
    }

    /** Ends the process with its children, as the command may be a script that starts the solver. */
    private static void end(Process process) {
        List<ProcessHandle> children = process.isAlive() ? process.descendants().toList() : List.of();
        process.destroyForcibly();
        children.forEach(ProcessHandle::destroyForcibly);
    }

    /** The output as text, whatever its bytes are. */
    private static String printed(Path said) throws IOException {
        try (InputStream bytes = Files.newInputStream(said)) {
            return new String(bytes.readNBytes(OUTPUT), StandardCharsets.UTF_8);
        }
    }

    private static String quoted(String line) {
        String start = line.length() > QUOTED ? line.substring(0, QUOTED) + "..." : line;
        return start.replaceAll("[\\p{Cc}\\p{Cs}]", "?");
    }

    private static List<Answer> answers(String text, int count) throws SecondSolverException {
        List<Answer> answers = new ArrayList<>();
        for (String line :
                text.lines().map(String::strip).filter(it -> !it.isEmpty()).toList()) {
            switch (line) {
                case "unsat" -> answers.add(Answer.UNSATISFIABLE);
                case "sat" -> answers.add(Answer.SATISFIABLE);
                case "unknown" -> answers.add(Answer.UNKNOWN);
                default -> throw new SecondSolverException("it says: " + quoted(line));
            }
        }
        if (answers.size() != count) {
            throw new SecondSolverException("it gives " + answers.size() + " of " + count + " answers");
        }
        return answers;
    }

    private static void delete(Path file) {
        try {
            if (file != null) {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            // a file that is left in the folder for temporary files harms nobody
        }
    }

    /** Ends what is still running; callable from any thread. */
    void stop() {
        running.forEach(CommandSolver::end);
    }

    @Override
    public void close() {
        stop();
    }
}
