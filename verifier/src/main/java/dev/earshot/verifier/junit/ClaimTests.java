package dev.earshot.verifier.junit;

import dev.earshot.verifier.Place;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.Report.ObligationReport;
import dev.earshot.verifier.report.Replays;
import dev.earshot.verifier.report.ReportStyle;
import dev.earshot.verifier.report.Reports;
import dev.earshot.verifier.report.RootCauses;
import dev.earshot.verifier.report.RootCauses.Consequence;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.DynamicTest;
import org.opentest4j.TestAbortedException;

/**
 * The dynamic tests of one report, the causes of a failure first.
 *
 * <p>A test is skipped only after another one has failed. That is decided when it runs, since a user may filter the
 * tests, run one alone, or expect the cause to fail: then a consequence fails in its place.
 */
@NullMarked
final class ClaimTests {
    private final Report report;
    private final Replays replays;
    private final RootCauses causes;
    private final Map<String, Expectation> expected;
    private final AtomicBoolean hasFailed = new AtomicBoolean();

    /** @param expected by the names of claims */
    ClaimTests(Report report, Replays replays, Map<String, Expectation> expected) {
        this.report = report;
        this.replays = replays;
        this.causes = RootCauses.of(report).in(ReportStyle.SHORT);
        this.expected = expected;
    }

    /** A test with the protocol in its name: Surefire takes tests of the same class and name for repetitions. */
    static DynamicTest test(String name, Place place, Runnable check) {
        return DynamicTest.dynamicTest(name, Surefire.source(name, SourceLine.of(place)), () -> {
            try {
                check.run();
            } catch (AssertionError | TestAbortedException e) {
                // the frames of JUnit and of this package say nothing about the claim
                e.setStackTrace(new StackTraceElement[] {SourceLine.frame(place)});
                throw e;
            }
        });
    }

    /** @param check throws an {@link AssertionError} if an expectation is not met */
    List<DynamicTest> all(Consumer<Expectation> check) {
        List<DynamicTest> first = new ArrayList<>();
        List<DynamicTest> others = new ArrayList<>();
        List<ClaimReport> leading = causes.causes();
        for (ClaimReport claim : causes.claims()) {
            String name = report.protocol() + "." + claim.name();
            Expectation failure = expected.get(claim.name());
            if (failure != null) {
                others.add(test(name + ": " + failure, RootCauses.where(claim), () -> check.accept(failure)));
                continue;
            }
            (leading.contains(claim) ? first : others).add(test(name, RootCauses.where(claim), () -> check(claim)));
            for (ObligationReport obligation : claim.obligations()) {
                others.add(test(
                        name + ": " + report.details().words(obligation.name()),
                        obligation.where(),
                        () -> check(claim, obligation)));
            }
        }
        first.addAll(others);
        return first;
    }

    private void check(ClaimReport claim) {
        if (claim.verdict().isGood()) {
            return;
        }
        Optional<Consequence> consequence = causes.consequence(claim);
        if (consequence.isPresent()) {
            throw skippedOrFailed(consequence.get().reason(), () -> withCause(consequence.get()));
        }
        boolean isFirst = !hasFailed.getAndSet(true);
        throw Failures.of(
                isFirst || causes.explained().contains(claim)
                        ? causes.explanation(claim, replays).stripTrailing()
                        : causes.line(claim, replays));
    }

    private void check(ClaimReport claim, ObligationReport obligation) {
        if (obligation.verdict().isGood()) {
            return;
        }
        throw skippedOrFailed(
                causes.consequence(claim)
                        .map(Consequence::reason)
                        .orElse("its claim is " + claim.verdict().strength()),
                () -> Reports.explain(report, claim, obligation, replays).stripTrailing());
    }

    /** Throws the failure if it is the first one. */
    private TestAbortedException skippedOrFailed(String reason, Supplier<String> failure) {
        if (!hasFailed.getAndSet(true)) {
            throw Failures.of(failure.get());
        }
        return new TestAbortedException("not proved: " + reason);
    }

    private String withCause(Consequence consequence) {
        ClaimReport cause = consequence.cause();
        return causes.line(consequence.claim(), replays) + "\n"
                + (expected.containsKey(cause.name())
                        ? "\"" + cause.name() + "\" is expected to fail, and this claim is not; name it in"
                                + " Expectation.notProved, or test the one claim with assertExpected"
                        : causes.explanation(cause, replays).stripTrailing());
    }
}
