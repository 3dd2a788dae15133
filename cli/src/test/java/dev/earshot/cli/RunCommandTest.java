package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.earshot.runtime.policy.TimeoutPolicy;
import dev.earshot.runtime.policy.Timeouts;
import dev.earshot.specs.GrowingLimit;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs on Akka, with timeouts so long that none runs out unless the test wants it. */
class RunCommandTest {
    @TempDir
    Path folder;

    private Ran run(String protocol, String... args) {
        List<String> all = new ArrayList<>(List.of("run", protocol, "--timeout", "1m"));
        all.addAll(List.of(args));
        return Ran.in(folder, all.toArray(String[]::new));
    }

    /** How rounds close and whom processes hear of depends on the threads; everything else is compared. */
    private static String withoutClosings(String text) {
        return text.replaceAll("rounds closed: [0-9]+ .*, 0 by timeout, [0-9]+ to catch up", "rounds closed: …")
                .replaceAll("(?m)^  (rounds that satisfied each predicate|all decide in a good phase): .*", "  $1: …");
    }

    @Test
    void a_run_says_what_each_process_decided_and_after_how_many_rounds() {
        Ran ran = run("LastVoting", "--n", "3", "--inputs", "7,7,7");

        assertThat(Golden.hashless(withoutClosings(ran.both()))).isEqualTo("""
                RAN 1 instance on Akka   LastVoting   n=3, inputs 7,7,7
                  p0  decided 7 after 4 rounds
                  p1  decided 7 after 4 rounds
                  p2  decided 7 after 4 rounds
                  rounds closed: …
                  14 claims held throughout (5 states checked)
                  rounds that satisfied each predicate: …
                  safety: the claims assume nothing about the network
                  all decide in a good phase: …
                  not checked: reachable claims; termination, unless its good rounds occurred; decides by majority
                  classes <hash>
                RESULT instances=1 decided=1 undecided=0 refuted=0 rounds=4 held=14 untested=0
                """);
        assertThat(ran.exit()).isZero();
    }

    /** A policy of a user that is wrong. */
    public static final class NoTimeout implements TimeoutPolicy {
        @Override
        public Timeouts forProcess(int n, int roundsPerPhase) {
            return (kind, expired) -> {
                throw new IllegalStateException("no timeout today");
            };
        }
    }

    @Test
    void a_timeout_policy_that_throws_refutes_nothing_of_the_algorithm() {
        for (String command : List.of("run", "simulate")) {
            Ran ran = Ran.in(
                    folder, command, "LastVoting", "--n", "3", "--timeout", "class:" + NoTimeout.class.getName());

            assertThat(ran.out()).as(command).isEmpty();
            assertThat(ran.err())
                    .as(command)
                    .matches(
                            "error: the timeout policy of p[0-2] in round 1 of LastVoting threw IllegalStateException: no"
                                    + " timeout today\n");
            assertThat(ran.exit()).as(command).isEqualTo(3);
        }
    }

    @Test
    void a_recorded_run_replays_to_the_same_states() {
        Ran ran = run("OneThirdRule", "--n", "4", "--inputs", "3,1,2,1", "--record", "kept/run.itf.json");
        assertThat(ran.out()).contains("\n  replay:  ./earshot replay kept/run.itf.json\n");
        assertThat(ran.exit()).isZero();

        Ran replayed = Ran.in(folder, "replay", "kept/run.itf.json");
        assertThat(replayed.out()).contains("| x=3 ").contains("decides 1").endsWith(" same=true\n");
        assertThat(replayed.exit()).isZero();
    }

    @Test
    void many_instances_are_added_up() throws IOException {
        Ran text = run("BenOr", "--n", "3", "--inputs", "true,true,true", "--instances", "20", "--in-flight", "4");
        assertThat(text.out())
                .startsWith("RAN 20 instances on Akka   BenOr   n=3, inputs true,true,true\n"
                        + "  decided true in 20 instances\n  all had decided after 2 rounds\n  took ")
                .endsWith("RESULT instances=20 decided=20 undecided=0 refuted=0 rounds=2 held=10 untested=0\n");

        JsonNode json = new ObjectMapper()
                .readTree(run("LastVoting", "--n", "3", "--inputs", "5,5,5", "--instances", "20", "--format", "json")
                        .out());
        assertThat(json.at("/result/decided").intValue()).isEqualTo(20);
        assertThat(json.at("/run/classes").textValue()).matches("[0-9a-f]{64}");
        assertThat(json.at("/run/results/5").intValue()).isEqualTo(20);
        assertThat(json.at("/run/meanRounds").doubleValue()).isEqualTo(4.0);
        assertThat(json.at("/run/refutation").isNull()).isTrue();
    }

    @Test
    void a_process_that_is_down_from_the_start_blinds_nobody_and_the_others_decide() {
        Ran ran = run("LastVoting", "--n", "3", "--inputs", "7,7,7", "--crash", "p2");

        assertThat(ran.out())
                .contains(
                        "  p0  decided 7 after 4 rounds\n  p1  decided 7 after 4 rounds\n  p2  was down when the instance started\n")
                .contains("  14 claims held throughout (5 states checked)\n");
        assertThat(ran.exit()).isZero();
    }

    @Test
    void a_process_that_crashes_is_said_to_have_crashed() throws Exception {
        Ran ran = GrowingLimit.until(
                it -> !it.out().contains("was down when"),
                millis -> run(
                        "LastVoting",
                        "--n",
                        "3",
                        "--inputs",
                        "7,7,7",
                        "--partition",
                        "p0 p1 | p2@0ms",
                        "--crash",
                        "p2@" + millis + "ms"));

        assertThat(ran.out())
                .contains("  p0  decided 7 after 4 rounds\n  p1  decided 7 after 4 rounds\n  p2  crashed\n");
        assertThat(ran.exit()).isZero();
    }

    @Test
    void with_all_processes_down_nothing_is_decided_and_no_claim_is_said_to_hold() {
        Ran ran = run("LastVoting", "--n", "2", "--inputs", "7,7", "--crash", "p0 + p1", "--instances", "5");

        assertThat(ran.out())
                .contains(
                        "  no claim was checked: no global state was observed; no round was observed in 5 instances\n")
                .endsWith("RESULT instances=5 decided=0 undecided=5 refuted=0 rounds=0 held=0 untested=14\n");
        assertThat(ran.exit()).isEqualTo(2);
    }

    /** When the last process decides, the first one has left: what it had not done was never waited for. */
    @Tag("medium")
    @Test
    void a_claim_that_becomes_false_with_the_last_decision_is_refuted_in_every_run() throws IOException {
        String classes = Tutorial.compiled(
                folder,
                "MajorityVote",
                "decide\\(x\\);(?s)(.*)Consensus.claim",
                "if (round() >= id().index()) { decide(x); }$1"
                        + "spec.property(\"some do not decide\", g -> !g.forAll(p -> p.decided()));\nConsensus.claim");

        for (int i = 0; i < 5; i++) {
            Ran ran = run("tutorial.MajorityVote", "--n", "3", "--inputs", "1,1,1", "--classpath", classes);

            assertThat(ran.out()).startsWith("REFUTED  MajorityVote.some do not decide   n=3, 3 rounds, executed\n");
            assertThat(ran.exit()).isEqualTo(1);
        }
    }

    @Test
    void instances_that_did_not_begin_are_not_said_to_have_run() {
        Ran ran = run(
                "LastVoting", "--n", "3", "--loss", "1", "--limit", "200ms", "--instances", "100", "--in-flight", "4");

        assertThat(ran.out())
                .containsPattern("\\ARAN [0-4] of 100 instances on Akka   LastVoting")
                .containsPattern(
                        "\n  undecided: (100|9[6-9]) instances had not begun when it ended; try a longer --limit or"
                                + " fewer --instances\n");
        assertThat(ran.exit()).isEqualTo(2);
    }

    @Test
    void a_run_without_an_end_is_not_recorded_and_that_is_said() throws Exception {
        Ran ran = GrowingLimit.until(
                it -> !it.out().contains("had not begun"),
                millis -> run(
                        "LastVoting",
                        "--n",
                        "3",
                        "--loss",
                        "1",
                        "--limit",
                        millis + "ms",
                        "--record",
                        "kept.itf.json"));

        assertThat(ran.err()).contains("nothing was written to 'kept.itf.json': the first instance did not finish");
        assertThat(folder.resolve("kept.itf.json")).doesNotExist();
        assertThat(ran.exit()).isEqualTo(2);
    }

    @Test
    void what_has_no_decision_in_time_is_undecided() throws Exception {
        Ran ran = GrowingLimit.until(
                it -> !it.out().contains("had not begun"),
                millis -> run("LastVoting", "--n", "3", "--loss", "1", "--limit", millis + "ms"));

        assertThat(ran.out())
                .contains("  undecided: 1 instance timed out before every process had decided\n"
                        + "    it ended with p0 in round ")
                .contains("if the faults of --loss 1 end, try a longer --limit\n")
                .contains("RESULT instances=1 decided=0 undecided=1 refuted=0 rounds=0 ");
        assertThat(ran.exit()).isEqualTo(2);
    }

    @Test
    void a_claim_that_is_false_in_a_run_is_refuted_with_a_run_that_replays() throws IOException {
        String classes = Tutorial.compiled(
                folder,
                "MajorityVote",
                "Consensus.claim",
                "spec.property(\"nobody decides\", g -> g.none(p -> p.decided()));\n$0");

        Ran ran = run("tutorial.MajorityVote", "--n", "3", "--inputs", "1,1,1", "--classpath", classes);
        assertThat(ran.out())
                .startsWith("REFUTED  MajorityVote.nobody decides   n=3, 1 round, executed\n")
                .contains(
                        "\n  replay:  ./earshot replay target/earshot/run-MajorityVote-nobody-decides.itf.json --classpath"
                                + " classes\n")
                .endsWith("RESULT instances=1 decided=0 undecided=0 refuted=1 rounds=0 held=0 untested=0\n");
        assertThat(ran.exit()).isEqualTo(1);

        Ran replayed = Ran.in(
                folder, "replay", "target/earshot/run-MajorityVote-nobody-decides.itf.json", "--classpath", classes);
        assertThat(replayed.out().lines().findFirst())
                .isEqualTo(ran.out().lines().findFirst());
        assertThat(replayed.out()).endsWith(" same=true\n");
        assertThat(replayed.exit()).isEqualTo(1);
    }

    @Test
    void code_that_throws_in_a_round_is_refuted_too() throws IOException {
        String classes = Tutorial.compiled(folder, "MajorityVote", "decide\\(x\\)", "decide(1 / (n() - in.size()))");

        Ran ran = run("tutorial.MajorityVote", "--n", "3", "--inputs", "1,1,1", "--classpath", classes);

        assertThat(ran.out())
                .startsWith(
                        "REFUTED  MajorityVote.definedness   n=3, 1 round, executed\n  MajorityVote.Vote.update of p")
                .contains(" in round 1 threw ArithmeticException: / by zero   MajorityVote.java:42\n")
                .contains(
                        "\n  replay:  ./earshot replay target/earshot/run-MajorityVote-definedness.itf.json --classpath classes\n");
        assertThat(ran.exit()).isEqualTo(1);

        Ran replayed = Ran.in(
                folder, "replay", "target/earshot/run-MajorityVote-definedness.itf.json", "--classpath", classes);
        assertThat(replayed.out().lines().findFirst())
                .isEqualTo(ran.out().lines().findFirst());
        assertThat(replayed.exit()).isEqualTo(1);
    }

    @Test
    void code_that_is_no_function_of_its_state_is_refuted_and_its_run_is_kept() throws IOException {
        String classes = Tutorial.compiled(
                folder, "MajorityVote", "decide\\(x\\)", "decide(x + (int) (System.nanoTime() % 1000))");

        Ran ran = run(
                "tutorial.MajorityVote", "--n", "3", "--inputs", "1,1,1", "--instances", "40", "--classpath", classes);

        assertThat(ran.out())
                .startsWith("REFUTED  MajorityVote.determinism   n=3, 1 round, in a run\n"
                        + "  the code is not a function of its state: after 1 round decision of p")
                .contains(
                        "random numbers or shared objects\n  round  | p0",
                        "\n  replay:  ./earshot replay target/earshot/run-MajorityVote-determinism.itf.json --classpath classes\n");
        assertThat(ran.exit()).isEqualTo(1);

        Ran replayed = Ran.in(
                folder, "replay", "target/earshot/run-MajorityVote-determinism.itf.json", "--classpath", classes);
        assertThat(replayed.out()).contains("  differs from what was recorded: ");
        assertThat(replayed.exit()).isIn(1, 2);
    }

    /** MajorityVote with an output of its own, whatever it decides. */
    private String puttingOut(String output) throws IOException {
        return Tutorial.compiled(
                folder,
                "MajorityVote",
                "extends DecidingProcess<Integer, Integer> \\{",
                "extends dev.earshot.specs.RoundProcess<Integer, Integer> { boolean decided;"
                        + " void decide(int value) { decided = true; }"
                        + " @Override protected java.util.Optional<Integer> output() { return " + output + "; }");
    }

    @Tag("medium")
    @Test
    void an_output_that_is_null_is_refuted_wherever_it_runs() throws IOException {
        String classes = puttingOut("decided ? null : java.util.Optional.empty()");
        String refuted = "MajorityVote.Vote.output of p0 after round 1 threw NullPointerException: output()"
                + " returns null; return Optional.empty() for no output\n";

        for (String command : List.of("run", "simulate", "sample")) {
            Ran ran = Ran.in(folder, command, "tutorial.MajorityVote", "--n", "1", "--classpath", classes);

            assertThat(ran.out())
                    .startsWith("REFUTED  MajorityVote.definedness   n=1, 1 round")
                    .contains(refuted);
            assertThat(ran.err()).doesNotContain("internal error");
            assertThat(ran.exit()).as(command).isEqualTo(1);
        }
    }

    @Test
    void an_output_that_is_known_from_the_start_is_what_claims_speak_of_from_there() throws IOException {
        String classes = puttingOut("java.util.Optional.of(id().index())");

        for (String command : List.of("run", "simulate")) {
            Ran ran = Ran.in(
                    folder, command, "tutorial.MajorityVote", "--n", "2", "--inputs", "0,1", "--classpath", classes);

            assertThat(ran.both())
                    .startsWith("REFUTED  MajorityVote.agreement   n=2, 0 rounds, executed\n")
                    .doesNotContain("internal error");
            assertThat(ran.exit()).as(command).isEqualTo(1);
        }
    }

    @Test
    void a_synchronous_protocol_runs_only_with_an_acknowledgement() {
        refused(
                "FloodMin is synchronous: it assumes synchronous-crash(f) in every round, so a late"
                        + " message can make it decide wrongly; add --synchronous to run it anyway, or use"
                        + " spec.enforce to make it wait for messages",
                "FloodMin",
                "--n",
                "3");

        Ran ran = run("FloodMin", "--n", "3", "-P", "f=1", "--inputs", "3,1,2", "--synchronous");
        assertThat(ran.out()).contains("  p0  decided 1 after 2 rounds\n");
        assertThat(ran.exit()).isZero();
    }

    @Test
    void a_synchronous_protocol_that_fails_since_messages_are_late_says_so() {
        Ran ran = Ran.in(
                folder,
                "run",
                "FloodMin",
                "--n",
                "3",
                "--synchronous",
                "--timeout",
                "1ms",
                "--delay",
                "1s",
                "--inputs",
                "0,1,2");

        assertThat(ran.out())
                .startsWith("REFUTED  FloodMin.")
                .contains(
                        "  note: round 1 breaks the assumption \"synchronous-crash(f)\"; the claims do not apply to such a run\n"
                                + "  late:    a sender had crashed, or its message was lost or missed the timeout, as on a cold JVM or a busy machine; try a longer timeout\n");
        assertThat(ran.exit()).isEqualTo(1);
    }

    @Test
    void what_can_go_wrong_in_experiments_can_go_wrong_here() {
        Ran ran = Ran.in(
                folder,
                "run",
                "LastVoting",
                "--n",
                "3",
                "--inputs",
                "7,7,7",
                "--delay",
                "uniform(1ms, 3ms)",
                "--duplication",
                "0.5",
                "--partition",
                "p0 p1 | p2@0ms",
                "--timeout",
                "20ms",
                "--pause",
                "p1@1ms..5ms",
                "--limit",
                "300ms");

        // p2 is alone for good, so it learns nothing; the others decide
        assertThat(ran.out())
                .contains("undecided: 1 instance timed out before every process had decided")
                .contains("RESULT instances=1 decided=0 undecided=1 refuted=0 rounds=0 ");
        assertThat(ran.exit()).isEqualTo(2);
    }

    @Test
    void what_makes_no_sense_is_refused() {
        refused(
                "--inputs 1,2 has 2 values for 3 processes; give one for each of p0 to p2",
                "LastVoting",
                "--n",
                "3",
                "--inputs",
                "1,2");
        refused(
                "--inputs 1,x,2: input \"x\" is not an integer, which p1 takes",
                "LastVoting",
                "--n",
                "3",
                "--inputs",
                "1,x,2");
        refused("--inputs 1: input \"1\" is not true or false, which p0 takes", "BenOr", "--n", "1", "--inputs", "1");
        refused("--loss: a probability must be between 0 and 1, but is 1.5", "LastVoting", "--n", "3", "--loss", "1.5");
        refused("--crash: p3 does not exist; the processes are p0 to p2", "LastVoting", "--n", "3", "--crash", "p3");
        refused(
                "FloodMin cannot run in this group: it requires 0 <= f < n (n = 2, f = 2);"
                        + " choose another number of processes or other parameters",
                "FloodMin",
                "--n",
                "2",
                "-P",
                "f=2");
        refused("FloodMin has no parameter g; it has f", "FloodMin", "--n", "2", "-P", "g=2");
        refused("-P f is not NAME=VALUE, as in -P f=1", "FloodMin", "--n", "2", "-P", "f");
        refused("-P f=x: 'x' is not a whole number", "FloodMin", "--n", "2", "-P", "f=x");
        refused("-P f=1 gives f a second value", "FloodMin", "--n", "2", "-P", "f=0", "-P", "f=1");
    }

    private void refused(String message, String protocol, String... args) {
        Ran ran = run(protocol, args);

        assertThat(ran.both()).isEqualTo("error: " + message + "\n");
        assertThat(ran.exit()).isEqualTo(3);
    }

    @Test
    void what_is_given_of_coins_is_not_blamed_on_the_inputs() throws IOException {
        String classes = Tutorial.compiled(
                folder,
                "MajorityVote",
                "(?s)x = input;\\s*}(.*)Consensus.claim\\(",
                "x = input; heads = coin(); } boolean heads;$1spec.given(\"heads\", g -> g.forAll(p -> p.heads)); Consensus.claim(");

        Ran ran = Ran.in(folder, "simulate", "tutorial.MajorityVote", "--n", "9", "--classpath", classes);

        assertThat(ran.err())
                .isEqualTo("error: MajorityVote: the coins of init produced a state that violates the precondition"
                        + " \"heads\"; let spec.given depend only on inputs\n");
    }
}
