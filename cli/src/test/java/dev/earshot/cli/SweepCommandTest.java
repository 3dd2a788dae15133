package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SweepCommandTest {
    private static final String FALSE_ALARM =
            "  REFUTED outside the table, at the excluded f=1 q=1: \"no false alarm\" is false, n=2 rounds=1;";

    @TempDir
    Path folder;

    private Ran fractions(String constraint, String... options) throws IOException {
        String source = Files.readString(Path.of("../docs/examples/tutorial/Fractions.java"))
                .replace("p.adopt >= 2 * (12 - p.decide)", constraint);
        Path classes = Javac.compiled(folder, "tutorial.Fractions", source);
        return Ran.onToy(
                folder,
                Stream.concat(
                                Stream.of("sweep", "tutorial.Fractions", "--classpath", classes.toString()),
                                Stream.of(options))
                        .toArray(String[]::new));
    }

    @Tag("medium")
    @Test
    void values_that_are_allowed_and_wrong_fail_the_sweep() throws IOException {
        Ran ran = fractions("p.n() < 10", "-P", "adopt=8", "-P", "decide=7..8");

        assertThat(ran.out())
                .containsPattern("adopt=8 +refuted n=\\d +proved n=1..9\n")
                .contains("proved: PROVED for all n");
        assertThat(ran.exit()).isEqualTo(1);
    }

    @Tag("medium")
    @Test
    void what_is_only_explored_is_not_called_proved() throws IOException {
        Ran ran = fractions("p.decide > 7", "--n", "3", "-P", "adopt=4", "-P", "decide=7..8");

        assertThat(ran.out())
                .contains(
                        "explored: EXPLORED n=3 values=2", "RESULT proved=0 explored=1 refuted=1 unknown=0 excluded=1");
        assertThat(ran.exit()).isZero();
    }

    private Ran alarm(String claims, String options) throws IOException {
        Javac.compiled(folder, "Alarm", AlarmSource.with(claims));
        return Ran.in(folder, ("sweep Alarm --classpath classes --n 2 -P f=1 " + options).split(" "));
    }

    @Tag("medium")
    @Test
    void validity_is_in_the_table() throws IOException {
        Ran ran = alarm(AlarmSource.CONSENSUS, "-P q=1");

        assertThat(ran.out())
                .startsWith("SWEPT Alarm   n=2, validity, agreement, irrevocability\n")
                .contains("(refuted)");
        assertThat(ran.exit()).isEqualTo(1);
    }

    @Tag("medium")
    @Test
    void where_all_values_are_excluded_the_other_claims_count_too_unless_they_are_deselected() throws IOException {
        Ran all = alarm(AlarmSource.BY_HAND, "-P q=1");
        Ran selected = alarm(AlarmSource.BY_HAND, "-P q=1 --claim agreement");

        assertThat(all.out()).contains(FALSE_ALARM);
        assertThat(all.exit()).isEqualTo(1);
        assertThat(selected.out()).doesNotContain("outside the table");
        assertThat(selected.exit()).isZero();
    }

    @Tag("slow")
    @Test
    void an_excluded_value_that_breaks_only_a_claim_outside_the_table_is_named() throws IOException {
        Ran ran = alarm(AlarmSource.BY_HAND, "-P q=1..2");

        assertThat(ran.out()).containsPattern("f=1 +\\(explored\\) +proved\n").contains(FALSE_ALARM);
        assertThat(ran.exit()).isZero();
    }

    @Tag("medium")
    @Test
    void a_state_must_be_reached_with_values_of_the_grid() throws IOException {
        Path classes = Javac.compiled(folder, "Toy", PlantedClaim.ALGORITHM.replace("/*INSIDE*/", """
                static class Claims implements Specification<Toy> {
                    public void specify(Spec<Toy> spec) {
                        spec.constrain("small", p -> 1 <= p.k && p.k <= 2);
                        spec.step("moves", (s, g) -> g.forAll(p -> p.last > 0));
                        spec.reachable("two", g -> g.exists(p -> p.k == 2));
                    }
                }
                """));

        Ran outside = Ran.onToy(folder, "sweep", "Toy", "--classpath", classes.toString(), "-P", "k=1");

        assertThat(outside.out()).contains("\"two\" was reached only with other values");
        assertThat(outside.exit()).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "sample UniformVoting --n 2 --rounds 200",
                "explore UniformVoting --n 2",
                "explore UniformVoting --n 1 --inductive"
            })
    void a_search_says_that_it_takes_the_enforced_condition_on_trust(String line) {
        assertThat(Ran.onToy(folder, line.split(" ")).out()).contains("only verify checks that the enforced");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "sweep Ate -P T=3..1|-P T=3..1 is empty; write the smaller number first",
                "sweep Ate -P T=1-3|-P T=1-3 is not NAME=FROM..TO or NAME=VALUE, as in -P T=0..4",
                "sweep Ate -P T=1|parameter E of Ate has no values; give it some, as in -P E=0..3",
                "sweep Ate -P T=1 -P T=2|-P T=2: give each parameter of Ate once; it has T, E",
                "sweep Ate -P T=0..999 -P E=0..999|-P E=0..999 makes more than 10000 points; narrow the ranges",
                "sweep BenOr|BenOr has no parameters to sweep; make its thresholds int arguments of its constructor",
                "verify Ate --stability 1|--stability compares seeds; give 2 or more, as in --stability 20"
            })
    void bad_ranges_are_refused(String line, String error) {
        Ran ran = Ran.onToy(folder, line.split(" "));

        assertThat(ran.err()).isEqualTo("error: " + error + "\n");
        assertThat(ran.exit()).isEqualTo(3);
    }
}
