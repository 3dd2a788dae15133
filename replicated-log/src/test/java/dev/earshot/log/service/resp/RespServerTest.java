package dev.earshot.log.service.resp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.log.LogHost;
import dev.earshot.log.Read;
import dev.earshot.runtime.tls.KeyFiles;
import dev.earshot.runtime.tls.TestAuthority;
import dev.earshot.specs.net.RawRespClient;
import io.netty.handler.ssl.DelegatingSslContext;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SNIMatcher;
import javax.net.ssl.SNIServerName;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RespServerTest {
    private static final Clock AHEAD = Clock.offset(Clock.systemUTC(), Duration.ofDays(2));

    private RespTestCluster served = new RespTestCluster();

    @AfterEach
    void close() throws IOException {
        served.close();
    }

    private void restartWith(LogHost.Builder builder) throws IOException {
        served.close();
        served = new RespTestCluster(builder);
    }

    private long applied(int member) {
        return served.logs
                .get(member)
                .read(Read.LINEARIZABLE, store -> 0)
                .join()
                .index();
    }

    @Test
    void what_one_member_has_acknowledged_another_reads_without_a_command() throws IOException {
        assertThat(served.connect(1)
                        .ask(
                                "SET a 1 NX EX 1000",
                                "set a 2 nx",
                                "SET b 1 XX",
                                "SET a 3 GET",
                                "DECRBY a 5",
                                "MSET c x d y",
                                "DEL d e"))
                .containsExactly("+OK", "$-1", "$-1", "$1 1", ":-2", "+OK", ":1");
        long before = applied(2);

        RawRespClient other = served.connect(2);
        assertThat(other.ask("MGET a b c", "EXISTS a d", "DBSIZE", "TTL a"))
                .containsExactly("*3 $2 -2 $-1 $1 x", ":1", ":2", ":-1");
        assertThat(applied(2)).isEqualTo(before);
        assertThat(other.ask("INFO").get(0))
                .contains(
                        "member:p2\r\nleader:p",
                        "commit_index:" + before + "\r\napplied_index:" + before + "\r\nlag:0\r\n",
                        "db0:keys=2,");
    }

    @Test
    void errors_and_what_clients_send_when_they_connect() throws IOException {
        RawRespClient wire = served.connect(0);

        assertThat(wire.ask(
                        "GET", "SET a b NX XX", "SET a b EX 0", "SET a b PX 01", "FLY a\r\n+b", "SELECT 1", "HELLO 4"))
                .containsExactly(
                        "-ERR wrong number of arguments for 'get' command",
                        "-ERR syntax error",
                        "-ERR invalid expire time in 'set' command",
                        "-ERR value is not an integer or out of range",
                        "-ERR unknown command 'FLY', with args beginning with: 'a  +b' ",
                        "-ERR DB index is out of range",
                        "-NOPROTO unsupported protocol version");
        assertThat(wire.ask(
                        "COMMAND DOCS",
                        "CONFIG GET appendonly",
                        "CLIENT SETINFO LIB-NAME x",
                        "CLIENT SETNAME me",
                        "CLIENT GETNAME",
                        "SELECT 0",
                        "QUIT"))
                .containsExactly("*0", "*2 $10 appendonly $2 no", "+OK", "+OK", "$2 me", "+OK", "+OK");
        assertThat(wire.rest()).isEmpty();
    }

    @Test
    @Tag("slow")
    void a_pipeline_keeps_the_order_of_reads_and_writes_and_takes_few_commands() throws IOException {
        List<String> requests = new ArrayList<>();
        List<String> replies = new ArrayList<>();
        for (int i = 1000; i < 2000; i++) {
            requests.addAll(List.of("GET n", "PING", "INCR n"));
            replies.addAll(List.of("$4 " + i, "+PONG", ":" + (i + 1)));
        }
        RawRespClient wire =
                served.connect(served.serve(served.service(1, Read.STALE, Clock.systemUTC(), Long.MAX_VALUE)));
        wire.ask("SET n 1000");

        assertThat(wire.ask(requests.toArray(String[]::new))).isEqualTo(replies);
        assertThat(applied(1)).isLessThan(100);
    }

    @Test
    @Tag("slow")
    void large_replies_keep_their_place_in_a_pipeline() throws IOException {
        String large = "x".repeat(300_000);
        RawRespClient wire = served.connect(1);
        wire.ask("SET a " + large);

        assertThat(wire.ask("APPEND a 1", "GET a", "APPEND a 2", "MGET a", "DEL a", "GET a"))
                .containsExactly(
                        ":300001", "$300001 " + large + "1", ":300002", "*1 $300002 " + large + "12", ":1", "$-1");
    }

    @Test
    void a_key_is_gone_after_its_time_although_the_log_is_idle() throws IOException {
        RawRespClient wire = served.connect(1);
        wire.ask("SET a 1 PX 1");
        long deadline = served.stores.get(1).usage().firstDeadline();
        while (deadline != Long.MAX_VALUE && System.currentTimeMillis() <= deadline + 50) {
            Thread.onSpinWait();
        }

        assertThat(wire.ask("GET a")).containsExactly("$-1");
    }

    @Test
    @Tag("slow")
    void a_clock_that_is_ahead_costs_a_command_and_ends_no_key() throws IOException {
        RawRespClient wire = served.connect(served.serve(served.service(1, Read.LEASE, AHEAD, Long.MAX_VALUE)));
        wire.ask("SET a 1 EX 86400", "SET large " + "x".repeat(300_000) + " EX 86400");
        long before = applied(1);

        assertThat(wire.ask("GET a")).containsExactly("$1 1");
        assertThat(applied(1)).isGreaterThan(before);
        assertThat(wire.ask("GET large").get(0)).startsWith("$300000 x");
    }

    @Test
    @Tag("slow")
    void the_leader_moves_the_time_when_a_key_is_due() throws IOException {
        served.connect(0).ask("SET a 1 EX 86400");
        long before = applied(0);
        for (int member = 0; member < 3; member++) {
            served.serve(served.service(member, Read.LINEARIZABLE, Clock.systemUTC(), 0))
                    .reclaim();
        }
        assertThat(applied(0)).isEqualTo(before);

        List<RespServer> ahead = Stream.of(0, 1, 2)
                .map(member -> served.serve(served.service(member, Read.LINEARIZABLE, AHEAD, 0)))
                .toList();
        for (int tries = 0; tries < 1000 && applied(0) == before; tries++) {
            ahead.forEach(RespServer::reclaim);
        }
        assertThat(applied(0)).isGreaterThan(before);
    }

    @Test
    @Tag("slow")
    void malformed_or_oversize_input_closes_that_connection_only() throws IOException {
        RespServer server = served.serve(served.service(0));
        RawRespClient good = served.connect(server);
        String largest = "x".repeat((1 << 20) - 32 - 3 * 4 - "SETa".length());
        assertThat(good.ask("SET a " + largest)).containsExactly("+OK");

        assertThat(served.connect(server)
                        .send("INCR n\r\n*1\r\n*1\r\nINCR n\r\n")
                        .rest())
                .isEqualTo(":1\r\n-ERR Protocol error: expected '$'\r\n");
        assertThat(served.connect(server)
                        .send("*3\r\n$3\r\nSET\r\n$1\r\na\r\n$" + (largest.length() + 1) + "\r\n")
                        .rest())
                .isEqualTo("-ERR Protocol error: invalid bulk length; the limit of a request is 1 MiB\r\n");
        assertThat(served.connect(server)
                        .send("MGET" + " a".repeat(5000) + "\r\nINCR n\r\n")
                        .rest())
                .isEqualTo("-ERR the reply has 5242700007 bytes, and the limit is 16 MiB; ask for fewer keys\r\n");
        assertThat(served.connect(server).send("POST / HTTP/1.1\r\nINCR n\r\n").rest())
                .isEqualTo("-ERR Protocol error: this port does not serve HTTP\r\n");
        assertThat(good.ask("GET n")).containsExactly("$1 1");
    }

    @Test
    @Tag("slow")
    void a_client_that_has_closed_its_side_gets_its_replies() throws IOException {
        RawRespClient wire = served.connect(0).send("SET a 1\nGET a\n");
        wire.socket.shutdownOutput();

        assertThat(wire.rest()).isEqualTo("+OK\r\n$1\r\n1\r\n");
    }

    @Test
    @Tag("slow")
    void connections_their_memory_and_the_store_are_limited() throws IOException {
        KeyValueService service = served.service(0, Read.LINEARIZABLE, Clock.systemUTC(), 100);
        RespServer server =
                served.own(new RespServer(service, RespTestCluster.PLAIN, new RespServer.Budget(2, 100_000)));
        RawRespClient small = served.connect(server);
        RawRespClient large = served.connect(server);
        assertThat(small.ask("SET a 1")).containsExactly("+OK");
        assertThat(large.ask("SET b 1", "GET a", "DEL a"))
                .containsExactly("-OOM command not allowed when used memory > 'maxmemory'.", "$1 1", ":1");

        assertThat(served.connect(server).rest()).isEqualTo("-ERR max number of clients reached\r\n");
        assertThatThrownBy(() -> large.ask("ECHO " + "x".repeat(200_000))).isInstanceOf(IOException.class);
        assertThat(small.ask("SET b 1")).containsExactly("+OK");
    }

    @Test
    void writes_that_wait_while_the_store_fills_are_refused() throws IOException {
        RawRespClient wire = served.connect(served.serve(served.service(0, Read.LINEARIZABLE, Clock.systemUTC(), 100)));

        assertThat(wire.ask("SET a 1", "WATCH a", "MULTI", "SET b 1", "EXEC", "DBSIZE", "SET c 1", "DEL a b c"))
                .endsWith(":1", "-OOM command not allowed when used memory > 'maxmemory'.", ":1");
    }

    @Test
    void a_reply_arrives_if_it_fits_the_budget_and_is_otherwise_an_error() throws IOException {
        RawRespClient wire = served.connect(served.own(
                new RespServer(served.service(0), RespTestCluster.PLAIN, new RespServer.Budget(2, 128_000))));
        String value = "v".repeat(10_000);
        assertThat(wire.ask("SET a " + value)).containsExactly("+OK");

        assertThat(wire.ask("MGET" + " a".repeat(12))).containsExactly("*12" + (" $10000 " + value).repeat(12));
        assertThat(wire.ask("MGET" + " a".repeat(13)))
                .containsExactly("-ERR the reply has 130135 bytes, and the limit is 126000 bytes with this heap;"
                        + " ask for fewer keys, or give the member a larger heap");
    }

    @Test
    void names_count_in_the_budget() throws IOException {
        RawRespClient wire = served.connect(
                served.own(new RespServer(served.service(0), RespTestCluster.PLAIN, new RespServer.Budget(2, 9000))));
        assertThat(wire.ask("CLIENT SETNAME " + "n".repeat(5000))).containsExactly("+OK");

        assertThatThrownBy(() -> wire.ask("EXISTS " + "k".repeat(5000))).isInstanceOf(IOException.class);
    }

    @Test
    void short_words_count_by_the_heap_that_they_take() throws IOException {
        RespServer server =
                served.own(new RespServer(served.service(0), RespTestCluster.PLAIN, new RespServer.Budget(2, 4000)));
        RawRespClient wire = served.connect(server);
        for (int i = 0; i < 3; i++) {
            assertThat(wire.ask("EXISTS" + " a".repeat(50))).containsExactly(":0");
        }

        assertThatThrownBy(() -> wire.ask("EXISTS" + " a".repeat(200))).isInstanceOf(IOException.class);
    }

    @Test
    @Tag("slow")
    void a_full_log_delays_requests_and_refuses_none() throws IOException {
        restartWith(LogHost.builder().pendingBytes(1));
        RespServer server = served.serve(served.service(1));
        List<RawRespClient> wires = List.of(served.connect(server), served.connect(server), served.connect(server));

        for (RawRespClient wire : wires) {
            wire.send("INCR n\r\n".repeat(5000));
        }

        for (RawRespClient wire : wires) {
            assertThat(wire.replies(5000)).allMatch(reply -> reply.startsWith(":"));
        }
        assertThat(wires.get(0).ask("GET n")).containsExactly("$5 15000");
    }

    @Test
    @Tag("slow")
    void a_client_that_does_not_read_waits_until_it_does() throws IOException {
        RespServer server = served.serve(served.service(0));
        RawRespClient other = served.connect(server);
        other.ask("SET a " + "x".repeat(1_000_000));

        RawRespClient lazy = served.connect(server).send("GET a\r\n".repeat(100) + "SET done 1\r\n");
        for (int i = 0; i < 300; i++) {
            assertThat(other.ask("GET done")).containsExactly("$-1");
        }

        for (int i = 0; i < 100; i++) {
            assertThat(lazy.reply()).hasSize(1_000_009);
        }
        assertThat(lazy.reply()).isEqualTo("+OK");
    }

    @Test
    @Tag("slow")
    void without_a_majority_the_outcome_of_a_write_is_unknown_and_only_stale_reads_answer() throws IOException {
        restartWith(LogHost.builder().timeout(Duration.ofMillis(100)).patience(Duration.ofMillis(300)));
        RawRespClient stale =
                served.connect(served.serve(served.service(0, Read.STALE, Clock.systemUTC(), Long.MAX_VALUE)));
        RawRespClient wire = served.connect(0);
        while (!wire.ask("SET a 1").equals(List.of("+OK"))) {
            Thread.onSpinWait();
        }
        served.group.stop(1);
        served.group.stop(2);

        assertThat(wire.ask("INCR a").get(0)).startsWith("-UNKNOWN the command may or may not take effect: ");
        assertThat(wire.ask("GET a").get(0)).startsWith("-TRYAGAIN the command had no effect: ");
        assertThat(stale.ask("GET a")).containsExactly("$1 1");
    }

    @Test
    void the_protocol_changes_between_two_replies_of_a_pipeline() throws IOException {
        assertThat(served.connect(0)
                        .ask(
                                "SET a $-1\r\n",
                                "GET b",
                                "HELLO 3",
                                "GET b",
                                "MGET b a b",
                                "CONFIG GET d?t*",
                                "INFO none",
                                "CONFIG HELP",
                                "HELLO 2",
                                "GET b"))
                .map(reply -> reply.replaceAll("\\$6 server.*proto (:\\d).*", "$1"))
                .containsExactly(
                        "+OK",
                        "$-1",
                        "%7 :3",
                        "_",
                        "*3 _ $5 $-1\r\n _",
                        "%1 $9 databases $1 1",
                        "=4 txt:",
                        "*1 +CONFIG GET <pattern> [<pattern> ...]",
                        "*14 :2",
                        "$-1");
    }

    @Test
    @Tag("medium")
    void new_commands_and_the_skew_stay_out_of_the_log_until_all_members_are_upgraded() throws IOException {
        AtomicBoolean isUpgraded = new AtomicBoolean();
        List<RespServer> servers = Stream.of(0, 1, 2)
                .map(p -> served.serve(new KeyValueService(
                        served.logs.get(p),
                        served.stores.get(p),
                        Read.LINEARIZABLE,
                        Clock.systemUTC(),
                        () -> 59_500,
                        isUpgraded::get,
                        false,
                        Long.MAX_VALUE)))
                .toList();
        RawRespClient wire = served.connect(servers.get(0));
        String waits =
                "-TRYAGAIN the command had no effect: it needs Earshot 0.5.0 at every member; upgrade and start the others, or remove them";

        assertThat(wire.ask("SET a 1", "GETDEL a", "INCR a", "MULTI", "DEL a", "EXEC", "WATCH a", "GET a"))
                .containsExactly("+OK", waits, ":2", "+OK", "+QUEUED", waits, waits, "$1 2");
        assertThat(served.stores.get(0).usage().skew()).isZero();

        isUpgraded.set(true);
        assertThat(wire.ask("MULTI", "DEL a", "EXEC", "GETDEL a"))
                .as("after a WATCH that failed")
                .endsWith("*-1", "$1 2");
        for (int tries = 0; tries < 1000 && served.stores.get(0).usage().skew() == 0; tries++) {
            servers.forEach(RespServer::reclaim);
            applied(0);
        }
        assertThat(wire.ask("INFO replication").get(0)).contains("clock_skew_ms:60000");
    }

    @Test
    void writes_depend_on_the_value_and_keep_or_change_the_deadline() throws IOException {
        RawRespClient wire = served.connect(0);

        assertThat(wire.ask(
                        "SET a 1 IFEQ 1",
                        "SET a 1 IFNE 1 EXAT 5000000000",
                        "SET a 2 IFEQ 1 KEEPTTL GET",
                        "EXPIRE a 9 GT",
                        "PEXPIRETIME a",
                        "GETEX a PERSIST",
                        "TTL a",
                        "SCAN 0 MATCH [^b]"))
                .containsExactly("$-1", "+OK", "$1 1", ":0", ":5000000000000", "$1 2", ":-1", "*2 $1 0 *1 $1 a");
        assertThat(wire.ask(
                        "SET a 3 NX IFEQ 2",
                        "SET a 3 IFEQ",
                        "DELEX a IFEQ 1",
                        "DELIFEQ a 1",
                        "DELIFEQ a 2",
                        "SET a 1 PXAT 1",
                        "TYPE a"))
                .containsExactly("-ERR syntax error", "-ERR syntax error", ":0", ":0", ":1", "+OK", "+none");
    }

    @Test
    void a_password_is_needed_first() throws IOException {
        RespServer server = served.own(
                new RespServer(served.service(0), new RespAccessPolicy(RespTestCluster.FREE, null, "secret")));
        String wrong = "-WRONGPASS invalid username-password pair or user is disabled.";
        String none = "-NOAUTH Authentication required.";

        assertThat(served.connectAsStranger(server)
                        .ask(
                                "SET a 1",
                                "AUTH secre",
                                "AUTH root secret",
                                "HELLO 2 AUTH default x",
                                "INFO",
                                "AUTH secret",
                                "GET a"))
                .containsExactly(none, wrong, wrong, wrong, none, "+OK", "$-1");
        assertThat(served.connectAsStranger(server).ask("HELLO 2 AUTH default secret", "PING"))
                .endsWith("+PONG");
    }

    @Test
    @Tag("slow")
    void tls_is_what_a_port_beyond_loopback_needs(@TempDir Path folder) throws IOException {
        KeyFiles files = new KeyFiles(
                folder.resolve("ca.crt"), folder.resolve("p0.crt"), Optional.of(folder.resolve("p0.key")), "");
        new TestAuthority("test").issue(files, "p0", Optional.of("127.0.0.1"), TestAuthority.VALID);
        CompletableFuture<String> handshaker = new CompletableFuture<>();
        var tls = new DelegatingSslContext(
                RespAccessPolicy.tls(files.certificate(), files.key().orElseThrow())) {
            @Override
            protected void initEngine(SSLEngine engine) {
                SSLParameters parameters = engine.getSSLParameters();
                parameters.setSNIMatchers(List.of(new SNIMatcher(0) {
                    @Override
                    public boolean matches(SNIServerName name) {
                        handshaker.complete(Thread.currentThread().getName());
                        return true;
                    }
                }));
                engine.setSSLParameters(parameters);
            }
        };
        RespServer server = served.own(
                new RespServer(served.service(0), new RespAccessPolicy(RespTestCluster.FREE, tls, "secret")));
        var trusting = (JdkSslContext) SslContextBuilder.forClient()
                .trustManager(files.authority().toFile())
                .build();

        try (RawRespClient wire = new RawRespClient(
                trusting.context().getSocketFactory().createSocket(RespTestCluster.FREE.getAddress(), server.port()))) {
            SSLParameters named = new SSLParameters();
            named.setServerNames(List.of(new SNIHostName("p0")));
            ((SSLSocket) wire.socket).setSSLParameters(named);
            assertThat(wire.ask("AUTH secret", "INCR a")).containsExactly("+OK", ":1");
            assertThat(handshaker.getNow("")).startsWith("earshot-tls");
        }
        assertThat(served.connectAsStranger(server).send("AUTH secret\r\n").rest())
                .doesNotContain("OK");
        KeyFiles other =
                new KeyFiles(files.authority(), folder.resolve("p1.crt"), Optional.of(folder.resolve("p1.key")), "");
        new TestAuthority("test").issue(other, "p1", Optional.empty(), TestAuthority.VALID);
        assertThatThrownBy(() ->
                        RespAccessPolicy.tls(files.certificate(), other.key().orElseThrow()))
                .hasMessageContaining("cannot be used: a handshake with them fails");
        InetSocketAddress any = new InetSocketAddress(0);
        assertThat(new RespAccessPolicy(any, tls, "secret").toString()).doesNotContain("secret");
        assertThatThrownBy(() -> new RespAccessPolicy(any, null, "secret"))
                .hasMessageEndingWith("; add --tls-certificate and --tls-key");
    }

    @Test
    @Tag("medium")
    void after_quit_a_tls_connection_ends_with_close_notify(@TempDir Path folder) throws IOException {
        Path key = folder.resolve("p0.key");
        KeyFiles files = new KeyFiles(folder.resolve("ca.crt"), folder.resolve("p0.crt"), Optional.of(key), "");
        new TestAuthority("test").issue(files, "p0", Optional.of("127.0.0.1"), TestAuthority.VALID);
        var access =
                new RespAccessPolicy(RespTestCluster.FREE, RespAccessPolicy.tls(files.certificate(), key), "secret");
        RespServer server = served.own(new RespServer(served.service(0), access));
        var trusting = (JdkSslContext) SslContextBuilder.forClient()
                .trustManager(files.authority().toFile())
                .build();
        // the JDK's client tolerates a missing close_notify, but reads up to the end of the socket only without one
        Socket strict = new Socket(RespTestCluster.FREE.getAddress(), server.port()) {
            @Override
            public InputStream getInputStream() throws IOException {
                return new FilterInputStream(super.getInputStream()) {
                    @Override
                    public int read(byte[] bytes, int offset, int length) throws IOException {
                        int count = super.read(bytes, offset, length);
                        assertThat(count).as("bytes before close_notify").isNotNegative();
                        return count;
                    }
                };
            }
        };

        try (RawRespClient wire = new RawRespClient(
                trusting.context().getSocketFactory().createSocket(strict, "127.0.0.1", server.port(), true))) {
            assertThat(wire.send("QUIT\r\n").rest()).isEqualTo("+OK\r\n");
        }
    }
}
