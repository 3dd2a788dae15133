package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code simulate --worst}, and what an undecided run says. */
class WorstCommandTest {
    private static final Pattern WORD = Pattern.compile("'([^']*)'|(\\S+)");

    @TempDir
    Path folder;

    private static Stream<String> words(String line) {
        return WORD.matcher(line).results().map(it -> it.group(it.group(1) == null ? 2 : 1));
    }

    private Ran simulate(String line) {
        return Ran.in(folder, Stream.concat(Stream.of("simulate"), words(line)).toArray(String[]::new));
    }

    private static String afterItsHead(Ran search) {
        return search.out()
                .substring(search.out().indexOf("SAMPLED"), search.out().indexOf("RESULT"));
    }

    @Tag("medium")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "OneThirdRule --n 5 --catch-up first --limit 5s | 2 | worst=stalled",
                "LastVoting --n 3 --runs 50 --seed -7 --timeout 90ms | 0 | worst=decided schedules=50 blocked=0",
                "LastVoting --n 3 --runs 20 --vary clocks,timeouts,restarts --delay 400ms --rules plain+fallback+telling+quiet --limit 20s | 2 | worst=stalled",
                "LeaderLease --n 3 --runs 30 | 0 | worst=decided",
                "PbftView --n 4 --runs 20 --limit 2s --adversary liars(p0) | 2 | worst=blocked",
                "FloodMin --n 3 -P f=1 --synchronous --delay 200ms --inputs 1,1,1 | 2 | worst=broke-assumption"
            })
    void the_printed_command_repeats_the_worst_run(String options, int exit, String result) {
        Ran search = simulate(options + " --worst");
        String printed = search.out()
                .lines()
                .filter(it -> it.startsWith("  worst: "))
                .findFirst()
                .orElseThrow();

        Ran again = simulate(printed.substring(printed.indexOf(" simulate ") + " simulate ".length()));

        assertThat(search.out()).contains("RESULT " + result);
        assertThat(search.exit()).isEqualTo(exit);
        assertThat(again.out()).startsWith(afterItsHead(search));
    }

    @Tag("medium")
    @Test
    void under_load_the_printed_command_is_an_experiment() {
        Ran search = simulate(
                "LastVoting --n 3 --worst --vary load --runs 2 --limit 5s --partition none --pause none --journal none --crash none");
        String printed = search.out()
                .lines()
                .filter(it -> it.startsWith("  worst: "))
                .findFirst()
                .orElseThrow();

        Ran again = Ran.in(
                folder,
                words(printed.substring(printed.indexOf(" experiment ") + 1)).toArray(String[]::new));

        assertThat(search.out()).endsWith("RESULT worst=decided schedules=2 blocked=0\n");
        assertThat(printed).contains("compute=4ms", "load=rate(", "duration=5s");
        assertThat(again.exit()).as(again.err()).isZero();
    }

    @Tag("medium")
    @Test
    void a_stall_under_load_gives_its_backlog_and_rates() {
        Ran search = simulate(
                "LastVoting --n 3 --worst --vary load --runs 20 --limit 5s --rules plain+fallback+telling+quiet");

        assertThat(search.out())
                .containsPattern(
                        "\n  backlog: \\d{2,} instances open at the limit; on the stable network, [34]\\d\\.\\d"
                                + " arrived and \\d+\\.\\d were decided a second\n");
        assertThat(search.exit()).isEqualTo(2);
    }

    @Test
    void only_the_search_varies_anything() {
        assertThat(simulate("LastVoting --n 3 --vary load").err())
                .isEqualTo("error: --vary widens the search of --worst; add --worst, or leave it out\n");
    }

    @Test
    void none_leaves_a_kind_of_outage_out() throws IOException {
        Ran ran =
                simulate("LastVoting --n 3 --worst --runs 20 --crash none --partition none --pause none --journal none"
                        + " --format json");
        JsonNode search = new ObjectMapper().readTree(ran.out()).at("/simulate/search");

        assertThat(search.get("stableNanos").asLong()).isZero();
        assertThat(search.get("schedules").asInt()).isEqualTo(20);
        assertThat(search.get("command").asText()).contains("--delay").doesNotContain("--crash", "--journal");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--crash p0 | --worst chooses --crash itself; leave it out, or give none to search without it",
                "--delay uniform(1ms,9ms) | --delay is 'uniform(1ms,9ms)': with --worst it is the longest delay, one time such as 40ms",
                "--delay 10us | the longest delay is at least 40us; raise --delay",
                "--n 17 | the search is for at most 16 processes; lower --n",
                "--shard 0/2 | --shard cannot be used with --worst; leave it out"
            })
    void what_the_search_cannot_use_is_refused(String option, String error) {
        Ran ran = simulate("LastVoting --worst " + option + (option.startsWith("--n") ? "" : " --n 3"));

        assertThat(ran.err()).isEqualTo("error: " + error + "\n");
        assertThat(ran.exit()).isEqualTo(3);
    }

    @Tag("medium")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "OneThirdRule --n 4 --close first(2) --catch-up never --limit 300ms | good round 1 of 2, Vote, never came: \"uniform-more-than(2/3)\" did not hold in any of the 60 rounds",
                "OneThirdRule --n 4 --close first(2) --catch-up never --limit 300ms | heard 2 of 4; they closed 240 times with enough heard, 0 by timeout",
                "OneThirdRule --n 4 --close first(2) --catch-up never --limit 300ms | --catch-up never, there are no timed rounds to fall back on",
                "OneThirdRule --n 5 --delay '1ms + p0 p1 <-> p2 p3 5s' --limit 30s | the largest timeout is 2s; progress needs more than twice the delay",
                "OneThirdRule --n 4 --close first(2) --timeout never --limit 1s | with --timeout never, there are no timed rounds",
                "OneThirdRule --n 4 --close first(2) --limit 500ms | timed rounds would give a result, and begin after ten timeouts",
                "LastVoting --n 3 --crash 'p1 + p0@1ms..9ms' | p0 p1 had crashed; a process that restarts without a journal",
                "LastVoting --n 3 --crash 'p1 + p0@1ms..9ms' | to let a process resume after its restart, add --journal 0ms",
                "OneThirdRule --n 3 --crash p0 --limit 5s | the algorithm itself seems to block: 80 more phases in which p1 p2 can hear",
                "UniformVoting --n 3 --loss 1 --limit 5s | it ended with p0 p1 p2 in round 1 (",
                "LeaderLease --n 4 --delay '1ms + p2 -> p1 31ms + p3 -> p2 20ms' --limit 3s | no phase began with \"no promise is open",
                "LastVoting --n 3 --loss 0.2 --limit 50ms --seed 5 --runs 20 | ; the first has seed "
            })
    void an_undecided_run_says_why(String options, String why) {
        Ran ran = simulate(options);

        assertThat(ran.out()).contains(why);
        assertThat(ran.exit()).isEqualTo(2);
    }
}
