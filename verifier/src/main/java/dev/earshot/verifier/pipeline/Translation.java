package dev.earshot.verifier.pipeline;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Internals;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.bytecode.Reading;
import dev.earshot.verifier.bytecode.classes.ReachableCode;
import dev.earshot.verifier.obligation.Obligations;
import dev.earshot.verifier.obligation.ProofObligation;
import dev.earshot.verifier.session.Scheduler;
import dev.earshot.verifier.session.Workers;
import dev.earshot.verifier.smt.Prover;
import dev.earshot.verifier.store.ProtocolCode;
import dev.earshot.verifier.store.Results;
import dev.earshot.verifier.transition.DeepStack;
import dev.earshot.verifier.transition.RoundSystem;
import dev.earshot.verifier.validation.BranchCases;
import dev.earshot.verifier.validation.BranchCases.Reached;
import dev.earshot.verifier.validation.Forms;
import dev.earshot.verifier.validation.Part;
import dev.earshot.verifier.validation.PremiseCheck;
import dev.earshot.verifier.validation.Validator;
import dev.earshot.verifier.validation.Way;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/**
 * The tasks of translation validation: one for each round, one for each statement of the specification, and the
 * comparison of the form as read with the form that is proved.
 *
 * @param <P> the processes
 */
final class Translation<P extends RoundProcess<?, ?>> {
    /** The solver's effort for the branches of a round, for each of its random cases. */
    private static final long ROUND_EFFORT = 30_000;

    /** The same for a statement; all statements have all cases. */
    private static final long STATEMENT_EFFORT = 5_000;

    private final Protocol<P> protocol;
    private final RoundSystem read;
    private final RoundSystem proved;
    private final ProtocolCode code;
    private final Options options;
    private final Results results;
    private final Scheduler scheduler;
    private final List<Future<List<Validated>>> parts = new ArrayList<>();
    private Optional<Future<Gaps>> forms = Optional.empty();

    /** By system; inference adds a second one. */
    private final Map<RoundSystem, Future<Steps>> premises = new LinkedHashMap<>();

    /** On how many executed steps the premises held. */
    private record Steps(int count) {}

    /** How what was read was compared with the running code, and what a reader should know of that. */
    record Compared(Report.Validation validation, List<String> notes) {}

    /** Where the two forms could not be compared. */
    private record Gaps(List<String> notes) {}

    /** What the cases of a part reached, and the ways that they missed as reports name them. */
    private record Validated(Reached reached, List<String> missed) {}

    Translation(
            Protocol<P> protocol,
            Reading reading,
            ProtocolCode code,
            Options options,
            Results results,
            Scheduler scheduler) {
        this.protocol = protocol;
        this.read = reading.read().orElseThrow().model();
        this.proved = reading.system().orElseThrow().model();
        this.code = code;
        this.options = options;
        this.results = results;
        this.scheduler = scheduler;
    }

    /** Queues the tasks, unless they are queued. */
    void start() {
        if (forms.isPresent()) {
            return;
        }
        List<Part> all = Part.of(read, proved);
        int rounds = read.rounds().size();
        parts.add(scheduler.later("validation of the claims", () -> validated(all.subList(rounds, all.size()))));
        for (Part round : all.subList(0, rounds)) {
            parts.add(scheduler.later("validation of " + round.name(), () -> validated(List.of(round))));
        }
        forms = Optional.of(scheduler.later(
                "validation of the simplifier",
                () -> new Gaps(Forms.of(read, proved).stream()
                        .flatMap(part -> gaps(part).notes().stream())
                        .toList())));
    }

    /** Queues the tasks, and the check of the premises of these obligations of the system. */
    void start(RoundSystem system, List<ProofObligation> obligations) {
        start();
        premises.computeIfAbsent(
                system,
                any -> scheduler.later(
                        "validation of the premises",
                        () -> steps(new PremiseCheck<>(
                                protocol,
                                read,
                                proved,
                                system,
                                Stream.concat(obligations.stream(), Obligations.settled(system).keySet().stream())
                                        .toList()))));
    }

    private Steps steps(PremiseCheck<P> check) {
        int cases = options.validationCases();
        long seed = options.validationSeed();
        return results.of(Steps.class, () -> List.of(code.ofRuns(), check.formulas(), cases, seed))
                .orElse(() -> new Steps(check.run(code.ofRuns().constants(), seed, cases, scheduler::isCancelled)));
    }

    private Gaps gaps(Forms.Equivalence part) {
        return results.of(Gaps.class, () -> List.of(part, options.proving()))
                .orElse(() -> new Gaps(
                        part.gap(scheduler.prover(options.proving())).stream().toList()));
    }

    /**
     * Waits for all tasks.
     *
     * @throws AssertionError if the code differs from what was read
     */
    Compared await() {
        start();
        List<Validated> all = new ArrayList<>();
        parts.subList(1, parts.size()).forEach(round -> all.addAll(Workers.result(round)));
        int skipped = sum(all, Reached::impossible);
        all.addAll(Workers.result(parts.get(0)));
        List<String> notes = new ArrayList<>();
        int cases = options.validationCases();
        if (2 * skipped > cases) {
            notes.add(Math.min(skipped, cases) + " of " + cases + " random cases were not compared with the running"
                    + " code, since a constructor does not accept their values; more cases make up for that");
        }
        notes.addAll(Workers.result(forms.orElseThrow()).notes());
        int leftOut = sum(all, Reached::leftOut);
        if (leftOut > 0) {
            notes.add("translation validation compared " + leftOut + " of the "
                    + sum(all, each -> each.random() + each.aimed())
                    + " cases of rounds and statements in part or not at all, since they would cost too much");
        }
        premises.values().forEach(Workers::result);
        List<String> missed = new ArrayList<>();
        all.forEach(each -> missed.addAll(each.missed()));
        int passedOver = sum(all, Reached::passedOver);
        if (passedOver > 0) {
            missed.add("those of " + passedOver
                    + " more conditions, each below many others, were not looked at since that would cost too much");
        }
        Report.Validation validation = new Report.Validation(
                cases,
                sum(all, Reached::aimed),
                sum(all, Reached::ways),
                sum(all, Reached::taken),
                sum(all, Reached::nowhere),
                missed,
                all.stream().mapToLong(each -> each.reached().outOfRange()).sum());
        notes.addAll(Internals.notes(validation));
        return new Compared(validation, notes);
    }

    private static int sum(List<Validated> all, ToIntFunction<Reached> count) {
        return all.stream().map(Validated::reached).mapToInt(count).sum();
    }

    /** Validates a round, or statements: those without a stored result share their cases. */
    private List<Validated> validated(List<Part> alike) {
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
        private final Part part;
        private final ReachableCode.Digest executed;
        private final Results.Entry<Reached> entry;
        private final Optional<Reached> stored;
        private Optional<Validator<P>> validator = Optional.empty();

        Task(Part part) {
            this.part = part;
            this.executed =
                    part.round().isPresent() ? code.ofRound(part.round().getAsInt()) : code.ofStatement(part.name());
            this.entry = results.of(
                    Reached.class,
                    () -> List.of(
                            executed,
                            part.formulas(),
                            cases(),
                            options.validationSeed(),
                            Internals.searching(options)));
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
            Reached reached = stored.orElseGet(() -> {
                Prover searcher = scheduler.prover(Internals.searching(options));
                long effort = cases() * (part.round().isPresent() ? ROUND_EFFORT : STATEMENT_EFFORT);
                return entry.keep(new BranchCases(searcher, read, validator(), effort).run());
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
