package dev.earshot.verifier.report;

import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.lockstep.ClaimWatch;
import dev.earshot.specs.lockstep.Content;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.StepException;
import dev.earshot.specs.lockstep.Violation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * An assignment that makes a claim false: with the field's earlier values, the claim would still hold after that round.
 *
 * @param rounds how many rounds of the schedule are done after it
 * @param field its index among the state fields
 * @param changesOutput whether the process would have another output without it
 */
@NullMarked
record BadAssignment(String claim, int rounds, Pid process, int field, boolean changesOutput) {
    /**
     * The assignment in the last round of the schedule that breaks this claim. Empty if no single field is to blame, or if
     * the claim is of a termination.
     */
    static <P extends RoundProcess<?, ?>> Optional<BadAssignment> of(
            Protocol<P> protocol, Schedule schedule, Violation violation) {
        if (schedule.rounds().isEmpty()) {
            return Optional.empty();
        }
        return protocol.spec().claims().stream()
                .filter(claim -> claim.name().equals(violation.claim()))
                .flatMap(claim -> IntStream.range(0, protocol.fields().names().size())
                        .mapToObj(field -> undone(protocol, schedule, claim, violation.witnesses(), field)))
                .flatMap(Optional::stream)
                .min(Comparator.comparing(found -> !found.changesOutput()));
    }

    /** Takes back what the last round did to one field, in every process, and asks the claim again. */
    private static <P extends RoundProcess<?, ?>> Optional<BadAssignment> undone(
            Protocol<P> protocol, Schedule schedule, Claim<P> claim, List<Pid> witnesses, int field) {
        int rounds = schedule.rounds().size();
        try {
            Lockstep<P> run = schedule.start(protocol);
            schedule.rounds().subList(0, rounds - 1).forEach(run::step);
            Object[][] before = run.values();
            run.step(schedule.rounds().get(rounds - 1));
            List<BadAssignment> changes = new ArrayList<>();
            for (Pid p : PidSet.all(run.n())) {
                Object[] values = protocol.fields().values(run.now().at(p));
                if (Content.differ(before[p.index()][field], values[field])) {
                    Optional<?> output = run.output(p);
                    values[field] = before[p.index()][field];
                    protocol.fields().restore(run.now().at(p), values);
                    changes.add(new BadAssignment(claim.name(), rounds, p, field, !output.equals(run.output(p))));
                }
            }
            return changes.isEmpty()
                            || new ClaimWatch<>(protocol).check(claim, run).isPresent()
                    ? Optional.empty()
                    : changes.stream().min(Comparator.comparing(change -> !witnesses.contains(change.process())));
        } catch (ProtocolException | StepException e) {
            // no run need reach the state with one field taken back, so the code may throw in it
            return Optional.empty();
        }
    }
}
