package dev.earshot.verifier.junit;

import dev.earshot.verifier.ClaimAccounting;
import dev.earshot.verifier.InferenceSummary;
import dev.earshot.verifier.Place;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.Report.Refusal;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.prove.session.Memo;
import dev.earshot.verifier.report.Replays;
import dev.earshot.verifier.report.ReportStyle;
import dev.earshot.verifier.report.Reports;
import dev.earshot.verifier.report.RootCauses;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;

/** What was found out about a protocol, with assertions whose messages show the executed runs. */
public final class Verification {
    static {
        // Surefire puts JUnit on the class path even where the verifier is on the module path
        Verification.class
                .getModule()
                .addReads(ClassLoader.getSystemClassLoader().getUnnamedModule());
    }

    private final Report report;
    private final Replays replays;
    private final Memo<InferenceSummary.Inputs, Report> withoutInference = new Memo<>(this::verifyWithoutInference);

    private Verification(Report report, Replays replays) {
        this.report = report;
        this.replays = replays;
    }

    /** Assertions on a report; the runs that they show are not saved. */
    public static Verification of(Report report) {
        return of(report, Replays.none());
    }

    /** Assertions on a report whose messages say how to replay the runs that they show. */
    public static Verification of(Report report, Replays replays) {
        return new Verification(report, replays);
    }

    /** The report itself. */
    public Report report() {
        return report;
    }

    /**
     * All claims are proved for all n, or reached in the case of a reachability claim.
     *
     * @throws AssertionError if not, if the code cannot be read, or if nothing is claimed
     */
    public Verification assertProved() {
        assertReadable();
        assertClaimed();
        RootCauses causes = causes();
        if (!causes.causes().isEmpty()) {
            int open = causes.causes().size() + causes.consequences().size();
            throw failure(
                    open + " of " + report.claims().size() + " claims of " + report.protocol() + " are not proved\n"
                            + causes.text(replays).stripTrailing(),
                    causes.causes().get(0));
        }
        if (report.exitCode() != 0) {
            throw Failures.of(Reports.of(List.of(report)).failures().strip());
        }
        return this;
    }

    /**
     * The claim is proved for all n, or reached in the case of a reachability claim.
     *
     * @throws AssertionError if not, or if the code cannot be read
     * @throws IllegalArgumentException if there is no such claim
     */
    public Verification assertProved(String claim) {
        assertReadable();
        assertGood(named(claim));
        return this;
    }

    /**
     * An execution from an initial state breaks the claim.
     *
     * @throws AssertionError if none was found, or if the code cannot be read
     * @throws IllegalArgumentException if there is no such claim
     */
    public Verification assertRefuted(String claim) {
        return assertExpected(Expectation.refuted(claim));
    }

    /**
     * The claim has the expected verdict.
     *
     * @throws AssertionError if not, or if the code cannot be read
     * @throws IllegalArgumentException if there is no such claim
     */
    public Verification assertExpected(Expectation expectation) {
        assertReadable();
        ClaimReport claim = named(expectation.claim());
        if (!expectation.isMetBy(claim.verdict()) && !isMetWithoutInference(expectation)) {
            throw failure(
                    "expected of " + title(claim) + ": " + expectation + "; found: "
                            + claim.verdict().strength()
                            + (claim.verdict().isGood() ? "" : "\n\n" + explain(claim)),
                    claim);
        }
        return this;
    }

    private boolean isMetWithoutInference(Expectation expectation) {
        return report.details().inferred().stream()
                .flatMap(inferred -> withoutInference.of(inferred.inputs()).claims().stream())
                .anyMatch(claim -> claim.name().equals(expectation.claim()) && expectation.isMetBy(claim.verdict()));
    }

    private Report verifyWithoutInference(InferenceSummary.Inputs inputs) {
        return new Verifier(inputs.options(), Progress.none(), inputs.reader(), inputs.store())
                .inferring(false)
                .verify(inputs.protocol(), report.details().asked());
    }

    private void assertReadable() {
        if (!report.refusals().isEmpty()) {
            throw Failures.of(report.protocol() + " cannot be read, so nothing was verified\n\n"
                    + report.refusals().stream().map(Refusal::text).collect(Collectors.joining("\n"))
                    + (report.claims().isEmpty() ? "" : "\n\n" + causes().text(replays)));
        }
        if (report.claims().isEmpty()) {
            assertClaimed();
        }
    }

    private void assertClaimed() {
        if (ClaimAccounting.claimsNothing(report)) {
            throw Failures.of(report.details().nothingClaimed());
        }
    }

    private void assertGood(ClaimReport claim) {
        if (!claim.verdict().isGood()) {
            throw failure(
                    title(claim) + " is not proved: " + claim.verdict().strength() + "\n\n" + explain(claim), claim);
        }
    }

    /** A failure whose stack trace is the line of the claim, and the line that made the assertion. */
    private static AssertionError failure(String message, ClaimReport claim) {
        AssertionError failure = Failures.of(message);
        Stream<StackTraceElement> caller = Stream.of(failure.getStackTrace())
                .filter(frame -> !frame.getClassName().equals(Failures.class.getName()))
                .filter(frame -> !frame.getClassName().equals(Verification.class.getName()))
                .limit(1);
        failure.setStackTrace(Stream.concat(Stream.of(SourceLine.frame(RootCauses.where(claim))), caller)
                .toArray(StackTraceElement[]::new));
        return failure;
    }

    private String title(ClaimReport claim) {
        return report.protocol() + "." + claim.name() + " (" + RootCauses.where(claim) + ")";
    }

    /** Why the claim does not hold: of a consequence, that is its cause. */
    private String explain(ClaimReport claim) {
        RootCauses causes = causes();
        return causes.explanation(
                causes.consequence(claim).map(RootCauses.Consequence::cause).orElse(claim), replays);
    }

    private RootCauses causes() {
        return RootCauses.of(report).in(ReportStyle.SHORT);
    }

    private ClaimReport named(String name) {
        return report.claims().stream()
                .filter(claim -> claim.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(report.protocol() + " has no claim \"" + name
                        + "\"; its claims are "
                        + report.claims().stream()
                                .map(claim -> "\"" + claim.name() + "\"")
                                .collect(Collectors.joining(", "))));
    }

    /**
     * A test for each claim and each of its obligations, for a {@code @TestFactory}. Every claim must be proved, or
     * reached, except those that are expected to fail; for such a claim only the verdict is tested.
     *
     * <p>The causes of a failure come first. Once one of these tests has failed, those of open obligations, and of claims
     * that fail only because of another, are skipped with the reason.
     *
     * @throws IllegalArgumentException if an expectation names a claim that the protocol does not state, or two name
     *     the same claim
     */
    public Stream<DynamicTest> tests(Expectation... expectations) {
        // an expectation may be about definedness alone
        boolean lacksClaims = expectations.length == 0 && ClaimAccounting.claimsNothing(report);
        boolean failsWithoutCause =
                report.exitCode() != 0 && RootCauses.of(report).causes().isEmpty();
        if (!report.refusals().isEmpty() || report.claims().isEmpty() || lacksClaims || failsWithoutCause) {
            Place place = report.refusals().stream()
                    .map(Refusal::where)
                    .findFirst()
                    .orElse(new Place(report.className(), "", 0));
            return Stream.of(ClaimTests.test(report.protocol() + " can be verified", place, this::assertProved));
        }
        return new ClaimTests(report, replays, byClaim(expectations)).all(this::assertExpected).stream();
    }

    private Map<String, Expectation> byClaim(Expectation... expectations) {
        Map<String, Expectation> expected = new LinkedHashMap<>();
        for (Expectation expectation : expectations) {
            named(expectation.claim());
            Expectation other = expected.put(expectation.claim(), expectation);
            if (other != null) {
                throw new IllegalArgumentException("two outcomes are expected of \"" + expectation.claim() + "\": "
                        + other + ", and " + expectation);
            }
        }
        return expected;
    }
}
