package dev.earshot.runtime.metrics;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class MetersTest {
    @Test
    void stalled_requests_block_no_scrape_and_the_oldest_are_closed() throws IOException {
        InetSocketAddress address;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            address = (InetSocketAddress) free.getLocalSocketAddress();
        }
        List<Socket> stalled = new ArrayList<>();
        try (Meters meters = Meters.served(address)) {
            meters.counter("late", "late messages", () -> 7);
            for (int i = 0; i < ScrapeThreads.MOST_REQUESTS + 8; i++) {
                stalled.add(sent(address, "GET /metr"));

                try (Socket scrape = sent(address, "GET /metrics HTTP/1.0\r\n\r\n")) {
                    assertThat(new String(scrape.getInputStream().readAllBytes(), US_ASCII))
                            .startsWith("HTTP/1.1 200")
                            .contains("earshot_late_total 7.0");
                }
            }

            assertThat(stalled.get(0).getInputStream().read()).isEqualTo(-1);
        } finally {
            for (Socket socket : stalled) {
                socket.close();
            }
        }
    }

    private static Socket sent(InetSocketAddress address, String request) throws IOException {
        Socket socket = new Socket(address.getAddress(), address.getPort());
        socket.setSoTimeout(300_000);
        socket.getOutputStream().write(request.getBytes(US_ASCII));
        return socket;
    }
}
