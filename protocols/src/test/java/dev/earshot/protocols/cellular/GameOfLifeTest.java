package dev.earshot.protocols.cellular;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.protocols.Checks;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GameOfLifeTest {
    /** Boards are rows with spaces between them. */
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a block stays, 3, .... .oo. .oo. ...., .... .oo. .oo. ....",
        "a blinker turns, 1, ..... ..... .ooo. ..... ....., ..... ..o.. ..o.. ..o.. .....",
        "the top touches the bottom, 1, .ooo. ..... ..... ..... ....., ..o.. ..o.. ..... ..... ..o..",
        "a row goes on in the next, 1, ..... ....o ....o ....o ....., ..... ..... ...oo o.... .....",
        "a glider moves, 4, ..o... ...o.. .ooo.. ...... ...... ......, ...... ...o.. ....o. ..ooo. ...... ......"
    })
    void known_patterns_do_what_they_are_known_for(String name, int generations, String first, String last) {
        int width = first.indexOf(' ');
        var run = Lockstep.start(Protocol.of(() -> new GameOfLife(width, generations)), cells(first));

        Collections.nCopies(generations, HeardOfSets.complete(run.n())).forEach(run::step);

        assertThat(run.now().processes()).extracting(p -> p.decision()).isEqualTo(cells(last));
    }

    private static List<Boolean> cells(String board) {
        return board.replace(" ", "").chars().mapToObj(cell -> cell == 'o').toList();
    }

    @Test
    void no_claim_breaks_in_random_runs() {
        Checks.noClaimBreaksInFewRuns(Protocol.of(() -> new GameOfLife(2, 2)), 5);
    }

    @Tag("heavy")
    @Test
    void no_claim_breaks_in_many_random_runs() {
        Checks.noClaimBreaks(Protocol.of(() -> new GameOfLife(2, 2)), 5);
    }
}
