package dev.earshot.log.service.resp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.log.Read;
import dev.earshot.specs.net.RawRespClient;
import java.io.IOException;
import java.time.Clock;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class TransactionsTest {
    private static final String ABORTED = "-EXECABORT Transaction discarded because of previous errors.";

    private final RespTestCluster served = new RespTestCluster();

    @AfterEach
    void close() throws IOException {
        served.close();
    }

    @Test
    void queued_commands_run_at_exec_and_only_a_refused_one_stops_the_others() throws IOException {
        RawRespClient wire = served.connect(0);

        assertThat(wire.ask("SET d 100", "MULTI", "DEL d", "CLIENT SETNAME me", "DISCARD", "CLIENT GETNAME", "EXEC"))
                .containsExactly("+OK", "+OK", "+QUEUED", "+QUEUED", "+OK", "$-1", "-ERR EXEC without MULTI");
        assertThat(wire.ask("MULTI", "DECRBY d 10", "PING", "SET d 1 what", "MGET d e", "SETNX d 1", "EXEC"))
                .endsWith("*5 :90 +PONG -ERR syntax error *2 $2 90 $-1 :0");
        assertThat(wire.ask("MULTI", "DEL d", "GET", "EXEC", "GET d")).endsWith(ABORTED, "$2 90");
    }

    @Tag("medium")
    @Test
    void a_watch_sees_each_change_at_another_member_even_if_it_is_taken_back() throws IOException {
        RawRespClient wire = served.connect(1);
        RawRespClient other = served.connect(2);
        other.ask("SET a 1");

        for (String change :
                List.of("SET a 1", "SET b 1,DEL b", "MULTI,SET b 1,DEL b,EXEC", "EXPIRE a 9999", "FLUSHALL")) {
            wire.ask("WATCH a b");
            other.ask("SET c 1", "DEL b c", "SET a 2 NX");
            assertThat(wire.ask("MULTI", "SET n 1", "EXEC", "WATCH a b")).endsWith("*1 +OK", "+OK");
            other.ask(change.split(","));
            assertThat(wire.ask("WATCH a", "MULTI", "SET m 1", "EXEC", "GET m"))
                    .as(change)
                    .endsWith("*-1", "$-1");
        }
        assertThat(wire.ask("WATCH a", "SET a 1", "UNWATCH", "WATCH a", "MULTI", "INCR a", "EXEC"))
                .endsWith("*1 :2");
    }

    @Test
    void a_transaction_beyond_a_limit_has_no_effect() throws IOException {
        RawRespClient wire = served.connect(0);
        String largest = "SET a " + "x".repeat((1 << 20) - 2 * 32 - 3 * 4 - "SETa".length());

        assertThat(wire.ask("MULTI", largest, "EXEC")).endsWith("*1 +OK");
        assertThat(wire.ask("MULTI", "INCR n", largest, "EXEC"))
                .endsWith("-ERR the limit of a transaction, with its watched keys, is 1 MiB; split it", ABORTED);
        assertThat(wire.ask("MULTI", "INCR n", "MGET a a a", "EXEC", "GET n"))
                .endsWith("-EXECABORT Transaction discarded because its replies exceed 2 MiB; split it", "$-1");

        RawRespClient full = served.connect(served.serve(served.service(0, Read.STALE, Clock.systemUTC(), 100)));
        assertThat(full.ask("MULTI", "INCR n", "EXEC")).endsWith(ABORTED);
        assertThat(full.ask("MULTI", "DELEX a IFNE y", "EXEC")).endsWith("*1 :1");
    }

    @Test
    void a_transaction_without_an_end_has_no_effect_and_holds_up_nobody_else() throws IOException {
        RespServer server = served.serve(served.service(0));
        RawRespClient open = served.connect(server);
        RawRespClient other = served.connect(server);

        assertThat(open.ask("MULTI", "INCR d")).containsExactly("+OK", "+QUEUED");
        assertThat(other.ask("INCR d")).containsExactly(":1");
        assertThat(open.send("QUIT\r\nINCR d\r\n").rest()).isEqualTo("+OK\r\n");
        assertThat(other.ask("INCR d")).containsExactly(":2");
    }
}
