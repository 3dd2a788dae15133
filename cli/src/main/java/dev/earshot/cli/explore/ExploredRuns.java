package dev.earshot.cli.explore;

import dev.earshot.cli.console.Refutation;
import dev.earshot.cli.console.Words;
import dev.earshot.cli.options.Protocols;
import dev.earshot.cli.options.RunFiles;
import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.engine.loading.RoundNames;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.explore.ValuesNeeded;
import dev.earshot.verifier.explore.answer.AssumptionNeed;
import dev.earshot.verifier.explore.answer.ClaimResult;
import dev.earshot.verifier.explore.answer.Counterexample;
import dev.earshot.verifier.explore.answer.Counts;
import dev.earshot.verifier.explore.answer.Exploration;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import dev.earshot.verifier.report.Page;
import dev.earshot.verifier.report.TestSuite;
import dev.earshot.verifier.report.diagram.RunTable;
import dev.earshot.verifier.report.launch.LauncherScript;
import dev.earshot.verifier.verdict.ReportNotes;
import dev.earshot.verifier.verdict.account.ClaimMessages;
import dev.earshot.verifier.verdict.account.ClaimStatus;
import dev.earshot.verifier.verdict.account.ClaimStatusTable;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The result of exploring one protocol's runs.
 *
 * @param valuesNeeded how many input values the claims call for
 * @param kept the counterexamples in their files
 * @param needs which assumptions are needed; empty if that was not asked
 * @param picture of the states; empty if that was not asked
 */
record ExploredRuns(
        Protocol<?> protocol,
        ExplorationOptions options,
        ValuesNeeded valuesNeeded,
        Exploration exploration,
        List<Kept> kept,
        List<AssumptionNeed> needs,
        Optional<StatePicture> picture)
        implements ExploredProtocol {
    /** The figure that names a bound on rounds which nobody asked for; of several protocols, the least. */
    static final String CHOSEN_BOUND = "rounds";

    /** Of searches of more rounds only this many are told one by one. */
    private static final int MOST_ROUNDS = 60;

    /** A counterexample and where it is. */
    record Kept(Counterexample counterexample, RunFiles.Kept run) {}

    Exploration.Summary summary() {
        return exploration.summary();
    }

    @Override
    public void record(ClaimStatusTable account) {
        for (ClaimResult result : summary().claims()) {
            ClaimStatus status = switch (result.outcome()) {
                case HOLDS, REACHED -> ClaimStatus.HOLDS;
                case REFUTED -> ClaimStatus.REFUTED;
                case NOT_REFUTED, NOT_REACHED, UNDECIDED -> ClaimStatus.UNDECIDED;
            };
            if (account.has(result.claim())) {
                account.record(result.claim(), status);
            } else {
                account.besides(status);
            }
            protocol.spec().terminations().stream()
                    .filter(phases -> hasLink(phases, result.claim()))
                    .forEach(phases -> account.record(phases.name(), status));
        }
        if (needs.stream().anyMatch(need -> need.answer() == AssumptionNeed.Answer.UNDECIDED)) {
            account.besides(ClaimStatus.UNDECIDED);
        }
    }

    private static <P> boolean hasLink(GoodPhases<P> phases, String name) {
        return phases.links().stream().map(phases::nameOf).anyMatch(name::equals);
    }

    @Override
    public String text() {
        return text(true, RunTable.WIDTH);
    }

    @Override
    public String brief(int tableWidth) {
        return text(false, tableWidth);
    }

    private String text(boolean isVerbose, int tableWidth) {
        StringBuilder text = new StringBuilder(headline()).append('\n');
        for (ClaimResult result : summary().claims()) {
            text.append("  %-12s%s%s\n".formatted(word(result), limited(result.claim()), after(result)));
        }
        Counts tally = summary().tally();
        text.append("  ").append(counts(tally)).append('\n');
        if (isVerbose) {
            text.append("  first reached after 0, 1, … rounds: " + byRound(tally) + sum(tally) + "\n");
        }
        (isVerbose ? notes().all() : notes().forAuthors())
                .forEach(note -> text.append("  note: ").append(note).append('\n'));
        undecided().forEach(line -> text.append("  undecided: ").append(line).append('\n'));
        needs.forEach(need -> text.append("  ").append(needed(need)).append('\n'));
        for (Kept each : kept) {
            text.append('\n').append(refuted(each, tableWidth));
        }
        return text.toString();
    }

    private ReportNotes notes() {
        List<String> notes = new ArrayList<>();
        valuesNeeded.note(options.values()).ifPresent(notes::add);
        ClaimMessages.uncheckedEnforcement(protocol.spec()).ifPresent(notes::add);
        ClaimMessages.leftToVerifier(protocol.spec())
                .filter(any -> options.claims().isEmpty())
                .ifPresent(notes::add);
        return new ReportNotes(summary().notes(), summary().notesOnSelfChecks()).and(notes);
    }

    private String refuted(Kept each, int tableWidth) {
        int n = each.counterexample().trace().schedule().n();
        String smaller = n == options.n()
                ? ""
                : "  it also fails with n=" + options.n()
                        + "; this is the smallest group in which it was found to fail\n";
        return new Refutation<>(protocol, each.counterexample().trace(), false)
                        .text(tableWidth)
                        .replaceFirst(", executed", " (shortest), executed")
                + smaller
                + LauncherScript.showing(each.run().replay());
    }

    private String headline() {
        return ExploredProtocol.headline(
                summary().strength(), protocol, summary().time());
    }

    private static String counts(Counts tally) {
        String orbits = tally.states().equals(BigInteger.valueOf(tally.orbits()))
                ? ""
                : ", " + number(tally.orbits()) + " up to symmetry";
        return String.format(Locale.ROOT, "%,d", tally.states()) + " states" + orbits + ", "
                + number(tally.transitions()) + " outcome transitions, " + number(tally.localStates())
                + " local states";
    }

    private static String number(long number) {
        return String.format(Locale.ROOT, "%,d", number);
    }

    private static String byRound(Counts tally) {
        String first = tally.byRound().stream()
                .limit(MOST_ROUNDS)
                .map(ExploredRuns::number)
                .collect(Collectors.joining(" + "));
        int more = tally.byRound().size() - MOST_ROUNDS;
        return more <= 0 ? first : first + " + … (" + number(more) + " more rounds)";
    }

    /** What the counts by round add up to. */
    private static String sum(Counts tally) {
        long sum = tally.byRound().stream().mapToLong(Long::longValue).sum();
        return " = " + number(sum) + (tally.states().equals(BigInteger.valueOf(tally.orbits())) ? "" : " up to names")
                + (sum > tally.orbits() ? "; a state counts once for each kind of initial state that leads to it" : "");
    }

    private static String word(ClaimResult result) {
        return result.outcome().name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    private String after(ClaimResult result) {
        if (result.outcome() == ClaimResult.Outcome.HOLDS && options.rounds().isPresent()) {
            return " (in the first " + Words.count(options.rounds().getAsInt(), "round") + ")";
        }
        return result.rounds().isPresent()
                ? " (after " + Words.count(result.rounds().getAsInt(), "round") + ")"
                : "";
    }

    private List<String> undecided() {
        List<String> lines = new ArrayList<>();
        if (exploration instanceof Exploration.Exhausted exhausted) {
            lines.add(exhausted.why() + ": " + number(summary().tally().nodes()) + " states seen, "
                    + number(exhausted.frontier()) + " of them not followed; most values: " + exhausted.grows());
        }
        if (exploration instanceof Exploration.NotRefuted notRefuted) {
            lines.addAll(notRefuted.limits());
        }
        if (summary().claims().stream().anyMatch(result -> result.outcome() == ClaimResult.Outcome.NOT_REACHED)) {
            lines.add("a state that is not reached may be unreachable, which can make other claims vacuous;"
                    + " try another --n, --values or --rounds");
        }

        return lines;
    }

    private String needed(AssumptionNeed need) {
        String name = "assumption \"" + need.assumption() + "\"";
        return switch (need.answer()) {
            case NEEDED ->
                name + " is needed: without it "
                        + ((Exploration.Refuted) need.without())
                                .counterexamples().stream()
                                        .map(each -> "\"" + each.claim() + "\" breaks in "
                                                + Words.count(
                                                        each.trace()
                                                                .schedule()
                                                                .rounds()
                                                                .size(),
                                                        "round"))
                                        .collect(Collectors.joining(", "));
            case NOT_NEEDED ->
                name + " is not needed among " + options.n() + ": without it all claims hold"
                        + (protocol.spec().terminations().isEmpty() ? "" : ", if good rounds still satisfy it");
            case UNDECIDED ->
                name + ": without it no claim was refuted, "
                        + (need.without() instanceof Exploration.Unreached
                                ? "but not all were reached"
                                : "in a search that did not cover all runs");
        };
    }

    @Override
    public Map<String, Long> figures() {
        Map<String, Long> figures = new LinkedHashMap<>();
        for (ClaimResult.Outcome outcome : ClaimResult.Outcome.values()) {
            figures.put(
                    outcome.name().toLowerCase(Locale.ROOT),
                    summary().claims().stream()
                            .filter(result -> result.outcome() == outcome)
                            .count());
        }
        figures.put(
                "states",
                summary()
                        .tally()
                        .states()
                        .min(BigInteger.valueOf(Long.MAX_VALUE))
                        .longValue());
        figures.put("orbits", summary().tally().orbits());
        figures.put("transitions", summary().tally().transitions());
        if (options.rounds().isEmpty()) {
            summary().bound().ifPresent(rounds -> figures.put(CHOSEN_BOUND, (long) rounds));
        }
        return figures;
    }

    @Override
    public Map<String, Object> data() {
        Map<String, Object> data = Protocols.named(protocol);
        data.put("n", options.n());
        data.put("values", options.values());
        data.put("strength", summary().strength());
        data.put("exit", exit().code());
        data.put("milliseconds", summary().time().toMillis());
        Counts tally = summary().tally();
        data.put("states", tally.states());
        data.put("orbits", tally.orbits());
        data.put("transitions", tally.transitions());
        data.put("nodes", tally.nodes());
        data.put("byRound", tally.byRound());
        data.put("localStates", tally.localStates());
        data.put("claims", summary().claims().stream().map(this::claim).toList());
        data.put("notes", notes().all());
        data.put("undecided", undecided());
        data.put("needs", needs.stream().map(this::need).toList());
        data.put("refutations", kept.stream().map(this::refutation).toList());
        return data;
    }

    private Map<String, Object> claim(ClaimResult result) {
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("name", result.claim());
        data.put("at", result.where() == null ? null : ProtocolException.place(result.where()));
        data.put("limitedTo", ClaimMessages.rounds(protocol.spec(), result.claim()));
        data.put("outcome", word(result));
        data.put("rounds", result.rounds().isPresent() ? result.rounds().getAsInt() : null);
        return data;
    }

    private Map<String, Object> need(AssumptionNeed need) {
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("assumption", need.assumption());
        data.put("answer", need.answer().name().toLowerCase(Locale.ROOT).replace('_', ' '));
        data.put("more", needed(need));
        return data;
    }

    private Map<String, Object> refutation(Kept each) {
        Map<String, Object> data = new LinkedHashMap<>(
                new Refutation<>(protocol, each.counterexample().trace(), false).data());
        data.put("n", each.counterexample().trace().schedule().n());
        data.put("file", each.run().file().toString());
        return data;
    }

    @Override
    public TestSuite tests() {
        return new ExploredRunsAsTests(this, each -> refuted(each, RunTable.WIDTH), undecided(), this::needed).suite();
    }

    @Override
    public void show(Page page) {
        page.heading(headline());
        page.table(
                "Claims of " + protocol.name(),
                List.of("Claim", "Outcome", "First after"),
                summary().claims().stream()
                        .map(result -> List.of(
                                limited(result.claim()),
                                word(result),
                                result.rounds().isPresent()
                                        ? Words.count(result.rounds().getAsInt(), "round")
                                        : ""))
                        .toList());
        page.paragraph(counts(summary().tally()) + ".");
        List<Long> byRound = summary().tally().byRound();
        page.bars("States first reached, by round", byRound);
        picture.ifPresent(it -> it.show(page, exploration));
        notes().all().forEach(note -> page.paragraph("Note: " + note + "."));
        undecided().forEach(line -> page.paragraph("Undecided: " + line + "."));
        needs.forEach(need -> page.paragraph(needed(need) + "."));
        List<String> rounds = RoundNames.of(protocol.rounds());
        for (Kept each : kept) {
            page.run(each.counterexample().claim(), each.counterexample().trace(), rounds);
            page.text(each.run().replay());
        }
    }
}
