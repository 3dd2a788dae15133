package dev.earshot.cli.ui.worker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.cli.Hoarder;
import dev.earshot.cli.console.Console;
import dev.earshot.cli.options.CodeLocation;
import dev.earshot.cli.ui.worker.WorkerChannel.Call;
import dev.earshot.cli.ui.worker.WorkerChannel.Task;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.toy.ToyOneThirdRule;
import dev.earshot.specs.toy.ToyUniformVoting;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What an edit leaves as it is. */
class DraftEditorTest {
    private final TaskDispatcher tasks =
            new TaskDispatcher(Console.ofProcess(Map.of()), CodeLocation.NONE, step -> {}, activity -> {});

    private ScheduleDraft edited(String created, String... edits) {
        ScheduleDraft draft = tasks.answer(new Call(Task.CREATE, RequestForm.parse(created), List.of()))
                .drafts()
                .get(0);
        for (String each : edits) {
            draft = tasks.answer(new Call(Task.EDIT, RequestForm.parse("edit=" + each), List.of(draft)))
                    .drafts()
                    .get(0);
        }
        return draft;
    }

    @Test
    void coins_move_with_their_rounds_when_a_phase_is_deleted() {
        ScheduleDraft draft = edited(
                "protocol=BenOr&n=4",
                "add&count=4",
                "coin&at=2&process=0&value=1",
                "coin&at=4&process=1&value=0",
                "coin&at=6&process=1&value=1",
                "delete&at=3",
                "delete&at=3");

        assertThat(draft.coins())
                .containsExactly(new ScheduleDraft.Coin(1, 0, true), new ScheduleDraft.Coin(3, 1, true));
    }

    @Test
    void a_run_with_collections_is_opened_and_edited() {
        ScheduleDraft draft =
                edited("protocol=" + Hoarder.class.getName() + "&n=3", "add&count=2", "hear&at=1&from=1&to=0");

        assertThat(draft.inputs()).containsExactly("[0]", "[1]", "[2]");
        assertThat(draft.rounds().get(0).hears(1)).isFalse();
    }

    @Test
    void a_split_keeps_the_lies() {
        ScheduleDraft draft = edited("protocol=AlteredAte&n=5", "lie&at=1&from=1&to=0&value=9", "split&at=1&process=2");

        assertThat(draft.rounds().get(0).lies()).containsExactly(Map.entry(1, "9"));
    }

    @Test
    void a_message_stays_lost_when_its_lie_is_taken_back() {
        ScheduleDraft draft = edited(
                "protocol=AlteredAte&n=5",
                "lie&at=1&from=1&to=0&value=9",
                "hear&at=1&from=1&to=0",
                "lie&at=1&from=1&to=0&value=");

        assertThat(draft.rounds().get(0).hears(1)).isFalse();
    }

    @Test
    void a_stopped_process_stays_so_when_its_run_is_opened_or_ended_and_is_cut_off_when_it_is_edited() {
        Protocol<?> protocol = Protocol.of(ToyUniformVoting.class, Map.of());
        HeardOfSets alone = HeardOfSets.same(2, PidSet.of(Pid.of(1))).observed(PidSet.of(Pid.of(0)));
        Schedule kept = new Schedule(
                protocol.type().getName(), Map.of(), List.of(0, 1), List.of(), List.of(), List.of(alone, alone));
        LoadedDraft loaded = new LoadedDraft(protocol, LoadedDraft.draft(protocol, kept), step -> {});

        ScheduleDraft cut = new DraftEditor(loaded, RequestForm.parse("edit=end&at=1")).apply();
        ScheduleDraft edited = new DraftEditor(loaded, RequestForm.parse("edit=hear&at=2&from=1&to=0")).apply();

        assertThat(loaded.executed().steps().get(1).cells().get(0).changed()).isEmpty();
        assertThat(new LoadedDraft(protocol, cut, step -> {}).schedule(1)).isEqualTo(kept.first(1));
        assertThat(new LoadedDraft(protocol, edited, step -> {})
                        .executed()
                        .steps()
                        .get(1)
                        .cells()
                        .get(0)
                        .changed())
                .isEmpty();
        assertThat(edited.rounds().get(0).matrix()).isEqualTo("0001");
    }

    @Test
    void no_edit_or_search_revives_a_stopped_process_until_all_hear_all_to_the_end() {
        Protocol<?> protocol = Protocol.of(ToyOneThirdRule.class, Map.of());
        PidSet first = PidSet.of(Pid.of(0));
        HeardOfSets nobody = HeardOfSets.same(4, PidSet.empty()).observed(PidSet.empty());
        HeardOfSets others = HeardOfSets.same(4, PidSet.all(4).minus(first)).observed(first);
        Schedule kept = new Schedule(
                protocol.type().getName(),
                Map.of(),
                List.of(0, 1, 2, 3),
                List.of(),
                List.of(),
                List.of(nobody, others));
        LoadedDraft loaded = new LoadedDraft(protocol, LoadedDraft.draft(protocol, kept), step -> {});
        List<ScheduleDraft> continued =
                new ArrayList<>(SearchTask.find(loaded, RequestForm.parse("at=2&aim=decide&claim=&label="))
                        .drafts());

        for (String edit : List.of("add&count=2", "split&at=2&process=2", "hear&at=1&from=1&to=2")) {
            continued.add(new DraftEditor(loaded, RequestForm.parse("edit=" + edit)).apply());
        }
        ScheduleDraft revived = new DraftEditor(loaded, RequestForm.parse("edit=all&at=2&onward=1")).apply();

        assertThat(continued)
                .hasSize(4)
                .allSatisfy(draft -> assertThat(
                                draft.rounds().subList(1, draft.rounds().size()))
                        .allSatisfy(round -> assertThat(round.matrix()).matches(".000(0...){3}")));
        assertThat(revived.rounds().get(1).matrix()).doesNotContain("0");
        assertThat(revived.onward().cutsOff(2, 0)).isFalse();
    }

    @Test
    void another_n_says_if_it_replaces_the_inputs() {
        Protocol<RunExporterTest.Counter> protocol = Protocol.of(
                RunExporterTest.Counter::new, spec -> spec.given("distinct", g -> g.distinct(p -> p.count) == g.n()));
        Schedule kept =
                new Schedule(protocol.type().getName(), Map.of(), List.of(2, 7), List.of(), List.of(), List.of());
        LoadedDraft loaded = new LoadedDraft(protocol, LoadedDraft.draft(protocol, kept), step -> {});
        DraftEditor smaller = new DraftEditor(loaded, RequestForm.parse("edit=size&n=1"));
        DraftEditor larger = new DraftEditor(loaded, RequestForm.parse("edit=size&n=3"));

        assertThat(smaller.apply().inputs()).containsExactly("2");
        assertThat(smaller.note()).isEmpty();
        assertThat(larger.apply().inputs()).containsExactly("0", "1", "2");
        assertThat(larger.note()).isEqualTo("the inputs do not suit n = 3, so all were replaced");
    }

    @Test
    void a_kept_run_keeps_generic_values_that_are_no_integers() {
        Protocol<?> protocol = Protocol.of(ToyUniformVoting.class, Map.of());
        for (List<Object> inputs : List.<List<Object>>of(List.of("1", "-"), List.of(true, false))) {
            Schedule kept = new Schedule(
                    protocol.type().getName(),
                    Map.of(),
                    inputs,
                    List.of(),
                    List.of(),
                    List.of(HeardOfSets.complete(2)));

            assertThat(new LoadedDraft(protocol, LoadedDraft.draft(protocol, kept), step -> {}).schedule(1))
                    .isEqualTo(kept);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cut&at=2&process=2&onward=1                                      | 110110001
            cut&at=2&process=2                                               | 111111111
            split&at=2&process=1&onward=1                                    | 100011011
            cut&at=2&process=2&onward=1 cut&at=3&process=0&onward=1          | 100010001
            cut&at=2&process=2&onward=1 split&at=1&process=1&onward=1        | 100010001
            split&at=1&process=2&onward=1 split&at=2&process=1&onward=1      | 100011011
            cut&at=1&process=2&onward=1 all&at=3&onward=1 split&at=2&process=1&onward=1 | 100011011
            cut&at=2&process=2&onward=1 all&at=3&onward=1                    | 111111111
            cut&at=2&process=2&onward=1 all&at=3&onward=1 end&at=2           | 110110001
            cut&at=2&process=2&onward=1 hear&at=3&from=0&to=1 add&count=10   | 110110001
            cut&at=2&process=2&onward=1 input&process=0&value=5              | 110110001
            cut&at=2&process=2&onward=1 end&at=1                             | 111111111
            cut&at=3&process=2&onward=1 delete&at=1                          | 110110001
            cut&at=3&process=2&onward=1 delete&at=3                          | 111111111
            cut&at=2&process=2&onward=1 detach&at=3                          | 110110001
            cut&at=2&process=2&onward=1 size&n=4                             | 1101110100101101
            cut&at=2&process=2&onward=1 size&n=2 size&n=3                    | 111111111
            """)
    void a_preset_that_goes_on_to_the_end_shapes_the_added_rounds(String edits, String added) {
        ScheduleDraft draft = edited("protocol=OneThirdRule", ("add&count=2 " + edits + " add&count=1").split(" "));

        assertThat(draft.rounds().get(draft.rounds().size() - 1).matrix()).isEqualTo(added);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "split&at=1&process=4&onward=1",
                "split&at=3&process=4",
                "random&at=1&seed=1&predicate=complete&onward=1",
                "random&at=3&seed=1&predicate=complete"
            })
    void a_crash_outlasts_other_presets_and_begins_no_earlier(String preset) {
        ScheduleDraft draft = edited(
                "protocol=OneThirdRule&n=5",
                "add&count=2",
                "cut&at=2&process=0&onward=1",
                "cut&at=3&process=1&onward=1",
                preset,
                "add&count=1");

        assertThat(draft.rounds())
                .extracting(round -> round.matrix().substring(10, 13))
                .as("which of p0, p1 and p2 are heard by p2")
                .containsExactly("111", "011", "001", "001");
    }

    @Test
    void a_new_process_does_not_hear_one_that_is_cut_off() {
        ScheduleDraft draft =
                edited("protocol=OneThirdRule&n=2", "add&count=1", "cut&at=2&process=0&onward=1", "size&n=3");

        assertThat(draft.rounds()).extracting(ScheduleDraft.Round::matrix).containsExactly("111111111", "100011011");
    }

    @Test
    void added_rounds_stay_random_and_without_a_process_that_is_cut_off() {
        ScheduleDraft draft = edited(
                "protocol=OneThirdRule&n=4",
                "random&at=1&onward=1&seed=1&predicate=uniform",
                "cut&at=1&process=3&onward=1",
                "add&count=20");

        List<String> matrices =
                draft.rounds().stream().map(ScheduleDraft.Round::matrix).toList();
        assertThat(matrices).allMatch(matrix -> matrix.matches("(...0)\\1\\1(000.)"));
        assertThat(matrices.stream().distinct()).hasSizeGreaterThan(3);
    }
}
