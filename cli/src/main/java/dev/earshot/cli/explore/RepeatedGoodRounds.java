package dev.earshot.cli.explore;

import dev.earshot.cli.options.RunFiles;
import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.engine.loading.RoundNames;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.explore.answer.Exploration;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import dev.earshot.verifier.explore.termination.TerminationFindings;
import dev.earshot.verifier.explore.termination.Trial;
import dev.earshot.verifier.report.Page;
import dev.earshot.verifier.report.TerminationText;
import dev.earshot.verifier.report.TestSuite;
import dev.earshot.verifier.report.diagram.RunTable;
import dev.earshot.verifier.verdict.TerminationDiagnosis;
import dev.earshot.verifier.verdict.account.ClaimStatus;
import dev.earshot.verifier.verdict.account.ClaimStatusTable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** An exploration, and for each termination how often its good rounds must come after any prefix. */
@NullMarked
record RepeatedGoodRounds(ExploredRuns runs, List<Finding> findings) implements ExploredProtocol {
    /** The states of each search, unless {@code --budget} gives a number. With a counter, they may never end. */
    private static final long USUAL_STATES = 1_000_000;

    /**
     * The answer on one termination.
     *
     * @param isWhole whether it covers every reachable state
     * @param replay the command for its lasso
     */
    record Finding(TerminationDiagnosis diagnosis, boolean isWhole, Optional<String> replay) {
        static Finding of(ExploredRuns runs, GoodPhases<?> phases, ExplorationOptions options, RunFiles files) {
            Protocol<?> protocol = runs.protocol();
            TerminationFindings findings = new TerminationFindings(phases);
            findings.search(protocol, limited(options));
            if (runs.exploration() instanceof Exploration.Refuted refuted) {
                refuted.counterexamples().forEach(it -> findings.addFalseClaim(it.claim()));
            }
            TerminationDiagnosis diagnosis = findings.diagnosis(new Trial.None());
            return new Finding(
                    diagnosis,
                    findings.isWhole(),
                    diagnosis
                            .lasso()
                            .map(lasso -> files.keep(protocol, phases.name() + " for ever", lasso)
                                    .replay()));
        }

        private static ExplorationOptions limited(ExplorationOptions options) {
            ExplorationOptions.Budget asked = options.budget();
            return asked.states() == Long.MAX_VALUE
                    ? options.withBudget(new ExplorationOptions.Budget(USUAL_STATES, asked.bytes(), asked.time()))
                    : options;
        }

        private ClaimStatus status() {
            if (diagnosis.answer() == TerminationDiagnosis.Answer.TOO_FEW
                    || (diagnosis.lasso().isPresent() && diagnosis.answer() != TerminationDiagnosis.Answer.ENOUGH)) {
                return ClaimStatus.REFUTED;
            }
            return diagnosis.answer() == TerminationDiagnosis.Answer.ENOUGH && isWhole
                    ? ClaimStatus.HOLDS
                    : ClaimStatus.UNDECIDED;
        }
    }

    @Override
    public Protocol<?> protocol() {
        return runs.protocol();
    }

    @Override
    public ExplorationOptions options() {
        return runs.options();
    }

    @Override
    public void record(ClaimStatusTable account) {
        runs.record(account);
        findings.forEach(it -> account.record(it.diagnosis().claim(), it.status()));
    }

    @Override
    public String text() {
        return runs.text() + answers(RunTable.WIDTH);
    }

    @Override
    public String brief(int tableWidth) {
        return runs.brief(tableWidth) + answers(tableWidth);
    }

    private String answers(int tableWidth) {
        return findings.stream().map(it -> "\n" + text(it, tableWidth)).collect(Collectors.joining());
    }

    private String text(Finding finding, int tableWidth) {
        return TerminationText.of(protocol().name(), finding.diagnosis(), any -> finding.replay(), tableWidth);
    }

    @Override
    public Map<String, Object> data() {
        Map<String, Object> data = runs.data();
        data.put("exit", exit().code());
        data.put("goodRounds", findings.stream().map(RepeatedGoodRounds::data).toList());
        return data;
    }

    private static Map<String, Object> data(Finding finding) {
        TerminationDiagnosis diagnosis = finding.diagnosis();
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("name", diagnosis.claim());
        data.put("answer", diagnosis.answer().id());
        data.put("text", diagnosis.headline());
        data.put("evidence", diagnosis.evidence());
        diagnosis.times().ifPresent(times -> data.put("times", times));
        diagnosis.lasso().ifPresent(lasso -> data.put("loop", lasso.loop().orElseThrow()));
        finding.replay().ifPresent(command -> data.put("replay", command));
        return data;
    }

    @Override
    public Map<String, Long> figures() {
        return runs.figures();
    }

    @Override
    public TestSuite tests() {
        List<TestSuite.Case> cases = new ArrayList<>(runs.tests().cases());
        findings.forEach(it -> cases.add(test(it)));
        return ExplorationTests.suite(protocol(), Duration.ZERO, Map.of(), cases);
    }

    private TestSuite.Case test(Finding finding) {
        TerminationDiagnosis diagnosis = finding.diagnosis();
        String name = diagnosis.claim() + ", repeated";
        String text = text(finding, RunTable.WIDTH);
        return switch (finding.status()) {
            case HOLDS -> ExplorationTests.passed(name, text);
            case REFUTED -> ExplorationTests.failed(name, diagnosis.answer().id(), diagnosis.headline(), text);
            default -> ExplorationTests.undecided(name, "undecided", diagnosis.headline(), text);
        };
    }

    @Override
    public void show(Page page) {
        runs.show(page);
        for (Finding finding : findings) {
            TerminationDiagnosis diagnosis = finding.diagnosis();
            page.paragraph(diagnosis.claim() + ": " + diagnosis.headline() + "; "
                    + String.join("; ", diagnosis.evidence()) + ".");
            diagnosis
                    .lasso()
                    .ifPresent(lasso -> page.run(
                            diagnosis.claim() + " for ever",
                            lasso,
                            RoundNames.of(protocol().rounds())));
        }
    }
}
