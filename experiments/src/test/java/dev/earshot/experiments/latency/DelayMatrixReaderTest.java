package dev.earshot.experiments.latency;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DelayMatrixReaderTest {
    private static final String REGIONS =
            "RTT (ms),East US,East US 2,São Paulo¶East US,2,8,120¶East US 2,10,2,116¶São Paulo,122,118,4";

    @TempDir
    Path folder;

    @Tag("medium")
    @ParameterizedTest
    @CsvSource(delimiterString = " :: ", quoteCharacter = '`', textBlock = """
            0,1,2¶3,0,4¶5,6,0                               :: ms :: 1 2 3 4 5 6
            0,1,2¶1,0,1¶2,1,0                               :: ms :: 1 2 1 1 2 1
            0,1,2,3¶1,0,1,2¶2,1,0,1¶3,2,1,0                 :: ms :: 1 2 1 1 2 1
            0,→7,→2¶3,→0,→4¶5,→6,→0                         :: ms :: 7 2 3 4 5 6
            0,7,2,fra¶3,0,4,lon¶5,6,0,nyc                   :: ms :: 7 2 3 4 5 6
            0,7,2,9¶3,0,4,9¶5,6,0,9                         :: ms, size 3 :: 7 2 3 4 5 6
            0,7,2,9¶3,0,4,9¶5,6,0,9                         :: ms :: 7 2 3 4 5 6
            0,1,2,9¶1,0,4,9¶2,6,0,9                         :: ms :: 1 2 1 4 2 6
            0,1,2¶3,0,4¶5,6,0¶9,9,9                         :: ms :: 1 2 3 4 5 6
            0;12.125;140¶3;0;4¶5;6;0                        :: ms :: 12.125 140 3 4 5 6
            Ohio (us),Cork (eu),Kobe (jp)¶0,7,2¶3,0,4¶5,6,0 :: ms :: 7 2 3 4 5 6
            ,a,b,c¶,s,s,s¶a,0,7,2¶b,3,0,4¶c,5,6,0           :: `` :: 7000 2000 3000 4000 5000 6000
            ,to c,to a,to b¶from a,2,1,7¶from b,4,3,1¶from c,1,5,6 :: ms :: 7 2 3 4 5 6
            from,to_a,to_b,to_c¶a,0,7,2¶b,3,0,4¶c,5,6,0     :: ms :: 7 2 3 4 5 6
            To \\ From,a,b,c¶a,0,3,5¶b,7,0,6¶c,2,4,0        :: ms :: 7 2 3 4 5 6
            EU (Cork) eu-1,0,3,4¶EU (Rome) eu-2,7,0,2¶Asia (Kobe) ap-1,6,5,0 :: ms, places eu-2 Cork Asia :: 7 2 3 4 5 6
            0,8,2¶3,0,4¶5,6,0                               :: 500us :: 4 1 1.5 2 2.5 3
            ,7,2¶7,,4¶2,4,                                  :: ms :: 7 2 7 4 2 4
            ,c,a,b¶a,2,0,7¶b,4,3,0¶c,0,5,6                  :: ms :: 7 2 3 4 5 6
            c,b,a,¶2,7,0,a¶4,0,3,b¶0,6,5,c                  :: ms :: 7 2 3 4 5 6
            ,A,B,C¶fra,0,7,2¶lon,3,0,4¶nyc,5,6,0            :: ms, size 3 :: 7 2 3 4 5 6
            id,14,7,31¶14,0,7,2¶7,3,0,4¶31,5,6,0            :: ms :: 7 2 3 4 5 6
            ,site,a,b,c¶0,a,0,7,2¶1,b,3,0,4¶2,c,5,6,0       :: ms :: 7 2 3 4 5 6
            ,a,b,c,note¶a,0,7,2,old¶b,3,0,4,¶c,5,6,0,new    :: ms :: 7 2 3 4 5 6
            0¶7,0¶2,4,0                                     :: ms :: 7 2 7 4 2 4
            ,a,b,c¶a,0¶b,7,0¶c,2,4,0                        :: ms :: 7 2 7 4 2 4
            ,a,b,c¶a,,,¶b,7,,¶c,2,4,                        :: ms :: 7 2 7 4 2 4
            ,a,b,c¶a,0,7,2¶b,,0,4¶c,,,0                     :: ms :: 7 2 7 4 2 4
            ,a,b,c¶a,,7,2¶b,,,4¶c,,,                        :: ms :: 7 2 7 4 2 4
            New York London Rio¶New York 0 7 2¶London 3 0 4¶Rio 5 6 0 :: ms :: 7 2 3 4 5 6
            Delay in us¶0 7000 2000¶3000 0 4000¶5000 6000 0 :: `` :: 7 2 3 4 5 6
            from,to,ms¶0,1,7¶0,2,2¶1,2,4                    :: ms :: 7 2 7 4 2 4
            src,dst,min,avg¶a,b,1,7¶a,c,1,2¶b,a,1,3¶b,c,1,4¶c,a,1,5¶c,b,1,6 :: ms, column avg :: 7 2 3 4 5 6
            a,b,7¶a,c,2¶b,c,4                               :: ms :: 7 2 7 4 2 4
            ,a,b,c,d¶c,5,6,0,9¶a,0,7,2,¶b,3,0,4,9           :: ms, places a b c :: 7 2 3 4 5 6
            0,9,9,9¶9,0,7,2¶9,3,0,4¶9,5,6,0                 :: ms, places p1 p2 p3 :: 7 2 3 4 5 6
            0,1,2,3¶1,0,70,20¶2,30,0,40¶3,50,60,0           :: ms, skip 1 :: 70 20 30 40 50 60
            """)
    void a_matrix_is_read_as_it_was_meant(String text, String options, String millis) {
        assertThat(SavedDelayFile.links(SavedDelayFile.matrix(folder, text, options, 3), 3))
                .isEqualTo(SavedDelayFile.numbers(millis));
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " :: ", quoteCharacter = '`', textBlock = """
            1,7,2,9¶3,1,4,9¶5,6,1,9               :: ms :: d has 3 rows of 4 numbers from line 1 on, and a matrix is square
            0,7,2¶3,0,4¶5,6,0¶0,9,9               :: ms :: d has 4 rows of 3 numbers
            0,7,2¶3,0,4¶5,6,0¶All values in µs    :: ms :: says us, but the unit given is ms
            EU (a),0,3¶EU (b),7,0                 :: ms, places a b EU :: no place 'EU'
            0,7,5,2,5¶3,5,0,4,5¶5,5,6,5,0         :: ms :: a number with a decimal comma needs quotes
            0,7,2¶3,0¶5,6,0                       :: ms :: d:2 has 2 numbers; there is one for each of p0 to p2
            0,7,2¶3,0,4¶5,,0                      :: ms :: d:3 has no delay from p2 to p1
            0,7,2¶3,0,4¶5,oops,0                  :: ms :: d:3: 'oops' is not a number
            0;7,500;2,125¶3;0;4¶5;6;0             :: ms :: add the option 'decimal comma' or 'decimal point'
            2,7,0¶4,0,3¶0,6,5                     :: ms :: has a 0 in every row, but not on its diagonal
            0,7¶3,0                               :: ms :: d has 2 places for 3 processes
            0,1,2,3¶1,0,70,20¶2,30,0,40¶3,50,60,0 :: ms :: 'skip 1' if they number them, or 'skip 0'
            ,b,c,d¶a,7,2,9¶b,0,4,9¶c,6,0,9        :: ms :: name different places
            Delay in us¶0,7,2¶3,0,4¶5,6,0         :: ms :: says us, but the unit given is ms
            from,to,stat,ms¶a,b,min,4¶a,c,min,2¶a,b,max,7          :: ms :: d:4 has the same pair of places as line 2
            ,fra,lon¶fra,0,7¶lon,3,0              :: ms, places fra lno fra :: no place 'lno'; did you mean lon? Its places are fra, lon
            ,fra,lon¶fra,0,7¶lon,3,0              :: ms, places fra lon :: the option names 2 places for 3 processes
            0,7,2¶3,0,4¶5,6,0                     :: ms, column 1 :: the option 'column' is for a table with columns from and to
            """)
    void a_matrix_that_is_wrong_or_can_mean_two_things_is_refused(String text, String options, String message) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> SavedDelayFile.matrix(folder, text, options, 3))
                .withMessageContaining(message);
    }

    @Test
    void places_are_chosen_by_name_and_round_trips_are_halved() {
        for (String places : List.of(
                "sao paulo east us 2 East US 2",
                "São Paulo, East US 2, East US 2",
                "\"São Paulo\" East US 2 | East US 2")) {
            DelayFile.Reading reading = SavedDelayFile.matrix(folder, REGIONS, "places " + places + ", round trip", 3);

            assertThat(SavedDelayFile.links(reading, 3)).containsExactly(59.0, 59.0, 58.0, 1.0, 58.0, 1.0);
            assertThat(reading.summary())
                    .isEqualTo("3 × 3, round trips halved to one way, 1 to 59 ms, at São Paulo, East US 2, East US 2");
        }
    }

    @Test
    void the_summary_says_how_much_of_the_matrix_is_used() {
        assertThat(SavedDelayFile.matrix(folder, REGIONS, "ms, one way", 2).summary())
                .isEqualTo("2 × 2 of 3 × 3, one way, 8 to 10 ms, at East US, East US 2");
        assertThat(SavedDelayFile.matrix(folder, "0,0.4¶161,0", "ms", 2).summary())
                .isEqualTo("2 × 2, one way, 0.4 to 161 ms");
    }

    @Tag("medium")
    @Test
    void every_mix_of_layouts_gives_the_same_delays() {
        for (int seed = 0; seed < 400; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            int n = random.nextInt(3, 7);
            double[][] millis = new double[n][n];
            List<Double> expected = new ArrayList<>();
            boolean symmetric = random.nextBoolean();
            for (int p = 0; p < n; p++) {
                for (int q = 0; q < n; q++) {
                    if (p != q) {
                        millis[p][q] = symmetric && q < p ? millis[q][p] : random.nextInt(40, 1200) / 4.0;
                        expected.add(millis[p][q]);
                    }
                }
            }
            String text = written(millis, random);

            List<Double> read = new ArrayList<>();
            try {
                read.addAll(SavedDelayFile.links(SavedDelayFile.matrix(folder, text, "ms", n), n));
            } catch (IllegalArgumentException e) {
                throw new AssertionError("seed " + seed + "\n" + text, e);
            }
            assertThat(read).as("seed %d%n%s", seed, text).isEqualTo(expected);
        }
    }

    private static String written(double[][] millis, SplittableRandom random) {
        String separator = pick(random, ",", ", ", ";", "\t", "   ");
        boolean blanks = separator.equals("   ");
        boolean comma = random.nextBoolean();
        String quote = (comma && separator.startsWith(",")) || random.nextInt(4) == 0 ? "\"" : "";
        String diagonal = blanks ? pick(random, "0", "-") : pick(random, "0", "0", "-", "", "NaN");
        String unit = pick(random, "", "", "ms", " ms");
        String rowNames = pick(random, "none", "site", "0", "1");
        String columnNames =
                rowNames.equals("none") || random.nextInt(4) == 0 ? pick(random, "none", "site", "0") : rowNames;
        List<List<String>> rows = new ArrayList<>();
        for (int p = columnNames.equals("none") ? 0 : -1; p < millis.length; p++) {
            List<String> row = new ArrayList<>();
            if (!rowNames.equals("none") && (p >= 0 || !blanks || random.nextBoolean())) {
                row.add(p >= 0 ? name(rowNames, p) : blanks ? "site" : pick(random, "", "from/to"));
            }
            for (int q = 0; q < millis.length; q++) {
                String number = p < 0 ? "" : Double.toString(millis[p][q]).replace(".0", "");
                row.add(
                        p < 0
                                ? name(columnNames, q)
                                : p == q ? diagonal : (comma ? number.replace('.', ',') : number) + unit);
            }
            rows.add(row);
        }
        String title = pick(
                random,
                "",
                "",
                "Latenz in ms\n",
                "Run 7 of May 2026\n\n",
                "# by ops, 2026\n",
                "Version" + separator + "2\n\n");
        return title
                + rows.stream()
                        .map(row ->
                                row.stream().map(cell -> quote + cell + quote).collect(Collectors.joining(separator)))
                        .collect(Collectors.joining(pick(random, "\n", "\r\n", separator + "\n")))
                + pick(random, "", "\n", "\n\nSource: our own probes\n");
    }

    private static String name(String style, int index) {
        return style.equals("site")
                ? "site-" + (char) ('a' + index)
                : Integer.toString(Integer.parseInt(style) + index);
    }

    private static String pick(SplittableRandom random, String... all) {
        return all[random.nextInt(all.length)];
    }
}
