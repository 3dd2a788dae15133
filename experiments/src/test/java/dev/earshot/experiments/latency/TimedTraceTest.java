package dev.earshot.experiments.latency;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.earshot.runtime.faults.Faults;
import dev.earshot.specs.Pid;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimedTraceTest {
    private static final long MILLI = 1_000_000;

    @TempDir
    Path folder;

    private DelayFile.Reading read(String text, String options) {
        return SavedDelayFile.read(folder, "trace", text, options, 3);
    }

    private static Faults.Sender sender(DelayFile.Reading reading, long seed) {
        return Faults.seeded(seed).delay(reading.links().between(0, 1)).from(Pid.of(0), 3);
    }

    /** 7 ms for 200 ms, then 3 ms and 9 ms for 100 ms each, and the same again. */
    private static void assertSteps(DelayFile.Reading reading) {
        Faults.Sender sender = sender(reading, 1);
        for (long start : List.of(0L, 400 * MILLI)) {
            for (int to : List.of(1, 2)) {
                assertThat(LongStream.of(0, 200 * MILLI - 1, 200 * MILLI, 300 * MILLI - 1, 300 * MILLI, 400 * MILLI - 1)
                                .map(now -> sender.fate(to, 0, start + now) / MILLI))
                        .containsExactly(7L, 7L, 3L, 3L, 9L, 9L);
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " :: ", quoteCharacter = '`', textBlock = """
            time_s :: 5 :: 5.2 :: 5.3
            Zeit (s) :: -0,1 :: 0,1 :: 0,2
            elapsedMs :: 0 :: 200 :: 300
            t :: 0ms :: 0.2 s :: 300ms
            timestamp :: 1767225600.1 :: 1767225600.3 :: 1767225600.4
            timestamp :: 1767225600100 :: 1767225600300 :: 1767225600400
            timestamp :: 1767225600100000 :: 1767225600300000 :: 1767225600400000
            timestamp :: 1767225600100000000 :: 1767225600300000000 :: 1767225600400000000
            uptime_ns :: 2000000000 :: 2200000000 :: 2300000000
            at :: 2025-12-31T23:59:59.8Z :: 2026-01-01T00:00:00Z :: 2026-01-01T00:00:00.100000Z
            at :: 2026-03-29 01:59:59.8+01:00 :: 2026-03-29 03:00:00+0200 :: 2026-03-29 01:00:00.1 UTC
            at :: 2026-01-01 10:00:00+01 :: 2026-01-01T10:00:00.2+01:00[Europe/Rome] :: 2026-01-01 10:00:00.3 +0100 CET
            at :: 2026/01/31 23:59:59,8 :: 2026/02/01 00:00 :: 2026/02/01 00:00:00,1
            at :: 31.01.2026 23:59:59,8 :: 1.2.2026 0:00:00 :: 01.02.2026 00:00:00,1
            at :: 1/2/2026 11:59:59.8 AM :: 1/2/2026 12:00:00 PM :: 1/2/2026 12:00:00.1 PM
            at :: Jan 2, 2026 10:00:00 CET :: Jan 2, 2026 10:00:00.2 CET :: Jan 2, 2026 10:00:00.3 CET
            at :: [23:59:59.900] :: [00:00:00.100] :: [00:00:00.200]
            """)
    void times_are_read_as_people_save_them(String name, String first, String second, String third) {
        assertSteps(read(name + ";delay_ms¶" + first + ";7¶" + second + ";3¶" + third + ";9", "time " + name));
        assertSteps(read("delay→" + name + "¶7→" + first + "¶3→" + second + "¶9→" + third, "ms, time 2"));
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " :: ", quoteCharacter = '`', textBlock = """
            7¶7¶3¶9                                  :: ms, every 100ms              :: again after 0.4 s
            14¶NaN¶6¶18                              :: ms, every 0,1 s, round trip, lost ignored  :: 1 row without a value
            seq,rtt¶1,¶2,7¶3,3¶4,9                   :: ms, every 100ms, one way, lost ignored     :: 1 row without a value
            0,7¶2,3¶3,9                              :: ms, time 1, times in 100ms   :: again after 0.4 s
            t_s,value¶0,7¶200,3¶300,9                :: ms, time t_s, times in ms    :: again after 0.4 s
            t_ms,rtt¶0,lost¶50,7¶200,3¶300,9¶,n/a    :: ms, time t_ms, one way, lost ignored       :: 2 rows without a value
            t_ms,rtt¶0,7¶200,3¶300,9¶350,            :: ms, time t_ms, one way, lost ignored       :: again after 0.4 s
            t_ms,rtt¶300,9¶200,3¶0,7                 :: ms, time t_ms, one way       :: 3 delays
            t_ms,rtt¶0,7¶200,3¶200,3¶200,¶300,9      :: ms, time t_ms, one way, lost ignored       :: 4 delays
            t_ms,metric,value¶0,a,7¶0,b,1¶200,a,3¶300,a,9 :: ms, time t_ms, metric a :: 1 row of other metrics
            rtt_ms¶7¶NaN¶""¶3¶9                      :: ms, one way, every 100ms, empty lines skipped, lost ignored :: 3 delays
            delay_ms¶7¶¶3¶9                                :: every 100ms, empty lines lost, lost ignored :: 3 delays
            delay_ms¶7¶0¶3¶9                               :: every 100ms, zeros lost, lost ignored :: 1 row without a value
            h : 14 - 6 18                            :: every 100ms, lost ignored                  :: 1 lost
            h: icmp_seq=65534 time=14 ms¶h: icmp_seq=0 time=6 ms¶h: icmp_seq=1 time=18 ms :: every 100ms, lost ignored :: 3 pings
            h: icmp_seq=1 time=14 ms¶Request timeout for icmp_seq 2¶h: icmp_seq=4 time=18 ms¶h: icmp_seq=3 time=6 ms :: every 100ms, lost ignored :: 3 pings
            Reply from h: time=14ms¶Request timed out.¶Reply from h: time=6ms¶Reply from h: time=18ms :: every 100ms, lost ignored :: 1 lost
            h : [0], 64 bytes, 14 ms¶h : [1], timed out¶h : [2], 64 bytes, 6 ms¶h : [3], 64 bytes, 18 ms :: every 100ms, lost ignored :: 1 lost
            [1767225600.1] h: seq=1 time=14 ms¶[1767225600.3] h: seq=2 time=6 ms¶[1767225600.4] h: seq=3 time=18 ms :: time 1 :: 3 pings
            """)
    void a_message_gets_the_delay_that_is_in_force(String text, String options, String remark) {
        DelayFile.Reading reading = read(text, options);

        assertSteps(reading);
        assertThat(reading.summary()).contains(remark);
    }

    @Test
    void a_random_trace_agrees_with_a_sorted_map() {
        SplittableRandom random = new SplittableRandom(5);
        TreeMap<Long, Long> reference = new TreeMap<>();
        StringBuilder text = new StringBuilder("time_ns,delay_ns");
        for (int row = 0; row < 1500; row++) {
            long time = random.nextLong(5000);
            reference.putIfAbsent(time, random.nextLong(1, 1000));
            text.append('¶').append(time).append(',').append(reference.get(time));
        }
        long period = 2 * reference.lastKey() - reference.lowerKey(reference.lastKey()) - reference.firstKey();

        Faults.Sender sender = sender(read(text.toString(), "time time_ns"), 1);

        for (long now = 0; now < 3 * period; now++) {
            assertThat(sender.fate(1, 0, now))
                    .isEqualTo(reference
                            .floorEntry(reference.firstKey() + now % period)
                            .getValue());
        }
    }

    @Test
    void a_process_that_joins_late_finds_the_trace_where_the_others_are() {
        Faults faults =
                Faults.seeded(1).delay(read("7¶3¶9", "ns, every 10h").links().between(0, 1));

        TraceClock.startAt(
                faults, System.currentTimeMillis() - Duration.ofHours(15).toMillis());

        assertThat(faults.from(Pid.of(2), 3).fate(1, 0, 0)).isEqualTo(3);
    }

    @Test
    void each_link_may_start_at_a_random_time() {
        DelayFile.Reading reading = read("7¶3¶9", "ns, every 1s, start random");

        assertThat(LongStream.range(0, 20).map(seed -> sender(reading, seed).fate(1, 0, 0)))
                .containsOnly(7L, 3L, 9L);
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " :: ", textBlock = """
            time_s,delay_ms¶0,5¶1,5¶2,50                  :: time_s
            rtt,at¶7,2026-01-01 10:00:00¶3,2026-01-01 10:00:01¶9,2026-01-01 10:00:02 :: at
            seq,ts,rtt¶1,1767225600,7¶2,1767225601,3¶3,1767225602,9 :: ts
            [1767225600.1] h: seq=1 time=14 ms¶[1767225600.3] h: seq=2 time=6 ms :: 1
            """)
    void a_trace_without_a_clock_is_offered_its_column_of_times(String text, String column) {
        String options = "ms, one way";

        assertThatIllegalArgumentException()
                .isThrownBy(() -> read(text, options))
                .withMessage(
                        "a trace is replayed by its clock, so say when the rows of d were measured: add the option 'time "
                                + column
                                + "' or their interval, as in 'every 1s'; to draw them at random, use measured(…)");
        assertThat(read(text, options + ", time " + column).summary()).contains("replayed by the clock");
        assertThatIllegalArgumentException().isThrownBy(() -> read(text, options + ", time none"));
        assertThat(SavedDelayFile.list(folder, text, options).summary()).doesNotContain("clock");
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " :: ", quoteCharacter = '`', textBlock = """
            t,rtt¶0,7¶1,3                       :: time t             :: d:2: the time '0' has no unit; add an option such as 'times in s' or 'times in ms'
            t_s,rtt¶0,7¶,3                      :: time t_s           :: d:3: '' is not a time; expected a number, 10:00:00.5 or 2026-01-31T10:00:00.5Z
            t,rtt¶10:30,7¶10:31,3               :: time t             :: d:2: '10:30' is not a time
            t,rtt¶2026-02-30 10:00:00,7         :: time t             :: d:2: '2026-02-30 10:00:00' is not a time
            t_s,rtt¶0,7¶1e999,3                 :: time t_s           :: d:3: '1e999' is not a time
            t_s,rtt¶0,7¶1e12,3                  :: time t_s           :: d:3 lies more than 10000 days from the first row
            t,rtt¶1/2/2026 23:59,7¶2/2/2026 0:00,3 :: time t          :: d:3: '2/2/2026 0:00' cannot be compared with the first time
            t,rtt¶10:00:00Z,7¶11:00:01,3        :: time t             :: d:3: '11:00:01' cannot be compared with the first time
            t_s,rtt¶5,7¶5,3                     :: time t_s           :: all rows of d have the same time
            t_s,rtt¶0,7¶1,3                     :: time tim           :: d has no column 'tim'
            t_s,rtt¶0,7¶1,3                     :: time rtt, column 2 :: both name column rtt
            t_s,rtt¶0,7¶1,3                     :: time t_s, every 1s :: give one of them
            t_s,rtt¶0,7¶1,3                     :: times in s         :: add the option 'time COLUMN'
            t_s,rtt¶0,7¶1,3                     :: time 1, times in x :: 'x' is not a unit
            rtt,n¶7,2¶3,5                       :: every 1s, weights n :: has no order to replay
            7¶3                                 :: every 0s           :: 'every 0s' must be above 0
            7¶3                                 :: every 100          :: '100' needs a unit
            h: seq=1 time=4 ms                  :: time 1             :: d:1 has no timestamp
            h: seq=1 time=4 ms                  :: time t             :: give the option 'time 1'
            a : 4 6¶b : 5 7                     :: every 1s, host all :: a clock replays one host
            """)
    void times_that_cannot_be_replayed_are_refused(String text, String options, String message) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> read(text, "ms, " + options))
                .withMessageContaining(message);
    }
}
