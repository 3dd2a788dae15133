package dev.earshot.cli.explore;

import dev.earshot.cli.console.Words;
import dev.earshot.cli.options.Protocols;
import dev.earshot.cli.report.AnswerFormat;
import dev.earshot.cli.report.Exit;
import dev.earshot.specs.engine.loading.RoundNames;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Violation;
import dev.earshot.verifier.explore.answer.FairCycle;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import dev.earshot.verifier.report.Page;
import dev.earshot.verifier.report.TestSuite;
import dev.earshot.verifier.report.diagram.RunTable;
import dev.earshot.verifier.verdict.account.ClaimStatus;
import dev.earshot.verifier.verdict.account.ClaimStatusTable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Whether runs of one protocol can go on for ever without reaching the goals of its terminations.
 *
 * @param always what every round of these runs satisfies
 * @param again the predicates that hold infinitely often
 * @param claims the exploration of all selected claims, which follows if every termination ends
 */
record FairRuns(
        Protocol<?> protocol,
        ExplorationOptions options,
        List<String> always,
        List<String> again,
        List<Cycle> cycles,
        Optional<ExploredRuns> claims)
        implements ExploredProtocol {
    private static final String NOT_CHECKED = "not checked, since the terminations must end first";

    /** What was found of one termination, and the command that replays a run that goes round. */
    record Cycle(String termination, FairCycle found, Optional<String> replay) {
        private ClaimStatus status() {
            return found instanceof FairCycle.Found
                    ? ClaimStatus.REFUTED
                    : found instanceof FairCycle.None ? ClaimStatus.HOLDS : ClaimStatus.UNDECIDED;
        }

        private String word() {
            return found instanceof FairCycle.Found
                    ? "for ever"
                    : found instanceof FairCycle.None ? "ends" : "undecided";
        }

        private String more() {
            if (found instanceof FairCycle.Found cycle) {
                int first = cycle.start() + 1;
                String rounds = cycle.length() == 1
                        ? "round " + first
                        : "rounds " + first + " to " + (cycle.start() + cycle.length());
                return rounds + " can repeat forever without reaching the goal";
            }
            if (found instanceof FairCycle.None none) {
                return String.format(
                        Locale.ROOT,
                        "every such run reaches the goal; %,d states and %,d transitions before it",
                        none.states(),
                        none.transitions());
            }
            return ((FairCycle.Undecided) found).why();
        }
    }

    @Override
    public void record(ClaimStatusTable account) {
        cycles.forEach(cycle -> account.record(cycle.termination(), cycle.status()));
        claims.ifPresentOrElse(runs -> runs.record(account), () -> account.besides(ClaimStatus.NOT_CHECKED));
    }

    private Optional<ExploredRuns> failedClaims() {
        return claims.filter(runs -> runs.exit() != Exit.HOLDS);
    }

    /** The claims that are not deselected, and that this search does not look at. */
    private List<String> unchecked() {
        return claims.isPresent()
                ? List.of()
                : Stream.concat(
                                account().entries(ClaimStatus.NOT_CHECKED).stream()
                                        .map(ClaimStatusTable.Entry::name),
                                Stream.of(Violation.DEFINEDNESS).filter(options.claims()::contains))
                        .toList();
    }

    private Optional<String> uncheckedLine() {
        return unchecked().isEmpty()
                ? Optional.empty()
                : Optional.of(NOT_CHECKED + ": \"" + String.join("\", \"", unchecked()) + '"');
    }

    private String headline() {
        int values = protocol.inputs().domain(options.values(), options.n()).size();
        return "EXPLORED n=" + options.n() + " values=" + values + "   " + protocol.name()
                + Words.parameters(protocol) + "   for ever"
                + (always.isEmpty() ? "" : ", always " + String.join(" and ", always))
                + (again.isEmpty() ? "" : ", again and again " + String.join(" and ", again))
                + "   " + AnswerFormat.classes(protocol.identity(), protocol.origin());
    }

    @Override
    public String text() {
        StringBuilder text = new StringBuilder(headline()).append('\n');
        for (Cycle cycle : cycles) {
            text.append("  %-12s%s: %s\n".formatted(cycle.word(), cycle.termination(), cycle.more()));
            cycle.found()
                    .notes()
                    .forEach(note -> text.append("  note: ").append(note).append('\n'));
            if (cycle.found() instanceof FairCycle.Found found) {
                text.append(RunTable.of(found.trace()));
                cycle.replay()
                        .ifPresent(command ->
                                text.append("  replay:  ").append(command).append('\n'));
            }
        }
        if (cycles.isEmpty()) {
            text.append("  undecided: no termination is claimed\n");
        }
        uncheckedLine().ifPresent(line -> text.append("  ").append(line).append('\n'));
        claims.ifPresent(runs -> text.append(runs.text()));
        return text.toString();
    }

    private long count(ClaimStatus status) {
        return cycles.stream().filter(cycle -> cycle.status() == status).count();
    }

    @Override
    public Map<String, Long> figures() {
        Map<String, Long> figures = new LinkedHashMap<>();
        figures.put("ends", count(ClaimStatus.HOLDS));
        figures.put("for_ever", count(ClaimStatus.REFUTED));
        figures.put("undecided", count(ClaimStatus.UNDECIDED));
        return figures;
    }

    @Override
    public Map<String, Object> data() {
        Map<String, Object> data = Protocols.named(protocol);
        data.put("n", options.n());
        data.put("values", options.values());
        data.put("exit", exit().code());
        data.put("always", always);
        data.put("again", again);
        data.put("unchecked", unchecked());
        claims.ifPresent(runs -> data.put("report", runs.text().lines().toList()));
        data.put("terminations", cycles.stream().map(FairRuns::data).toList());
        return data;
    }

    private static Map<String, Object> data(Cycle cycle) {
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("name", cycle.termination());
        data.put("outcome", cycle.word());
        data.put("more", cycle.more());
        data.put("notes", cycle.found().notes());
        if (cycle.found() instanceof FairCycle.Found found) {
            data.put("start", found.start());
            data.put("length", found.length());
            data.put("table", found.trace().table().lines().toList());
        }
        data.put("replay", cycle.replay().orElse(null));
        return data;
    }

    @Override
    public TestSuite tests() {
        List<TestSuite.Case> cases = new ArrayList<>();
        cycles.forEach(cycle -> cases.add(test(cycle)));
        if (cycles.isEmpty()) {
            String why = nothingClaimed().orElse(protocol.name() + " claims no termination");
            cases.add(ExplorationTests.undecided("a termination is claimed", "nothing_claimed", why, why));
        }
        unchecked().stream()
                .filter(options.claims()::contains)
                .forEach(claim -> cases.add(ExplorationTests.undecided(claim, "undecided", NOT_CHECKED, NOT_CHECKED)));
        failedClaims().ifPresent(runs -> cases.addAll(runs.tests().cases()));
        return ExplorationTests.suite(protocol, Duration.ZERO, Map.of("strength", headline()), cases);
    }

    private static TestSuite.Case test(Cycle cycle) {
        String text = cycle.more() + "\n"
                + (cycle.found() instanceof FairCycle.Found found ? RunTable.of(found.trace()) : "")
                + cycle.replay().map(command -> "replay:  " + command + "\n").orElse("");
        return switch (cycle.status()) {
            case HOLDS -> ExplorationTests.passed(cycle.termination(), text);
            case REFUTED -> ExplorationTests.failed(cycle.termination(), "for_ever", cycle.more(), text);
            default -> ExplorationTests.undecided(cycle.termination(), "undecided", cycle.more(), text);
        };
    }

    @Override
    public void show(Page page) {
        page.heading(headline());
        uncheckedLine().ifPresent(page::paragraph);
        List<String> rounds = RoundNames.of(protocol.rounds());
        for (Cycle cycle : cycles) {
            page.paragraph(cycle.termination() + ": " + cycle.more() + ".");
            if (cycle.found() instanceof FairCycle.Found found) {
                page.run(cycle.termination() + " for ever", found.trace(), rounds);
            }
        }
        failedClaims().ifPresent(runs -> runs.show(page));
    }
}
