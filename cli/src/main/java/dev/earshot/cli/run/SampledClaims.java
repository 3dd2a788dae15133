package dev.earshot.cli.run;

import dev.earshot.cli.console.Words;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.sampling.Sample;
import dev.earshot.verifier.verdict.account.ClaimMessages;
import dev.earshot.verifier.verdict.account.ClaimStatus;
import dev.earshot.verifier.verdict.account.ClaimStatusTable;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** What random runs without a failure say about each claim and termination. */
@NullMarked
final class SampledClaims {
    /** Of a sample with a failure, which ends the checking. */
    static final SampledClaims NONE = new SampledClaims(List.of());

    private static final String HELD = "held";
    private static final String NOT_LOOKED_AT = "not looked at";
    private static final String REACHED = "reached";
    private static final String NOT_REACHED = "not reached";
    private static final String EXERCISED = "exercised";
    private static final String NOT_EXERCISED = "not exercised";

    /** One claim or termination: what became of it, and more about that. */
    private record Row(ClaimStatus status, String verdict, String name, String more) {
        String text() {
            return "  %-15s%s%s\n".formatted(verdict, name, more.isEmpty() ? "" : " (" + more + ")");
        }

        Map<String, Object> data() {
            Map<String, Object> data = new LinkedHashMap<>();
            data.put("name", name);
            data.put("verdict", verdict);
            data.put("more", more.isEmpty() ? null : more);
            return data;
        }
    }

    private final List<Row> rows;

    private SampledClaims(List<Row> rows) {
        this.rows = rows;
    }

    /** The claims of the specification that was sampled, in its order. */
    static SampledClaims of(Spec<?> spec, Sample sample) {
        List<Row> rows = new ArrayList<>();
        for (Claim<?> claim : spec.claims()) {
            String more = ClaimMessages.rounds(spec, claim.name());
            rows.add(
                    claim.kind() == Claim.Kind.REACHABLE
                            ? reachable(claim.name(), sample.reached().contains(claim.name()), more)
                            : safety(claim.name(), sample.held().getOrDefault(claim.name(), 0L), more));
        }
        sample.terminations().forEach(phases -> rows.add(termination(phases)));
        return new SampledClaims(rows);
    }

    /** The claims that the sample itself names. */
    static SampledClaims namedBy(Sample sample) {
        List<Row> rows = new ArrayList<>();
        sample.held().forEach((name, states) -> rows.add(safety(name, states, "")));
        sample.reached().stream().sorted().forEach(name -> rows.add(reachable(name, true, "")));
        sample.unreached().forEach(name -> rows.add(reachable(name, false, "")));
        sample.terminations().forEach(phases -> rows.add(termination(phases)));
        return new SampledClaims(rows);
    }

    private static Row safety(String name, long states, String more) {
        return states > 0
                ? new Row(ClaimStatus.HOLDS, HELD, name, more)
                : new Row(ClaimStatus.NOT_CHECKED, NOT_LOOKED_AT, name, more);
    }

    private static Row reachable(String name, boolean isReached, String more) {
        return isReached
                ? new Row(ClaimStatus.HOLDS, REACHED, name, more)
                : new Row(ClaimStatus.NOT_CHECKED, NOT_REACHED, name, more);
    }

    private static Row termination(Sample.Exercised phases) {
        return phases.times() > 0
                ? new Row(ClaimStatus.HOLDS, EXERCISED, phases.name(), Words.count(phases.times(), "time"))
                : new Row(
                        ClaimStatus.NOT_CHECKED,
                        NOT_EXERCISED,
                        phases.name(),
                        phases.obstacle().orElse("did not start"));
    }

    /** A line for each claim, and one on those that were never put to the test. */
    String text() {
        String lines = rows.stream().map(Row::text).collect(Collectors.joining());
        if (untested() == 0) {
            return lines;
        }
        return lines + "  undecided: "
                + (count(NOT_LOOKED_AT) > 0
                        ? "some claims were never checked, because their states did not occur;"
                                + " try a longer --length, or another --n\n"
                        : "what was not reached or exercised may be impossible; try more --rounds, or"
                                + " another --n\n");
    }

    /** Whether there are claims, and each was put to the test. */
    boolean areAllTested() {
        return !rows.isEmpty() && untested() == 0;
    }

    void recordIn(ClaimStatusTable account) {
        rows.forEach(row -> account.record(row.name(), row.status(), row.verdict()));
    }

    List<Map<String, Object>> data() {
        return rows.stream().map(Row::data).toList();
    }

    /** The figures of the last line of an answer. */
    Map<String, Object> summary(int refuted, long rounds, int runs) {
        Map<String, Object> summary = new LinkedHashMap<>();
        summary.put("held", count(HELD));
        summary.put("refuted", refuted);
        summary.put("reached", count(REACHED));
        summary.put("exercised", count(EXERCISED));
        summary.put("untested", untested());
        summary.put("rounds", rounds);
        summary.put("runs", runs);
        return summary;
    }

    private long count(String verdict) {
        return rows.stream().filter(row -> row.verdict().equals(verdict)).count();
    }

    private long untested() {
        return count(NOT_LOOKED_AT) + count(NOT_REACHED) + count(NOT_EXERCISED);
    }
}
