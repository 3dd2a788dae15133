package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** The page, in a real browser. */
@Tag("slow")
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class WorkbenchPageTest {
    private static final String REORDERED = """
            return import(new URL('preact.js', location.href)).then(({ h, render }) => {
              const list = document.createElement('div');
              for (const rows of ['abefgc', 'egdacf']) render(h('ul', null, [...rows].map((key) => h('li', { key }, key))), list);
              return list.textContent;
            })""";

    private static Browser browser;

    @TempDir
    Path folder;

    @BeforeAll
    static void start(@TempDir Path shared) throws IOException {
        browser = new Browser(shared);
    }

    @AfterAll
    static void stop() {
        if (browser != null) {
            browser.close();
        }
    }

    private ServedWorkbench shown(String... args) {
        ServedWorkbench served = new ServedWorkbench(folder, args);
        browser.open(served.address());
        browser.idle();
        return served;
    }

    private static String status(String claim) {
        return browser.find("[data-claim='" + claim + "']").getDomAttribute("data-status");
    }

    /** Clicks the head of an arrow. */
    private static void arrow(int round, int from, int to) {
        browser.click("#diagram [data-step='" + round + "'] [data-from='" + from + "'][data-to='" + to
                + "'] > :not(title, .line, .hit)");
    }

    /** Saves the tutorial's UniformVote as an editor would, with each of these texts replaced by the next one. */
    private String uniformVote(String... edits) throws IOException {
        String source = Files.readString(Repository.root().resolve("docs/examples/tutorial/UniformVote.java"));
        for (int i = 0; i < edits.length; i += 2) {
            assertThat(source).contains(edits[i]);
            source = source.replace(edits[i], edits[i + 1]);
        }
        Path file = Files.createDirectories(folder.resolve("tutorial")).resolve("UniformVote.java");
        Files.move(Files.writeString(folder.resolve("saving"), source), file, StandardCopyOption.ATOMIC_MOVE);
        return "tutorial/UniformVote.java";
    }

    /** Waits until the element with this id has this text. */
    private static void await(String id, String text) {
        browser.find("//*[@id='" + id + "'][contains(., '" + text + "')]");
        browser.idle();
    }

    @Test
    void the_tutorial_s_run_is_built_by_hand_saved_replayed_and_compiled() throws Exception {
        Tutorial.compiled(folder, "MajorityVote");
        try (ServedWorkbench served = shown("MajorityVote", "--classpath", "classes", "--no-verify")) {
            browser.click("[aria-label=Start]");
            browser.type("Input of p0", "1");
            browser.type("Input of p1", "0");
            browser.type("Input of p2", "1");
            arrow(1, 2, 0);
            browser.click("[aria-label='p2 → p1: 1, delivered']");
            browser.press("+ Round");
            assertThat(status("agreement")).isEqualTo("true");
            browser.choose("Process to cut off", "p2");
            browser.press("Cut off");
            assertThat(status("agreement")).isEqualTo("false");

            assertThat(browser.text("[data-claim=agreement] .conjunct")).contains("decision");
            assertThat(browser.text("[data-claim=agreement] .why"))
                    .contains("p0", "p2", "MajorityVote.java:52", "Consensus.claim(spec, p -> p.x);");
            Path itf = browser.saved("ITF", "MajorityVote.itf.json");
            Ran replay = Ran.in(folder, "replay", itf.toString(), "--classpath", "classes");
            assertThat(replay.out()).contains("REFUTED  MajorityVote.agreement", "rounds=2 same=true");
            assertThat(replay.exit()).isEqualTo(1);
            Path test = browser.saved("JUnit", "MajorityVoteRunTest.java");
            assertThat(test).content().contains("this_run_breaks_agreement", "heard(0, 1), heard(0, 1), heard(2)");
            assertThat(browser.saved("SVG", "MajorityVote.svg")).content().contains("<svg", "agreement");
            Path page = browser.saved("HTML", "MajorityVote.html");

            browser.press("Branch");
            browser.press("All hear all");
            browser.choose("Compare with", "Compare with 1 MajorityVote");
            assertThat(browser.text("#comparison")).contains("round 2 p2 hears {0,1,2} {2}", "agreement true false");
            browser.press("Undo");
            assertThat(browser.text("#comparison")).isEqualTo("The two runs are the same.");
            browser.press("Redo");
            browser.choose("Compare with", "Compare with…");
            assertThat(status("agreement")).isEqualTo("true");
            assertThat(browser.script(
                            "return performance.getEntriesByType('resource').map(it => it.name).filter(it => !it.startsWith('"
                                    + served.address() + "')).join()"))
                    .isEqualTo("");
            assertThat(browser.errors()).isEmpty();
            browser.open(page.toUri().toString());
            assertThat(browser.text("body")).contains("MajorityVote", "agreement");
            // last, since new class files make the workbench load again
            WorkbenchTest.passes(folder, test);
        }
    }

    @Test
    void the_keyboard_edits_and_searches_and_values_stay_text() throws IOException {
        Javac.compiled(
                folder,
                "tutorial.MajorityVote",
                Files.readString(Repository.root().resolve("docs/examples/tutorial/MajorityVote.java"))
                        .replace("Integer", "String")
                        .replace("one decides", "<img src=x> decides"));
        try (ServedWorkbench served = shown("--classpath", "classes", "--no-verify")) {
            assertThat(served.post("view", "").get("branches")).isEmpty();
            browser.press("tutorial.MajorityVote");
            browser.keys("g");
            browser.type("Input of p0", "\"<img src=y>\"");
            browser.keys(Keys.ESCAPE, "j", "m", Keys.ARROW_DOWN, Keys.SPACE);
            assertThat(browser.focused().getDomAttribute("aria-label")).isEqualTo("p0 → p1: <img src=y>, lost");
            assertThat(browser.text("#diagram")).contains("<img src=y>");
            assertThat(browser.text("#claims")).contains("<img src=x> decides before another");
            assertThat(browser.script("return document.querySelectorAll('img, image').length"))
                    .isEqualTo(0L);
            assertThat(browser.script(REORDERED))
                    .as("the rows of a list that was reordered and grew")
                    .isEqualTo("egdacf");
            browser.keys("n", "n", "k");
            assertThat(browser.text("#step h2")).isEqualTo("Round 2 · Vote");
            assertThat(browser.errors()).isEmpty();

            browser.keys("g");
            browser.type("n", "many");
            assertThat(browser.text("#error")).contains("n is 'many'; give a whole number from 1 to 64");
            assertThat(browser.find("[aria-label=n]").getDomProperty("value")).isEqualTo("many");
            browser.keys(Keys.ESCAPE);
            assertThat(browser.find("[aria-label=n]").getDomProperty("value")).isEqualTo("3");

            browser.type("Input of p2", "v1");
            browser.choose("Goal", "breaks agreement");
            browser.keys(Keys.TAB, Keys.ENTER);
            browser.find("[data-claim=agreement][data-status=false]");
            assertThat(browser.text("nav [aria-current=true]")).isEqualTo("2 breaks agreement");
            assertThat(browser.text("#step h2")).isEqualTo("Round 2 · Vote");
        }
    }

    @Tag("heavy")
    @Test
    void a_missing_invariant_is_seen_in_its_state_and_proved_after_compiling() throws IOException {
        Tutorial.compiled(folder, "TwoThirdsVote", "(?s)spec\\.invariant\\(.*?;|spec\\.termination\\(.*?;", "");
        Path next = folder.resolve("next");
        Tutorial.compiled(next, "TwoThirdsVote", "(?s)spec\\.termination\\(.*?;", "");
        try (ServedWorkbench served = shown("TwoThirdsVote", "--classpath", "classes", "--no-infer")) {
            assertThat(browser.text("[data-verdict=agreement] button")).contains("NOT INDUCTIVE");
            browser.click("[data-verdict=agreement] button");
            assertThat(browser.text("#invariants"))
                    .contains("It satisfies: values are inputs; validity", "missing invariant");
            browser.type("x of p0", "999");
            assertThat(browser.text("#invariants")).contains("It breaks: values are inputs");
            browser.press("Undo");
            browser.choose("Goal", "breaks irrevocability");
            served.post("create", "protocol=OneThirdRule");
            served.post("view", "branch=1&at=0");
            assertThat(served.post("status", "").at("/verification/outcome/claims"))
                    .as("the verdicts after a visit to another algorithm")
                    .isNotEmpty();

            String source = "src/tutorial/TwoThirdsVote.java";
            Files.move(next.resolve(source), folder.resolve(source), StandardCopyOption.ATOMIC_MOVE);
            try (Stream<Path> files = Files.list(next.resolve("classes/tutorial"))) {
                for (Path file : files.toList()) {
                    Files.move(
                            file,
                            folder.resolve("classes/tutorial").resolve(file.getFileName()),
                            StandardCopyOption.ATOMIC_MOVE);
                }
            }

            browser.find("//*[@id='invariants']/p[contains(., 'It breaks: a decision has two thirds behind it')]");
            browser.find("//*[@id='verdicts']//summary[contains(., '✓ all')]");
            assertThat(browser.find("[aria-label=Goal]").getDomProperty("value"))
                    .isEqualTo("breaks irrevocability");
            assertThat(served.post("status", "").get("loads").asInt()).isPositive();
        }
    }

    @Test
    void a_round_that_closes_too_early_is_shown_with_the_verdicts() throws IOException {
        String enough = "public boolean enough(Mailbox<Integer> in) { return in.isMajority(); }";
        Tutorial.compiled(folder, "TwoThirdsVote", "extends Round<Integer> \\{", "$0 " + enough);
        try (ServedWorkbench served = shown("TwoThirdsVote", "--classpath", "classes")) {
            served.status(it -> !it.at("/verification/outcome").isEmpty());

            browser.click("#verdicts summary");

            assertThat(browser.text("#verdicts"))
                    .contains("✓ all", "enough() of round Vote can close it too early", "fewer than n/3 crashes");
        }
    }

    @Test
    void inferred_invariants_are_shown_below_the_verdicts() throws IOException {
        Tutorial.compiled(folder, "TwoThirdsVote", "(?s)spec\\.invariant\\(.*?;", "");
        try (ServedWorkbench served = shown("TwoThirdsVote", "--classpath", "classes")) {
            served.status(it -> !it.at("/verification/outcome").isEmpty());
            assertThat(served.post("status", "").at("/verification/activity").asText())
                    .matches("\\d+ of \\d+: finished .+");

            browser.click("#inferred summary");

            assertThat(browser.text("#verdicts")).contains("✓ all", "spec.invariant(");
        }
    }

    @Tag("heavy")
    @Test
    void a_sequence_is_shown_with_the_fields_and_claims_of_its_parts() throws IOException {
        try (ServedWorkbench served = shown("ConsensusCommit", "--no-verify")) {
            browser.press("+ Phase");
            arrow(1, 2, 0);

            assertThat(browser.text("#diagram")).contains("Exchange", "Collect", "first.missed", "second.x");
            assertThat(status("Votes has an output at the handover")).isEqualTo("true");
            assertThat(status("LastVoting: agreement")).isEqualTo("true");
            assertThat(served.post("view", "").get("branches")).hasSize(1);
            assertThat(browser.errors()).isEmpty();
        }
    }

    @Test
    void the_loop_of_a_lasso_is_judged_again_when_the_code_changes() throws Exception {
        try (ServedWorkbench served = shown(uniformVote("uniformMoreThan", "moreThan"))) {
            browser.click("//*[@id='verdicts']//button[contains(., 'never suffice')]");
            assertThat(browser.text("#marked")).contains("round 1 can repeat forever");

            uniformVote("uniformMoreThan", "moreThan", "x = in.smallest", "x = phase() >= 2 ? in.min() : in.smallest");
            await("dropped", "after round 3 the state is not the one in which it began");
            assertThat(browser.text(".run")).doesNotContain("forever", "in the loop");
            assertThat(browser.saved("ITF", "UniformVote.itf.json")).content().doesNotContain("\"loop\"");

            uniformVote("uniformMoreThan", "moreThan", "Consensus.allDecided()", "g -> g.forAll(p -> p.x >= 0)");
            await("dropped", "it reaches the goal of \"all decide\" in round 1");
            assertThat(served.post("export", "branch=2&format=html").get("text").asText())
                    .doesNotContain("forever");

            String other =
                    "spec.termination(\"seven\").when(PerRound.complete()).then(\"7\", g -> g.exists(p -> p.x == 7));";
            uniformVote("Consensus.allDecided()", "g -> g.forAll(p -> p.x >= 0)", "// endregion", other);
            await("marked", "round 1 can repeat forever without reaching the goal of \"seven\"");
        }
    }

    private static List<String> branches(ServedWorkbench served) throws IOException {
        return served.post("view", "").get("branches").findValuesAsText("id");
    }

    private static int rounds(ServedWorkbench served, int branch) throws IOException {
        return served.post("view", "at=0&branch=" + branch).at("/view/rounds").asInt();
    }

    @Test
    void close_closes_only_the_branch_that_was_shown_and_can_be_undone() throws IOException {
        try (ServedWorkbench served = shown("OneThirdRule", "--no-verify")) {
            browser.press("Branch");
            browser.press("1 OneThirdRule");
            browser.press("+ 10");

            browser.pressAtOnce("Close", "Close");
            browser.pressAgain("Close");
            assertThat(branches(served)).containsExactly("2");

            browser.press("Close");
            assertThat(branches(served)).isEmpty();
            browser.press("Undo");
            assertThat(branches(served)).containsExactly("2");
            browser.press("Redo");
            browser.press("Reopen");
            browser.press("Reopen");
            assertThat(branches(served)).containsExactly("1", "2");
            assertThat(rounds(served, 1)).isEqualTo(11);
            browser.press("Undo");
            assertThat(rounds(served, 1)).isEqualTo(1);
            assertThat(browser.errors()).isEmpty();
        }
    }

    @Test
    void a_request_acts_on_the_branch_that_was_shown_when_it_was_made() throws IOException {
        try (ServedWorkbench served = shown("OneThirdRule", "--no-verify")) {
            browser.press("Branch");
            browser.press("+ 10");
            browser.press("1 OneThirdRule");

            browser.pressAtOnce("2 copy of 1", "+ Round");
            assertThat(browser.text("#step h2")).startsWith("Round 2 ");
            browser.pressAtOnce("2 copy of 1", "Undo");
            browser.pressAtOnce("2 copy of 1", "Branch");
            assertThat(browser.text("nav [aria-current=true]")).isEqualTo("3 copy of 1");
            browser.pressAtOnce("Close", "Delete this round");

            assertThat(browser.text("#error")).contains("branch 3 is not open");
            assertThat(List.of(rounds(served, 1), rounds(served, 2))).containsExactly(1, 11);
        }
    }

    /** Types a text that is no value, and leaves the field only by the first click. */
    private static void assertNothingIsSaved(String label, String why) {
        String input = "input[aria-label='" + label + "']";
        browser.find(input).sendKeys(Keys.chord(Keys.CONTROL, "a"), "4x");
        for (String button : List.of("ITF", "SVG", "JUnit", "HTML", "Find")) {
            browser.press(button);
            assertThat(browser.text("#error"))
                    .contains(why, button.equals("Find") ? "nothing was searched" : "nothing was saved");
            assertThat(browser.text(".toasts")).doesNotContain("saved as");
        }
        assertThat(browser.find(input + "[aria-invalid=true]").getDomProperty("value"))
                .isEqualTo("4x");
    }

    @Test
    void nothing_is_saved_or_searched_while_a_field_holds_no_value() throws Exception {
        try (ServedWorkbench served = shown("AlteredAte", "--n", "5", "--no-verify")) {
            String parameter = served.post("view", "branch=1&at=0")
                    .at("/view/parameters/0/name")
                    .asText();
            assertNothingIsSaved("What arrives instead", "cannot be '4x'");
            browser.press("Dismiss");
            browser.click("[aria-label=Start]");
            assertNothingIsSaved("n", "n is '4x'");
            browser.press("Dismiss");
            assertNothingIsSaved("Parameter " + parameter, parameter + " is '4x'");
            browser.press("Dismiss");
            browser.press("Edit this state");
            assertNothingIsSaved("x of p1", "x of p1 cannot be '4x'");
            browser.press("Dismiss");
            browser.press("Undo");

            assertNothingIsSaved("Input of p0", "the input of p0 cannot be '4x'");
            browser.type("Input of p1", "77");
            browser.press("Branch");
            browser.press("ITF");
            assertThat(browser.text("#error")).contains("in branch 1, the input of p0", "nothing was saved");

            browser.press("1 AlteredAte");
            browser.type("Input of p0", "44");
            assertThat(browser.saved("ITF", "AlteredAte.itf.json"))
                    .content()
                    .contains("\"inputs\": [{\"#bigint\":\"44\"},{\"#bigint\":\"77\"}");
            assertThat(browser.text(".toasts")).doesNotContain("✗");
        }
    }

    @Test
    void a_refused_value_goes_with_its_field_or_its_branch_and_the_claims_come_back_after_a_comparison()
            throws Exception {
        try (ServedWorkbench served = shown("OneThirdRule", "--no-verify")) {
            browser.press("Branch");
            browser.choose("Compare with", "Compare with 1 OneThirdRule");
            browser.click("[aria-label=Start]");
            browser.type("Input of p2", "x");
            assertThat(browser.text("#error")).contains("the input of p2");
            browser.type("n", "2");
            assertThat(browser.text(".toasts")).isEmpty();

            browser.type("Round", "abc");
            assertThat(browser.text("#error")).contains("round is 'abc'; give a whole number from 0 to 1");
            assertThat(browser.text("main")).doesNotContain("Claims in this run");
            browser.press("Close");

            assertThat(branches(served)).containsExactly("1");
            assertThat(browser.text("main")).contains("Claims in this run");
            browser.press("SVG");
            assertThat(browser.text(".toasts")).contains("saved as").doesNotContain("✗");
        }
    }

    @Test
    void a_broken_constraint_is_shown_and_a_state_has_all_its_columns() throws IOException {
        try (ServedWorkbench served = shown("BenOr", "--n", "4", "--no-verify")) {
            browser.resize(1280);
            assertThat(browser.clipped("#state")).isEmpty();
            browser.press("Edit this state");
            assertThat(browser.clipped("#step")).isEmpty();

            served.post("create", "protocol=Ate&n=7");
            browser.open(served.address() + "#branch=2&at=0");
            browser.idle();
            browser.type("n", "3");
            assertThat(browser.text("#constraint")).contains("Ate requires");
            browser.press("Fit the parameters");
            assertThat(browser.text("#step")).doesNotContain("requires");
        } finally {
            browser.resize(0);
        }
    }

    @Test
    void the_derived_good_rounds_are_copied_with_their_imports_and_compile() throws IOException {
        String unclaimed = "(?s)spec\\.termination\\(.*?;|import [\\w.]*PerRound;";
        Tutorial.compiled(folder, "TwoThirdsVote", unclaimed, "");
        try (ServedWorkbench served = shown("TwoThirdsVote", "--classpath", "classes")) {
            served.status(it -> it.at("/verification/outcome").has("derived"));
            browser.click(".derived summary");
            browser.script("navigator.clipboard.writeText = async (text) => { window.copied = text; }");

            browser.press("Copy the imports");
            Object imports = browser.script("return copied");
            browser.press("Copy the good rounds");
            Object rounds = browser.script("return copied");

            assertThat(browser.text("#note")).startsWith("copied the good rounds");
            assertThat(Javac.compiled(
                            folder.resolve("pasted"),
                            "tutorial.TwoThirdsVote",
                            Files.readString(folder.resolve("src/tutorial/TwoThirdsVote.java"))
                                    .replace("package tutorial;", "package tutorial;" + imports)
                                    .replace("Consensus.claim(", rounds + "Consensus.claim(")))
                    .isDirectory();
        }
    }

    @Test
    void the_page_says_what_a_change_of_the_code_did_and_keeps_the_selection() throws IOException {
        try (ServedWorkbench served = shown(uniformVote(), "--no-verify")) {
            browser.press("Branch");
            browser.press("+ 10");
            browser.choose("Compare with", "Compare with 1 UniformVote");
            browser.type("Round", "7");

            uniformVote("int x;", "int x");
            await("note", "the sources do not compile, so nothing was executed");
            assertThat(browser.text("#fault pre")).contains("UniformVote.java:17", "';' expected");
            assertThat(browser.find("#fault pre").getCssValue("font-family")).contains("monospace");
            uniformVote(
                    "Integer input) {",
                    "Boolean input) {",
                    "<Integer, Integer>",
                    "<Boolean, Integer>",
                    "= input",
                    "= 0");
            await("note", "the run cannot be loaded, so nothing was executed");
            browser.open(browser.script("return location.href").toString());
            await("fault", "This run cannot be loaded");
            uniformVote("out.broadcast(x);", "out.broadcast(x + 0 / (phase() - 8));");
            browser.find("//*[@id='note'][contains(., 'the run was executed again, and fails at round 9')]");
            uniformVote();
            browser.find(
                    "//*[@id='note'][normalize-space()='the code has changed; the run was executed again Dismiss']");

            assertThat(browser.text("#step h2")).isEqualTo("Round 7 · Vote");
            assertThat(browser.text("nav [aria-current=true]")).isEqualTo("2 copy of 1");
            assertThat(browser.text("#comparison")).contains("rounds 11 1");
            assertThat(rounds(served, 2)).isEqualTo(11);
        }
    }

    @Test
    void a_process_that_is_cut_off_to_the_end_stays_so_in_added_rounds() throws IOException {
        try (ServedWorkbench served = shown("OneThirdRule", "--no-verify")) {
            browser.click(".presets [type=checkbox]");
            browser.choose("Process to cut off", "p2");
            browser.press("Cut off");
            browser.press("Branch");
            browser.press("+ Round");

            assertThat(browser.text("#step h2")).startsWith("Round 2 ");
            assertThat(browser.find(".matrix [data-place='2']").getDomAttribute("aria-label"))
                    .isEqualTo("p2 → p0: 2, lost");
            assertThat(browser.text("#onward")).isEqualTo("In the rounds that you add, p2 is cut off.");

            browser.keys("a", "n");
            assertThat(served.post("view", "branch=2&at=3")
                            .at("/view/round/pairs")
                            .findValuesAsText("fate"))
                    .containsOnly("delivered");
        }
    }

    private static Object boxes(String mark) {
        return browser.script(
                "return [...document.querySelectorAll('#diagram ." + mark + "')].map(it => it.dataset.process).join()");
    }

    @Test
    void the_answer_on_a_termination_is_definite_and_no_claim_and_its_run_marks_the_processes() throws IOException {
        try (ServedWorkbench served = shown(uniformVote())) {
            await("verdicts", "the good rounds suffice if they come 2 times");
            assertThat(browser.text("[data-verdict='all decide'] .answer:not(.open)"))
                    .contains("Next: append .times(2)");
            assertThat(browser.text("#verdicts"))
                    .contains("✓ 7 of 8 proved or reached")
                    .doesNotContain("?");
            assertThat(served.post("status", "").at("/verification/outcome/claims"))
                    .hasSize(8);
            browser.click("[data-verdict='all decide'] .line button");
            assertThat(browser.text("#ends")).isEqualTo("At the end: p0, p1 undecided");

            uniformVote("uniformMoreThan(2, 3)", "uniformMoreThan(1, 2)");
            await("verdicts", "the algorithm blocks");
            browser.click(".answer.bad button");

            assertThat(browser.text(".answer button"))
                    .isEqualTo("✗ the good rounds allow 1 of 3 processes to crash, and then the algorithm blocks");
            assertThat(browser.text("#verdicts"))
                    .contains("✓ 7 of 8 proved or reached")
                    .doesNotContain("?");
            assertThat(browser.text("#ends")).isEqualTo("At the end: p2 crashed p0, p1 undecided");
            assertThat(List.of(boxes("crashed"), boxes("undecided"))).containsExactly("2", "0,1");
            assertThat(browser.errors()).isEmpty();
        }
    }
}
