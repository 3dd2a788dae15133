package dev.earshot.cli;

import static dev.earshot.cli.ShardFixtures.ran;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.Round;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.commons.statistics.distribution.NormalDistribution;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Studies say that a setting is as good or worse only if their runs show it. */
class AdviceTest {
    /** About one instance in a hundred waits for its timeout. */
    private static final String RARE =
            " --set protocol=LastVoting --set delay=uniform(4ms,6ms) --set loss=0.005 --set random-numbers=shared --set seed=1 --set rules=default --set warm-up=none";

    private static final String RESEND = " --set protocol=" + Resend.class.getName() + " --classpath "
            + Path.of("target/test-classes").toAbsolutePath() + " resend.yaml --set rules=default --set warm-up=none";

    /** p0 asks in every round until p1 has heard it in time. The answer takes no time. */
    public static final class Resend extends DecidingProcess<Integer, Integer> {
        boolean asked;

        @Override
        protected void init(Integer input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Ask());
        }

        final class Ask extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {
                if (id().index() == 0) {
                    out.send(Pid.of(1), false);
                } else if (asked) {
                    out.broadcast(true);
                }
            }

            @Override
            public boolean enough(Mailbox<Boolean> in) {
                return in.size() >= 1;
            }

            @Override
            public void update(Mailbox<Boolean> in) {
                if (in.has(Pid.of(1))) {
                    decide(1);
                } else if (in.has(Pid.of(0))) {
                    asked = true;
                }
            }
        }
    }

    @TempDir
    Path folder;

    private JsonNode json(String command) throws IOException {
        Ran ran = ran(folder, "experiment " + command + " --format json");
        assertThat(ran.exit()).as(ran.both()).isLessThan(3);
        return new ObjectMapper().readTree(ran.out());
    }

    @BeforeEach
    void write() throws IOException {
        Files.writeString(
                folder.resolve("resend.yaml"),
                "n: 2\ncatch-up: first\nlimit: 3s\ndelay: log-normal(median 10ms, sigma 1.5) + p1 -> p0 1us\n");
        Files.writeString(folder.resolve("until.yaml"), "until: mean within 5%\n");
    }

    /** With a delay X and a timeout t, the mean of Resend is E[min(X, t)] / P(X ≤ t). */
    private static double mean(String timeout) {
        double t = Double.parseDouble(timeout.replace("ms", ""));
        double z = Math.log(t / 10) / 1.5;
        NormalDistribution normal = NormalDistribution.of(0, 1);
        return (10 * Math.exp(1.5 * 1.5 / 2) * normal.cumulativeProbability(z - 1.5)
                        + t * normal.survivalProbability(z))
                / normal.cumulativeProbability(z);
    }

    private static List<JsonNode> estimates(JsonNode study) {
        return study.findValue("instance_latency_ns").findValues("estimate");
    }

    private static boolean isWrong(JsonNode verdict, double ratio) {
        return verdict.asText().equals(ratio > 1.05 ? "as good" : "worse");
    }

    @Test
    void equal_latencies_pass_only_if_no_timeout_could_tell_them_apart() throws IOException {
        JsonNode brief = json("--out a --set timeout=12ms" + RARE);
        JsonNode patient = json("--out b --set timeout=5s" + RARE);
        json("--out both --set timeout=12ms,5s" + RARE);

        Ran compared = ran(folder, "experiment compare a b --ignore timeout");

        assertThat(estimates(patient)).isEqualTo(estimates(brief));
        assertThat(patient.findValue("instance_latency_ns").at("/mean/high").asDouble())
                .as("the printed interval allows for the long timeout")
                .isGreaterThan(5e8);
        assertThat(compared.out()).containsPattern("cannot tell: ratio of mean 1.000 .*about [0-9]{5} runs");
        assertThat(compared.exit()).isEqualTo(2);
        assertThat(ran(folder, "experiment compare b b").exit()).isZero();
        assertThat(folder.resolve("both/report.html"))
                .content()
                .containsPattern(">5s<.*>1.000 .*cannot tell: about [0-9]+ runs of each are needed");
    }

    @Test
    void the_stopping_rule_waits_for_a_timeout_only_if_one_can_expire() throws IOException {
        JsonNode cells = json("until.yaml" + RARE + " --set timeout=5s --set loss=0,0.005 --set repetitions=30")
                .findValue("cells");

        assertThat(cells.findValuesAsText("runs")).containsExactly("20", "30");
    }

    @Test
    @Tag("medium")
    void a_search_with_too_few_runs_says_how_many_it_needs() throws IOException {
        Ran ran = ran(folder, "experiment tune --over timeout=1ms..1s --runs 400" + RESEND);

        assertThat(ran.out())
                .as(ran.both())
                .containsPattern("cannot tell: .* about --runs [0-9]+")
                .doesNotContain("winner");
        assertThat(ran.exit()).isEqualTo(2);
    }

    @Test
    @Tag("heavy")
    void of_ten_searches_most_are_confident_and_few_contradict_the_closed_form() throws IOException {
        int confirmed = 0;
        int wrong = 0;
        for (int seed = 7000; seed < 7010; seed++) {
            JsonNode search = json("tune --over timeout=1ms..1s --set seed=" + seed + RESEND)
                    .requiredAt("/tune/searches/0");
            confirmed += search.get("confirmed").asBoolean() ? 1 : 0;
            wrong += search.findParents("ratio").stream()
                            .anyMatch(it -> isWrong(
                                    it.at("/ratio/verdict"),
                                    mean(it.get("value").asText()) / mean("3.5ms")))
                    ? 1
                    : 0;
        }
        System.out.println("confirmed " + confirmed + ", with any wrong answer " + wrong);

        assertThat(confirmed).isGreaterThanOrEqualTo(8);
        assertThat(20 * wrong).isLessThanOrEqualTo(confirmed);
    }

    @Test
    @Tag("heavy")
    void few_confident_comparisons_of_100_seeds_contradict_the_closed_form() throws IOException {
        int confident = 0;
        int wrong = 0;
        List<String> timeouts = List.of("3ms", "6ms", "10ms", "1000ms");
        for (int seed = 7000; seed < 7100; seed++) {
            String design = " --set seed=" + seed + " --set repetitions=" + (seed % 4 < 2 ? 20 : 300)
                    + " --set random-numbers=" + (seed % 2 == 0 ? "shared" : "independent");
            for (String timeout : timeouts) {
                json("--out " + seed + timeout + " --set timeout=" + timeout + design + RESEND);
            }
            for (String other : timeouts.subList(1, 4)) {
                for (List<String> pair : List.of(List.of("3ms", other), List.of(other, "3ms"))) {
                    JsonNode verdict = json("compare --ignore timeout " + seed + pair.get(0) + " " + seed + pair.get(1))
                            .requiredAt("/compare/settings/0/verdict");
                    confident += verdict.asText().equals("cannot tell") ? 0 : 1;
                    wrong += isWrong(verdict, mean(pair.get(1)) / mean(pair.get(0))) ? 1 : 0;
                }
            }
        }
        System.out.println("confident " + confident + ", wrong " + wrong);

        assertThat(confident).isGreaterThanOrEqualTo(100);
        assertThat(20 * wrong).isLessThanOrEqualTo(confident);
    }

    @Test
    void an_empty_protocol_is_refused() throws IOException {
        Files.writeString(folder.resolve("e.yaml"), "protocol:\ntimeout: [1ms, 1s]\n");

        for (String command : List.of("e.yaml", "tune e.yaml", "--set protocol=LastVoting,")) {
            Ran ran = ran(folder, "experiment " + command);

            assertThat(ran.err()).contains(": protocol has an empty value; expected a name that earshot list prints");
            assertThat(ran.exit()).isEqualTo(3);
        }
    }

    /** Each value makes the mean far higher, by an event that none of the runs has. */
    @Tag("medium")
    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "timeout; 5s; delay=matrix(links.csv)",
                "timeout; 5s; protocol=NewAlgorithm --set n=4 --set catch-up=first --set delay=uniform(2ms,8ms) --set seed=2",
                "pause; random(30s,10s); repetitions=100",
                "partition; random(30s,10s); repetitions=100",
                "later-delay; 2s; change-at=uniform(0ms,2s) --set timeout=10s"
            })
    void a_rare_stall_needs_no_loss(String key, String value, String setting) throws IOException {
        StringBuilder links = new StringBuilder("from,to,one_way_ms\n");
        for (String link : List.of("a,b,", "a,c,", "b,c,")) {
            links.append((link + "4\n" + link + "6\n").repeat(200)).append(link + "9000\n");
        }
        Files.writeString(folder.resolve("links.csv"), links);
        String study = RARE + " --set loss=0 --set timeout=20ms --set " + setting;
        JsonNode first = json("--out a" + study);
        JsonNode second = json("--out b" + study + " --set " + key + "=" + value);

        Ran compared = ran(folder, "experiment compare a b --ignore " + key);

        assertThat(estimates(second)).isEqualTo(estimates(first));
        assertThat(compared.out()).contains("cannot tell: ratio of mean 1.000");
    }

    @Test
    void a_search_for_a_quantile_asks_for_enough_instances_beyond_it() throws IOException {
        Ran ran = ran(folder, "experiment tune --goal p99 --over timeout=20ms..40ms --runs 200" + RARE);

        // 1,000 runs at each of 17 values
        assertThat(Long.parseLong(ran.out().replaceFirst("(?s).*about --runs ([0-9]+).*", "$1")))
                .isBetween(17_000L, 50_000L);
    }
}
