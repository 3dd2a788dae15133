package dev.earshot.experiments.latency;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.within;

import dev.earshot.runtime.faults.Delay;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DelayListReaderTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(delimiterString = " :: ", quoteCharacter = '`', textBlock = """
            \uFEFF300¶2                                        :: ms :: 2 300
            rtt¶3.5¶2.5,x¶¶                                    :: ms, one way, metric all :: 2.5 3.5
            3.5,first¶2.5¶4¶1                                  :: ms, metric all :: 1 2.5 3.5 4
            12.5,3¶14.25,7¶13,1                                :: ms, column 1 :: 12.5 13 14.25
            12;probe 100200¶14;probe 100300                    :: ms :: 12 14
            12.5,probe 100200¶14.5,probe 100300                :: ms :: 12.5 14.5
            12,1700000001¶17,1700000005                        :: ms, weights none, column 1 :: 12 17
            12,1700000001.5¶17,1700000005.5                    :: ms, weights none, column 1 :: 12 17
            7,1¶5,2¶7,3¶5,4¶7,5¶5,6¶7,7¶5,8¶7,9¶5,10           :: ms, column 1 :: 5 7
            10¶20¶30                                           :: ms :: 10 20 30
            2¶3¶3¶9¶700                                        :: ms :: 2 3 9 700
            120¶12.125¶99                                      :: ms :: 12.125 99 120
            ms,retries¶10,0¶20,4¶30,1                          :: ms, weights none, column ms :: 10 20 30
            h : duplicate for [0], 64 bytes, 9.9 ms¶h : 4.0 - 6.0¶¶  1 targets¶  0 unreachable¶ 4.0 ms (min round trip time) :: ms :: 2 3
            0,3¶0,6¶0,25                                       :: ms :: 0.25 0.3 0.6
            12,5¶13¶14,25                                      :: ms, weights none :: 12.5 13 14.25
            Latenz¶12,5¶17,25                                  :: ms :: 12.5 17.25
            "12,5"¶"17,25"                                     :: ms :: 12.5 17.25
            12,5 ms¶17,25 ms                                   :: ms :: 12.5 17.25
            12,5¶17,25                                         :: ms, decimal comma :: 12.5 17.25
            12,5¶17,25                                         :: ms, separator comma, weights none, column 1 :: 12 17
            1,80¶2,70¶3,90                                     :: ms, column 2 :: 70 80 90
            987.5¶1,234.5                                      :: ms :: 987.5 1234.5
            987¶1,234                                          :: ms, decimal point :: 987 1234
            n;rtt¶1;1.234,5¶2;80,5¶3;1.200                     :: ms, one way, column rtt :: 80.5 1200 1234.5
            987¶1.234                                          :: ms, decimal comma :: 987 1234
            12.125¶1.234¶7                                     :: ms :: 1.234 7 12.125
            800us¶1.5 ms¶2 s¶3                                 :: ms :: 0.8 1.5 3 2000
            8¶1e1¶+.5¶6.                                       :: ms :: 0.5 6 8 10
            8¶3                                                :: 0.5ms :: 1.5 4
            8¶3                                                :: 0,5 ms :: 1.5 4
            8¶3                                                :: 500us :: 1.5 4
            8¶3                                                :: ms, round trip :: 1.5 4
            seq,rtt_ms¶1,70.5¶2,60                             :: ms, one way :: 60 70.5
            rtt_ms,seq¶70.5,1¶60,2                             :: ms, one way :: 60 70.5
            rtt_ms,loss¶70,1%¶60,2%                            :: ms, one way, lost ignored :: 60 70
            seq,rtt¶1,70¶2,60                                  :: ms, one way :: 60 70
            packet,took¶1,70¶2,60                              :: ms, column took :: 60 70
            time_s,latency_us¶0.1,700¶0.3,600                  :: `` :: 0.6 0.7
            timestamp,ttl,time¶1700000000,64,7¶1700000004,64,6 :: ms, column time :: 6 7
            2026-01-01 10:00:00,70.5¶2026-01-01 10:00:01,60    :: ms :: 60 70.5
            ,rtt¶0,70.5¶1,60                                   :: ms, one way :: 60 70.5
            ,0¶0,70¶1,60                                       :: ms, column 2 :: 60 70
            0,70.5¶1,60.5¶2,65.5                               :: ms, column 2 :: 60.5 65.5 70.5
            "rtt"¶"1" 70.5¶"2" 60                              :: ms, one way :: 60 70.5
            Run 7¶# seq  rtt (us)¶1  700¶2  600¶# 3  9         :: one way :: 0.6 0.7
            Samples,2¶¶host,rtt¶a,70¶b,60                      :: ms, one way :: 60 70
            Exported,2026-01-01¶Rows,2¶seq,rtt¶1,70¶2,60       :: ms, one way :: 60 70
            seq→delay¶→us¶1→700¶2→600                          :: `` :: 0.6 0.7
            | host | rtt |¶|---|---|¶| a | 70 |¶| b | 60 |     :: ms, one way :: 60 70
            seq,rtt¶1,70¶2,¶3,NaN¶seq,rtt¶1,60                 :: ms, one way :: 60 70
            seq,fra,lon¶1,70,7¶2,60,6                          :: ms, column LON, weights none :: 6 7
            rtt_us¶70¶60                                       :: unit ms, one way :: 60 70
            0¶70.5¶60.5                                        :: ms, skip 1 :: 60.5 70.5
            0¶70.5¶60.5                                        :: ms, skip 0, zeros kept :: 0 60.5 70.5
            """)
    void a_list_is_read_as_it_was_meant(String text, String options, String millis) {
        assertThat(SavedDelayFile.shares(SavedDelayFile.list(folder, text, options))
                        .keySet())
                .containsExactlyElementsOf(SavedDelayFile.numbers(millis));
    }

    @Tag("medium")
    @ParameterizedTest
    @CsvSource(delimiterString = " :: ", quoteCharacter = '`', textBlock = """
            12,5¶17,25                       :: ms :: 'decimal comma' or 'separator comma'
            Delays¶1,80¶2,70¶3,90            :: ms :: 'decimal comma' or 'separator comma'
            Latenz, ms¶12,5¶17,25            :: ms :: 'decimal comma' or 'separator comma'
            Berlin, Mai¶0,4¶0,7              :: ms :: 'decimal comma' or 'separator comma'
            host 1,80¶host 2,70              :: ms :: 'decimal comma' or 'separator comma'
            a;1,234¶b;2,345                  :: ms :: d:1: the comma in '1,234' can be a decimal mark
            987¶1.234                        :: ms :: d:2: the point in '1.234' can be a decimal mark
            a;1,5¶b;2.5                      :: ms :: d:2: '2.5' is not a number with a decimal comma
            seq,rtt¶1,80,5¶2,70,25           :: ms, column rtt :: d:2 has 3 cells where the table has 2
            980,5¶1 080,5¶970,5¶960,5        :: ms :: one of 1 (980 1 080 970), 2 (5 5 5)
            seq,rtt_min,rtt_max¶1,2,3¶2,4,5  :: ms :: 'column NAME' with one of seq (1 2), rtt_min (2 4), rtt_max (3 5)
            fra,lon¶7,3¶4,5                  :: ms :: 'column NAME' with one of fra (7 4), lon (3 5)
            seq¶1¶2¶3                        :: ms :: 'column NAME'
            1700000000,7.5¶1700000009,6.5    :: ms :: 'column NAME' with one of 1 (
            7,80.5¶3,70.5¶9,60.5             :: ms :: 'column NAME' with one of 1 (
            1.5,0.5¶2.5,0.9¶9.5,1.0          :: ms :: 'column NAME' with one of 1 (
            1.5,2.5,3.5,4.5                  :: ms :: 'column NAME'
            0,1.5,2.5¶1.5,0,3.5¶2.5,3.5,0    :: ms :: 'column NAME'
            rtt,count¶1,500¶9,20¶4,7            :: ms, column rtt :: add the option 'weights count'
            Latenz;Anzahl¶1;500¶9;20¶4;7        :: ms, column Latenz :: add the option 'weights Anzahl'
            1;12¶2;13¶4;11¶5;14              :: ms :: 'column NAME' with one of 1 (
            0.0,12.5¶0.5,13¶1.1,11¶1.4,12    :: ms :: 'column NAME' with one of 1 (
            0,4,¶0,7,                        :: ms :: 'column NAME' with one of 1 (
            uptime_ms,reply¶10,7¶20,9¶30,6   :: ms :: 'column NAME' with one of uptime_ms (10 20 30), reply (7 9 6)
            time_ms,value¶10,7¶40,9¶50,6     :: ms :: 'column NAME' with one of time_ms (10 40 50), value (7 9 6)
            seq,rtt¶1,7¶2,6¶3,6¶Somme,19     :: ms :: d:5: 'Somme' is a statistic
            host,rtt¶a,7¶b,6¶Grand Total,13  :: ms :: d:4: 'Grand Total' is a statistic
            rtt_us¶700¶600                   :: ms :: the header of d says us, but the unit given is ms
            7 ms¶6 ms                        :: 500us :: d:1: '7 ms' has a unit of its own
            7¶6                              :: `` :: d:1: '7' has no unit
            7¶oops¶6¶5                       :: ms :: d:2: 'oops' is not a number
            a,7¶b,oops¶c,6¶d,5               :: ms :: d:2: 'oops' is not a number
            ~7¶6¶5                           :: ms :: d:1: '~7' is not a number; if it is a header, add the option 'skip 1'
            0¶70.5¶60.5                      :: ms :: 'skip 1' to leave it out, or 'skip 0'
            7¶-6                             :: ms :: d:2: '-6' is no delay
            seq,rtt¶1,7¶2,6¶Total,13         :: ms :: d:4: 'Total' is a statistic
            seq,rtt¶1,7¶2,6                  :: ms, column rt :: no column 'rt'; did you mean rtt? Its columns are seq, rtt
            7¶"6¶5                           :: ms :: stray quote
            seq,rtt                          :: ms :: d has no numbers
            ¶                                :: ms :: d is empty
            7                                :: ms, colum 1 :: did you mean column?
            7                                :: ms, sigma 1 :: nor an option
            7                                :: ms, us :: what another option has set
            7                                :: ms, host a :: is for the output of ping
            percentile,ms¶50,9¶99,3          :: ms :: d:3: the delay 3 is below that of a lower percentile
            percentile,ms¶50,3¶150,9         :: ms :: d:3: 150.0 is not a percentile
            """)
    void a_list_that_is_wrong_or_can_mean_two_things_is_refused(String text, String options, String message) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> SavedDelayFile.list(folder, text, options))
                .withMessageContaining(message);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\"Value\",\"Percentile\",\"TotalCount\",\"1/(1-Percentile)\"¶1,0,1,1¶2,0.5,5,2¶3,0.9,9,10¶70,1,10,Infinity",
                "Running 1m test¶ 50.000%  2.00ms¶¶   Value  Percentile TotalCount 1/(1-Percentile)¶¶ 2.000 0.500000 5 2.00"
                        + "¶ 3.000 0.900000 9 10.00¶ 70.000 1.000000 10¶#[Mean = 9.2]¶  10 requests in 1.00m",
                "percentile,latency¶50,2¶90,3¶99,70",
                "Quantil;Latenz¶0,99;70¶0,9;3¶0,5;2",
                "p50: 2ms¶p90: 3ms¶p99: 70ms",
                "p50 : 2¶p90 : 3¶p99 : 70",
                "P50 latency,2¶P90 latency,3¶P99 latency,70",
                "stat,ms¶p(50),2¶q90,3¶tp99_9,70",
                "stat,ms¶p99,70¶p90,3¶p50,2",
                "stat,ms¶50th pct,2¶90th pct,3¶99th pct,70",
                "%ile,ms¶50,2¶90,3¶99,70",
                "Perzentile;Latenz¶50;2¶90;3¶99,9;70",
                "Percentage served,Time in ms¶50,2¶90,3¶99,70",
                "latency_ms,cum_prob¶2,0.5¶3,0.9¶70,1.0",
                "Value Percentile TotalCount¶2 1 1¶2 50 50¶3 90 90¶70 100 100",
                "Running 1m test¶ Latency 9.2ms 1.1ms 70ms 93.69%¶ Latency Distribution¶ 50% 2000.00us¶ 90% 3.00ms¶ 99% 70.00ms¶ 10 requests in 1.00m",
                "Total: 1 9 1.1 2 70¶¶Percentage of the requests served within a certain time (ms)¶ 50% 2¶ 90% 3¶ 100% 70 (longest request)",
                "p50 2ms¶p90 3ms¶p999 70ms",
                ",rtt¶count,10¶mean,9.2¶min,1¶50%,2¶90%,3¶max,70",
                "min,p50,p90,max¶1,2,3,70"
            })
    void percentiles_are_weighted(String text) {
        assertWeighted(SavedDelayFile.list(folder, text, "ms, one way, overflow 70ms"));
    }

    @Test
    void a_histogram_is_weighted_by_the_column_that_is_named() {
        assertWeighted(SavedDelayFile.list(folder, "rtt,count¶1,0¶2,50¶3,40¶70,10", "ms, one way, weights count"));
    }

    private static void assertWeighted(DelayFile.Reading reading) {
        Map<Double, Double> shares = SavedDelayFile.shares(reading);
        assertThat(shares).containsOnlyKeys(2.0, 3.0, 70.0);
        assertThat(shares.get(2.0)).isCloseTo(0.5, within(0.03));
        assertThat(shares.get(70.0)).isCloseTo(0.1, within(0.02));
    }

    @Test
    void the_summary_says_what_was_read_and_what_was_left_out() {
        assertThat(SavedDelayFile.list(folder, "seq,rtt_ms¶1,0.4¶2,¶3,161¶4,7", "one way")
                        .summary())
                .isEqualTo("3 delays in column rtt_ms, one way, 0.4 to 161 ms; 1 row without a value left out");
        assertThat(SavedDelayFile.list(folder, "3", "ms, round trip").summary())
                .isEqualTo("1 delay, round trips halved to one way, 1.5 ms");
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " :: ", quoteCharacter = '`', textBlock = """
            seq,rtt_us¶1,7¶2,6             :: one way        :: us, one way, column rtt_us
            host;Latenz, ms¶a;7¶b;6        :: round trip     :: ms, round trip, column 2, separator semicolon
            count,le¶7,2¶9,4               :: cumulative, s  :: s, one way, column le, weights count, cumulative
            7¶6                            :: skip=1, unit s :: one way, unit s, skip 1
            h : 4.00 8.00                  :: ``             :: round trip
            """)
    void the_printed_options_include_what_was_inferred(String text, String options, String printed) {
        assertThat(SavedDelayFile.list(folder, text, options).options()).isEqualTo(printed);
    }

    @Test
    void a_plain_list_gives_the_draws_of_its_numbers_and_the_hash_of_its_lines() {
        SplittableRandom random = new SplittableRandom(7);
        long[] nanos = new long[1500];
        StringBuilder text = new StringBuilder("delay");
        for (int i = 0; i < nanos.length; i++) {
            String number = String.format(Locale.ROOT, "%." + random.nextInt(14) + "f", 500 * random.nextDouble());
            nanos[i] = Math.round(Double.parseDouble(number) * 1e6);
            text.append('\n').append(number);
        }

        DelayFile file =
                SavedDelayFile.open(folder, "measured", text.toString().replace("\n", "\r\n") + "\r\n", "ms, one way");

        Delay read = file.read().apply(3).links().between(0, 1);
        Delay reference = Delay.measured(nanos);
        SplittableRandom one = new SplittableRandom(3);
        SplittableRandom other = new SplittableRandom(3);
        for (int i = 0; i < 10_000; i++) {
            assertThat(read.nanos(one)).isEqualTo(reference.nanos(other));
        }
        assertThat(file.identity())
                .isEqualTo(
                        UUID.nameUUIDFromBytes(text.toString().getBytes(UTF_8)).toString());
    }

    @Test
    void a_decimal_comma_after_the_lines_that_show_the_format_is_refused() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> SavedDelayFile.list(folder, "7¶".repeat(1200) + "1,5", "ms"))
                .withMessageContaining("d:1201: the comma in '1,5'");
    }
}
