package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.earshot.cli.verify.CommandSolver;
import dev.earshot.verifier.SecondSolverException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SecondSolverTest {
    /** Answers the question that every solver is tried out with, and then the scripts of proofs. */
    private static final String FAKE = """
            #!/bin/sh
            if grep -q '(< x x)' "$1"; then printf 'unsat\\nsat\\n'; exit; fi
            for i in $(grep '(check-sat)' "$1"); do echo ANSWER; done
            """;

    /** Its names are commands and functions of solvers, or are beyond ASCII. */
    private static final String NAMES = """
            import dev.earshot.specs.*;
            import java.util.List;

            public final class Names extends RoundProcess<Integer, Integer> {
                enum Bool { exit, pop, \\u00e4, \\u00f6 }

                record tuple(int match, boolean as) {}

                @Parameter("a threshold") final int reset;
                int echo, update, exp, $, gr\\u00f6\\u00dfe, gr\\u00fc\\u00dfe, \\u5024;
                Bool bag = Bool.exit;
                tuple set = new tuple(0, false);

                public Names(int reset) {
                    this.reset = reset;
                }

                @Override
                protected void init(Integer input) {}

                @Override
                public java.util.Optional<Integer> output() {
                    return java.util.Optional.of(echo);
                }

                @Override
                protected List<Round<?>> rounds() {
                    return List.of(new push());
                }

                final class push extends Round<Integer> {
                    @Override
                    public void send(Outbox<Integer> out) {
                        out.broadcast(echo);
                    }

                    @Override
                    public void update(Mailbox<Integer> in) {
                        if (in.size() > reset && !in.isEmpty()) {
                            \\u5024 = gr\\u00fc\\u00dfe;
                            gr\\u00fc\\u00dfe = gr\\u00f6\\u00dfe;
                            gr\\u00f6\\u00dfe = $;
                            $ = exp;
                            exp = update;
                            update = set.match();
                            set = new tuple(in.max(), bag == Bool.pop);
                            echo = in.size();
                            bag = Bool.\\u00e4;
                        }
                    }
                }

                static final class Claims implements Specification<Names> {
                    @Override
                    public void specify(Spec<Names> spec) {
                        spec.invariant("echo\\r(exit)", g -> g.forAll(p -> p.echo >= 0 && p.set.match() >= 0));
                        spec.invariant("\\u2200 \\u00ff |", g -> g.forAll(p -> p.update >= 0 && p.exp >= 0 && p.$ >= 0
                                && p.gr\\u00f6\\u00dfe >= 0 && p.gr\\u00fc\\u00dfe >= 0 && p.\\u5024 >= 0));
                        spec.invariant("bag", g -> g.forAll(p -> p.bag != Bool.pop && !p.set.as()));
                    }
                }
            }
            """;

    @TempDir
    Path folder;

    private static Path names;

    @BeforeAll
    static void compile(@TempDir Path classes) throws IOException {
        names = Javac.compiled(classes, "Names", NAMES);
    }

    /** Verifies a protocol that has few proofs. */
    private Ran verifySmall(String solver) {
        return Ran.in(
                folder, "verify", "Names", "--cases", "5", "--classpath", names.toString(), "--second-solver", solver);
    }

    private String solver(String script) throws IOException {
        Path file = Files.writeString(folder.resolve("solver"), script);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
        return file.toString();
    }

    private Ran verify(String solver, String... more) {
        return Ran.in(
                folder,
                Stream.concat(
                                Stream.of("verify", "TwoPhaseCommit", "--cases", "5", "--second-solver", solver),
                                Stream.of(more))
                        .toArray(String[]::new));
    }

    @Tag("medium")
    @Test
    void every_proof_is_put_to_the_second_solver() throws IOException {
        Ran ran = verify(solver(FAKE.replace("ANSWER", "unsat")), "--format", "json");

        JsonNode report = new ObjectMapper().readTree(ran.out()).get("reports").get(0);
        long proved = 0;
        for (JsonNode claim : report.get("claims")) {
            for (JsonNode obligation : claim.get("obligations")) {
                proved += obligation.get("verdict").get("outcome").textValue().equals("proved") ? 1 : 0;
            }
        }
        JsonNode opinion = report.get("secondOpinion");
        long trivial = opinion.get("trivial").asLong();
        assertThat(trivial).isPositive();
        assertThat(opinion.get("confirmed").asLong())
                .isEqualTo(proved - trivial)
                .isPositive();
        assertThat(opinion.get("quantified").asLong()).isZero();
        assertThat(opinion.get("scripts").asLong()).isGreaterThan(proved / 2);
        assertThat(opinion.get("others")).isEmpty();
        assertThat(ran.exit()).isZero();
    }

    @Tag("medium")
    @Test
    void a_solver_that_does_not_know_confirms_nothing_and_changes_no_verdict() throws IOException {
        Ran ran = verifySmall(solver(FAKE.replace("ANSWER", "unknown")));

        assertThat(ran.out()).contains("second solver: " + folder + "/solver confirms 0 of ", "  not confirmed  ");
        assertThat(ran.out())
                .doesNotContain("CONTRADICTED")
                .containsPattern("\nkernel: \\d+ clauses? derived, [1-9]\\d* not derived\n");
        assertThat(ran.exit()).isZero();
    }

    @Tag("medium")
    @Test
    void unsat_after_an_error_confirms_nothing() throws IOException {
        Ran ran = verifySmall(solver(FAKE.replace("ANSWER", "'(error \"unknown symbol\")' >&2; echo unsat")));

        assertThat(ran.out()).contains("/solver confirms 0 of ", ": it says: (error \"unknown symbol\")\n");
        assertThat(ran.exit()).isZero();
    }

    @Tag("medium")
    @Test
    void a_solver_that_calls_a_part_satisfiable_contradicts_the_proof() throws IOException {
        Ran ran = verifySmall(solver(FAKE.replace("ANSWER", "sat")));

        assertThat(ran.out())
                .contains("  CONTRADICTED  ", "so none is relied on")
                .doesNotContain("PROVED for all n");
        assertThat(ran.exit()).isEqualTo(4);
        try (Stream<Path> kept = Files.list(folder.resolve("target/earshot"))) {
            assertThat(kept.map(file -> file.getFileName().toString()))
                    .isNotEmpty()
                    .allMatch(name -> name.startsWith("Names-contradicted-"));
        }
    }

    @Test
    void what_is_no_solver_is_refused_before_anything_is_proved() throws IOException {
        Ran liar = verify(solver("#!/bin/sh\necho unsat; echo unsat\n"));
        Ran missing = verify("no-such-solver");

        assertThat(liar.both())
                .isEqualTo(
                        "error: --second-solver '" + folder
                                + "/solver' answers [UNSATISFIABLE, UNSATISFIABLE] to two test problems, instead of unsat"
                                + " and sat; give a command that takes an SMT-LIB 2 file as its last argument, such as cvc5 or z3\n");
        assertThat(liar.exit()).isEqualTo(3);
        assertThat(missing.both()).startsWith("error: --second-solver 'no-such-solver' does not work as a solver: ");
        assertThat(missing.exit()).isEqualTo(3);
    }

    @Test
    void a_solver_that_hangs_fails_or_says_less_is_told() throws IOException {
        List<String> two = List.of("(check-sat)\n", "(check-sat)\n");

        try (CommandSolver hanging = new CommandSolver(solver("#!/bin/sh\nexec sleep 600\n"), Duration.ofMillis(50))) {
            assertThatThrownBy(() -> hanging.answers(two))
                    .isInstanceOf(SecondSolverException.class)
                    .hasMessage("no answer within 0 s");
        }
        try (CommandSolver failing = new CommandSolver(solver("#!/bin/sh\necho '(error \"no\")'\n"))) {
            assertThatThrownBy(() -> failing.answers(two)).hasMessage("it says: (error \"no\")");
        }
        try (CommandSolver short1 = new CommandSolver(solver("#!/bin/sh\necho unsat\n"))) {
            assertThatThrownBy(() -> short1.answers(two)).hasMessage("it gives 1 of 2 answers");
        }
    }

    @Test
    void nonsense_and_answers_of_a_solver_that_fails_are_no_answers() throws IOException {
        Map.of(
                        "echo unsat; exit 1", "it ends with exit code 1",
                        "echo unsat; echo unsat", "it gives 2 of 1 answers",
                        "echo unsatisfied", "it says: unsatisfied",
                        "printf 'un\\033\\377sat'", "it says: un?\ufffdsat",
                        "printf '%0300d' 0", "it says: " + "0".repeat(200) + "...",
                        "while echo unsat unsat unsat unsat; do :; done", "it prints more than 1 MB")
                .forEach((script, message) -> assertThatThrownBy(() -> {
                            try (CommandSolver solver = new CommandSolver(solver("#!/bin/sh\n" + script + "\n"))) {
                                solver.answers(List.of("(check-sat)\n"));
                            }
                        })
                        .isInstanceOf(SecondSolverException.class)
                        .hasMessage(message));
    }

    /** The numbers of proofs that cvc5 is asked about, and that it confirms. */
    private record Share(long asked, long confirmed) {}

    private Share askCvc5(String... protocols) throws IOException {
        assumeTrue(isInstalled("cvc5"), "cvc5 is not on PATH, so it is not asked; apt-get install cvc5");
        Ran ran = Ran.in(
                folder,
                Stream.concat(
                                Stream.of("verify", "--second-solver", "cvc5 --rlimit-per=100000", "--format", "json"),
                                Stream.of(protocols))
                        .toArray(String[]::new));

        long proofs = 0;
        long confirmed = 0;
        for (JsonNode report : new ObjectMapper().readTree(ran.out()).get("reports")) {
            JsonNode opinion = report.get("secondOpinion");
            assertThat(opinion.get("contradicted").asLong())
                    .as(report.toString())
                    .isZero();
            assertThat(opinion.get("derived").asLong())
                    .isGreaterThanOrEqualTo(opinion.get("scripts").asLong());
            assertThat(opinion.get("notDerived").asLong())
                    .as(opinion.toString())
                    .isZero();
            confirmed += opinion.get("confirmed").asLong();
            proofs += opinion.get("confirmed").asLong()
                    + opinion.get("notConfirmed").asLong();
        }
        assertThat(proofs).isPositive();
        return new Share(proofs, confirmed);
    }

    @Tag("slow")
    @Test
    void cvc5_confirms_proofs_of_a_protocol() throws IOException {
        Share share = askCvc5("TwoPhaseCommit", "--cases", "5");

        assertThat(share.confirmed()).isEqualTo(share.asked());
    }

    @Test
    @Tag("heavy")
    void cvc5_confirms_all_proofs_of_a_protocol_that_counts() throws IOException {
        Share share = askCvc5("TwoPhaseCommit", "OneThirdRule");

        assertThat(share.confirmed()).isEqualTo(share.asked());
    }

    @Tag("medium")
    @Test
    void cvc5_confirms_proofs_whatever_the_names_are() throws IOException {
        Share share = askCvc5("Names", "--cases", "5", "--classpath", names.toString());

        assertThat(share.confirmed()).isEqualTo(share.asked()).isGreaterThan(2);
    }

    private static boolean isInstalled(String program) {
        return Stream.of(System.getenv("PATH").split(":")).anyMatch(it -> Files.isExecutable(Path.of(it, program)));
    }
}
