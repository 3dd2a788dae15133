package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.itf.ItfFile;
import dev.earshot.specs.itf.ItfWriter;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.toy.ToyUniformVoting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplayEditsTest {
    private static final Protocol<?> PROTOCOL = Protocol.of(ToyUniformVoting.class, Map.of());
    private static final HeardOfSets ALL = HeardOfSets.complete(3);

    @TempDir
    Path folder;

    @BeforeEach
    void recordTwoRounds() throws IOException {
        Schedule schedule = new Schedule(
                ToyUniformVoting.class.getName(), Map.of(), List.of(0, 1, 1), List.of(), List.of(), List.of(ALL, ALL));
        Files.writeString(folder.resolve("run.json"), ItfWriter.write(PROTOCOL, Trace.execute(PROTOCOL, schedule)));
    }

    private Ran replay(String arguments) {
        return Ran.in(folder, ("replay " + arguments).split(" "));
    }

    @Test
    void a_run_is_cut_continued_changed_and_saved() throws IOException {
        Ran ran = replay("run.json --hear 2..:all-=p2 --cut 1 --add 2 --hear 3:p0=p1 --hear 3:0+=2 --save new.json");

        assertThat(ran.exit()).as(ran.both()).isZero();
        assertThat(ItfFile.read(folder.resolve("new.json"))
                        .decode(PROTOCOL)
                        .schedule()
                        .rounds())
                .hasToString("[[{0,1,2}, {0,1,2}, {0,1,2}], [{0,1}, {0,1}, {0,1}], [{1,2}, {0,1}, {0,1}]]");
        assertThat(replay("new.json").out()).isEqualTo(ran.out()).contains("got p1 p2; lost p0", "same=true");
    }

    @Test
    void an_edit_outside_the_assumptions_and_rounds_that_are_not_reached_are_noted() {
        Ran split = replay("run.json --add 2 --hear all:p0=p0 --hear all:p1,p2=p1..p2");
        Ran harmless = replay("run.json --hear 2:p0=p0 --hear 2:p1=p1");

        assertThat(split.exit()).isEqualTo(1);
        assertThat(split.out())
                .contains("note: round 1 breaks the assumption", "note: the run ends where the claim breaks");
        assertThat(harmless.out()).startsWith("REPLAYED").contains("note: round 2 breaks the assumption");
    }

    @Test
    void the_states_of_a_file_that_was_edited_by_hand_are_ignored_on_request() throws IOException {
        Trace recorded = Trace.execute(
                PROTOCOL,
                ItfFile.read(folder.resolve("run.json")).decode(PROTOCOL).schedule());
        Schedule edited = recorded.schedule().withInputs(List.of(5, 5, 5));
        Files.writeString(
                folder.resolve("run.json"),
                ItfWriter.write(
                        PROTOCOL, new Trace(edited, recorded.fields(), recorded.states(), recorded.violation())));

        assertThat(replay("run.json").exit()).isEqualTo(2);
        assertThat(replay("run.json --add 1").exit()).isEqualTo(2);
        assertThat(replay("run.json --edited --save new.json").exit()).isZero();
        assertThat(replay("new.json").out()).contains("x=5", "same=true");
    }

    @Test
    void a_window_applies_to_the_table_the_picture_and_the_page() throws IOException {
        Ran ran = replay("run.json --add 3 --show-rounds 4 --show-processes p1 --picture a.svg --page a.html");

        assertThat(ran.out()).contains("round ", "\n  4 ", "rounds=5").doesNotContain("\n  3 ", "| p0");
        assertThat(Files.readString(folder.resolve("a.svg"))).contains(">4 ").doesNotContain(">3 ", ">p0<");
        assertThat(Files.readString(folder.resolve("a.html")))
                .contains("Rounds 4 to 4 are shown. 1 of 3 processes are shown.", "assumption, true")
                .containsOnlyOnce("type=\"radio\"");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            --cut 3 | --cut 3: the run has rounds 1..2; name one of them, or 0 to drop all
            --cut -1 | --cut -1: the run has rounds 1..2; name one of them, or 0 to drop all
            --add 10001 | --add 10001: 0 to 10000 rounds can be added
            --hear p0=p1 | --hear p0=p1: write ROUNDS:WHO=WHOM, as in 3:p0=p0,p2 or 3..5:all-=p1
            --hear 3:p0=p1 | --hear 3:p0=p1: there is no round 3, as the run has rounds 1..2; --add adds rounds
            --hear 0:p0=p1 | --hear 0:p0=p1: there is no round 0, as the run has rounds 1..2
            --hear 2..1:p0=p1 | --hear 2..1:p0=p1: the range 2..1 is empty; write its first round first
            --hear x:p0=p1 | --hear x:p0=p1: 'x' names no rounds; write 3, 3..5, 3.. or all
            --hear 1:p0=p3 | --hear 1:p0=p3: there is no p3, as the run has p0..p2
            --hear 1:p0= | --hear 1:p0=: '' names no processes; write p0, p0,p2, p0..p3, all or none
            --show-processes none | --show-processes none: name at least one process
            --page ./run.json | './run.json' is named twice, and would be overwritten; name another file
            --picture run.json | 'run.json' is named twice, and would be overwritten; name another file
            --picture a --tagged a | 'a' is named twice, and would be overwritten; name another file
            """)
    void a_bad_option_is_refused_and_nothing_is_written(String option, String error) {
        Ran ran = replay("run.json --save new.json " + option);

        assertThat(ran.err()).isEqualTo("error: " + error + "\n");
        assertThat(ran.exit()).isEqualTo(3);
        assertThat(folder.resolve("new.json")).doesNotExist();
    }
}
