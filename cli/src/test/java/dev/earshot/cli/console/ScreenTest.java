package dev.earshot.cli.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ScreenTest {
    private static final String NOTE =
            "note: a process that lags is not told the result, since that would break a claim\n";

    @Test
    void a_pipe_gets_the_text_as_it_is() {
        String text = "PROVED for all n\n\n" + NOTE;

        assertThat(new Screen(false, 0).laidOut(text)).isEqualTo(text);
    }

    @Test
    void verdicts_have_colour_and_the_same_words_elsewhere_have_none() {
        assertThat(new Screen(true, 80)
                        .laidOut("PROVED for all n\nREFUTED n=3\n  undecided   x holds\nnote: PROVED\n\n"))
                .isEqualTo("""
    \033[1;32mPROVED\033[0m for all n
    \033[1;31mREFUTED\033[0m n=3
      \033[1;33mundecided\033[0m   x holds
    note: PROVED

    """);
    }

    @Test
    void a_long_line_is_broken_between_words_and_goes_on_indented() {
        assertThat(new Screen(false, 40).laidOut(NOTE)).isEqualTo("""
            note: a process that lags is not told
                the result, since that would break a
                claim
            """);
    }

    private static final String STUDY = """
              loss  timeout  runs  decided  latency mean, ms  p99    messages
              0     20ms     200   100 %    23.8              80.5*  16
              0     80ms     200   100 %    21.1              34.6   16
              note: a star marks a quantile of few samples
            """;

    @Test
    void a_wide_table_continues_below_with_the_columns_that_tell_its_rows_apart() {
        assertThat(new Screen(false, 46).laidOut(STUDY)).isEqualTo("""
              loss  timeout  runs  decided
              0     20ms     200   100 %
              0     80ms     200   100 %

              loss  timeout  latency mean, ms  p99
              0     20ms     23.8              80.5*
              0     80ms     21.1              34.6

              loss  timeout  messages
              0     20ms     16
              0     80ms     16
              note: a star marks a quantile of few samples
            """);
    }

    @Test
    void a_proof_is_not_parted_from_its_premises() {
        String claims = """
            PROVED for all n  property  agreement  Vote.java:10  2 obligations  if no-split
            PROVED for all n  property  validity   Vote.java:11  2 obligations  if majority
            """;

        assertThat(new Screen(false, 70).laidOut(claims)).isEqualTo("""
            PROVED for all n  property  agreement  Vote.java:10  2 obligations  if
                no-split
            PROVED for all n  property  validity   Vote.java:11  2 obligations  if
                majority
            """);
    }

    @Test
    void a_table_that_fits_stays_as_it_is() {
        assertThat(new Screen(false, 65).laidOut(STUDY)).isEqualTo(STUDY);
    }

    @Test
    void commands_tables_long_words_and_the_result_line_stay_whole() {
        String text = """
              replay:  earshot replay target/earshot/verify-Vote-agreement.itf.json --classpath classes
              worst:   earshot simulate OneThirdRule --n 5 --delay 40ms
            spec.constrain("a name that must stay on one line",
              1 Vote | sends 0 to all; got all; decides 0 | sends 1 to all; got all; decides 1
              a-word-that-is-longer-than-the-terminal-is-wide
            RESULT proved=9 refuted=0 unknown=0 given=0 not_inductive=0 vacuous=0 reached=0
            """;

        assertThat(new Screen(false, 40).laidOut(text)).isEqualTo(text);
    }

    @Test
    void control_characters_are_shown_and_not_obeyed() {
        for (Screen screen : List.of(new Screen(false, 0), new Screen(true, 80))) {
            assertThat(screen.laidOut("x\033[2J\rPROVED\b\tin\r\n"))
                    .isEqualTo("x\\u001b[2J\\u000dPROVED\\u0008\tin\r\n");
        }
    }

    private static final String CLAIMS = """
        PROVED for all n
          property    agreement                                          Vote.java:9
          invariant   a majority has acknowledged before one is ready    Vote.java:12   after Acknowledge
          also definedness
        REACHED n=2
          reachable   one decides                                        Vote.java:14
        """;

    @Test
    void long_names_of_claims_are_broken_within_their_column() {
        assertThat(new Screen(false, 60).laidOut(CLAIMS)).isEqualTo("""
            PROVED for all n
              property    agreement                         Vote.java:9
              invariant   a majority has acknowledged       Vote.java:12
                            before one is ready (after
                            Acknowledge)
              also definedness
            REACHED n=2
              reachable   one decides                       Vote.java:14
            """);
        assertThat(new Screen(false, 100).laidOut(CLAIMS)).isEqualTo(CLAIMS);
    }
}
