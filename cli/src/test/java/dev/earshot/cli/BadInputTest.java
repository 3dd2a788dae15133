package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whatever is wrong with what the operator gives: one message on stderr, nothing on stdout, exit code 3. */
class BadInputTest {
    @TempDir
    Path folder;

    private void refused(String message, String... args) {
        Ran ran = Ran.in(folder, args);

        assertThat(ran.err()).isEqualTo("error: " + message + "\n");
        assertThat(ran.out()).isEmpty();
        assertThat(ran.exit()).isEqualTo(3);
    }

    @Test
    void a_command_that_is_missing_or_unknown() {
        refused(
                "no command is given; the commands are list, show, verify, watch, explain, infer, sweep, thresholds, explore, run, simulate, sample, experiment, merge, replay, ui, node, propose, status, journal, certificates, worker, log, new, completion; see earshot --help");
        refused(
                "unknown command 'smaple'; did you mean sample? The commands are list, show, verify, watch, explain, infer, sweep, thresholds, explore, run, simulate, sample, experiment, merge, replay, ui, node, propose, status, journal, certificates, worker, log, new, completion",
                "smaple");
        refused(
                "unknown command 'prove'; the commands are list, show, verify, watch, explain, infer, sweep, thresholds, explore, run, simulate, sample, experiment, merge, replay, ui, node, propose, status, journal, certificates, worker, log, new, completion",
                "prove",
                "LastVoting");
    }

    @Test
    void the_whole_catalogue_in_a_project() throws IOException {
        Files.writeString(folder.resolve("pom.xml"), "<project/>");
        String error = "--all is what earshot list prints, and checks no algorithm of this project; name yours, as in"
                + " dev.you.Algorithm, or run the build, which proves them all";

        refused(error, "verify", "--all");
        refused(error, "explore", "--all", "--n", "2");
    }

    @Test
    void a_class_path_on_which_nothing_is_named() {
        String error =
                "nothing on --classpath classes is named; --all is what earshot list prints: name your own classes, as in"
                        + " dev.you.Algorithm";
        refused(error, "verify", "--all", "--classpath", "classes");
        refused(error, "explore", "--all", "--n", "2", "--classpath", "classes");
    }

    @Test
    void values_of_parameters_that_no_group_allows() {
        for (String command : List.of("verify", "show")) {
            refused(
                    "FloodMin allows no group size that was tried with f=-1: it requires 0 <= f < n (n = 4,"
                            + " f = -1); give other values with -P, or none",
                    command,
                    "FloodMin",
                    "-P",
                    "f=-1");
        }
        // some large group allows it
        assertThat(Ran.in(folder, "show", "FloodMin", "-P", "f=100000").exit()).isZero();
    }

    /** Makes no sense below three. */
    public static final class Third extends RoundProcess<Integer, Integer> {
        @Parameter("how many are asked")
        final int k;

        Third(int k) {
            this.k = k;
        }

        @Override
        protected void init(Integer input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Ask());
        }

        @Override
        protected Optional<Integer> output() {
            return Optional.empty();
        }

        final class Ask extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {}

            @Override
            public void update(Mailbox<Integer> in) {}
        }

        static final class Claims implements Specification<Third> {
            @Override
            public void specify(Spec<Third> spec) {
                spec.constrain("3 <= k <= n", p -> 3 <= p.k && p.k <= p.n());
                spec.given("there are more than three", g -> g.n() > 3);
            }
        }
    }

    @Tag("medium")
    @Test
    void inputs_that_cannot_be_made_up_as_given() {
        String third = Third.class.getName();
        String none = "no inputs of Third among 3 were found in 1000 tries that satisfy the preconditions"
                + " \"there are more than three\"; generated inputs are a few small values, so let init()"
                + " derive such a state from them, or give the inputs yourself";

        refused(none, "sample", third, "--n", "3", "-P", "k=3");
        refused(none, "simulate", third, "--n", "3", "-P", "k=3");
        refused(none, "experiment", "--set", "protocol=" + third + "(k=3)", "--set", "inputs=random");
        for (String engine : List.of("simulated", "akka")) {
            refused(
                    "inputs is 'equal': the inputs 2,2,2 of Third violate the precondition \"there are more"
                            + " than three\", so the claims do not cover such a run;"
                            + " choose random inputs, which always meet the condition",
                    "experiment",
                    "--set",
                    "protocol=" + third + "(k=3)",
                    "--set",
                    "inputs=equal",
                    "--set",
                    "engine=" + engine,
                    "--out",
                    engine);
        }
    }

    @Test
    void a_parameter_without_a_value_is_asked_for_with_one_that_is_allowed() {
        String third = Third.class.getName();

        refused(
                "parameter k of Third has no value (how many are asked); give it one, as in -P k=3",
                "explore",
                third,
                "--n",
                "4");
        refused(
                "parameter k of Third has no value (how many are asked); give it one that its constraints allow, with"
                        + " -P k=VALUE",
                "explore",
                third,
                "--n",
                "2");
    }

    @Test
    void an_option_that_is_unknown_twice_there_or_without_its_value() {
        refused(
                "unknown option --round; did you mean --rounds? See earshot sample --help",
                "sample",
                "LastVoting",
                "--n",
                "3",
                "--round",
                "5");
        refused("unknown option --xyz; see earshot --help", "--xyz");
        refused("unknown option -n; did you mean --n? See earshot simulate --help", "simulate", "Paxos", "-n", "3");
        refused(
                "unexpected argument '0.1'; see earshot experiment --help",
                "experiment",
                "a.yaml",
                "--set",
                "loss",
                "0.1");
        refused(
                "there is no readable source file 'Vote.java'; give its path from the working directory",
                "verify",
                "Vote.java");
        refused("unexpected argument 'more'; see earshot list --help", "list", "more");
        refused("missing required option: '--n=N'; see earshot sample --help", "sample", "LastVoting");
        refused("missing required parameter: 'ALGORITHM'; see earshot sample --help", "sample", "--n", "3");
        refused(
                "missing required parameter for option '--n' (N); see earshot sample --help",
                "sample",
                "LastVoting",
                "--n");
        refused(
                "option '--n' (N) should be specified only once; see earshot sample --help",
                "sample",
                "LastVoting",
                "--n=3",
                "--n=4");
    }

    @Test
    void a_value_outside_what_the_option_takes() {
        refused(
                "invalid value for option '--n': '0' is not a number of processes, n >= 1; see earshot sample --help",
                "sample",
                "LastVoting",
                "--n",
                "0");
        refused(
                "invalid value for option '--format': 'xml' is not a format; expected text or json; see earshot list"
                        + " --help",
                "list",
                "--format",
                "xml");
    }

    @Test
    void a_group_for_which_there_is_no_room() {
        for (String command : List.of("run", "simulate", "sample", "explore")) {
            for (String n : List.of("2147483647", "16000000")) {
                Ran ran = Ran.in(folder, command, "OneThirdRule", "--n", n);

                assertThat(ran.out()).as("%s %s", command, n).isEmpty();
                assertThat(ran.err())
                        .as("%s %s", command, n)
                        .matches("error: invalid value for option '--n': " + n
                                + " processes are too many: the messages of one"
                                + " round need at least [0-9.]+ GB, and the heap has [0-9.]+ GB;"
                                + " use fewer, or raise the heap with EARSHOT_JAVA_OPTS=-Xmx…"
                                + " \\(up to 16777216 processes\\); see earshot " + command + " --help\n");
                assertThat(ran.exit()).as("%s %s", command, n).isEqualTo(3);
            }
        }
    }

    @Test
    void more_runs_than_there_are_seeds() {
        String last = Long.toString(Long.MAX_VALUE);
        refused(
                "--seed " + last + " is too large for 2 consecutive seeds; the largest seed is " + last,
                "simulate",
                "OneThirdRule",
                "--n=3",
                "--runs=2",
                "--seed=" + last);
        assertThat(Ran.in(folder, "simulate", "OneThirdRule", "--n=3", "--seed=" + last)
                        .exit())
                .isZero();
    }

    @Test
    void a_predicate_that_is_none() {
        refused(
                "--under: no heard-of predicate is called \"nosplit\"; there are arbitrary, non-empty, no-split, majority,"
                        + " more-than(2/3), all-but(1), non-empty-kernel, kernel-of-all-but(1), send-omission(1),"
                        + " synchronous-crash(1), uniform, uniform-more-than(2/3), complete, ring, within-ring,"
                        + " one-way-ring, within-one-way-ring; did you mean no-split?",
                "sample",
                "LastVoting",
                "--n",
                "3",
                "--under",
                "nosplit");
    }

    @Tag("medium")
    @Test
    void a_mistyped_class_of_the_user() throws IOException {
        Tutorial.compiled(folder, "MajorityVote");

        assertThat(Ran.in(folder, "verify", "MajorityVot", "--classpath", "classes")
                        .err())
                .startsWith("error: unknown algorithm 'MajorityVot'; did you mean MajorityVote? ");
        assertThat(Ran.in(folder, "verify", "tutorial.MajorityVot", "--classpath", "classes")
                        .err())
                .startsWith("error: unknown algorithm 'tutorial.MajorityVot'; did you mean tutorial.MajorityVote? ");

        Tutorial.compiled(folder, "LeaderVote");
        assertThat(Ran.in(folder, "verify", "LeaderLose", "--classpath", "classes")
                        .err())
                .contains("did you mean LeaderLease or LeaderVote? ");
    }

    @Test
    void a_protocol_that_is_unknown() {
        refused(
                "unknown algorithm 'LastVotin'; did you mean LastVoting or MultiLastVoting or"
                        + " ShortLastVoting? See earshot list, or name a .java file, or a class on --classpath",
                "sample",
                "LastVotin",
                "--n",
                "3");
        refused(
                "unknown algorithm 'dev.you.Rule'; there is no such class on --classpath . either; give its full name,"
                        + " as in dev.you.Algorithm",
                "sample",
                "dev.you.Rule",
                "--n",
                "3",
                "--classpath",
                ".");
    }

    @Test
    void a_class_path_where_there_is_nothing() {
        refused(
                "--classpath names 'nowhere', which is not a readable folder or jar;"
                        + " give folders of class files and jars, separated by '" + java.io.File.pathSeparator + "'",
                "sample",
                "Rule",
                "--n",
                "3",
                "--classpath",
                "nowhere");
    }

    @Tag("medium")
    @Test
    void a_static_initialiser_of_a_class_that_is_used_throws() throws IOException {
        Path classes = Javac.compiled(folder, "Angry", """
                import dev.earshot.specs.*;
                import java.util.*;
                public class Angry extends RoundProcess<Integer, Integer> {
                    static class Helper { static int k() { return K; } static final int K = Integer.parseInt("two"); }
                    int x;
                    protected void init(Integer input) { x = 0; }
                    protected List<Round<?>> rounds() { return List.of(new Tell()); }
                    protected Optional<Integer> output() { return Optional.empty(); }
                    class Tell extends Round<Integer> {
                        public void send(Outbox<Integer> out) { out.broadcast(x); }
                        public void update(Mailbox<Integer> in) { x = Helper.k(); }
                    }
                    static class Claims implements Specification<Angry> {
                        public void specify(Spec<Angry> spec) { spec.property("x", g -> g.forAll(p -> p.x == 0)); }
                    }
                }
                """);

        refused(
                "the algorithm's code threw java.lang.NumberFormatException: For input string: \"two\" at"
                        + " Angry.java:4, in a static initialiser; it must not throw",
                "verify",
                "Angry",
                "--classpath",
                classes.toString());
        Ran explored = Ran.in(folder, "explore", "Angry", "--n", "2", "--classpath", classes.toString());
        // a finding or bad input, and no error of Earshot
        assertThat(explored.exit()).as(explored.both()).isIn(1, 3);
    }

    @Tag("medium")
    @Test
    void a_class_that_is_no_protocol_or_cannot_be_loaded() throws IOException {
        Path classes = Javac.compiled(folder, "Rule", "public class Rule {}");
        refused(
                "Rule is not an algorithm; expected a concrete subclass of dev.earshot.specs.RoundProcess",
                "sample",
                "Rule",
                "--n",
                "3",
                "--classpath",
                classes.toString());

        Javac.compiled(folder, "Angry", "public class Angry { static final int X = 1 / Integer.parseInt(\"0\"); }");
        refused(
                "the static initialiser of class Angry threw java.lang.ArithmeticException: / by zero at"
                        + " Angry.java:1; fix it so that the class can be loaded",
                "sample",
                "Angry",
                "--n",
                "3",
                "--classpath",
                classes.toString());

        Files.write(classes.resolve("Torn.class"), List.of("no class file"));
        Ran torn = Ran.in(folder, "sample", "Torn", "--n", "3", "--classpath", classes.toString());
        assertThat(torn.err())
                .startsWith("error: class Torn cannot be loaded: java.lang.ClassFormatError: ")
                .hasLineCount(1);
        assertThat(torn.exit()).isEqualTo(3);
    }

    @Test
    void of_an_algorithm_without_a_proof_the_catalogue_says_why() {
        for (String command : List.of("verify", "explain", "show", "infer")) {
            Ran ran = Ran.in(folder, command, "EIGByz");

            assertThat(ran.err())
                    .isEqualTo(
                            "error: EIGByz is explored and not proved: its state is a tree of depth f + 1, and its proof is an induction on that tree; the verifier has neither; try earshot sample EIGByz --n 4, or explore it as docs/protocols/EIGByz.md shows\n");
            assertThat(ran.exit()).isEqualTo(3);
        }
    }

    @Test
    void an_option_of_another_command() {
        refused(
                "unknown option --n; verify proves claims for every n; earshot explore checks all runs for one --n",
                "verify",
                "Paxos",
                "--n=3");
        refused(
                "unknown option --load; load is a key of studies, as in earshot experiment FILE --set load=VALUE",
                "simulate",
                "Paxos",
                "--n",
                "3",
                "--load",
                "5");
        refused(
                "unknown option --loss; loss is a key of studies, as in earshot experiment FILE --set loss=VALUE",
                "experiment",
                "--loss",
                "0.1");
        refused(
                "unknown option --repetitions; the number of runs is a key, as in earshot experiment FILE --set repetitions=50",
                "experiment",
                "--repetitions",
                "5");
        refused(
                "unknown option --delay; it belongs to run, simulate; see earshot verify --help",
                "verify",
                "Paxos",
                "--delay",
                "5ms");
    }
}
