package dev.earshot.verifier.report;

import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.Report.ObligationReport;
import dev.earshot.verifier.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/** Reports with any mix of verdicts, including claims that rest on themselves, on each other, or on nothing. */
public final class RandomReports {
    private static final Verdict PROVED = new Verdict.Proved(List.of());
    private static final List<String> KINDS = List.of("invariant", "property", "assumption", "definedness");
    private static final Trace RUN = Samples.disagreement();
    private static final Trace STEP = Samples.step();

    private RandomReports() {}

    /** One to six claims, called {@code c0}, {@code c1} and so on. */
    public static Report of(Random random) {
        List<ClaimReport> claims = new ArrayList<>();
        int count = 1 + random.nextInt(6);
        for (int i = 0; i < count; i++) {
            Verdict verdict = verdict(random);
            Verdict obligation = verdict.isGood() ? PROVED : verdict(random);
            claims.add(claim("c" + i, KINDS.get(random.nextInt(KINDS.size())), 10 + i, verdict, obligation));
        }
        return Samples.report("Any", List.of(), claims, List.of());
    }

    /** Two invariants and a property are refuted, and five claims rest on the invariants. */
    public static Report cascade() {
        Verdict refuted = new Verdict.Refuted(RUN);
        Verdict resting = new Verdict.Given(List.of("lock", "vote"), true);
        Verdict untried = Samples.unknown("no proof was looked for");
        return Samples.report(
                "HalfRule",
                List.of(),
                List.of(
                        claim("every operation is defined", "definedness", 0, resting, untried),
                        claim("lock", "invariant", 71, refuted, untried),
                        claim("vote", "invariant", 72, refuted, untried),
                        claim("bound", "invariant", 73, resting, untried),
                        claim("validity", "invariant", 74, resting, PROVED),
                        claim("agreement", "property", 83, refuted, untried),
                        claim("irrevocability", "step", 84, resting, untried),
                        claim("all decide", "termination", 85, resting, untried)),
                List.of());
    }

    /** A claim with one obligation, called {@code goal}. */
    static ClaimReport claim(String name, String kind, int line, Verdict verdict, Verdict obligation) {
        return new ClaimReport(
                name,
                kind,
                Samples.at(line),
                verdict,
                "",
                List.of(new ObligationReport("goal", Samples.at(57), obligation, 1, Duration.ZERO, false)));
    }

    private static Verdict verdict(Random random) {
        return switch (random.nextInt(10)) {
            case 0 -> new Verdict.Refuted(RUN);
            case 1 -> new Verdict.NotInductive(STEP);
            case 2 -> new Verdict.Vacuous("why " + random.nextInt(2));
            case 3 ->
                new Verdict.Unknown("why " + random.nextInt(2), Optional.empty(), random.nextBoolean() ? "" : "goal");
            case 4, 5, 6 ->
                new Verdict.Given(
                        random.ints(random.nextInt(3), 0, 7)
                                .mapToObj(i -> "c" + i)
                                .toList(),
                        random.nextBoolean());
            default -> PROVED;
        };
    }
}
