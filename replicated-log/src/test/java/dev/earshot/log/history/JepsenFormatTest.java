package dev.earshot.log.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class JepsenFormatTest {
    @Test
    void a_process_has_one_call_at_a_time_and_none_after_an_unknown_one() throws IOException {
        History history = new History(() -> 0);
        int write = history.invoke(7, Call.write("x", "a \"b\"\n"));
        history.ok(history.invoke(7, Call.read("x")), "c");
        history.unknown(write);
        history.ok(history.invoke(7, Call.compareAndSet("x", null, "d")), "0");
        history.ok(history.invoke(8, Call.increment("y", 2)), "2");
        history.fail(history.invoke(8, Call.append("z", "e")));
        history.invoke(8, Call.read("z"));

        StringBuilder text = new StringBuilder();
        JepsenFormat.write(history.operations(), text);

        assertThat(text.toString()).isEqualTo("""
                {:index 0, :time 0, :process 0, :type :invoke, :f :write, :value ["x" "a \\"b\\"\\n"]}
                {:index 1, :time 1, :process 1, :type :invoke, :f :read, :value ["x" nil]}
                {:index 2, :time 2, :process 1, :type :ok, :f :read, :value ["x" "c"]}
                {:index 3, :time 3, :process 0, :type :info, :f :write, :value ["x" "a \\"b\\"\\n"]}
                {:index 4, :time 4, :process 1, :type :invoke, :f :cas, :value ["x" [nil "d"]]}
                {:index 5, :time 5, :process 1, :type :fail, :f :cas, :value ["x" [nil "d"]]}
                {:index 6, :time 6, :process 2, :type :invoke, :f :add, :value ["y" 2]}
                {:index 7, :time 7, :process 2, :type :ok, :f :add, :value ["y" 2], :result 2}
                {:index 8, :time 8, :process 2, :type :invoke, :f :append, :value ["z" "e"]}
                {:index 9, :time 9, :process 2, :type :fail, :f :append, :value ["z" "e"]}
                {:index 10, :time 10, :process 2, :type :invoke, :f :read, :value ["z" nil]}
                """);
    }
}
