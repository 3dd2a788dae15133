package dev.earshot.specs.itf;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Pid;
import dev.earshot.specs.PidMap;
import dev.earshot.specs.PidSet;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class EncodingTest {
    sealed interface Vote {}

    record For(long value, PidSet by) implements Vote {}

    private static String readable(Object value) {
        return Encoding.readable(Encoding.canonical(Encoding.of(value)));
    }

    @Test
    void values_are_shown_without_the_marks_of_the_format() {
        assertThat(readable(Optional.of(-3))).isEqualTo("-3");
        assertThat(readable(Optional.empty())).isEqualTo("-");
        assertThat(readable(new For(7, PidSet.of(Pid.of(0), Pid.of(2))))).isEqualTo("For[by={p0,p2}, value=7]");
        assertThat(readable(PidMap.of(2, q -> q.index() > 0))).isEqualTo("[p0=false, p1=true]");
    }
}
