package dev.earshot.experiments.latency;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.within;

import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a file lacks is a doubt: its lost probes, and the tail beyond its percentiles. All files are made up. */
@NullMarked
class LostProbesTest {
    @ParameterizedTest
    @CsvSource(delimiterString = " :: ", quoteCharacter = '`', textBlock = """
            measured :: delay¶7¶NaN¶9¶8                                       :: ms                :: 'loss' to 0.25 to
            measured :: rtt¶7¶-¶9¶8¶7                                         :: ms                :: 'loss' to 0.1056 to
            measured :: delay¶7¶0¶9¶8                                         :: ms, zeros lost    :: 'loss' to 0.25 to
            measured :: delay,count¶0,1¶7,6¶9,3                               :: ms, zeros lost, weights count :: 'loss' to 0.1 to
            measured :: seq,delay¶1,7¶2,9¶4,8                                 :: ms                :: 'loss' to 0.25 to
            measured :: delay,loss¶7,0%¶9,20%¶8,0%                            :: ms, column delay  :: column 2 reports lost probes
            measured :: h : 4.00 - 8.00 6.00                                  :: one way           :: 'loss' to 0.25 to
            measured :: h: icmp_seq=1 time=4 ms¶h: icmp_seq=4 time=8 ms       :: one way           :: 'loss' to 0.5 to
            measured :: h: time=4 ms¶2 packets transmitted, 1 received, 50% loss :: one way        :: 'loss' to 0.5 to
            matrix   :: from,to,delay¶a,b,7¶a,b,¶b,a,9¶b,a,8                  :: ms                :: 'loss' to 0.25 to
            """)
    void lost_probes_need_a_loss_or_the_option(
            String form, String text, String options, String advice, @TempDir Path folder) {
        assertThat(SavedDelayFile.read(folder, form, text, options, 2)
                        .lostProbes()
                        .orElseThrow())
                .contains(advice, "'lost ignored'");
        assertThat(SavedDelayFile.read(folder, form, text, options + ", lost ignored", 2)
                        .lostProbes())
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " :: ", quoteCharacter = '`', textBlock = """
            measured :: seq,delay¶1,7¶2,9¶3,8                                 :: ms
            measured :: delay,loss¶7,0%¶9,0%¶8,0%                             :: ms, column delay
            measured :: h: icmp_seq=2 time=4 ms¶h: icmp_seq=1 time=8 ms       :: ms
            matrix   :: from,to,delay¶a,a,¶a,b,7¶b,a,9                        :: ms
            """)
    void a_whole_file_has_no_lost_probes(String form, String text, String options, @TempDir Path folder) {
        assertThat(SavedDelayFile.read(folder, form, text, options, 2).lostProbes())
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " :: ", textBlock = """
            t,rtt¶0,7¶1,-¶2,-¶3,9                             :: ms, time t, times in s
            rtt¶7¶¶¶9                                         :: ms, every 1s, empty lines lost
            h: icmp_seq=1 time=7 ms¶h: icmp_seq=4 time=9 ms   :: every 1s
            """)
    void an_outage_in_a_trace_needs_the_option(String text, String options, @TempDir Path folder) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> SavedDelayFile.read(folder, "trace", text, options, 2))
                .withMessage(
                        "d can mean two things: 50.0 % of its probes were lost, and a trace loses no message; add the"
                                + " option 'lost ignored' to keep the delay before them, and give the outage as 'partition' or 'loss'");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "p50,2¶p90,3",
                "quantile,delay¶0.5,2¶0.9,3",
                "p50,p90¶2,3",
                "Latency Distribution¶50% 2ms¶90% 3ms"
            })
    void percentiles_without_their_maximum_take_the_tail_from_the_option(String text, @TempDir Path folder) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> SavedDelayFile.list(folder, text, "ms"))
                .withMessage("d can mean two things: 10.0 % of the delays exceed the highest bound; say how long they"
                        + " are, as in 'overflow 6ms'");
        assertThat(SavedDelayFile.shares(SavedDelayFile.list(folder, text, "ms, overflow 1s"))
                        .get(1000.0))
                .isCloseTo(0.1, within(0.02));
    }
}
