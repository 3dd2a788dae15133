package dev.earshot.experiments.latency;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Files in which a row could be lost, or taken for a delay that it is not. All are made up. */
class NothingMisreadTest {
    private static final String MIXED = "name,value¶bytes_in,900¶call_duration,7¶bytes_in,800¶call_duration,9";

    @TempDir
    Path folder;

    @Tag("medium")
    @ParameterizedTest
    @ValueSource(
            strings = {
                ",,,¶7,,,¶8,5,,¶9,6,4,",
                ",7,8,9¶,,5,6¶,,,4¶,,,",
                ",7,8,9¶,,5,6¶,,,4",
                ",7,8,9¶7,,5,6¶8,5,,4¶9,6,4,",
                "x,,,¶7,x,,¶8,5,x,¶9,6,4,x",
                "-,7,8,9¶-,-,5,6¶-,-,-,4",
                "A,B,C,D¶,,,¶7,,,¶8,5,,¶9,6,4,",
                "A,B,C,D¶,7,8,9¶,,5,6¶,,,4¶,,,",
                "A,B,C,D¶,7,8,9¶7,,5,6¶8,5,,4¶9,6,4,",
                ",A,B,C,D¶A,,,,¶B,7,,,¶C,8,5,,¶D,9,6,4,",
                ",A,B,C,D¶B,7,,,¶C,8,5,,¶D,9,6,4,",
                ",A,B,C¶B,7,,¶C,8,5,¶D,9,6,4",
                ",A,B,C,D¶A,,7,8,9¶B,,,5,6¶C,,,,4¶D,,,,",
                ",A,B,C,D¶A,,7,8,9¶B,,,5,6¶C,,,,4",
                ",B,C,D¶A,7,8,9¶B,,5,6¶C,,,4",
                "from,A,B,C,D¶A,,7,8,9¶B,7,,5,6¶C,8,5,,4¶D,9,6,4,",
                ",A,B,C,D¶A,x,7,8,9¶B,7,x,5,6¶C,8,5,x,4¶D,9,6,4,x"
            })
    void a_matrix_needs_no_diagonal_whatever_its_separator_and_its_names(String layout) {
        for (String text : List.of(
                layout, layout.replace("A", "x"), layout.replace("B", "NA").replace("D", "x"))) {
            String markdown =
                    ("| " + text.replace(",", " | ").replace("¶", " |¶| ") + " |").replaceFirst("¶", "¶|---|---|¶");
            for (String saved : List.of(
                    text,
                    text.replace(',', ';'),
                    text.replace(',', '→'),
                    layout.contains("C") ? markdown : "Delays¶¶" + text)) {
                assertThat(SavedDelayFile.links(SavedDelayFile.matrix(folder, saved, "ms", 4), 4))
                        .as(saved)
                        .isEqualTo(SavedDelayFile.numbers("7 8 9 7 5 6 8 5 4 9 6 4"));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "7¶8,9",
                "7¶8 9",
                "  a b¶b 7¶c 8 9",
                ",7,8¶,,9¶,,",
                "7,8¶,9",
                ",b,c¶a,7,8¶b,,9",
                ",,a,x,c¶,far,1,2,3¶,a,,7,8¶,x,7,,9¶,c,8,9,"
            })
    void three_places_have_three_delays(String text) {
        assertThat(SavedDelayFile.links(
                        SavedDelayFile.matrix(folder, text, text.contains("x") ? "ms, places a x c" : "ms", 3), 3))
                .isEqualTo(SavedDelayFile.numbers("7 8 7 9 8 9"));
    }

    @Test
    void a_diagonal_is_not_taken_for_links() {
        assertThat(SavedDelayFile.links(SavedDelayFile.matrix(folder, ",1,7,8¶,,1,9¶,,,1", "ms", 3), 3))
                .isEqualTo(SavedDelayFile.numbers("7 8 7 9 8 9"));
        assertThat(SavedDelayFile.links(SavedDelayFile.matrix(folder, "2,1,8¶,2,9¶,,2", "ms, size 3", 3), 3))
                .isEqualTo(SavedDelayFile.numbers("1 8 1 9 8 9"));
        assertThatThrownBy(() -> SavedDelayFile.matrix(folder, "1¶7,1¶8,9,1", "ms", 3))
                .hasMessage(
                        "d:1 has 1 number; there is one for each of p0 to p2; if this is a triangle, write 0 on its diagonal");
    }

    @Test
    void each_reply_has_its_own_unit() {
        String text =
                "h: seq=1 time=500 ns¶h: seq=2 time=250 µs¶h: seq=3 time=3 ms¶h: seq=4 time=1.5 s (slow)¶h: seq=5 time=1 min";

        assertThat(SavedDelayFile.shares(SavedDelayFile.list(folder, text, "one way")))
                .containsOnlyKeys(0.0005, 0.25, 3.0, 1500.0, 60_000.0);
    }

    @Test
    void a_line_that_is_no_reply_is_counted_or_refused() {
        String reply = "h: seq=1 time=3 ms¶";

        assertThat(SavedDelayFile.list(
                                folder,
                                "run: interval=1s¶" + reply + "reset¶" + reply + "h: seq=3 time=?¶done",
                                "one way")
                        .summary())
                .isEqualTo("2 pings of h, one way, 3 ms; 2 other lines left out, from line 3 on");
        assertThatThrownBy(() -> SavedDelayFile.list(folder, reply + "slow answer took=2 s", ""))
                .hasMessageStartingWith("d:2 has a time");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                MIXED,
                "metric,ms¶a,7¶b,3¶a,9",
                "value,unit¶7,ms¶900,B¶8,ms",
                "name,value¶response,7¶status,200¶response,9",
                "Messgröße;Wert¶Antwortzeit;7¶Durchsatz;900¶Antwortzeit;9",
                "latency,7¶threads,40¶latency,9",
                "api.rtt 7¶api.errors 0¶api.rtt 9",
                "_field;_value¶up;1¶lag;7¶up;1"
            })
    void mixed_metrics_are_refused(String text) {
        assertThatThrownBy(() -> SavedDelayFile.list(folder, text, "ms")).hasMessageContaining("mixes the metrics");
    }

    @Test
    void they_are_refused_also_with_a_column_far_down_and_in_a_table_of_links() {
        assertThatThrownBy(() -> SavedDelayFile.list(
                        folder, "name,value¶" + "rtt,7¶".repeat(2000) + "loss,0", "ms, column value"))
                .hasMessage(
                        "d mixes the metrics rtt, loss in column name; add the option 'metric NAME' to choose one, or 'metric all' if all are delays in one unit");
        String links = "from,to,kind,value¶a,b,rtt,7¶a,b,mbps,900";
        assertThatThrownBy(() -> SavedDelayFile.matrix(folder, links, "ms", 2))
                .hasMessageContaining("mixes the metrics");
        assertThat(SavedDelayFile.links(SavedDelayFile.matrix(folder, links, "ms, metric rtt, one way", 2), 2))
                .containsExactly(7.0, 7.0);
    }

    @Test
    void an_option_chooses_the_metric() {
        assertThat(SavedDelayFile.list(folder, MIXED, "ms, metric call_duration")
                        .summary())
                .isEqualTo("2 delays in column value, one way, 7 to 9 ms; 2 rows of other metrics left out");
        assertThat(SavedDelayFile.list(folder, MIXED, "ms, metric all").summary())
                .endsWith("7 to 900 ms");
        assertThatThrownBy(() -> SavedDelayFile.list(folder, MIXED, "ms, metric call"))
                .hasMessage("d has no row of the metric 'call'; line 2 has [1] bytes_in, [2] 900");
    }

    @ParameterizedTest
    @ValueSource(strings = {"host,value¶cpu-1,7¶cpu-2,9", "metric,value¶lag,7¶lag,9"})
    void hosts_and_one_label_are_no_mixture(String text) {
        assertThat(SavedDelayFile.shares(SavedDelayFile.list(folder, text, "ms")))
                .containsOnlyKeys(7.0, 9.0);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "name,value¶oslo,7¶rome,9",
                "op,latency¶rate,7¶size,9",
                "GET /time,7¶GET /size,9",
                "value,result¶7,ok¶9,error"
            })
    void other_labels_need_an_option(String text) {
        assertThatThrownBy(() -> SavedDelayFile.list(folder, text, "ms")).hasMessageContaining("'metric all'");
        assertThat(SavedDelayFile.shares(SavedDelayFile.list(folder, text, "ms, metric all")))
                .containsOnlyKeys(7.0, 9.0);
    }

    @Test
    void a_column_of_units_applies_to_its_rows() {
        String list = "metric,value,unit¶rtt,7000,us¶size,900,B¶rtt,9,ms";

        assertThat(SavedDelayFile.shares(SavedDelayFile.list(folder, list, "ms, metric rtt, one way")))
                .containsOnlyKeys(7.0, 9.0);
        assertThat(SavedDelayFile.shares(SavedDelayFile.list(folder, list, "unit ms, metric rtt, one way")))
                .containsOnlyKeys(7000.0, 9.0);
        assertThat(SavedDelayFile.links(SavedDelayFile.matrix(folder, "from,to,delay,unit¶a,b,7000,us", "ms", 2), 2))
                .containsExactly(7.0, 7.0);
    }
}
