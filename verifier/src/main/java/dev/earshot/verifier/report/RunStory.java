package dev.earshot.verifier.report;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.api.Internal;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.lockstep.Violation;
import dev.earshot.verifier.ConsensusClaims;
import dev.earshot.verifier.Place;
import dev.earshot.verifier.bytecode.tracing.AssignmentLocator;
import dev.earshot.verifier.report.diagram.EarliestViolation;
import dev.earshot.verifier.report.diagram.ProcessStep;
import dev.earshot.verifier.report.diagram.RunStep;
import dev.earshot.verifier.report.diagram.RunView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * Tells in the algorithm's terms what goes wrong in a run.
 *
 * <pre>
 *   p2 decided 1 in round 1; p0 decided 0 in round 2
 *   first bad assignment: p0 sets decision=0 in round 2   MajorityVote.java:43
 * </pre>
 *
 * @hidden
 */
@Internal
@NullMarked
public final class RunStory {
    /** How many processes a sentence names. */
    private static final int NAMED = 4;

    private final Trace trace;
    private final Protocol<?> protocol;
    private final Violation violation;
    private final RunView run;

    private RunStory(Trace trace, Protocol<?> protocol, Violation violation) {
        this.trace = trace;
        this.protocol = protocol;
        this.violation = violation;
        this.run = RunView.of(trace);
    }

    /** The {@link #sentences} as indented lines. */
    public static String of(Trace trace) {
        return sentences(trace).stream().map(line -> "  " + line + "\n").collect(Collectors.joining());
    }

    /** None for a run that breaks nothing, that cannot be executed again, or that was observed on a network. */
    static List<String> sentences(Trace trace) {
        return story(trace).map(story -> story.sentences()).orElse(List.of());
    }

    /** The place of the first bad assignment, if the {@link #sentences} name one. */
    static Optional<String> placeOfBadAssignment(Trace trace) {
        return story(trace).flatMap(story -> story.firstBad(story.lastBad()).map(story::place));
    }

    /** The line of the author's code at which the run throws; empty if it does not. */
    public static Optional<String> placeOfException(Trace trace) {
        return trace.violation()
                .filter(violation -> violation.claim().equals(Violation.DEFINEDNESS))
                .flatMap(any -> ThrowingLine.of(trace))
                .map(Place::toString);
    }

    private static Optional<RunStory> story(Trace trace) {
        if (trace.protocol().isEmpty()
                || trace.violation().filter(it -> !it.isIndeterminate()).isEmpty()
                || trace.schedule().rounds().stream().anyMatch(HeardOfSets::isObserved)) {
            return Optional.empty();
        }
        RunStory story =
                new RunStory(trace, trace.protocol().get(), trace.violation().orElseThrow());
        return story.run.source() == RunView.Source.STATES_ONLY ? Optional.empty() : Optional.of(story);
    }

    private List<String> sentences() {
        Optional<BadAssignment> last = lastBad();
        List<String> sentences = new ArrayList<>();
        if (last.filter(BadAssignment::changesOutput).isPresent()) {
            sentences.add(outputs(last.get()));
        } else if (ConsensusClaims.isGoalOfAllDeciding(protocol.spec(), violation.claim())) {
            sentences.add(undecided());
        }
        firstBad(last).map(this::assignment).ifPresent(sentences::add);
        liars().ifPresent(sentences::add);
        unshownFields().ifPresent(sentences::add);
        if (ConsensusClaims.lemmas(protocol.spec()).contains(violation.claim())) {
            sentences.add("Consensus.claim states this lemma for validity: each process's value is always some input");
            sentences.add("if the algorithm holds other values, state the claims of Consensus one by one");
        }
        return sentences;
    }

    private Optional<BadAssignment> lastBad() {
        return BadAssignment.of(protocol, trace.schedule(), violation);
    }

    private Optional<BadAssignment> firstBad(Optional<BadAssignment> last) {
        Schedule schedule = trace.schedule();
        Optional<Violation> earliest = EarliestViolation.of(trace);
        boolean isBrokenBefore = earliest.filter(
                        first -> first.round() < schedule.rounds().size())
                .isPresent();
        return earliest.flatMap(first -> BadAssignment.of(protocol, schedule.first(first.round()), first))
                .or(() -> isBrokenBefore ? Optional.empty() : last);
    }

    /** The outputs of the claim's witnesses; without witnesses, of one process for each output. The earliest is first. */
    private String outputs(BadAssignment last) {
        Set<Optional<String>> seen = new HashSet<>();
        List<Pid> concerned = new ArrayList<>(violation.witnesses());
        if (concerned.isEmpty()) {
            run.steps().get(run.last()).cells().stream()
                    .filter(cell -> cell.output().isPresent() && seen.add(cell.output()))
                    .forEach(cell -> concerned.add(cell.process()));
        }
        concerned.add(last.process());
        List<Pid> named = concerned.stream()
                .distinct()
                .filter(p -> !changesOfOutput(p).isEmpty())
                .sorted(Comparator.comparingInt(p -> lastChanges(p, 1).get(0).round()))
                .toList();
        // where outputs are compared with each other, an earlier one would only distract
        int shown = named.size() == 1 || isOfStep() ? 2 : 1;
        return named.stream().limit(NAMED).map(p -> outputsOf(p, shown)).collect(Collectors.joining("; "))
                + (named.size() > NAMED ? "; and so on" : "");
    }

    private boolean isOfStep() {
        return protocol.spec().claims().stream()
                .anyMatch(claim -> claim.name().equals(violation.claim()) && claim.kind() == Claim.Kind.STEP);
    }

    private List<RunStep> lastChanges(Pid p, int count) {
        List<RunStep> changes = changesOfOutput(p);
        return changes.subList(Math.max(0, changes.size() - count), changes.size());
    }

    private List<RunStep> changesOfOutput(Pid p) {
        return run.steps().stream()
                .filter(step -> step.cells().get(p.index()).outputChanged())
                .toList();
    }

    /** As in {@code p2 decided 1 in round 1, then 0 in round 2}, for the last two outputs. */
    private String outputsOf(Pid p, int count) {
        return lastChanges(p, count).stream()
                .map(step -> step.cells().get(p.index()).output().orElse("nothing") + " " + when(step))
                .collect(Collectors.joining(", then ", p + (isDeciding() ? " decided " : " output "), ""));
    }

    private boolean isDeciding() {
        return run.source() == RunView.Source.DECIDING;
    }

    private String when(RunStep step) {
        if (step.heardOf().isPresent()) {
            return "in round " + step.round();
        }
        return trace.schedule().start().isPresent() ? "before the first state" : "in init";
    }

    private String undecided() {
        List<Pid> waiting = run.steps().get(run.last()).cells().stream()
                .filter(cell -> cell.output().isEmpty())
                .map(ProcessStep::process)
                .toList();
        return processes(waiting) + (waiting.size() == 1 ? " has " : " have ")
                + (isDeciding() ? "not decided" : "no output") + " after the good rounds";
    }

    private String assignment(BadAssignment bad) {
        RunStep step = run.steps().get(bad.rounds());
        String value = step.cells().get(bad.process().index()).values().get(bad.field());
        return "first bad assignment: " + bad.process() + " sets "
                + run.fields().get(bad.field()) + "=" + value + " " + when(step) + "   " + place(bad);
    }

    private String place(BadAssignment bad) {
        List<Place> lines =
                AssignmentLocator.find(protocol, trace.schedule().first(bad.rounds()), bad.process(), bad.field())
                        .stream()
                        .map(Place::of)
                        .distinct()
                        .toList();
        return lines.isEmpty()
                ? run.steps().get(bad.rounds()).name() + ".update"
                : lines.stream().map(Place::toString).collect(Collectors.joining(", "));
    }

    /** As in {@code p0 lies in rounds 1 and 3; p1 and p2 lie in round 2}. */
    private Optional<String> liars() {
        Map<List<String>, List<Pid>> byRounds = new LinkedHashMap<>();
        for (Pid p : PidSet.all(run.n())) {
            List<String> rounds = run.steps().stream()
                    .filter(step -> step.heardOf().stream()
                            .flatMap(heard -> heard.altered().stream())
                            .anyMatch(message -> message.sender().equals(p)))
                    .map(step -> Integer.toString(step.round()))
                    .toList();
            if (!rounds.isEmpty()) {
                byRounds.computeIfAbsent(rounds, any -> new ArrayList<>()).add(p);
            }
        }
        List<String> clauses = new ArrayList<>();
        byRounds.forEach((rounds, liars) -> clauses.add(processes(liars)
                + (liars.size() == 1 ? " lies" : " lie")
                + (rounds.size() == 1 ? " in round " : " in rounds ")
                + Columns.listed(rounds)));
        return clauses.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", clauses));
    }

    /** The first row of a table leaves out what no process has set. In an arbitrary state that may be the fault. */
    private Optional<String> unshownFields() {
        List<ProcessStep> start = run.steps().get(0).cells();
        List<String> unset = IntStream.range(0, run.fields().size())
                .filter(field -> start.stream().noneMatch(cell -> cell.changed().contains(field)))
                .mapToObj(run.fields()::get)
                .toList();
        return trace.schedule().start().isEmpty()
                        || unset.isEmpty()
                        || unset.size() == run.fields().size()
                ? Optional.empty()
                : Optional.of("null, empty or false in every process of the first state: " + String.join(", ", unset));
    }

    private static String processes(List<Pid> all) {
        List<String> names =
                new ArrayList<>(all.stream().limit(NAMED).map(Pid::toString).toList());
        if (all.size() > NAMED) {
            names.add(all.size() - NAMED + " more");
        }
        return Columns.listed(names);
    }
}
