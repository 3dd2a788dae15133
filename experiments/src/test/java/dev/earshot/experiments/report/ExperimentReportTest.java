package dev.earshot.experiments.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.earshot.experiments.Experiment;
import dev.earshot.experiments.Key;
import dev.earshot.experiments.Toys;
import dev.earshot.experiments.plot.LineStyle;
import dev.earshot.experiments.run.ExperimentRunner;
import dev.earshot.experiments.run.Measurements;
import dev.earshot.experiments.run.Metric;
import dev.earshot.experiments.run.Run;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExperimentReportTest {
    private static final String SHIFTING = """
            experiment: <b>shifting</b>
            question: Does "it" & the rest decide?
            protocol: ToyLastVoting
            n: [3, 5]
            delay: log-normal(median 5ms, sigma 0.5)
            change-at: 20ms
            later-delay: pareto(scale 1ms, shape 1.5)
            timeout: [20ms, 40ms, "adaptive(1ms, 1s)"]
            plots: all
            repetitions: 10
            """;

    @TempDir
    Path folder;

    private Summary written(String text, Path where) throws InterruptedException {
        Experiment experiment = Toys.read(text);
        Summary summary =
                Summary.of(experiment, ExperimentRunner.run(experiment, where, 2, (done, all, earlier) -> {}));
        ExperimentReport.write(summary, where, Map.of("commit", "abc"), file -> {});
        return summary;
    }

    @Test
    void a_page_has_the_figures_the_plots_and_a_run_and_needs_nothing_else() throws Exception {
        written(SHIFTING, folder);

        String html = Files.readString(folder.resolve("report.html"));
        assertThat(html)
                .contains("&lt;b&gt;shifting&lt;/b&gt;", "Fastest timeout", "id=\"timeline\"", "heard of {")
                .contains(
                        "id=\"plot-latency\"",
                        "id=\"plot-after-change\"",
                        "id=\"plot-ecdf-1\"",
                        "id=\"plot-predicates-2\"")
                .contains("adaptive(1ms, 1s)", "abc")
                .doesNotContain("<script", "NaN", "url(")
                .doesNotContainPattern("(src|href)=\"(?!data:)");
        assertThat(folder.resolve("plots/latency.svg")).exists();
    }

    @Test
    void a_page_opens_with_one_sentence_and_the_main_plot() throws Exception {
        String page = page("timeout: [10ms, 20ms]\n", new int[] {1234, 2000}, new int[] {20});

        assertThat(page)
                .containsPattern(
                        "</h1>\n<p class=\"headline\">[^<]* 1234 [^<]*</p>\n<p class=\"muted\">rules: [^<]*</p>\n<figure id=\"plot-main\">");
    }

    @Test
    void only_the_whole_is_a_hundred_percent() {
        assertThat(Stream.of(2 / 3.0, 0.9999, 1.0).map(NumberText::percent))
                .containsExactly("66.7 %", "99.9 %", "100 %");
    }

    @Tag("medium")
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                timeout | 2 | timeout: [10ms, 20ms]
                timeout | 8 | timeout: [5ms, 6ms, 7ms, 8ms, 9ms, 10ms, 11ms, 12ms, 13ms, 14ms]
                loss    | 3 | timeout: [10ms, 20ms]; loss: [0, 0.01, 0.02]; n: [3, 4, 5]
                n       | 7 | timeout: [10ms, 20ms]; n: [3, 4, 5, 6, 7, 8, 9]
                """)
    void a_colour_stands_for_one_value_of_a_key_and_no_two_timeouts_share_one(String key, int colours, String grid)
            throws Exception {
        written(
                "protocol: ToyOneThirdRule\ndelay: 2ms\nduration: 50ms\nrepetitions: 2\nplots: all\n"
                        + grid.replace("; ", "\n"),
                folder);
        String page = Files.readString(folder.resolve("report.html"));
        Pattern legendEntry =
                Pattern.compile("<path [^>]*stroke=\"(#\\w+)\"[^>]*>\n<text [^>]*fill=\"#1d2126\">([^<]*)");
        Pattern value = Pattern.compile("\\b" + key + "=[\\w.]+");

        Map<String, Set<String>> meanings = new HashMap<>();
        for (String panel : page.split("<svg", -1)) {
            List<MatchResult> legend = legendEntry.matcher(panel).results().toList();
            if (!key.equals("timeout")
                    && legend.stream().anyMatch(entry -> entry.group(2).contains("timeout="))) {
                assertThat(legend).extracting(entry -> entry.group(1)).doesNotHaveDuplicates();
                continue;
            }
            // a value that the legend does not name is in the panel's heading or title
            legendEntry
                    .matcher(panel)
                    .results()
                    .forEach(entry -> meanings.computeIfAbsent(entry.group(1), any -> new HashSet<>())
                            .add(value.matcher(entry.group(2) + " " + panel)
                                    .results()
                                    .map(MatchResult::group)
                                    .findFirst()
                                    .orElse("")));
        }
        meanings.remove(LineStyle.NEUTRAL.colour());

        assertThat(meanings.values()).hasSize(colours).doesNotHaveDuplicates().allMatch(it -> it.size() == 1);
        assertThat(page.substring(page.indexOf("id=\"timeline\""))).doesNotContain(meanings.keySet());
    }

    /** Twenty runs of each setting, with its latency in ms and the number of runs that decide. */
    private String page(String text, int[] millis, int[] deciding) throws Exception {
        Experiment experiment = Toys.read("protocol: ToyOneThirdRule\nn: 3\nrepetitions: 20\n" + text);
        List<Run> runs = new ArrayList<>();
        for (int setting = 0; setting < experiment.settings().size(); setting++) {
            for (int i = 0; i < 20; i++) {
                boolean decides = i < deciding[setting % deciding.length];
                Measurements measured = new Measurements();
                Stream.of(Metric.values()).forEach(metric -> measured.set(metric, 0));
                measured.set(Metric.PROPOSED, 1)
                        .set(Metric.DECIDED, decides ? 1 : 0)
                        .set(
                                Metric.LATENCY,
                                decides ? millis[setting % millis.length] * 1e6 : Double.POSITIVE_INFINITY);
                runs.add(new Run(setting, i, i, measured));
            }
        }
        ExperimentReport.write(Summary.of(experiment, runs), folder, Map.of(), file -> {});
        return Files.readString(folder.resolve("report.html")).replaceAll("</t[dh]><td[^>]*>", " | ");
    }

    @Tag("medium")
    @Test
    void the_fastest_timeout_is_one_that_decides() throws Exception {
        String timeouts = "timeout: [10ms, 20ms, 30ms, 40ms]\n";
        int[] millis = {5, 8, 8, 9};

        assertThat(page(timeouts, millis, new int[] {13, 20, 20, 20}))
                .contains(
                        "all | 20ms | 100 % | 8 [8, 8] | 1.000 [1.000, 1.000] | winner | mean<",
                        "<tr class=\"winner\"><th scope=\"row\">all | 20ms |",
                        "all | 30ms | 100 % | 8 [8, 8] | 1.000 [1.000, 1.000] | as good | <",
                        "all | 40ms | 100 % | 9 [9, 9] | 1.125 [1.125, 1.125] | worse | <")
                .containsPattern("10ms . 65 % .* left out");
        assertThat(page(timeouts, millis, new int[] {13, 19, 0, 0}))
                .containsPattern("20ms . 95 % .* left out")
                .doesNotContain("| as good", "| winner", "| mean");
    }

    @Tag("medium")
    @Test
    void eight_lines_are_two_panels_named_by_the_first_key() throws Exception {
        String grid = "loss: [0, 0.1]\ndelay: [1ms, 2ms]\ncrash: [none, p0]\ntimeout: [10ms, 20ms, 30ms]\nplots: all\n";
        page(grid, new int[] {5}, new int[] {20});

        assertThat(Files.readString(folder.resolve("plots/latency.svg")))
                .containsOnlyOnce(">delay=1ms<")
                .containsOnlyOnce(">delay=2ms<")
                .contains(">loss=0.1, crash=p0<");
    }

    @Tag("medium")
    @Test
    void a_page_of_ten_thousand_runs_is_as_small_as_one_of_ten() throws Exception {
        String text = "protocol: ToyOneThirdRule\nn: 3\nloss: [0, 0.1]\ntimeout: 10ms\nrepetitions: ";
        written(text + "5\n", folder.resolve("few"));
        written(text + "1000\n", folder.resolve("many"));

        long few = Files.size(folder.resolve("few/report.html"));
        long many = Files.size(folder.resolve("many/report.html"));
        // distributions have at most 200 steps each
        assertThat(many - few).isBetween(0L, 20_000L);
    }

    @Tag("medium")
    @Test
    void a_browser_shows_the_page_without_complaint() throws Exception {
        Optional<Path> browser = Stream.of("chromium", "chromium-browser", "google-chrome", "google-chrome-stable")
                .flatMap(name -> Stream.of(System.getenv("PATH").split(File.pathSeparator))
                        .map(place -> Path.of(place, name)))
                .filter(Files::isExecutable)
                .findFirst();
        assumeTrue(browser.isPresent(), "SKIPPED: no Chromium on the PATH, so the page was not opened in a browser");
        written(SHIFTING, folder);
        Path page = folder.resolve("report.html");
        Process process = new ProcessBuilder(
                        browser.get().toString(),
                        "--headless",
                        "--no-sandbox",
                        "--disable-gpu",
                        "--disable-dev-shm-usage",
                        "--enable-logging=stderr",
                        "--user-data-dir=" + folder.resolve("profile"),
                        "--dump-dom",
                        page.toUri().toString())
                .redirectOutput(folder.resolve("dom").toFile())
                .redirectError(folder.resolve("log").toFile())
                .start();
        try {
            assertThat(process.waitFor(5, TimeUnit.MINUTES)).isTrue();
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }

        assertThat(Files.readAllLines(folder.resolve("log"))).noneMatch(line -> line.contains("CONSOLE"));
        assertThat(count(Files.readString(folder.resolve("dom")), "<path"))
                .isEqualTo(count(Files.readString(page), "<path"))
                .isPositive();
    }

    private static int count(String text, String part) {
        return text.split(java.util.regex.Pattern.quote(part), -1).length - 1;
    }

    @Tag("medium")
    @Test
    void a_slower_network_is_a_regression_and_the_same_one_is_none() throws Exception {
        String text = "protocol: ToyLastVoting\nn: [3, 5]\ndelay: uniform(4ms, 6ms)\ntimeout: 50ms\nrepetitions: 30\n";
        written(text, folder.resolve("a"));
        written(text + "seed: 1\n", folder.resolve("b"));
        written(text.replace("uniform(4ms, 6ms)", "uniform(5ms, 7ms)"), folder.resolve("c"));

        Comparison same = Comparison.of(folder.resolve("a"), folder.resolve("b"), Set.of());
        Comparison slower = Comparison.of(folder.resolve("a"), folder.resolve("c"), Set.of(Key.DELAY));

        assertThat(same.settings()).hasSize(2);
        assertThat(same.regressions(0.05)).isEmpty();
        assertThat(slower.regressions(0.05)).hasSize(2);
        assertThat(slower.regressions(0.5)).isEmpty();
        // four rounds, each a millisecond slower
        assertThat(slower.settings().get(0).difference().shift()).isCloseTo(4e6, within(1e6));
        assertThat(slower.settings().get(0).difference().delta()).isGreaterThan(0.9);
        assertThat(slower.varied()).isEqualTo(List.of(Key.N));
        assertThatThrownBy(() -> Comparison.of(folder, folder, Set.of()))
                .hasMessage(folder.resolve("runs.csv")
                        + " cannot be read; give two folders that earshot experiment --out has filled");
    }

    @Tag("medium")
    @Test
    void akka_decides_in_the_time_that_the_simulation_says_and_a_little_more() throws Exception {
        Summary summary = written(
                "protocol: ToyLastVoting\nn: 3\ndelay: 5ms\ntimeout: 50s\nengine: [simulated, akka]\nrepetitions: 3\n",
                folder);

        SettingSummary real = summary.settings().get(1);
        assertThat(real.sum(Metric.DECIDED)).isEqualTo(3);
        assertThat(real.sum(Metric.BROKEN)).isZero();
        assertThat(real.sum(Metric.ROUNDS)).isEqualTo(summary.settings().get(0).sum(Metric.ROUNDS));
        // messages take what they are told to take; how much longer depends on the machine
        assertThat(real.quantile(Metric.LATENCY, 0.5).orElseThrow().estimate()).isGreaterThanOrEqualTo(20e6);
    }
}
