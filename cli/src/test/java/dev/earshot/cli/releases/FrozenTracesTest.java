package dev.earshot.cli.releases;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FrozenTracesTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(
            strings = {"OneThirdRule", "Ate", "UniformVoting", "LastVoting", "ShortLastVoting", "BenOr", "FloodMin"})
    void a_trace_with_the_decision_in_two_fields_replays(String protocol) {
        CommandResult ran =
                CommandResult.in(folder, "replay", FrozenRelease.FIRST.file("traces/" + protocol + ".itf.json"));

        assertThat(ran.out())
                .contains(
                        " same=true",
                        "  note: the recorded fields decided and decision are compared with the output, and all others by name\n");
        assertThat(ran.exit()).isZero();
    }

    @Test
    void a_trace_of_the_commit_protocol_whose_coordinator_decided_later_differs() {
        CommandResult ran =
                CommandResult.in(folder, "replay", FrozenRelease.FIRST.file("traces/TwoPhaseCommit.itf.json"));

        assertThat(ran.out()).contains(" same=false", "recorded [vote, outcome, decision]");
        assertThat(ran.exit()).isEqualTo(2);
    }

    @Tag("medium")
    @ParameterizedTest
    @CsvSource({
        "FIRST, MajorityVote-agreement, 1",
        "SECOND, LastVoting, 0",
        "SECOND, explore-MajorityVote-agreement, 1",
        "SECOND, explore-AlteredVote-agreement, 1",
        "THIRD, verify-MajorityVote-agreement, 1",
        "THIRD, simulate-LastVoting, 0",
        "THIRD, tagged-LastVoting, 0",
        "FOURTH, verify-Levels-never-fired, 2",
        "FIFTH, verify-Shares-every-operation-is-defined, 1",
        "SIXTH, simulate-Gossip, 0",
        "SIXTH, simulate-Auction, 0",
        "SEVENTH, simulate-Tally, 0",
        "SEVENTH, simulate-Auction, 0",
        "SEVENTH, simulate-OneStepPaxos, 0"
    })
    void other_traces_replay_without_a_migration(FrozenRelease release, String name, int exit) throws IOException {
        CommandResult ran = CommandResult.in(
                folder, "replay", release.file("traces/" + name + ".itf.json"), "--classpath", release.compiled());

        assertThat(ran.out()).contains(" same=true").doesNotContain("recorded fields");
        assertThat(ran.exit()).isEqualTo(exit);
    }

    @Tag("medium")
    @ParameterizedTest
    @CsvSource({
        "explore-LastVoting-for-ever, rounds 5 to 8 can repeat forever",
        "verify-WeakVote-all-decide-for-ever, round 1 can repeat forever"
    })
    void a_lasso_replays_with_its_loop(String name, String loop) {
        FrozenRelease release = FrozenRelease.TENTH;

        CommandResult ran = CommandResult.in(
                folder,
                "replay",
                release.file("traces/" + name + ".itf.json"),
                "--classpath",
                release.file("classes.jar"));

        assertThat(ran.out()).contains(" same=true", loop);
        assertThat(ran.exit()).isEqualTo(1);
    }

    @Tag("medium")
    @Test
    void a_trace_in_which_a_told_result_breaks_a_claim_replays() throws IOException {
        Path trace = FrozenRelease.EIGHTH.file("traces/simulate-ToldLimit.itf.json");
        Path classes = FrozenRelease.EIGHTH.compile("refuted");

        CommandResult ran = CommandResult.in(folder, "replay", trace, "--classpath", classes);

        assertThat(ran.out()).contains(" same=true").doesNotContain("recorded fields");
        assertThat(ran.exit()).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "/states/4/x        | {\"#bigint\":\"9\"}",
                "/states/4/decision | {\"#bigint\":\"9\"}",
                "/states/4/decided  | false",
                "/states/0/decided  | true",
                "/states/0/decided  | \"false\"",
                "/states/0/decision | {\"#bigint\":\"9\"}"
            })
    void a_changed_value_in_a_migrated_trace_is_found(String field, String value) throws IOException {
        ObjectNode trace = oneThirdRule();
        ((ArrayNode) trace.at(field + "/#map/1")).set(1, JSON.readTree(value));

        assertDiffers(trace, " of p1 is ");
    }

    @Test
    void a_migrated_trace_must_have_every_other_field() throws IOException {
        ObjectNode trace = oneThirdRule();
        ((ArrayNode) trace.get("vars")).remove(3);

        assertDiffers(trace, "recorded [decided, decision]");
    }

    @Test
    void a_trace_with_types_is_not_migrated() throws IOException {
        ObjectNode trace = oneThirdRule();
        ((ObjectNode) trace.get("#meta")).putObject("varTypes");

        assertDiffers(trace, "recorded [x, decided, decision]");
    }

    private static ObjectNode oneThirdRule() throws IOException {
        return (ObjectNode) JSON.readTree(
                FrozenRelease.FIRST.file("traces/OneThirdRule.itf.json").toFile());
    }

    private void assertDiffers(ObjectNode trace, String how) throws IOException {
        Files.writeString(folder.resolve("changed.itf.json"), trace.toString());

        CommandResult ran = CommandResult.in(folder, "replay", "changed.itf.json");

        assertThat(ran.out()).contains(" same=false", how);
        assertThat(ran.exit()).isEqualTo(2);
    }

    @Test
    void a_name_without_the_command_finds_the_latest_run_kept_under_it() throws IOException {
        Path run = FrozenRelease.SECOND.file("traces/LastVoting.itf.json");
        Files.setLastModifiedTime(Files.copy(run, folder.resolve("verify-A-b.itf.json")), FileTime.fromMillis(1000));
        Files.setLastModifiedTime(Files.copy(run, folder.resolve("sample-A-b.itf.json")), FileTime.fromMillis(9000));

        CommandResult found = CommandResult.in(folder, "replay", "A-b.itf.json");
        CommandResult missing = CommandResult.in(folder, "replay", "A-c.itf.json");
        Files.copy(run, folder.resolve("A-b.itf.json"));
        CommandResult named = CommandResult.in(folder, "replay", "A-b.itf.json");

        assertThat(found.err()).isEqualTo("note: there is no 'A-b.itf.json'; using 'sample-A-b.itf.json' instead\n");
        assertThat(found.exit()).isZero();
        assertThat(missing.err()).startsWith("error: 'A-c.itf.json' cannot be read: there is no such file");
        assertThat(named.err()).isEmpty();
    }
}
