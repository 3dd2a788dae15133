package dev.earshot.cli.explore;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import dev.earshot.cli.console.ProgressBar;
import dev.earshot.cli.options.RunFiles;
import dev.earshot.cli.report.Answer;
import dev.earshot.cli.report.Exit;
import dev.earshot.cli.report.ImpliedIrrevocability;
import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.explore.Explorer;
import dev.earshot.verifier.explore.ValuesNeeded;
import dev.earshot.verifier.explore.answer.AssumptionNeed;
import dev.earshot.verifier.explore.answer.Counterexample;
import dev.earshot.verifier.explore.answer.Exploration;
import dev.earshot.verifier.explore.answer.FairCycle;
import dev.earshot.verifier.explore.answer.Induction;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import dev.earshot.verifier.explore.question.Fairness;
import dev.earshot.verifier.report.TestSuite;
import dev.earshot.verifier.verdict.account.OverallOutcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Explores protocols one after the other and reports the result for each. */
final class Explorations {
    /**
     * What is to be found out of each protocol.
     *
     * @param hasValues whether the number of values was asked for; else it follows the claims
     * @param drawn whether to draw the states
     * @param needed whether its assumptions are needed, too
     * @param inductive whether to check the invariants from every state instead of exploring
     * @param always what every round satisfies in a run that goes on for ever
     * @param again what some round satisfies again and again; with neither, this is not asked
     * @param repeats whether to repeat the good rounds of each termination
     */
    record Question(
            ExplorationOptions options,
            boolean hasValues,
            boolean drawn,
            boolean needed,
            boolean inductive,
            List<String> always,
            List<String> again,
            boolean repeats,
            boolean verbose) {
        boolean isForEver() {
            return !always.isEmpty() || !again.isEmpty();
        }
    }

    private final Console console;
    private final Question question;
    private final RunFiles files;
    private final List<ExploredProtocol> found = new ArrayList<>();
    private final long started;
    private List<Protocol<?>> asked = List.of();

    Explorations(Console console, Question question, RunFiles files) {
        this.console = console;
        this.question = question;
        this.files = files;
        this.started = console.clock().getAsLong();
    }

    /** What is left of the time for the whole command, if that is bounded. */
    private Optional<Duration> left() {
        Duration used = Duration.ofNanos(console.clock().getAsLong() - started);
        return question.options()
                .budget()
                .time()
                .map(time -> time.compareTo(used) > 0 ? time.minus(used) : Duration.ZERO);
    }

    private boolean isOver() {
        return left().filter(Duration::isZero).isPresent();
    }

    /** The options for a search that begins now. */
    private ExplorationOptions begun(ExplorationOptions options) {
        ExplorationOptions.Budget budget = options.budget();
        return options.withBudget(new ExplorationOptions.Budget(budget.states(), budget.bytes(), left()));
    }

    /** The options for several searches that begin now, one after the other. */
    private ExplorationOptions all(ExplorationOptions options) {
        return begun(options).watchedBy(() -> question.options().cancelled().getAsBoolean() || isOver(), at -> {});
    }

    /** The results for all protocols, or only for those explored before a cancellation. */
    Answer of(List<Protocol<?>> protocols) {
        asked = List.copyOf(protocols);
        for (Protocol<?> protocol : protocols) {
            if (!question.options().cancelled().getAsBoolean() && !isOver()) {
                found.add(explored(protocol));
            }
        }
        StringBuilder text = new StringBuilder();
        List<Object> data = new ArrayList<>();
        Map<String, Long> figures = new LinkedHashMap<>();
        OverallOutcome outcome = found.size() < protocols.size() ? OverallOutcome.UNDECIDED : OverallOutcome.HOLDS;
        for (ExploredProtocol one : found) {
            text.append(question.verbose() ? one.text() : one.brief(console.tableWidth()));
            one.nothingClaimed().ifPresent(line -> text.append(line).append('\n'));
            text.append('\n');
            Map<String, Object> facts = one.data();
            facts.put("nothingClaimed", one.nothingClaimed().orElse(null));
            data.add(facts);
            one.figures()
                    .forEach((key, value) ->
                            figures.merge(key, value, key.equals(ExploredRuns.CHOSEN_BOUND) ? Math::min : Long::sum));
            outcome = outcome.and(one.account().outcome());
        }
        for (Protocol<?> protocol :
                isOver() ? protocols.subList(found.size(), protocols.size()) : List.<Protocol<?>>of()) {
            text.append("NOT EXPLORED  " + protocol.name()
                    + ": the time budget was already used up; raise it, or explore this algorithm alone\n\n");
        }
        Map<String, Object> summary = new LinkedHashMap<>(figures);
        summary.put("protocols", found.size());
        return new Answer(Exit.ofCode(outcome.exitCode()), text.toString(), Map.of("protocols", data), summary);
    }

    /** The same as tests, for a build server. */
    String tests() {
        return TestSuite.xml(Stream.concat(
                        found.stream().map(ExploredProtocol::tests),
                        asked.stream().skip(found.size()).map(ExplorationTests::missed))
                .toList());
    }

    /** The same as a page for a browser. */
    String page() {
        return ExplorationPage.of(found);
    }

    private <P extends RoundProcess<?, ?>> ExploredProtocol explored(Protocol<P> protocol) {
        try (ProgressBar progress = new ProgressBar(console, "states", Long.MAX_VALUE)) {
            ValuesNeeded needed = ValuesNeeded.of(
                    protocol, question.options().n(), question.options().claims());
            ExplorationOptions options = begun(
                            question.hasValues()
                                    ? question.options()
                                    : question.options().withValues(needed.usual()))
                    .watchedBy(
                            question.options().cancelled(),
                            at -> progress.counted(
                                    at.states(),
                                    protocol.name() + ": round " + at.rounds() + ", " + at.frontier() + " ahead"));
            if (question.inductive()) {
                Induction induction = Explorer.induct(protocol, options);
                return new CheckedInduction(protocol, options, induction);
            }
            if (question.isForEver()) {
                return fair(protocol, options, needed);
            }
            ExploredRuns runs = runs(protocol, options, needed);
            return question.repeats() ? repeated(runs) : runs;
        } catch (IllegalArgumentException e) {
            throw new InputException(e.getMessage(), e);
        }
    }

    private ExploredRuns runs(Protocol<?> protocol, ExplorationOptions options, ValuesNeeded needed) {
        Exploration exploration = Explorer.explore(protocol, options);
        if (!(exploration instanceof Exploration.Refuted)) {
            ImpliedIrrevocability.require(
                    protocol,
                    options.claims(),
                    implied -> Explorer.explore(implied, all(options).withClaims()) instanceof Exploration.Refuted);
        }
        List<ExploredRuns.Kept> kept = kept(protocol, options, exploration);
        List<AssumptionNeed> needs = question.needed() ? Explorer.need(protocol, all(options)) : List.of();
        Optional<StatePicture> picture =
                question.drawn() ? Optional.of(StatePicture.of(protocol, all(options))) : Optional.empty();
        return new ExploredRuns(protocol, options, needed, exploration, kept, needs, picture);
    }

    private RepeatedGoodRounds repeated(ExploredRuns runs) {
        Protocol<?> protocol = runs.protocol();
        Set<String> selected = runs.options().claims();
        return new RepeatedGoodRounds(
                runs,
                protocol.spec().terminations().stream()
                        .filter(phases -> selected.isEmpty() || selected.contains(phases.name()))
                        .map(phases -> RepeatedGoodRounds.Finding.of(runs, phases, begun(runs.options()), files))
                        .toList());
    }

    /** Runs that go on for ever, for each termination that is claimed. */
    private <P extends RoundProcess<?, ?>> FairRuns fair(
            Protocol<P> protocol, ExplorationOptions options, ValuesNeeded needed) {
        Fairness<P> fairness = Fairness.named(question.always(), question.again());
        List<FairRuns.Cycle> cycles = new ArrayList<>();
        for (GoodPhases<P> phases : protocol.spec().terminations()) {
            if (options.claims().isEmpty() || options.claims().contains(phases.name())) {
                FairCycle cycle = Explorer.cycle(protocol, begun(options), phases.name(), fairness);
                Optional<String> replay = cycle instanceof FairCycle.Found found
                        ? Optional.of(files.keep(protocol, phases.name() + " for ever", found.trace())
                                .replay())
                        : Optional.empty();
                cycles.add(new FairRuns.Cycle(phases.name(), cycle, replay));
            }
        }
        boolean allEnd =
                !cycles.isEmpty() && cycles.stream().allMatch(cycle -> cycle.found() instanceof FairCycle.None);
        return new FairRuns(
                protocol,
                options,
                question.always(),
                question.again(),
                cycles,
                allEnd ? Optional.of(runs(protocol, begun(options), needed)) : Optional.empty());
    }

    /** The counterexamples, each among as few processes as break the claim, in files. */
    private List<ExploredRuns.Kept> kept(Protocol<?> protocol, ExplorationOptions options, Exploration exploration) {
        if (!(exploration instanceof Exploration.Refuted refuted)) {
            return List.of();
        }
        Map<String, Counterexample> smallest = smaller(protocol, all(options), refuted.counterexamples());
        List<ExploredRuns.Kept> kept = new ArrayList<>();
        for (Counterexample found : refuted.counterexamples()) {
            Counterexample shown = smallest.getOrDefault(found.claim(), found);
            kept.add(new ExploredRuns.Kept(shown, files.keep(protocol, shown.claim(), shown.trace())));
        }
        return kept;
    }

    /** By claim, the counterexample with the fewest processes, for claims that a smaller group also breaks. */
    private static Map<String, Counterexample> smaller(
            Protocol<?> protocol, ExplorationOptions options, List<Counterexample> counterexamples) {
        Map<String, Counterexample> smallest = new HashMap<>();
        Set<String> open = counterexamples.stream().map(Counterexample::claim).collect(Collectors.toSet());
        for (int n = 1; n < options.n() && !open.isEmpty(); n++) {
            if (protocol.brokenConstraint(n).isEmpty()
                    && Explorer.explore(protocol, options.withProcesses(n)) instanceof Exploration.Refuted refuted) {
                refuted.counterexamples().stream()
                        .filter(each -> open.remove(each.claim()))
                        .forEach(each -> smallest.put(each.claim(), each));
            }
        }
        return smallest;
    }
}
