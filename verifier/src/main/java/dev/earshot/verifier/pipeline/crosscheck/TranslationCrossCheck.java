package dev.earshot.verifier.pipeline.crosscheck;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.bytecode.classes.ReachableCode;
import dev.earshot.verifier.logic.transition.DeepStack;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.prove.cache.ProtocolCodeDigests;
import dev.earshot.verifier.prove.cache.TaskResultCache;
import dev.earshot.verifier.prove.session.VerificationScheduler;
import dev.earshot.verifier.prove.session.Workers;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.validation.BranchCoverageCases;
import dev.earshot.verifier.validation.BranchCoverageCases.BranchCoverage;
import dev.earshot.verifier.validation.ValidationUnit;
import dev.earshot.verifier.validation.Validator;
import dev.earshot.verifier.validation.Way;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.function.ToIntFunction;

/**
 * Translation validation: compares what was read with the running code, on random cases and on one for each branch
 * that these miss. There is a task for each round, and one for the statements of the specification.
 *
 * @param <P> the processes
 */
final class TranslationCrossCheck<P extends RoundProcess<?, ?>> implements CrossCheck {
    /** The solver's effort for the branches of a round, for each of its random cases. */
    private static final long ROUND_EFFORT = 30_000;

    /** The solver's effort for the branches of a statement, for each random case. Each statement has all cases. */
    private static final long STATEMENT_EFFORT = 5_000;

    private final Protocol<P> protocol;
    private final RoundSystem read;
    private final RoundSystem proved;
    private final ProtocolCodeDigests code;
    private final Options options;
    private final TaskResultCache results;
    private final VerificationScheduler scheduler;
    private final List<Future<List<Validated>>> parts = new ArrayList<>();

    /** How far what was read was compared with the running code, and a note on each thing that was left out. */
    record Comparison(Report.Validation validation, List<String> gaps) {}

    /** What the cases of a part reached, and the ways that they missed as reports name them. */
    private record Validated(BranchCoverage reached, List<String> missed) {}

    TranslationCrossCheck(ReadProtocol<P> subject) {
        this.protocol = subject.protocol();
        this.read = subject.asRead();
        this.proved = subject.simplified();
        this.code = subject.code();
        this.options = subject.options();
        this.results = subject.results();
        this.scheduler = subject.scheduler();
    }

    @Override
    public void startOnReading() {
        if (!parts.isEmpty()) {
            return;
        }
        List<ValidationUnit> all = ValidationUnit.of(read, proved);
        int rounds = read.rounds().size();
        parts.add(scheduler.later("validation of the claims", () -> validated(all.subList(rounds, all.size()))));
        for (ValidationUnit round : all.subList(0, rounds)) {
            parts.add(scheduler.later("validation of " + round.name(), () -> validated(List.of(round))));
        }
    }

    @Override
    public CheckResult await(ProofsToCheck proofs, CheckCoverage coverage) {
        Comparison comparison = compared();
        Report.Validation validation = comparison.validation();
        coverage.setValidation(validation);
        List<String> gaps = new ArrayList<>(comparison.gaps());
        if (validation.nowhere() > 0) {
            gaps.add(validation.nowhere() + " of " + validation.ways() + " branch outcomes were not covered by"
                    + " translation validation, and no state of up to 3 processes with small integers takes them");
        }
        return CheckResult.of(gaps);
    }

    @Override
    public void awaitStarted() {
        compared();
    }

    /**
     * Completes the comparison.
     *
     * @throws AssertionError if the code differs from what was read
     */
    Comparison compared() {
        startOnReading();
        List<Validated> all = new ArrayList<>();
        parts.subList(1, parts.size()).forEach(round -> all.addAll(Workers.result(round)));
        int skipped = sum(all, BranchCoverage::impossible);
        all.addAll(Workers.result(parts.get(0)));
        List<String> notes = new ArrayList<>();
        int cases = options.validationCases();
        if (2 * skipped > cases) {
            notes.add(Math.min(skipped, cases) + " of " + cases
                    + " random cases were not compared with the running code, since a constructor rejects"
                    + " their values; run more cases to compensate");
        }
        int leftOut = sum(all, BranchCoverage::leftOut);
        if (leftOut > 0) {
            notes.add("translation validation compared " + leftOut + " of the "
                    + sum(all, each -> each.random() + each.aimed())
                    + " cases of rounds and statements in part or not at all, since they would cost too much");
        }
        List<String> missed = new ArrayList<>();
        all.forEach(each -> missed.addAll(each.missed()));
        int passedOver = sum(all, BranchCoverage::passedOver);
        if (passedOver > 0) {
            missed.add("the outcomes of " + passedOver
                    + " more conditions were skipped, since they are nested too deeply to check at acceptable cost");
        }
        Report.Validation validation = new Report.Validation(
                cases,
                sum(all, BranchCoverage::aimed),
                sum(all, BranchCoverage::ways),
                sum(all, BranchCoverage::taken),
                sum(all, BranchCoverage::nowhere),
                missed,
                all.stream().mapToLong(each -> each.reached().outOfRange()).sum());
        notes.addAll(validation.notes());
        return new Comparison(validation, notes);
    }

    private static int sum(List<Validated> all, ToIntFunction<BranchCoverage> count) {
        return all.stream().map(Validated::reached).mapToInt(count).sum();
    }

    /** Validates a round, or statements: those without a stored result share their cases. */
    private List<Validated> validated(List<ValidationUnit> alike) {
        return DeepStack.call(() -> {
            List<Task> tasks = alike.stream().map(Task::new).toList();
            List<Task> open =
                    tasks.stream().filter(task -> task.stored.isEmpty()).toList();
            if (!open.isEmpty()) {
                Validator.runTogether(
                        open.stream().map(Task::validator).toList(), open.get(0).cases(), scheduler::isCancelled);
            }
            return tasks.stream().map(Task::finish).toList();
        });
    }

    /** The validation of one part. */
    private final class Task {
        private final ValidationUnit part;
        private final ReachableCode.Digest executed;
        private final TaskResultCache.Entry<BranchCoverage> entry;
        private final Optional<BranchCoverage> stored;
        private Optional<Validator<P>> validator = Optional.empty();

        Task(ValidationUnit part) {
            this.part = part;
            this.executed =
                    part.round().isPresent() ? code.ofRound(part.round().getAsInt()) : code.ofStatement(part.name());
            this.entry = results.of(
                    BranchCoverage.class,
                    () -> List.of(executed, part.formulas(), cases(), options.validationSeed(), options.searching()));
            this.stored = entry.find();
        }

        /** The rounds divide the cases among them. */
        int cases() {
            int all = options.validationCases();
            int rounds = read.rounds().size();
            return part.round().isPresent() ? (int) ((all + rounds - 1L) / rounds) : all;
        }

        Validator<P> validator() {
            if (validator.isEmpty()) {
                validator =
                        Optional.of(new Validator<>(protocol, part, executed.constants(), options.validationSeed()));
            }
            return validator.get();
        }

        /** Adds the cases for branches that the random ones did not take. */
        Validated finish() {
            BranchCoverage reached = stored.orElseGet(() -> {
                Prover searcher = scheduler.proverForChecks(options.searching());
                long effort = cases() * (part.round().isPresent() ? ROUND_EFFORT : STATEMENT_EFFORT);
                return entry.keep(new BranchCoverageCases(searcher, read, validator(), effort).run());
            });
            // the lines and names in these texts are no part of the key
            List<Way> ways =
                    reached.missed().isEmpty() ? List.of() : validator().ways();
            return new Validated(
                    reached,
                    reached.missed().stream()
                            .map(way -> ways.get(way).toString())
                            .toList());
        }
    }
}
