package dev.earshot.protocols;

import dev.earshot.verifier.SecondSolver;
import dev.earshot.verifier.SecondSolverException;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The cvc5 on the PATH, bounded by effort alone, so that a slow machine gives the same answers. */
final class Cvc5 implements SecondSolver {
    private static final Map<String, Answer> ANSWERS = Map.of("unsat", Answer.UNSATISFIABLE, "sat", Answer.SATISFIABLE);

    static boolean isInstalled() {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator, -1))
                .anyMatch(it -> new File(it, "cvc5").canExecute());
    }

    @Override
    public String name() {
        return "cvc5";
    }

    @Override
    public List<Answer> answers(List<String> scripts) throws SecondSolverException, InterruptedException {
        try {
            Path file = Files.writeString(Files.createTempFile("earshot-", ".smt2"), String.join("(reset)\n", scripts));
            try {
                Process process = new ProcessBuilder("cvc5", "--rlimit-per=2000000", file.toString())
                        .redirectErrorStream(true)
                        .start();
                String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
                if (process.waitFor() != 0) {
                    throw new SecondSolverException(said);
                }
                return said.lines()
                        .map(line -> ANSWERS.getOrDefault(line, Answer.UNKNOWN))
                        .toList();
            } finally {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new SecondSolverException(e.toString());
        }
    }
}
