package dev.earshot.cli.ui.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.earshot.cli.console.Console;
import dev.earshot.cli.options.CodeLocation;
import dev.earshot.cli.ui.worker.WorkerChannel.Call;
import dev.earshot.cli.ui.worker.WorkerChannel.Done;
import dev.earshot.cli.ui.worker.WorkerChannel.Task;
import dev.earshot.protocols.Catalog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a worker answers, without its process. */
class TaskDispatcherTest {
    private final TaskDispatcher tasks =
            new TaskDispatcher(Console.ofProcess(Map.of()), CodeLocation.NONE, step -> {}, activity -> {});
    private ScheduleDraft draft;

    private Done call(Task task, RequestForm form, ScheduleDraft... drafts) {
        return tasks.answer(new Call(task, form, List.of(drafts)));
    }

    private void create(String fields) {
        draft = call(Task.CREATE, RequestForm.parse(fields)).drafts().get(0);
    }

    private void edit(String... edits) {
        for (String each : edits) {
            draft = call(Task.EDIT, RequestForm.parse("edit=" + each), draft)
                    .drafts()
                    .get(0);
        }
    }

    private JsonNode view(int at, ScheduleDraft... other) throws IOException {
        List<ScheduleDraft> both = new ArrayList<>(List.of(draft));
        both.addAll(List.of(other));
        RequestForm form = RequestForm.EMPTY.with("at", at).with("sound", ScheduleDraft.ROUNDS);
        return new ObjectMapper()
                .readTree(call(Task.VIEW, form, both.toArray(ScheduleDraft[]::new))
                        .text());
    }

    private List<String> matrices() {
        return draft.rounds().stream().map(ScheduleDraft.Round::matrix).toList();
    }

    private void refused(String edit, String message) {
        assertThatThrownBy(() -> edit(edit)).hasMessage(message);
    }

    private ScheduleDraft savedAndRead() throws IOException {
        String text = new ObjectMapper()
                .readTree(call(Task.EXPORT, RequestForm.parse("format=itf"), draft)
                        .text())
                .get("text")
                .asText();
        Done read = call(Task.READ, RequestForm.EMPTY.with("name", "saved").with("text", text));
        assertThat(read.text()).as("what differs from the recording").isEmpty();
        return read.drafts().get(0);
    }

    @Test
    void a_lasso_keeps_its_loop_until_it_is_edited_or_the_loop_is_false() throws IOException {
        Path frozen = Path.of(System.getProperty("basedir", "."), "src/test/resources/lassos/version-6.itf.json");
        draft = call(Task.READ, RequestForm.EMPTY.with("name", "lasso").with("text", Files.readString(frozen)))
                .drafts()
                .get(0);
        ScheduleDraft opened = draft;

        assertThat(view(0).at("/marked/0/text").asText())
                .isEqualTo("round 1 can repeat forever without reaching the goal");
        assertThat(savedAndRead()).isEqualTo(opened);

        edit("add&count=1");
        assertThat(view(0).get("marked")).isEmpty();

        draft = opened.withRounds(List.of(ScheduleDraft.Round.of(3, (p, q) -> true)))
                .withLoop(0);
        assertThat(view(0).get("marked")).isEmpty();
        assertThat(view(0).get("dropped").asText())
                .isEqualTo("it reaches the goal of \"all decide after two good rounds\" in round 1");
        assertThat(savedAndRead().loop()).isNull();
    }

    @Test
    void a_loop_is_dropped_if_the_code_has_got_longer_phases() throws IOException {
        create("protocol=LastVoting");
        edit("split&at=1&process=1&onward=1", "cut&at=1&process=2&onward=1");
        ScheduleDraft silent = draft;

        draft = silent.withLoop(0);
        assertThat(view(0).at("/marked/0/text").asText()).startsWith("rounds 1 to 4 can repeat forever");
        draft = silent.withLoop(3);
        assertThat(view(0).get("dropped").asText()).isEqualTo("it does not consist of whole phases");
    }

    private String crashes() throws IOException {
        List<String> steps = new ArrayList<>();
        view(0).get("processes")
                .forEach(marks -> steps.add(marks.path("crashed").asText("-")));
        return String.join(" ", steps);
    }

    @Test
    void a_process_has_crashed_only_if_it_is_known_to_stay_unheard() throws IOException {
        create("protocol=OneThirdRule");
        edit("add&count=1", "cut&at=2&process=2");
        assertThat(crashes()).isEqualTo("- - -");
        assertThat(view(0).get("processes").findValuesAsText("undecided")).containsOnly("true");

        ScheduleDraft once = draft;
        draft = once.withLoop(1);
        assertThat(crashes()).as("in a loop").isEqualTo("- - 2");

        draft = once;
        edit("cut&at=2&process=2&onward=1", "add&count=3");
        assertThat(crashes()).as("cut off to the end").isEqualTo("- - 2");
        edit("all&at=5");
        assertThat(crashes()).as("heard again").isEqualTo("- - -");
        assertThat(view(0).get("processes").findValuesAsText("undecided")).containsOnly("false");

        draft = once.withRounds(List.of(ScheduleDraft.Round.of(3, Integer::equals)))
                .withLoop(0);
        assertThat(crashes()).as("in a silent loop").isEqualTo("- - -");

        create("protocol=FloodMin&n=3&parameters=f%3D1");
        edit("cut&at=1&process=0");
        assertThat(crashes()).as("in a synchronous system").isEqualTo("1 - -");
    }

    @Test
    void presets_change_one_round_or_all_from_there() {
        create("protocol=OneThirdRule");

        edit("add&count=3", "hear&at=1&from=2&to=0", "split&at=2&process=1", "cut&at=3&process=1&onward=1");
        assertThat(matrices()).containsExactly("110111111", "100011011", "101010101", "101010101");
        edit("all&at=3", "delete&at=1", "end&at=2");
        assertThat(matrices()).containsExactly("100011011", "111111111");
    }

    @Test
    void random_rounds_satisfy_their_predicate_and_the_assumptions() throws IOException {
        create("protocol=UniformVoting&n=5");
        edit("add&count=18", "random&at=1&onward=1&seed=1&predicate=the+assumptions");

        assertThat(matrices().stream().distinct()).hasSizeGreaterThan(10);
        assertThat(view(0).get("truths").findValuesAsText("broken")).containsOnly("false");
        edit("random&at=1&onward=1&seed=1&predicate=uniform");
        assertThat(matrices())
                .allMatch(matrix -> matrix.equals(matrix.substring(0, 5).repeat(5)));
        edit("split&at=4&process=2");
        assertThat(view(0).get("truths"))
                .anyMatch(truth -> truth.get("kind").asText().equals("assumption")
                        && truth.get("first").asInt() == 4);
    }

    @Test
    void another_n_keeps_inputs_rounds_and_parameters_until_these_are_fitted() throws IOException {
        create("protocol=FloodMin&n=3&parameters=f%3D2");
        edit("input&process=0&value=7", "hear&at=1&from=1&to=0", "size&n=2");

        assertThat(draft.inputs()).containsExactly("7", "1");
        assertThat(draft.parameters()).containsEntry("f", 2);
        assertThat(view(0).get("constraint").asText()).contains("f < n");
        edit("fit");
        assertThat(draft.parameters().get("f")).isLessThan(2);
        assertThat(view(0).hasNonNull("constraint")).isFalse();
        assertThat(matrices()).containsExactly("1011");
        edit("size&n=3", "parameter&name=f&value=2");
        assertThat(matrices()).containsExactly("101111111");
        assertThat(draft.parameters()).containsEntry("f", 2);
    }

    @Test
    void a_run_that_breaks_a_constraint_is_saved_only_as_a_picture() {
        create("protocol=Ate&n=7");
        edit("parameter&name=T&value=5", "parameter&name=E&value=5", "size&n=5");

        assertThat(draft.parameters()).containsEntry("T", 5).containsEntry("E", 5);
        for (String format : List.of("itf", "junit")) {
            assertThatThrownBy(() -> call(Task.EXPORT, RequestForm.parse("format=" + format), draft))
                    .hasMessageStartingWith("this run cannot be saved for replay, since Ate requires ")
                    .hasMessageEndingWith("; change n or the parameters, or save it as SVG or HTML");
        }
        assertThat(call(Task.EXPORT, RequestForm.parse("format=svg"), draft).text())
                .contains("<svg");
    }

    @Test
    void the_chosen_coordinator_sends() throws IOException {
        create("protocol=LastVoting");
        int number = view(2).at("/round/coordinators/0/number").asInt();

        edit("coordinator&number=" + number + "&process=2");

        assertThat(view(2).at("/round/pairs").findValuesAsText("fate")).startsWith("silent", "silent", "delivered");
    }

    @Tag("medium")
    @Test
    void the_chosen_coin_falls() throws IOException {
        create("protocol=BenOr&n=4");
        int last = draft.rounds().size();
        assertThat(view(last).at("/state/0/coins")).hasSize(1);

        edit("coin&at=" + last + "&process=0&value=1");
        JsonNode heads = view(last).at("/state/0");
        edit("coin&at=" + last + "&process=0&value=0");

        assertThat(heads.get("coins")).hasToString("[true]");
        assertThat(view(last).at("/state/0/values")).isNotEqualTo(heads.get("values"));
    }

    @Test
    void a_lie_rests_while_it_cannot_be_told() throws IOException {
        create("protocol=AlteredAte&n=5");

        edit("lie&at=1&from=1&to=0&value=9");
        assertThat(view(1).at("/round/pairs/1/fate").asText()).isEqualTo("altered");
        assertThat(savedAndRead()).isEqualTo(draft);
        edit("input&process=1&value=9");
        assertThat(view(1).at("/round/pairs/1/fate").asText()).isEqualTo("delivered");
        edit("input&process=1&value=1", "hear&at=1&from=1&to=0");
        assertThat(view(1).at("/round/pairs/1/fate").asText()).isEqualTo("lost");
        edit("hear&at=1&from=1&to=0");
        assertThat(view(1).at("/round/pairs/1/fate").asText()).isEqualTo("altered");
        edit("lie&at=1&from=1&to=0&value=");
        assertThat(draft.rounds().get(0).lies()).isEmpty();
    }

    @Test
    void a_run_that_fails_in_a_round_is_saved_with_its_lies_and_without_executing_that_round() throws IOException {
        create("protocol=AlteredAte&n=5");
        edit("add&count=2", "lie&at=1&from=1&to=0&value=9", "lie&at=2&from=2&to=0&value=8");
        List<Integer> begun = new ArrayList<>();

        Done saved = new TaskDispatcher(Console.ofProcess(Map.of()), CodeLocation.NONE, begun::add, activity -> {})
                .answer(new Call(Task.EXPORT, RequestForm.parse("format=itf&faulty=2"), List.of(draft)));

        assertThat(begun).containsExactly(0, 1);
        String text = new ObjectMapper().readTree(saved.text()).get("text").asText();
        assertThat(call(Task.READ, RequestForm.EMPTY.with("name", "saved").with("text", text))
                        .drafts())
                .containsExactly(draft);
    }

    @Test
    void a_new_run_has_room_for_a_fault_unless_the_user_wants_none() {
        create("protocol=PhaseKing");
        assertThat(draft.n()).isEqualTo(5);
        assertThat(draft.parameters()).containsEntry("f", 1);
        create("protocol=PhaseKing&parameters=f%3D0");
        assertThat(draft.n()).isEqualTo(3);
    }

    @Test
    void an_edited_state_says_which_invariants_it_satisfies() throws IOException {
        create("protocol=OneThirdRule");
        edit("add&count=2", "detach&at=2");
        assertThat(view(0).get("truths").findValuesAsText("broken")).containsOnly("false");

        edit("field&process=1&field=0&value=2");

        assertThat(view(0).get("offset").asInt()).isEqualTo(2);
        assertThat(view(0).get("truths"))
                .filteredOn(truth -> truth.get("kind").asText().equals("invariant"))
                .extracting(truth ->
                        truth.get("name").asText() + " " + truth.get("atStart").asText())
                .containsExactlyInAnyOrder(
                        "a decision has two thirds behind it false", "values are inputs true", "validity true");
        // it goes on after the violation
        assertThat(savedAndRead()).isEqualTo(draft);
    }

    @Test
    void a_comparison_lists_causes_and_effects() throws IOException {
        create("protocol=OneThirdRule");
        ScheduleDraft other = draft;

        edit("hear&at=1&from=0&to=2", "add&count=1");

        assertThat(view(1, other).at("/comparison/rows"))
                .extracting(row -> String.join(
                        " ",
                        row.get("what").asText(),
                        row.get("one").asText(),
                        row.get("other").asText()))
                .startsWith("p2 hears {1,2} {0,1,2}", "x of p2 2 0")
                .endsWith("rounds 2 1");
    }

    @Test
    @Tag("slow")
    void a_search_goes_on_from_the_chosen_round() throws IOException {
        create("protocol=OneThirdRule");
        edit("add&count=4", "cut&at=1&process=0", "cut&at=2&process=0");

        Done decided = call(Task.SEARCH, RequestForm.parse("at=2&aim=decide&label=all"), draft);
        Done broken = call(Task.SEARCH, RequestForm.parse("at=2&aim=break&claim=agreement&label=none"), draft);

        assertThat(broken.drafts()).isEmpty();
        assertThat(decided.drafts().get(0).first(2)).isEqualTo(draft.first(2));
        draft = decided.drafts().get(0);
        assertThat(draft.rounds()).hasSize(4);
        assertThat(view(4).get("state").findValuesAsText("output")).hasSize(3);
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource({"4, 0, 1, 1", "4, 3, 1, 1", "4, 1, 1, 0", "4, 2, 2, 0", "10, 9, 1, 1"})
    void a_search_leaves_a_crashed_process_cut_off_and_lets_the_others_decide(int n, int crashed, int since, int at)
            throws IOException {
        create("protocol=OneThirdRule&n=" + n);
        edit("add&count=2", "cut&onward=1&at=" + since + "&process=" + crashed);

        draft = call(Task.SEARCH, RequestForm.parse("aim=decide&label=all&at=" + at), draft)
                .drafts()
                .get(0);

        JsonNode end = view(draft.rounds().size());
        assertThat(end.get("state").findValuesAsText("output")).hasSize(n - 1);
        assertThat(end.at("/processes/" + crashed + "/crashed").asInt()).isBetween(1, since);
        assertThat(end.get("onward")).hasToString("[\"p" + crashed + " is cut off\"]");
    }

    @Tag("slow")
    @Test
    void a_search_finds_no_decision_after_too_many_crashes() {
        create("protocol=OneThirdRule&n=4");
        edit("cut&at=1&process=0&onward=1", "cut&at=1&process=3&onward=1");

        Done answer = call(Task.SEARCH, RequestForm.parse("at=1&aim=decide&label=all"), draft);

        assertThat(answer.drafts()).isEmpty();
        assertThat(answer.text()).contains("while the processes that are cut off stay so, no such run exists");
    }

    @Test
    void the_view_of_a_long_run_has_only_a_window() throws IOException {
        create("protocol=OneThirdRule");
        edit("add&count=199");

        assertThat(view(101).get("window")).hasToString("{\"first\":100,\"last\":120}");
        assertThat(view(101).get("diagram").asText())
                .contains("data-step=\"101\"")
                .doesNotContain("data-step=\"99\"");
    }

    @Test
    void bad_edits_are_refused_with_the_reason() {
        create("protocol=OneThirdRule");

        refused("fly", "there is no edit 'fly'");
        refused("hear&at=2&from=0&to=0", "at is '2'; give a whole number from 1 to 1");
        refused("hear&at=1&from=0", "the request has no field to");
        refused("size&n=65", "n is '65'; give a whole number from 1 to 64");
        refused("input&process=0&value=x", "the input of p0 cannot be 'x': expected an integer near character 1");
        refused("input&process=0&value=-", "the input of p0 is null; the claims do not cover such runs");
        refused("parameter&name=f&value=1", "OneThirdRule has no parameter f; it has none");
        refused("field&process=0&field=0&value=1", "this run begins in the initial state; edit its inputs");
        refused(
                "lie&at=1&from=0&to=0&value=1",
                "no assumption of OneThirdRule says how messages may be altered; assume a predicate of ValueFaults");
        refused(
                "add&count=10000",
                "a run of 3 processes and 10001 rounds is too large for the workbench, which takes 64 processes, 10000 rounds and 2000000 messages (n * n * rounds); earshot replay takes larger ones");
    }

    @Test
    @Tag("slow")
    void every_algorithm_of_the_catalogue_runs_and_its_states_are_read_back() throws IOException {
        for (String name : Catalog.names()) {
            create("protocol=" + name);
            edit("add&count=3", "random&at=2&onward=1&seed=5&predicate=the+assumptions");
            int rounds = draft.rounds().size();
            JsonNode end = view(rounds);

            edit("detach&at=2");

            assertThat(end.get("truths").findValuesAsText("broken")).as(name).containsOnly("false");
            assertThat(view(rounds - 2).get("state").findValues("values"))
                    .as(name)
                    .isEqualTo(end.get("state").findValues("values"));
        }
    }
}
