package dev.earshot.experiments.latency;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Files with numbers that are no delays, and their harmless neighbours. All are made up. */
class GuessesTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(delimiterString = " :: ", quoteCharacter = '`', textBlock = """
            HOST: h  Loss%  Avg¶ 1.|-- gw  0.0%  0.7¶ 2.|-- far  0.0%  31.2 :: 'separator blanks'
            1 gw¶2 core¶3 far                                 :: line 1 has [1] 1, [2] gw
            d_bucket{le="5"} 70¶d_bucket{le="9"} 95           :: 'column NAME'
            d{quantile="0.5"} 7¶d{quantile="0.9"} 9           :: 'column NAME'
            d_sum 700¶d_count 95                              :: is a statistic
            0-5,70¶5-10,25¶10-20,5                            :: 'column NAME'
            <5ms;70¶<10ms;25                                  :: 'column NAME'
            [2, 4)  70 |@@@@|¶[4, 8)  25 |@|                  :: 'column NAME'
            "(0, 5]",70¶"(5, 10]",25                          :: 'column NAME'
            bucket,count¶fast,70¶slow,25                      :: 'column NAME'
            latency,requests¶0-5,70¶5-10,25                   :: 'column NAME'
            le,value¶1,70¶2,95¶5,99                           :: 'column NAME'
            le,value¶1,70¶2,95¶3,99                           :: 'column NAME'
            0.5,70¶1.5,25¶4.5,5                               :: 'column NAME'
            500, 71, 1, 512¶1003, 75, 1, 512¶500, 69, 1, 512  :: 'column NAME'
            0.5,71¶1.0,75¶1.5,69¶0.5,70¶1.0,72                :: 'column NAME'
            time_ms,x1¶5,71¶10,75¶16,69¶5,70¶11,72            :: 'column NAME'
            1700000003 up¶1700000001 up                       :: 'column NAME'
            17 rtt=7.5¶12 rtt=6.5                             :: 'column NAME'
            got 7ms¶got 9ms¶a b c 8ms¶a b c 8ms               :: d:
            t=7¶t=9¶t=8¶3¶4¶5¶6                               :: 'skip 2'
            seq,rtt¶1,7¶2,9¶,16                               :: d:4: '16' looks like the total
            host,rtt¶a,7¶b,9¶c,8¶合計,24                      :: looks like the total
            host,rtt¶h1,7¶h2,9¶h3,9¶Promedio,8.33             :: looks like the total or mean
            7¶9¶8¶¶24¶8                                       :: d:5: '24' looks like the total
            `# Histogram¶00 0¶01 412¶02 9120¶03 31`           :: 'weights NAME'
            `# latencies¶1 3¶2 412¶3 9120¶4 31`               :: 'weights NAME'
            `# Latency¶3 41¶4 912¶5 331¶6 24`                 :: 'weights NAME'
            `# Histogram (us)¶3 41¶4 912¶5 331¶6 24`          :: 'weights NAME'
            `# Histogram¶3 0.05¶4 0.60¶5 0.25¶6 0.10`         :: 'weights NAME'
            Test results¶10 70¶20 95¶30 25¶40 12              :: 'weights NAME'
            level,hits¶1,70¶2,95¶3,25¶4,12                    :: 'weights NAME'
            requests 900¶errors 3¶latency 7                   :: 'column NAME'
            1: gw 1ms¶2: core 9ms¶3: far 70ms                 :: 'column NAME'
            0.000¶1.001¶2.001¶3.003                           :: 'column NAME'
            percentile¶50¶90                                  :: 'column NAME'
            percentile,ms¶50,¶90,                             :: has no column of delays
            rtt¶#DIV/0!¶7¶9                                   :: d:2: '#DIV/0!' is not a number
            rtt¶about 8¶7¶9                                   :: d:2: 'about 8' is not a number
            rtt_us¶n/a¶7¶9                                    :: says us,
            of 7 :¶s=3 r=3 to l=0¶times¶a b c 8ms             :: above it have numbers
            0¶70¶60¶65                                        :: 'skip 1'
            0,1¶70.5,64¶60.5,64¶65.5,64                       :: 'skip 1'
            p5,2¶p20,3¶p50,7                                  :: may be a table of percentiles
            stat,ms¶p99,9¶p50,3¶p90,7                         :: may be a table of percentiles
            Dauer [Sek.]¶0.07                                 :: says s,
            latence en secondes¶0.07                          :: says s,
            retardo (microsegundos)¶70                        :: says us,
            Задержка (мкс)¶70                                 :: says us,
            遅延（秒）¶0.07                                   :: says s,
            delay (sec.)¶0.07                                 :: says s,
            Reply from ::1: time=4ms¶Reply from ::1: bytes=32 time=? TTL=9 :: d:2 has a time, but not as ping
            """)
    void numbers_that_may_be_no_delays_are_refused(String text, String message) {
        assertThatThrownBy(() -> SavedDelayFile.list(folder, text, "ms")).hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " :: ", quoteCharacter = '`', textBlock = """
            192.0.2.1,7¶192.0.2.2,9                           :: ms :: 7 9
            [10:00:01.250] 7¶[10:00:02.250] 9                 :: ms :: 7 9
            2026-01-01T10:00:00.5Z,7¶2026-01-01T10:00:01.5Z,9 :: ms :: 7 9
            eu-west-1,7¶us-east-2,9¶ap-south-1,8              :: ms, metric all :: 7 8 9
            p1,7¶p2,9¶p3,8                                    :: ms :: 7 8 9
            seq=1 7¶seq=2 9¶seq=3 8                           :: ms :: 7 8 9
            rtt_avg 7¶rtt_avg 9                               :: ms, one way :: 7 9
            7,64,0¶9,64,1¶8,64,0                              :: ms, column 1 :: 7 8 9
            10¶20¶30¶60                                       :: ms, weights none :: 10 20 30 60
            0¶5¶10                                            :: ms, weights none, zeros kept :: 0 5 10
            Second run, every 5 s¶rtt¶7¶9                     :: ms, one way :: 7 9
            Probes in second rack¶rtt¶7¶9                     :: ms, one way :: 7 9
            `# rtt¶1 7¶2 9¶3 8`                               :: ms, one way, column 2 :: 7 8 9
            request latency_ms¶1 2¶2 3¶3 250¶4 2              :: ms, column 2 :: 2 3 250
            seq,value¶1,7¶2,9¶3,8                             :: ms, column 2 :: 7 8 9
            `# Histogram¶00 0¶01 412¶02 912¶03 0`             :: ms, column 1, weights 2 :: 1 2
            7¶9¶8¶24                                          :: ms, column 1 :: 7 8 9 24
            500, 71, 1¶1003, 75, 1¶500, 69, 1                 :: ms, column 2 :: 69 71 75
            percentile,ms¶p5,2¶p20,3¶p50,7                    :: ms, overflow 7ms :: 2 3 7
            """)
    void labels_and_options_leave_no_doubt(String text, String options, String millis) {
        assertThat(SavedDelayFile.shares(SavedDelayFile.list(folder, text, options))
                        .keySet())
                .containsExactlyElementsOf(SavedDelayFile.numbers(millis));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "@ からの応答: バイト数 =32 時間 #ms TTL=9",
                "来自 @ 的回复: 字节=32 时间#ms TTL=9",
                "@의 응답: 바이트=32 시간#ms TTL=9",
                "Ответ от @: число байт=32 время#мс TTL=9",
                "Žâ¢¥â ®â @: ç¨á«® ¡ ©â=32 ¢à¥¬ï#¬á TTL=9",
                "Respuesta desde @: bytes=32 tiempo#m TTL=9",
                "@ cevabı: bayt=32 süre#ms TTL=9",
                "64 字节，来自 @: icmp_seq=1 ttl=9 时间# 毫秒",
                "len=46 ip=@ ttl=9 seq=0 flags=SA rtt# ms"
            })
    void ping_is_read_in_any_language(String reply) {
        for (String host : List.of("192.0.2.7", "2001:db8::7")) {
            String text = reply.replace("#", "<1") + "¶" + reply.replace("#", "=8")
                    + "¶@:¶ aa = 3, bb = 2, cc = 1 (33% d)¶ e = 0ms, f = 8ms, g = 4ms";

            assertThat(SavedDelayFile.list(folder, text.replace("@", host), "").summary())
                    .startsWith("2 pings of " + host + ", round trips halved to one way, 0.25 to 4 ms")
                    .contains("; 1 lost");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"1,2,7¶1,3,9¶2,3,8", "i j d¶0 1 0.7¶0 2 0.9¶1 2 0.8", "0,1,7,0¶1,2,9,0¶2,3,8,0¶3,0,7,0"})
    void a_square_list_of_links_is_not_taken_for_a_matrix(String text) {
        assertThatThrownBy(() -> SavedDelayFile.matrix(folder, text, "ms", 3))
                .hasMessageContaining("may have a row for each link");
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " :: ", textBlock = """
            latency_ms,density¶2,0.7¶4,0.29¶1000,0.01      :: ms, column 1 :: the delays are sorted beside the unused column density
            latency_ms,requests¶1,70¶2,25¶5,4              :: ms, column 1 :: the delays are sorted beside the unused column requests
            rtt,share¶1,0.5¶2,0.4¶9,0.1                    :: ms, column 1 :: the delays are sorted beside the unused column share
            Anteil;Latenz¶1%;9¶9%;4¶2%;2                   :: ms :: the delays are sorted beside the unused column Anteil
            1ms,70¶2ms,25¶4ms,5                            :: ms, column 1 :: the delays are sorted beside the unused column 2
            rtt,a,b¶1,5,3¶2,4,1                            :: ms, column rtt :: beside the unused columns a, b
            job,le,rtt_bucket¶a,2,7¶a,4,9¶b,2,3¶b,4,5      :: ms, column 3 :: the header names buckets beside the unused column le
            bucket_ms,value¶16,100¶2,70¶4,99               :: ms, column 1 :: the header names buckets beside the unused column value
            rtt,ccdf¶2,0.3¶4,0.01¶8,0                      :: ms, weights ccdf :: a complementary CDF has no weights
            """)
    void a_table_that_may_be_a_histogram_is_refused(String text, String options, String doubt) {
        assertThatThrownBy(() -> SavedDelayFile.list(folder, text, options)).hasMessageContaining(doubt);
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " :: ", textBlock = """
            rtt¶1¶2¶9                               :: ms
            host,rtt¶a,1¶b,2¶c,9                    :: ms
            seq,rtt¶1,5¶2,5¶3,5                     :: ms
            bucket,rtt_ms¶1,4¶2,7¶3,5               :: ms, column 2
            rtt,density¶2,0.7¶4,0.29¶1000,0.01      :: ms, weights density
            rtt,n¶1,5¶2,70¶3,20¶4,21                :: ms, weights n
            rtt,count¶1,500¶9,20                    :: ms, weights none, column 1
            """)
    void other_tables_are_read(String text, String options) {
        assertThat(SavedDelayFile.list(folder, text, options + ", one way").summary())
                .contains(" delays in column rtt");
    }

    @Test
    void rows_of_places_that_are_not_chosen_may_be_empty() {
        String text = "|site|a|b|¶|c|5|6|¶|d|||¶|a|0|7|¶|b|3|0|";

        assertThat(SavedDelayFile.links(SavedDelayFile.matrix(folder, text, "ms, places a b", 2), 2))
                .containsExactly(7.0, 3.0);
    }

    @Test
    void each_link_draws_from_its_own_samples() {
        assertThat(SavedDelayFile.shares(SavedDelayFile.matrix(folder, "from,to,ms¶a,b,7¶b,a,2¶a,b,¶a,b,4", "", 2)))
                .containsOnlyKeys(4.0, 7.0);
    }

    @Test
    void a_distribution_is_no_trace() {
        assertThatThrownBy(() -> SavedDelayFile.open(folder, "trace", "p50,2¶p99,7", "ms")
                        .read())
                .hasMessageContaining("no order");
    }
}
