package dev.earshot.experiments.latency;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A file that names its direction is believed, and every other is asked for it. All files are made up. */
@NullMarked
class DirectionTest {
    @ParameterizedTest
    @CsvSource(delimiterString = " :: ", quoteCharacter = '`', textBlock = """
            measured :: rtt_ms¶8                              :: ``              :: 4
            measured :: seq,roundTripMs¶1,8¶2,8               :: ``              :: 4
            measured :: Round-trip times¶delay_ms¶8           :: ``              :: 4
            measured :: From RTTs¶one_way_ms¶8                :: ``              :: 8
            measured :: OWD (ms)¶8                            :: ``              :: 8
            measured :: rtt_ms¶8                              :: one way         :: 8
            measured :: name,value¶rtt,8¶size,9¶rtt,8         :: ms, metric rtt  :: 4
            measured :: percentile,rtt_ms¶50,8¶100,8          :: ``              :: 4
            measured :: rtt_seconds_bucket{le="0.008"} 7¶rtt_seconds_bucket{le="+Inf"} 7 :: cumulative :: 4
            matrix   :: RTT in ms,a,b¶a,0,8¶b,8,0             :: ``              :: 4
            matrix   :: from,to,rtt_ms¶a,b,8¶b,a,8            :: ``              :: 4
            """)
    void a_direction_that_is_named_is_believed(
            String form, String text, String options, double millis, @TempDir Path folder) {
        assertThat(SavedDelayFile.shares(read(folder, form, text, options))).containsOnlyKeys(millis);
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " :: ", quoteCharacter = '`', textBlock = """
            measured :: 8                                     :: ms
            measured :: 16                                    :: 0.5ms
            measured :: rtt¶16                                :: 0.5ms
            measured :: latency_ms¶8                          :: ms
            measured :: half_rtt_ms¶8                         :: ms
            measured :: RTT/2 (ms)¶8                          :: ms
            measured :: Not round trips¶delay¶8               :: ms
            measured :: RTT and one-way delays¶delay¶8        :: ms
            measured :: host,delay¶rtt.example,8              :: ms
            measured :: p50,8¶p100,8                          :: ms
            matrix   :: 0,8¶8,0                               :: ms
            matrix   :: source,destination,min,avg¶3,7,6,8¶7,3,6,8 :: ms, column avg
            """)
    void every_other_file_needs_the_option(String form, String text, String options, @TempDir Path folder) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> read(folder, form, text, options))
                .withMessageContainingAll("'round trip'", "'one way'");
        assertThat(SavedDelayFile.shares(read(folder, form, text, options + ", round trip")))
                .containsOnlyKeys(4.0);
        assertThat(SavedDelayFile.shares(read(folder, form, text, options + ", one way")))
                .containsOnlyKeys(8.0);
    }

    private static DelayFile.Reading read(Path folder, String form, String text, String options) {
        return SavedDelayFile.open(folder, form, text, options).read().apply(2);
    }
}
