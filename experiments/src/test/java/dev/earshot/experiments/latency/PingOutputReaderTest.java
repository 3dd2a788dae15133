package dev.earshot.experiments.latency;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PingOutputReaderTest {
    private static final String TWO_HOSTS = "a   : 4.00 - 8.00¶::1 : 20.0 20.0 20.0";

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "PING h (h) 56(84) bytes of data.¶64 bytes from h: icmp_seq=1 ttl=64 time=4.00 ms"
                        + "¶64 bytes from h: icmp_seq=1 ttl=64 time=99 ms (DUP!)¶64 bytes from h: icmp_seq=3 ttl=64 time=8 ms"
                        + "¶¶3 packets transmitted, 2 received, 33% packet loss, time 2003ms"
                        + "¶rtt min/avg/max/mdev = 4.000/6.000/8.000/2.000 ms",
                "[17.5] 64 bytes from name (h): icmp_seq=1 ttl=64 time=4 ms¶From g icmp_seq=2 Destination Host Unreachable"
                        + "¶[19.5] 64 Bytes von name (h): icmp_seq=3 ttl=64 Zeit=8,0 ms",
                "64 bytes from h: icmp_seq=0 ttl=57 time=4.000 ms¶Request timeout for icmp_seq 1"
                        + "¶16 bytes from h, icmp_seq=2 hlim=64 time=8.000 ms",
                "¶Pinging h with 32 bytes of data:¶Reply from h: bytes=32 time=4ms TTL=57¶Request timed out."
                        + "¶Reply from h: time=8ms¶    Packets: Sent = 3, Received = 2, Lost = 1 (33% loss),"
                        + "¶    Minimum = 4ms, Maximum = 8ms, Average = 6ms",
                "Réponse de h : octets=32 temps=4 ms TTL=57¶Request timed out.¶Antwort von h: Bytes=32 Zeit=8ms TTL=57",
                "h : [0], 64 bytes, 4.00 ms (4.00 avg, 0% loss)¶h : [1], timed out (4.00 avg, 50% loss)"
                        + "¶[17.5] h : [2], 64 bytes, 8.00 ms (6.00 avg, 33% loss)¶¶h : 4.00 - 8.00",
                "h : [0], 64 bytes, 4.00 ms (4.00 avg, 0% loss)¶h : [1], timed out (4.00 avg, 50% loss)"
                        + "¶h : [2], 64 bytes, 8.00 ms (6.00 avg, 33% loss)¶h : xmt/rcv/%loss = 3/2/33%, min/avg/max = 4/6/8",
                "h : 4.00 - 8.00",
                "h is alive (4.00 ms)¶h is unreachable¶h is alive (8.00 ms)"
            })
    void each_reply_counts_once_and_is_halved(String text) {
        DelayFile.Reading reading = SavedDelayFile.list(folder, text, "ms");

        assertThat(SavedDelayFile.shares(reading)).containsOnlyKeys(2.0, 4.0);
        assertThat(reading.summary())
                .isEqualTo("2 pings of h, round trips halved to one way, 2 to 4 ms; 1 lost and left out"
                        + (text.contains("DUP") ? "; 1 duplicate left out" : ""));
    }

    @Test
    void a_time_below_the_resolution_of_windows_is_taken_as_half_of_it() {
        assertThat(SavedDelayFile.list(folder, "Reply from ::1: time<1ms", "one way")
                        .summary())
                .isEqualTo("1 ping of ::1, one way, 0.5 ms; 1 with only an upper bound taken as half of it");
    }

    @Test
    void one_of_several_hosts_must_be_chosen() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> SavedDelayFile.list(folder, TWO_HOSTS, ""))
                .withMessage("d has replies from a, ::1; add the option 'host NAME' to choose one, or 'host all'");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> SavedDelayFile.list(folder, TWO_HOSTS, "host b"))
                .withMessage("d has no reply from b; its hosts are a, ::1");
        assertThat(SavedDelayFile.shares(SavedDelayFile.list(folder, TWO_HOSTS, "host [::1]")))
                .containsOnlyKeys(10.0);
        assertThat(SavedDelayFile.shares(SavedDelayFile.list(folder, TWO_HOSTS, "host all")))
                .containsOnlyKeys(2.0, 4.0, 10.0);
    }

    @Test
    void totals_alone_and_halving_twice_are_refused() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> SavedDelayFile.list(folder, "h : xmt/rcv/%loss = 3/3/0%, min/avg/max = 4/6/8", "ms"))
                .withMessageEndingWith("has no time of a reply; run ping without -q, or fping with -C");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> SavedDelayFile.list(folder, "h : 4.00 8.00", "0.5ms"))
                .withMessageContaining("halved anyway");
    }
}
