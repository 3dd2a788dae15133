package dev.earshot.experiments.latency;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchIllegalArgumentException;

import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CumulativeHistogramTest {
    private static final String BUCKETS = "le,count¶0.001,0¶0.002,700¶0.004,990¶0.008,1000¶0.064,1000¶4.096,1000";
    private static final String SCRAPE = """
            # HELP rpc_seconds Time of a call.
            # TYPE rpc_seconds histogram
            rpc_seconds_bucket{path="/a/{id} 1",le="0.002",} 600.0 1700000000000
            rpc_seconds_bucket{path="/a/{id} 1",le="0.004",} 600.0 1700000000000
            rpc_seconds_bucket{path="/a/{id} 1",le="8e-03",} 600.0 1700000000000
            rpc_seconds_bucket{path="/a/{id} 1",le="+Inf",} 600.0 1700000000000
            rpc_seconds_bucket{le="0.002",path="b"} 100 # {trace_id="7"} 0.001
            rpc_seconds_bucket{le="0.004",path="b"} 390
            rpc_seconds_bucket{le="0.008",path="b"} 395
            rpc_seconds_bucket{le="+Inf",path="b"} 400
            rpc_seconds_sum{path="b"} 1.3
            rpc_seconds_count{path="b"} 400
            body_bytes_bucket{le="512"} 3
            """;

    @TempDir
    Path folder;

    private static void assertDistribution(DelayFile.Reading reading) {
        Map<Double, Double> shares = SavedDelayFile.shares(reading);
        assertThat(shares).containsOnlyKeys(2.0, 4.0, 8.0);
        assertThat(shares.get(2.0)).isBetween(0.67, 0.73);
        assertThat(shares.get(8.0)).isBetween(0.004, 0.02);
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " :: ", quoteCharacter = '`', textBlock = """
            le,count¶2,700¶4,990¶8,1000                           :: ms
            le,count¶2,700¶4,990¶8,1000                           :: ms, column le
            le,count¶2,700¶4,990¶8,1000¶+Inf,1000                 :: ms, weights count
            le,count¶+Inf,1000¶16,1000¶2,700¶4,990¶8,1000         :: ms, weights count
            count;le¶1000;0,008¶990;0,004¶700;0,002               :: s
            time,le,value¶17,2,7.0¶17,4,9.9¶17,8,10               :: ms, column le, weights value
            job,le,n¶a,2,70¶a,4,99¶a,8,100¶b,2,900                :: ms, metric a
            upper_bound,n¶2,700¶4,990¶8,1000¶16,1000              :: ms, weights n
            bucket_ms,Value¶2,35.0¶4,49.5¶8,50.0                  :: ms
            bucket,latency_count¶2,700¶4,990¶8,1000               :: ms
            upper_bound,rtt_bucket¶2,700¶4,990¶8,1000¶+Inf,1000   :: ms, one way
            le,sum(rate(rtt_bucket[5m])) by (le)¶2,7¶4,9.9¶8,10   :: ms, one way
            rtt,percent¶2,70¶4,99¶8,100                           :: ms, weights percent, one way
            upper,hits¶1,0¶2,700¶4,990¶8,1000¶16,1000             :: ms, weights hits
            2 700¶4 990¶8 1000¶64 1000                            :: ms, column 1, weights 2
            bucket,n¶500us,0¶2ms,700¶4ms,990¶8ms,1000¶1s,1000     :: column bucket, weights n
            bucket,count¶<=2,700¶<=4,990¶<=8,1000¶inf,1000        :: ms
            rtt,cdf¶2,0.7¶4,0.99¶8,1                              :: ms, weights cdf, one way
            rtt,cdf¶2,0.7¶4,0.99¶8,1¶+Inf,1                       :: ms, one way
            rtt,probability¶2,0.7¶4,0.99¶8,1                      :: ms, one way
            rtt,cumulative count¶2,700¶4,990¶8,1000               :: ms, one way
            rtt,cumulative¶2,35¶4,49.5¶8,50                       :: ms, one way
            rtt,count,cum_count¶2,700,700¶4,290,990¶8,10,1000     :: ms, weights cum_count, one way
            Cumulative latencies¶rtt,count¶2,700¶4,990¶8,1000     :: ms, weights count, one way, column rtt
            d_bucket{le="2"} 70¶d_bucket{le="4"} 99¶d_bucket{le="8"} 100¶d_bucket{le="+Inf"} 100 :: ms, column 2
            """)
    void cumulative_counts_are_never_misread_silently_and_are_read_with_the_option(String text, String options) {
        // the advice to take a column for weights leads to the doubt about sorted weights
        String advised =
                doubt(text, options).replaceFirst(".* may be a histogram; add the option '(weights \\w+)'.*|.*", "$1");

        assertThat(doubt(text, advised.isEmpty() ? options : options + ", " + advised))
                .contains("'cumulative'");
        assertDistribution(SavedDelayFile.list(folder, text, options + ", cumulative"));
    }

    private String doubt(String text, String options) {
        return catchIllegalArgumentException(() -> SavedDelayFile.list(folder, text, options))
                .getMessage();
    }

    @ParameterizedTest
    @CsvSource({
        "bucket,count",
        "upper_bound,hits",
        "threshold,latency_count",
        "rtt,bucket_total",
        "rtt_bucket,count",
        "latency_ms,count_le",
        "rtt_le,n"
    })
    void named_bounds_and_counts_may_come_in_either_order(String bounds, String counts) {
        assertDistribution(
                SavedDelayFile.list(folder, bounds + ";" + counts + "¶2;700¶4;990¶8;1000", "ms, one way, cumulative"));
        assertDistribution(
                SavedDelayFile.list(folder, counts + ";" + bounds + "¶700;2¶990;4¶1000;8", "ms, one way, cumulative"));
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " :: ", textBlock = """
            bound;rtt_ms_bucket¶2;700¶4;990¶8;1000     :: bound
            latency_bucket;requests¶2;700¶4;990¶8;1000 :: latency_bucket
            requests;latency_bucket¶700;2¶990;4¶1000;8 :: latency_bucket
            threshold;requests_le¶2;700¶4;990¶8;1000   :: threshold
            duration_ms;requests_le¶2;700¶4;990¶8;1000 :: duration_ms
            label_le;rtt_ms¶2;700¶4;990¶8;1000         :: label_le
            total_time;value¶2;700¶4;990¶8;1000        :: total_time
            2 700¶4 990¶8 1000                         :: 1
            700 2¶990 4¶1000 8                         :: 2
            """)
    void the_bounds_are_asked_for_if_no_name_tells(String text, String bounds) {
        assertThatThrownBy(() -> SavedDelayFile.list(folder, text, "ms, cumulative"))
                .hasMessageContaining("name its bounds with the option 'column NAME'");
        assertDistribution(SavedDelayFile.list(folder, text, "ms, one way, cumulative, column " + bounds));
    }

    @Test
    void empty_buckets_are_never_drawn() {
        String options = "s, column le, weights count";

        assertThat(SavedDelayFile.list(folder, BUCKETS, options + ", cumulative")
                        .summary())
                .isEqualTo("6 cumulative buckets, one way, 2 to 8 ms; delays are rounded up to their bounds");
    }

    @Test
    void the_series_of_one_metric_in_a_scrape_are_summed() {
        DelayFile.Reading reading = SavedDelayFile.list(folder, SCRAPE, "cumulative, metric rpc_seconds, overflow 8ms");

        assertDistribution(reading);
        assertThat(reading.summary())
                .isEqualTo(
                        "3 cumulative buckets, summed over 2 series, one way, 2 to 8 ms; delays are rounded up to their bounds");
        assertThatThrownBy(() -> SavedDelayFile.list(folder, SCRAPE, "cumulative"))
                .hasMessage(
                        "d has cumulative histograms of rpc_seconds, body_bytes; choose one with the option 'metric NAME'");
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " :: ", quoteCharacter = '`', textBlock = """
            le,count¶2,700¶4,290¶8,10                          :: ms, column le, weights count
            rtt,cdf¶2,0.7¶4,0.99¶8,1¶64,1                      :: ms, one way
            le,fraction¶2,0.7¶4,0.99¶8,1                       :: ms
            rtt,cumulative¶2,70¶4,99¶8,99.9 :: ms, one way, not cumulative, overflow 8ms
            rtt,cumulative count¶2,70¶4,99¶8,100               :: ms, one way
            rtt,count,cum_count¶2,700,700¶4,290,990¶8,10,1000  :: ms, weights count, one way, column rtt
            rtt,percentile,cum_count¶2,70,700¶4,99,990¶8,100,1000 :: ms, column rtt, one way
            """)
    void plain_histograms_and_percentiles_need_no_option(String text, String options) {
        assertDistribution(SavedDelayFile.list(folder, text, options));
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " :: ", textBlock = """
            wifi,lte¶1,4¶2,5¶3,7                 :: ms, column lte
            seq,rtt,le¶1,4,5¶2,7,10¶3,5,5        :: ms, column rtt, one way
            rtt,p¶1,0.1¶4,0.2¶5,0.35¶7,0.35      :: ms, weights p, one way
            bucket,n¶1,5¶4,5¶5,5¶7,5             :: ms, weights n
            rtt,n¶4,500¶5,500¶7,500              :: ms, weights n, one way
            delay_ms,count¶4,200¶5,400¶7,400     :: ms, weights count
            le,count¶4,200¶5,400¶7,400           :: ms, weights count
            bucket,rtt_ms¶1,4¶2,5¶3,7            :: ms, one way, column 2
            bucket,latency_total¶1,4¶2,5¶3,7     :: ms, column 2
            """)
    void files_that_only_resemble_one_are_read_once_an_option_says_so(String text, String options) {
        DelayFile.Reading confirmed = SavedDelayFile.list(
                folder, text, options + (options.contains("weights") ? ", not cumulative" : ", weights none"));

        assertThat(doubt(text, options)).contains("d can mean two things: ");
        assertThat(SavedDelayFile.shares(confirmed))
                .containsKeys(4.0, 5.0, 7.0)
                .isEqualTo(SavedDelayFile.shares(stored(options)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "token_bucket{queue=\"a\"} 5",
                "idle_bucket{le=\"1\"} NaN",
                "{\"idle.time_bucket\",le=\"1\"} +Inf",
                "idle_bucket{le=\"1"
            })
    void other_metrics_of_a_scrape_do_not_matter(String line) {
        assertDistribution(SavedDelayFile.list(
                folder, line + "¶" + SCRAPE + line, "cumulative, metric rpc_seconds, overflow 8ms"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"rpc.time_seconds_bucket\",le=\"#\"}",
                "{ \"rpc time/seconds_bucket\" , \"net.peer\"=\"a_bucket\", \"le\"=\"#\" }",
                "{peer=\"a,\\\"b\",le=\"#\",\"größe_seconds_bucket\",}",
                "rpc_seconds_bucket{\"net.peer\"=\"a\",le=\"#\"}"
            })
    void names_may_be_quoted_and_an_empty_bucket_may_have_any_bound(String series) {
        String scrape = Stream.of("-1 0", "0.002 70", "0.004 99", "0.008 100", "1e+07 100", "1.79e+308 100", "+Inf 100")
                .map(bucket -> bucket.split(" "))
                .map(bucket -> series.replace("#", bucket[0]) + " " + bucket[1])
                .collect(Collectors.joining("¶", "token_bucket{queue=\"a\"} 5¶", ""));

        assertDistribution(SavedDelayFile.list(folder, scrape, "cumulative"));
        assertThatThrownBy(() -> SavedDelayFile.list(folder, scrape, "s"))
                .hasMessageContaining("add the option 'cumulative'");
    }

    @Test
    void the_last_word_of_a_metric_is_its_unit() {
        assertDistribution(SavedDelayFile.list(
                folder, SCRAPE.replace("rpc_", "ms_rpc_"), "cumulative, metric ms_rpc_seconds, overflow 8ms"));
    }

    @Test
    void buckets_are_noticed_after_many_other_metrics() {
        String scrape = "# TYPE up gauge\n" + "up 1\n".repeat(5_000) + SCRAPE;

        assertThatThrownBy(() -> SavedDelayFile.list(folder, scrape, "s"))
                .hasMessageContaining("add the option 'cumulative'");
    }

    @ParameterizedTest
    @CsvSource(
            delimiterString = " :: ",
            value = {"le :: ms, weights n", "le :: ms, column le", "bucket :: ms, weights n"})
    void counts_are_doubted_even_if_the_first_bucket_has_nearly_all(String bound, String options) {
        assertThat(doubt(bound + ",n¶2,990¶4,1000¶4096,1000", options)).contains("'cumulative'");
    }

    @Test
    void weights_that_merely_rise_are_weights_if_an_option_says_so() {
        DelayFile.Reading reading = SavedDelayFile.list(
                folder, "bucket,count¶1,1¶2,2¶3,3¶4,4", "ms, column bucket, weights count, not cumulative");

        assertThat(SavedDelayFile.shares(reading).get(4.0)).isBetween(0.37, 0.43);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "1,1¶2,5¶3,20¶4,21",
                "1,1¶2,2¶3,3¶4,3",
                "2,700¶4,1010¶8,1000",
                "2,70¶4,90¶8,90¶3,1¶5,3¶9,3",
                "2,5000¶4,5000¶8,5000",
                "8,1000¶2,700¶4,990",
                "1,0¶2,700¶3,990¶4,1000"
            })
    void weights_that_level_off_may_be_plain_or_cumulative(String rows) {
        String options = "ms, column bucket, weights count";
        DelayFile.Reading reading = SavedDelayFile.list(folder, "bucket,count¶" + rows, options + ", not cumulative");

        assertThat(SavedDelayFile.shares(reading)).isEqualTo(SavedDelayFile.shares(stored(options)));
        assertThat(doubt("bucket,count¶" + rows, options)).contains("the weights are sorted");
    }

    @Test
    void a_stored_study_keeps_the_delays_that_it_was_made_with() {
        String options = "s, column le, weights count";
        DelayFile.Reading insisted = SavedDelayFile.list(folder, BUCKETS, options + ", not cumulative");

        assertThat(SavedDelayFile.shares(stored(options)))
                .isEqualTo(SavedDelayFile.shares(insisted))
                .containsKey(4096.0);

        assertDistribution(stored(options + ", cumulative"));
    }

    private DelayFile.Reading stored(String options) {
        return DelayFile.open("measured(d, " + options + ")", folder, DelayFileRules.STORED_STUDY)
                .read()
                .apply(3);
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " :: ", quoteCharacter = '`', textBlock = """
            le,count¶2,70¶4,29                       :: ms, cumulative   :: d:3: the count is below that of a lower bound
            le,count¶2,7¶4,9¶2,8¶4,12                :: ms, cumulative   :: d:4: the bound 2 is in line 2 too
            le,count¶2,0¶4,0¶+Inf,9                  :: ms, cumulative   :: no cumulative bucket with a finite bound
            le,count¶2,-1¶4,9                        :: ms, cumulative   :: d:2: a cumulative count is a number from 0
            bucket,rtt_ms¶2,700¶4,990¶8,1000         :: ms, cumulative   :: name its bounds with the option 'column NAME'
            bin,range,count¶1,0-20ms,7¶2,20-40ms,9   :: ms, cumulative   :: name its bounds with the option 'column NAME'
            le,count¶2,7¶1e7,9                       :: s, cumulative    :: d:3: '1e7' is no delay
            d_bucket{le="2"} NaN                     :: ms, cumulative   :: d:1: a cumulative bucket needs the label le
            7¶9                                      :: ms, cumulative   :: needs a row for each cumulative bucket
            d_bucket{le="2"} 7¶d_bucket{le="4        :: ms, cumulative   :: d:2: a cumulative bucket needs the label le
            d_bucket{le="2"} 7¶d_bucket{a="b",le="4"} 9 :: ms, cumulative :: d:2: this series has other bounds
            d_bucket{le="2"} 7¶d_count 10            :: ms, cumulative   :: has no bucket of d with le="+Inf"
            d_seconds_bucket{le="2"} 7               :: ms, cumulative   :: says s, but the unit given is ms
            Time,2,4,+Inf¶17,70,99,100               :: ms, column 2     :: cumulative histogram in a layout
            {"metric":{"le":"2"},"value":[17,"70"]}  :: ms               :: cumulative histogram in a layout
            """)
    void what_cannot_be_read_is_refused_with_its_cause(String text, String options, String message) {
        assertThatThrownBy(() -> SavedDelayFile.list(folder, text, options)).hasMessageContaining(message);
    }
}
