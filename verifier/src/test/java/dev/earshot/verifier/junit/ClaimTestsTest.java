package dev.earshot.verifier.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.earshot.verifier.ClaimAccounting;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.report.RandomReports;
import dev.earshot.verifier.report.Samples;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.opentest4j.TestAbortedException;

class ClaimTestsTest {
    private final Verification cascade = Verification.of(RandomReports.cascade());

    /** What each test threw, by its name and in its order; null if it passed. */
    private static Map<String, Throwable> run(Stream<DynamicTest> tests) {
        Map<String, Throwable> thrown = new LinkedHashMap<>();
        tests.forEach(test -> thrown.put(test.getDisplayName(), catchThrowable(test.getExecutable()::execute)));
        return thrown;
    }

    private static List<String> failed(Map<String, Throwable> thrown) {
        return thrown.keySet().stream()
                .filter(name -> thrown.get(name) instanceof AssertionError)
                .toList();
    }

    @Test
    void the_refuted_claims_fail_first_and_only_one_shows_its_run() {
        Map<String, Throwable> thrown = run(cascade.tests());

        assertThat(failed(thrown)).containsExactly("HalfRule.agreement", "HalfRule.lock", "HalfRule.vote");
        assertThat(thrown.keySet()).startsWith("HalfRule.agreement", "HalfRule.lock", "HalfRule.vote");
        assertThat(thrown.get("HalfRule.agreement"))
                .hasMessageStartingWith("REFUTED  HalfRule.agreement   n=3, 2 rounds, executed\n")
                .hasMessageContaining("\n  2 Vote ");
        assertThat(thrown.get("HalfRule.lock"))
                .hasMessage("REFUTED  HalfRule.lock   ToyOneThirdRule.java:71   n=3, 2 rounds");
    }

    @Test
    void what_only_follows_is_skipped_with_the_reason() {
        Map<String, Throwable> thrown = run(cascade.tests());

        assertThat(thrown.get("HalfRule.all decide"))
                .isInstanceOf(TestAbortedException.class)
                .hasMessage("not proved: its proof rests on \"lock\", \"vote\", some of which are false");
        assertThat(thrown.get("HalfRule.agreement: goal"))
                .isInstanceOf(TestAbortedException.class)
                .hasMessage("not proved: its claim is REFUTED n=3");
        assertThat(thrown).containsEntry("HalfRule.validity: goal", null);
    }

    @Test
    void a_stack_trace_is_the_line_of_the_claim_and_of_the_assertion() {
        assertThat(run(cascade.tests()).get("HalfRule.lock").getStackTrace())
                .extracting(frame -> frame.getFileName() + ":" + frame.getLineNumber())
                .containsExactly("ToyOneThirdRule.java:71");
        assertThat(catchThrowable(() -> cascade.assertProved()).getStackTrace())
                .extracting(StackTraceElement::getFileName)
                .containsExactly("ToyOneThirdRule.java", "ClaimTestsTest.java");
    }

    @Test
    void a_consequence_that_runs_alone_fails_with_its_cause() {
        Map<String, Throwable> thrown =
                run(cascade.tests().filter(test -> test.getDisplayName().equals("HalfRule.all decide")));

        assertThat(thrown.get("HalfRule.all decide"))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("\nREFUTED  HalfRule.lock   n=3, 2 rounds, executed\n");
        assertThat(catchThrowable(() -> cascade.assertProved("all decide")))
                .hasMessageContaining("\nREFUTED  HalfRule.lock   n=3, 2 rounds, executed\n");
    }

    @Test
    void a_consequence_of_expected_refutations_fails_in_their_place() {
        Map<String, Throwable> thrown = run(cascade.tests(
                Expectation.refuted("agreement"), Expectation.refuted("lock"), Expectation.refuted("vote")));

        assertThat(failed(thrown)).containsExactly("HalfRule.every operation is defined");
        assertThat(thrown.get("HalfRule.every operation is defined"))
                .hasMessageEndingWith("\"lock\" is expected to fail, and this claim is not; name it in"
                        + " Expectation.notProved, or test the one claim with assertExpected");
    }

    @Test
    void one_assertion_tells_the_causes_and_counts_the_rest() {
        assertThat(catchThrowable(cascade::assertProved).getMessage().lines())
                .startsWith(
                        "8 of 8 claims of HalfRule are not proved",
                        "REFUTED  HalfRule.agreement   n=3, 2 rounds, executed")
                .endsWith(
                        "REFUTED  HalfRule.vote   ToyOneThirdRule.java:72   n=3, 2 rounds",
                        "UNKNOWN, rests on \"lock\" and \"vote\"   5 claims: \"irrevocability\", \"all decide\","
                                + " \"every operation is defined\" and 2 more");
        assertThat(failed(run(Verification.of(Samples.holding()).tests()))).isEmpty();
    }

    @Tag("medium")
    @Test
    void whatever_is_expected_or_selected_and_in_any_order_a_claim_that_does_not_hold_fails_some_test() {
        for (int seed = 0; seed < 400; seed++) {
            Random random = new Random(seed);
            Report report = RandomReports.of(random);
            List<String> open = new ArrayList<>();
            List<Expectation> expected = new ArrayList<>();
            for (ClaimReport claim : report.claims()) {
                if (!claim.verdict().isGood() && random.nextInt(3) == 0) {
                    expected.add(Expectation.notProved(claim.name()));
                } else if (!claim.verdict().isGood()) {
                    open.add("Any." + claim.name());
                }
            }
            List<DynamicTest> tests = new ArrayList<>(Verification.of(report)
                    .tests(expected.toArray(Expectation[]::new))
                    .toList());
            boolean isWhole = random.nextBoolean();
            if (!isWhole) {
                tests.removeIf(test -> random.nextBoolean());
                Collections.shuffle(tests, random);
            }

            Map<String, Throwable> thrown = run(tests.stream());

            if (isWhole) {
                boolean asksSomething = !expected.isEmpty() || !ClaimAccounting.claimsNothing(report);
                assertThat(failed(thrown).isEmpty()).as("seed " + seed).isEqualTo(open.isEmpty() && asksSomething);
            }
            for (String name : open.stream().filter(thrown::containsKey).toList()) {
                assertThat(thrown.get(name)).as("seed " + seed).isNotNull();
                assertThat(failed(thrown)).as("seed " + seed).isNotEmpty();
            }
        }
    }
}
