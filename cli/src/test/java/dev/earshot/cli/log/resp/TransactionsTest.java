package dev.earshot.cli.log.resp;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class TransactionsTest {
    private static final String REFUSED = "-ERR transactions are not supported, so this command has no effect;"
            + " send DISCARD, then the commands without MULTI";
    private static final String ABORTED =
            "-EXECABORT transactions are not supported, so no command since MULTI had an effect";

    private final Served served = new Served();

    @AfterEach
    void close() throws IOException {
        served.close();
    }

    @Test
    void of_a_pipeline_only_the_commands_around_a_transaction_take_effect() throws IOException {
        Wire wire = served.connect(0);

        assertThat(wire.ask("SET d 100", "MULTI", "DEL d", "DISCARD", "INCR d", "DISCARD"))
                .containsExactly("+OK", "+OK", REFUSED, "+OK", ":101", "-ERR DISCARD without MULTI");
        assertThat(wire.ask("multi", "DECRBY d 10", "exec", "INCR d", "EXEC"))
                .containsExactly("+OK", REFUSED, ABORTED, ":102", "-ERR EXEC without MULTI");
    }

    @Test
    void no_error_ends_a_transaction_whose_commands_come_one_by_one() throws IOException {
        Wire wire = served.connect(0);
        wire.ask("MULTI");

        for (String request :
                List.of("MULTI", "DISCARD it", "RESET", "SET", "GET d", "HELLO 2 SETNAME me", "CLIENT SETNAME me")) {
            assertThat(wire.ask(request)).containsExactly(REFUSED);
            assertThat(wire.ask("SET d 1")).containsExactly(REFUSED);
        }

        assertThat(wire.ask("EXEC", "DBSIZE", "CLIENT GETNAME")).containsExactly(ABORTED, ":0", "$-1");
    }

    @Test
    void a_transaction_without_an_end_has_no_effect_and_holds_up_nobody_else() throws IOException {
        RespServer server = served.serve(served.service(0));
        Wire open = served.connect(server);
        Wire other = served.connect(server);

        assertThat(open.ask("MULTI", "INCR d")).containsExactly("+OK", REFUSED);
        assertThat(other.ask("INCR d")).containsExactly(":1");
        assertThat(open.send("QUIT\r\nINCR d\r\n").rest()).isEqualTo("+OK\r\n");
        assertThat(other.ask("INCR d")).containsExactly(":2");
    }
}
