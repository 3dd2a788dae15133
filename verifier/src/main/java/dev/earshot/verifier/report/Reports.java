package dev.earshot.verifier.report;

import dev.earshot.specs.engine.plumbing.PageStyle;
import dev.earshot.specs.engine.plumbing.WholeFiles;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.Report.ObligationReport;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What was found out about some protocols, ready to be written. Immutable. */
public final class Reports {
    /** The version of the JSON format: it changes when a field changes its meaning or is removed. */
    public static final String JSON_FORMAT = "earshot-report/1";

    /** What each line of {@link #failures} begins with. */
    public static final String FAILED = "FAILED  ";

    /** The exit codes, the worst first. */
    private static final List<Integer> CODES = List.of(4, 1, 3, 2, 0);

    private final List<Report> reports;
    private final Sources sources;
    private final Replays replays;

    private Reports(List<Report> reports, Sources sources, Replays replays) {
        this.reports = List.copyOf(reports);
        this.sources = sources;
        this.replays = replays;
    }

    /**
     * Reports in the order to be shown.
     *
     * @throws IllegalArgumentException if there is none, since verifying nothing must not look like success
     */
    public static Reports of(List<Report> reports) {
        if (reports.isEmpty()) {
            throw new IllegalArgumentException("no report to write: nothing was verified");
        }
        return new Reports(reports, Sources.none(), Replays.none());
    }

    /**
     * Names source files by their paths below a folder, usually the root of the repository, wherever they are found
     * there.
     *
     * @throws UncheckedIOException if the folder cannot be read
     */
    public Reports sourcesIn(Path root) {
        return new Reports(reports, Sources.in(root), replays);
    }

    /** The same where several modules may have a file: the one nearest to these places, in their order, is meant. */
    public Reports sourcesIn(Path root, List<Path> near) {
        return new Reports(reports, Sources.in(root, near), replays);
    }

    /** Tells how to run counterexamples again. */
    public Reports replayedBy(Replays stored) {
        return new Reports(reports, sources, stored);
    }

    List<Report> all() {
        return reports;
    }

    /** The reports by their exit codes, and otherwise in their order. */
    List<Report> worstFirst() {
        return reports.stream()
                .sorted(Comparator.comparingInt(report -> CODES.indexOf(report.exitCode())))
                .toList();
    }

    Sources sources() {
        return sources;
    }

    Replays replays() {
        return replays;
    }

    /**
     * What a person reads first: the cause of a failure, then a line for each claim. Claims that fail only because of
     * another share a line. It ends in a newline.
     */
    public String summary() {
        return TextReport.summary(this);
    }

    /** A line for each protocol that fails, with the cause and its place; the worst first. Empty if all holds. */
    public String failures() {
        return TextReport.failures(this);
    }

    /** Every claim, obligation and counterexample as text, without the {@link #result} line; ends in a newline. */
    public String text() {
        return TextReport.render(this);
    }

    /** The last line of a text: {@code RESULT}, and the {@link #figures}. */
    public String result() {
        StringBuilder line = new StringBuilder("RESULT");
        figures()
                .forEach((name, value) ->
                        line.append(' ').append(name).append('=').append(value));
        return line.toString();
    }

    /**
     * Counts in the order to be shown: claims by outcome ({@code proved refuted unknown not_inductive vacuous
     * reached}), {@code refused} constructs, {@code claims}, {@code protocols}, {@code obligations}, those
     * {@code cached}, and {@code effort} in the resource units of the solver, cached obligations not counted.
     */
    public Map<String, Long> figures() {
        Map<String, Long> figures = new LinkedHashMap<>();
        List<ClaimReport> claims =
                reports.stream().map(Report::claims).flatMap(Collection::stream).toList();
        List<ObligationReport> obligations = claims.stream()
                .map(ClaimReport::obligations)
                .flatMap(Collection::stream)
                .toList();
        for (VerdictKind outcome : VerdictKind.values()) {
            figures.put(outcome.id(), count(claims, outcome));
        }
        figures.put(
                "refused",
                reports.stream().mapToLong(report -> report.refusals().size()).sum());
        figures.put("claims", (long) claims.size());
        figures.put("protocols", (long) reports.size());
        figures.put("obligations", (long) obligations.size());
        figures.put(
                "cached", obligations.stream().filter(ObligationReport::cached).count());
        figures.put(
                "effort",
                obligations.stream()
                        .filter(obligation -> !obligation.cached())
                        .mapToLong(ObligationReport::effort)
                        .sum());
        return figures;
    }

    static long count(List<ClaimReport> claims, VerdictKind outcome) {
        return claims.stream()
                .filter(claim -> VerdictKind.of(claim.verdict()) == outcome)
                .count();
    }

    /** The exit code of them all: the first of 4, 1, 3, 2 that one of them has, else 0. See {@link Report#exitCode}. */
    public int exitCode() {
        return worstFirst().get(0).exitCode();
    }

    /**
     * Workflow commands that make GitHub show, at the lines concerned, what does not hold, and the warnings; one in
     * each line, an empty string if there is neither.
     */
    public String annotations() {
        return Annotations.render(this);
    }

    /** The whole file in a format, ending in a newline. */
    public String render(Format format) {
        return format.render(this);
    }

    /**
     * Writes a file atomically, and creates its folder if needed.
     *
     * @throws IOException if it cannot be written; the message names the file
     */
    public void write(Format format, Path file) throws IOException {
        WholeFiles.replace(file, render(format));
    }

    /** Why a claim does not hold, as text of several lines; an empty string if it holds. */
    public static String explain(Report report, ClaimReport claim, Replays replays) {
        return Explanation.of(report, claim, replays);
    }

    /** Why an obligation of a claim is not met, as text of several lines; an empty string if it is. */
    public static String explain(Report report, ClaimReport claim, ObligationReport obligation, Replays replays) {
        return Explanation.of(report, claim, obligation, replays);
    }

    /** The JSON Schema (2020-12) of {@link Format#JSON}. */
    public static String jsonSchema() {
        return resource("report.schema.json");
    }

    static String resource(String name) {
        return PageStyle.read(Reports.class.getResourceAsStream(name));
    }
}
