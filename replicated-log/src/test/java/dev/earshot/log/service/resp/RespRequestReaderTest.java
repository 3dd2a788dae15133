package dev.earshot.log.service.resp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.log.service.resp.RespRequestReader.Request;
import dev.earshot.specs.net.RawRespClient;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.redis.RedisCodecException;
import java.util.List;
import org.junit.jupiter.api.Test;

class RespRequestReaderTest {
    private static List<List<String>> read(boolean authenticated, int piece, String bytes) {
        EmbeddedChannel channel =
                new EmbeddedChannel(new RespRequestReader(() -> authenticated, 0, size -> {}).handlers());
        for (int at = 0; at < bytes.length(); at += piece) {
            channel.writeInbound(
                    Unpooled.copiedBuffer(bytes.substring(at, Math.min(bytes.length(), at + piece)), ISO_8859_1));
        }
        return channel.inboundMessages().stream()
                .map(request -> ((Request) request)
                        .words().stream()
                                .map(word -> new String(word, ISO_8859_1))
                                .toList())
                .toList();
    }

    private static void refused(boolean authenticated, String bytes, String why) {
        assertThatThrownBy(() -> read(authenticated, 1 << 14, bytes))
                .isInstanceOf(RedisCodecException.class)
                .hasMessageStartingWith(why);
    }

    @Test
    void requests_are_the_same_however_the_bytes_are_cut() {
        List<String> binary = List.of("SET", "\n\n\r\n\0\377\r", "", "\n");
        String bytes = "PING\n\n\r\n*0\r\n*-1\r\n" + RawRespClient.request(binary)
                + "\n  echo \"a \\x41\\n\\\"\" 'it\\'s\\n' \303\251\r\nx\n" + RawRespClient.request(binary);

        for (int piece = 1; piece <= bytes.length(); piece++) {
            assertThat(read(true, piece, bytes))
                    .as("pieces of %d", piece)
                    .containsExactly(
                            List.of("PING"),
                            binary,
                            List.of("echo", "a A\n\"", "it's\\n", "\303\251"),
                            List.of("x"),
                            binary);
        }
    }

    @Test
    void lengths_are_refused_before_their_bytes_come() {
        refused(true, "*65537\r\n", "invalid multibulk length; the limit is 65536");
        refused(true, "*1\r\n$536870912\r\n", "invalid bulk length; the limit of a request is 1 MiB");
        refused(true, "*2\r\n$600000\r\n" + "x".repeat(600_000) + "\r\n$600000\r\n", "invalid bulk length; the limit");
        refused(false, "*11\r\n", "unauthenticated multibulk length");
        refused(false, "*1\r\n$16385\r\n", "unauthenticated bulk length");
    }

    @Test
    void lines_without_an_end_are_refused() {
        refused(true, "x".repeat(100_000), "length: ");
        refused(true, "x".repeat(65_537) + "\r\n", "too big inline request");
        refused(true, "*" + "1".repeat(100_000), "too many characters");
        refused(true, "*1\r\n$" + "1".repeat(100_000), "too many characters");
    }

    @Test
    void only_flat_arrays_of_strings_are_requests() {
        refused(true, "*1\r\n*1\r\n", "expected '$'");
        refused(true, "*1\r\n:1\r\n", "expected '$'");
        refused(true, "*1\r\n$-1\r\n", "invalid bulk length");
        refused(true, "$1\r\nx\r\n", "expected '*' or an inline request");
        refused(true, "get \"a\r\n", "unbalanced quotes in request");
        refused(true, "get 'a'b\r\n", "unbalanced quotes in request");
        refused(true, "get \377\r\n", "inline request is not UTF-8");
    }
}
