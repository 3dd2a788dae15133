package dev.earshot.log.replay;

import dev.earshot.log.protocol.SlotPaxos;
import dev.earshot.log.replay.DurableSteps.Step;
import dev.earshot.log.replay.Recording.Count;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProcessHost;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.ClaimWatch;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Runs one slot in {@link Lockstep}, with the inputs and heard-of sets of the steps that lasted. Each recorded state
 * must be that of the run, each message that was heard must be sent in the run, each claim must hold after each round,
 * and each applied value must be decided. A process that has stopped hears nobody, and nobody may hear it in a later
 * round.
 *
 * <p>{@link SlotPaxos} alone gets the two exceptions of ADR 0025: {@link #restoreProposal} and {@link
 * #restoreDecisions}.
 */
final class SlotReplay<P extends RoundProcess<?, ?>> {
    private static final String DECISION = "decision";
    private static final int PROPOSE = 1;

    /** One process in the run. */
    private static final class Course {
        final List<Step> steps = new ArrayList<>();

        /** Steps that were taken again after a forgotten decision. They are not in the run, and are compared too. */
        final List<Retaken> retaken = new ArrayList<>();

        Object input;
        int forgetsAfter = Integer.MAX_VALUE;

        Course(Object input) {
            this.input = input;
        }
    }

    private record Retaken(int round, Step step) {}

    private final Protocol<P> protocol;
    private final RecordedSlot slot;
    private final Map<Count, Long> counts;
    private final List<String> fields;
    private final List<Course> courses = new ArrayList<>();
    private final Set<Object> decided = new HashSet<>();

    SlotReplay(Protocol<P> protocol, RecordedSlot slot, Map<Count, Long> counts) {
        this.protocol = protocol;
        this.slot = slot;
        this.counts = counts;
        this.fields = protocol.fields().names();
    }

    void run() {
        if (slot.contradiction != null) {
            throw mismatch(slot.contradiction);
        }
        for (int p = 0; p < slot.n; p++) {
            courses.add(course(slot.processes.get(p)));
        }
        if (!courses.isEmpty()) {
            execute();
        }
        slot.applied.forEach((value, member) -> {
            if (!decided.contains(value)) {
                throw mismatch("member " + member + " applied " + value + ", but the run decides " + decided);
            }
        });
        count(Count.SLOTS, 1);
        count(Count.APPLIED, slot.applied.size());
    }

    /** A process that never began gets the input of another, which adds no value that could be decided. */
    private Course course(@Nullable DurableSteps steps) {
        if (steps == null) {
            return new Course(slot.processes.get(slot.processes.lastKey()).input);
        }
        Course course = new Course(steps.input);
        course.steps.addAll(steps.lasting);
        count(Count.UNDONE_STEPS, steps.undone);
        if (SlotPaxos.class.equals(protocol.type())) {
            restoreProposal(steps, course);
            restoreDecisions(steps, course);
        }
        return course;
    }

    /**
     * The leader's first proposal may have left a start that was undone. If another process heard it, and the leader has
     * since skipped the first phase, the run has the undone input and the undone first step, and the leader does not hear
     * its own proposal. All its states from there on must be the recorded ones.
     */
    private void restoreProposal(DurableSteps steps, Course course) {
        DurableSteps.Proposal lost = steps.lostProposal;
        boolean skips = steps.lasting.stream()
                .limit(protocol.rounds().size())
                .allMatch(step -> step.heard().isEmpty());
        boolean wasHeard = slot.processes.values().stream()
                .anyMatch(other -> other.lasting.size() > PROPOSE
                        && other.lasting.get(PROPOSE).heard().contains(0));
        if (lost != null && skips && wasHeard) {
            course.input = lost.input();
            put(course, 0, lost.collect());
            count(Count.ESCAPED_PROPOSALS, 1);
        }
    }

    /**
     * A crash may undo a deciding step, if it undoes no other. The run keeps that step. Where the process took it again,
     * the state may differ in the decision and in {@code sure}, which announces it. Later states may lack the decision,
     * and nothing else.
     */
    private void restoreDecisions(DurableSteps steps, Course course) {
        for (int round = 0; round <= steps.lasting.size(); round++) {
            for (Step undone : steps.undoneAlone.getOrDefault(round, List.of())) {
                if (!undone.state().get(fields.indexOf(DECISION)).equals(Optional.empty())) {
                    if (round < course.steps.size()) {
                        course.retaken.add(new Retaken(round, course.steps.get(round)));
                    }
                    put(course, round, undone);
                    course.forgetsAfter = Math.min(course.forgetsAfter, round);
                    count(Count.FORGOTTEN_DECISIONS, 1);
                }
            }
        }
    }

    private static void put(Course course, int round, Step step) {
        if (round == course.steps.size()) {
            course.steps.add(step);
        } else {
            course.steps.set(round, step);
        }
    }

    private void execute() {
        List<Object> inputs = courses.stream().map(course -> course.input).toList();
        Lockstep<P> run =
                Lockstep.start(protocol, inputs, ProcessHost.Coordinators.rotating(slot.n), ProcessHost.Coins.none());
        ClaimWatch<P> claims = new ClaimWatch<>(protocol);
        int rounds =
                courses.stream().mapToInt(course -> course.steps.size()).max().orElseThrow();
        watch(claims, run);
        for (int round = 0; round < rounds; round++) {
            run.send();
            List<PidSet> heard = new ArrayList<>();
            for (int p = 0; p < slot.n; p++) {
                heard.add(heard(run, p, round));
            }
            run.step(HeardOfSets.of(heard));
            Object[][] states = run.values();
            for (int p = 0; p < slot.n; p++) {
                compare(p, round, states[p], run.output(Pid.of(p)));
            }
            watch(claims, run);
        }
        count(Count.LATER_PHASES, rounds > protocol.rounds().size() ? 1 : 0);
        for (DurableSteps steps : slot.processes.values()) {
            Optional<?> output = run.output(Pid.of(steps.process));
            for (Object value : steps.applied) {
                if (!output.equals(Optional.of(value))) {
                    throw mismatch(steps + " applied " + value + " as its decision, which in the run is " + output);
                }
            }
        }
    }

    private PidSet heard(Lockstep<P> run, int p, int round) {
        List<Step> steps = courses.get(p).steps;
        PidSet heard = round < steps.size() ? steps.get(round).heard() : PidSet.empty();
        for (Pid q : heard) {
            boolean isThere = slot.processes.containsKey(q.index())
                    && round <= courses.get(q.index()).steps.size();
            if (!isThere || run.sent(q, Pid.of(p)).isEmpty()) {
                throw mismatch(slot.processes.get(p) + " heard process " + q.index() + " in round " + round + ", which "
                        + (isThere ? "sends it nothing there" : "never gets there"));
            }
        }
        return heard;
    }

    private void compare(int p, int round, @Nullable Object[] state, Optional<?> output) {
        Course course = courses.get(p);
        if (round < course.steps.size()) {
            compare(p, round, state, course.steps.get(round), round > course.forgetsAfter, false);
            output.ifPresent(decided::add);
        }
        for (Retaken retaken : course.retaken) {
            if (retaken.round() == round) {
                compare(p, round, state, retaken.step(), true, true);
            }
        }
    }

    private void compare(int p, int round, @Nullable Object[] state, Step step, boolean forgets, boolean isRetaken) {
        for (int i = 0; i < state.length; i++) {
            String field = fields.get(i);
            Object recorded = step.state().get(i);
            boolean isForgotten =
                    (forgets && field.equals(DECISION) && Optional.empty().equals(recorded))
                            || (isRetaken && field.equals("sure") && Objects.equals(recorded, false));
            if (!isForgotten && !Objects.equals(recorded, state[i])) {
                throw mismatch(slot.processes.get(p) + " had " + field + " = " + recorded + " after round " + round
                        + ", and has " + state[i] + " in the run");
            }
        }
        count(Count.STATES, 1);
    }

    private void watch(ClaimWatch<P> claims, Lockstep<P> run) {
        claims.check(run).ifPresent(violation -> {
            throw mismatch("the claim '" + violation.claim() + "' is false after " + run.round() + " rounds");
        });
    }

    private void count(Count what, long more) {
        counts.merge(what, more, Long::sum);
    }

    private Mismatch mismatch(String what) {
        return new Mismatch(slot.log, slot.number, what);
    }
}
