package dev.earshot.experiments.latency;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatNoException;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A doubt is an error that names an option, and a header or that option settles it. All files are made up. */
class DoubtsTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(delimiterString = " :: ", quoteCharacter = '`', textBlock = """
            rtt¶4¶2                                     :: 10ms              :: round trip      :: 10 20
            latency_ms,density¶1,0.6¶2,0.3¶10,0.1       :: ms, column 1                :: weights none    :: 1 2 10
            time_ms¶2¶3¶9                               :: ms                :: weights none    :: 2 3 9
            latency_ms,count¶1,600¶2,900¶10,900         :: ms, weights count :: cumulative      :: 1 2
            stat,latency_ms¶lowest,2¶worst,90¶spread,30 :: ms                :: metric all      :: 2 30 90
            delay_ms,outcome¶7,¶1000,timeout¶9,         :: ms                :: metric all      :: 7 9 1000
            delay_ms,status¶7,200¶1000,504¶9,200        :: ms, column 1                :: metric all      :: 7 9 1000
            latency_ms,share¶2,0.6¶10,0.3¶1,0.1         :: ms, column 1                :: weights none    :: 1 2 10
            0 1 7¶0 2 9¶1 1 100¶1 2 100                 :: ms, column 3, weights none :: metric all :: 7 9 100
            delay_ms¶20¶0¶22¶0                          :: ms                :: zeros lost      :: 20 22
            delay_ms¶20¶0¶22¶0                          :: ms                :: zeros kept      :: 0 20 22
            delay_ms,count¶0,9¶20,70¶22,30              :: ms, weights count :: zeros lost      :: 20 22
            le,count¶2,70¶4,90¶+Inf,100                 :: ms, cumulative    :: overflow 8ms    :: 2 4 8
            """)
    void a_doubtful_list_is_refused_until_the_option_is_added(
            String text, String options, String option, String millis) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> SavedDelayFile.list(folder, text, options))
                .withMessageContaining("'" + option + "'");
        assertThatNoException().isThrownBy(() -> stored("measured", options));
        assertThat(SavedDelayFile.shares(SavedDelayFile.list(folder, text, options + ", " + option))
                        .keySet())
                .containsExactlyElementsOf(SavedDelayFile.numbers(millis));
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " :: ", quoteCharacter = '`', textBlock = """
            delay_ms¶2¶3¶9                                     :: ms           :: 2 3 9
            2¶3¶9                                              :: ms, column 1 :: 2 3 9
            seq,time_s,delay_ms¶1,0.5,2¶2,0.7,3¶3,1.4,9        :: ms           :: 2 3 9
            Half of each ping¶one_way_ms¶3¶2                   :: ms           :: 2 3
            rtt¶6¶4                                            :: 0.5ms, one way :: 2 3
            delay,outcome¶7,réussi¶9,RE\u0301USSI                :: ms           :: 7 9
            host,delay¶oslo,7¶rome,9¶oslo,8                    :: ms           :: 7 8 9
            delay_ms,outcome¶7,ok¶,timeout¶9,ok                :: ms           :: 7 9
            at,delay¶1/2/2026 11:59:59 AM,7¶1/2/2026 12:00:00 PM,9 :: ms       :: 7 9
            """)
    void a_header_or_an_option_that_says_what_a_column_is_leaves_no_doubt(String text, String options, String millis) {
        assertThat(SavedDelayFile.shares(SavedDelayFile.list(folder, text, options))
                        .keySet())
                .containsExactlyElementsOf(SavedDelayFile.numbers(millis));
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " :: ", quoteCharacter = '`', textBlock = """
            ms,gru,zrh,nrt¶Zurich,0,7,2¶Rio,3,0,4¶Tokyo,5,6,0       :: size 3        :: 7 2 3 4 5 6
            Rio La Paz Le Mans¶La Paz 1 7 2¶Rio 3 1 4¶Le Mans 5 6 1 :: size 3        :: 7 2 3 4 5 6
            0,7,0¶7,0,4¶2,4,0                                       :: zeros kept    :: 7 0 7 4 2 4
            from,to,ms¶a,b,7¶a,b,0¶a,c,2¶b,c,4                      :: zeros lost    :: 7 2 7 4 2 4
            from,to,ms,outcome¶a,b,7,ok¶a,c,900,timeout¶b,c,4,ok    :: metric all    :: 7 900 7 4 900 4
            7,9,12¶,5,8¶,,4                                         :: diagonal none :: 7 9 7 5 9 5
            """)
    void a_doubtful_matrix_is_refused_until_the_option_is_added(String text, String option, String millis) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> SavedDelayFile.matrix(folder, text, "ms", 3))
                .withMessageContaining("'" + option + "'");
        assertThatNoException().isThrownBy(() -> stored("matrix", "ms"));
        assertThat(SavedDelayFile.links(SavedDelayFile.matrix(folder, text, "ms, " + option, 3), 3))
                .isEqualTo(SavedDelayFile.numbers(millis));
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " :: ", quoteCharacter = '`', textBlock = """
            time_s,delay_ms¶0,5¶0,50¶1,5      :: ms, time time_s   :: 'every 100ms'
            delay_ms¶5¶¶50¶5                  :: ms, every 1s      :: 'empty lines lost'
            """)
    void a_doubtful_trace_is_refused(String text, String options, String option) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> SavedDelayFile.read(folder, "trace", text, options, 3))
                .withMessageContaining(option);
        assertThatNoException().isThrownBy(() -> stored("trace", options));
    }

    @Test
    void shares_beside_the_samples_of_a_link_are_a_doubt() {
        String text = "from,to,ms,share¶a,b,2,0.7¶a,b,2,0.2¶a,c,3,1¶b,c,4,1";

        assertThatIllegalArgumentException()
                .isThrownBy(() -> SavedDelayFile.matrix(folder, text, "column ms", 3))
                .withMessageContaining("'weights none'");
        assertThat(SavedDelayFile.links(SavedDelayFile.matrix(folder, text, "column ms, weights none", 3), 3))
                .isEqualTo(SavedDelayFile.numbers("2 3 2 4 3 4"));
    }

    @Test
    void the_number_of_a_series_tells_rows_apart_and_that_of_an_event_does_not() {
        String vectors = "0 20 0.7¶0 37 0.9¶0 54 0.8¶1 20 100¶1 37 100¶1 54 100";

        assertThatIllegalArgumentException()
                .isThrownBy(() -> SavedDelayFile.list(folder, vectors, "ms, column 3, skip 0"))
                .withMessageContaining("line 1 has '0' where line 4 has '1'");
        assertThat(SavedDelayFile.shares(SavedDelayFile.list(folder, vectors, "ms, column 3, skip 0, metric 0")))
                .containsOnlyKeys(0.7, 0.8, 0.9);
    }

    @Test
    void one_error_names_all_the_options_that_a_file_needs() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> SavedDelayFile.open(folder, "measured", "delay_ms¶20¶0¶22", "")
                        .read())
                .withMessage(
                        "d can mean two things: it does not say whether its numbers are round trips; add the option 'round trip' to halve"
                                + " them, or 'one way'. Also, it has a delay of 0, which many tools write for a lost probe; add"
                                + " the option 'zeros lost' or 'zeros kept'");
    }

    private DelayFile.Reading stored(String form, String options) {
        return DelayFile.open(form + "(d, " + options + ")", folder, DelayFileRules.STORED_STUDY)
                .read()
                .apply(3);
    }
}
