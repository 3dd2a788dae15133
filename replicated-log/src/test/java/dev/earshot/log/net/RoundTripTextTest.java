package dev.earshot.log.net;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.log.repair.OutageDiagnosis;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class RoundTripTextTest {
    @Test
    void the_text_has_a_line_for_each_peer() {
        SortedMap<String, Long> trips = new TreeMap<>(Map.of("p1", 0L, "eu-2.example", 412L));

        assertThat(RoundTripText.write(trips)).isEqualTo("eu-2.example=412\np1=0\n");
        assertThat(RoundTripText.read("eu-2.example=412\np1=0\n")).isEqualTo(trips);
    }

    @Test
    void the_diagnosis_of_an_earlier_release_gives_no_round_trips() {
        assertThat(RoundTripText.read("")).isEmpty();
        assertThat(RoundTripText.read(OutageDiagnosis.ofLostSnapshot("p1", 40))).isEmpty();
    }
}
