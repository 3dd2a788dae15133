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
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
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
        try {
            FieldChanges<P> changes = new FieldChanges<>(protocol, schedule, claim, field);
            if (changes.processes.isEmpty() || changes.breakClaim(p -> false)) {
                return Optional.empty();
            }
            return changes.guilty().stream()
                    .min(Comparator.comparing(p -> !witnesses.contains(p)))
                    .map(p -> new BadAssignment(
                            claim.name(), schedule.rounds().size(), p, field, changes.changeOutputOf(p)));
        } catch (ProtocolException | StepException e) {
            // no run need reach the state with one field taken back, so the code may throw in it
            return Optional.empty();
        }
    }

    /** What the last round of a schedule does to one field. The change of each process can be taken back. */
    private static final class FieldChanges<P extends RoundProcess<?, ?>> {
        /** Those whose field has changed. */
        final List<Pid> processes;

        private final Protocol<P> protocol;
        private final Claim<P> claim;
        private final int field;
        private final Lockstep<P> run;
        private final Object[][] before;
        private final Object[][] after;

        FieldChanges(Protocol<P> protocol, Schedule schedule, Claim<P> claim, int field) {
            this.protocol = protocol;
            this.claim = claim;
            this.field = field;
            int last = schedule.rounds().size() - 1;
            run = schedule.start(protocol);
            schedule.rounds().subList(0, last).forEach(run::step);
            before = run.values();
            run.step(schedule.rounds().get(last));
            after = run.values();
            processes = PidSet.all(run.n()).stream()
                    .filter(p -> Content.differ(before[p.index()][field], after[p.index()][field]))
                    .toList();
        }

        /**
         * The processes without whose change the claim holds, or else those whose change alone breaks it. Failing both, those
         * of a set of changes that breaks it, and from which none can be left out.
         */
        List<Pid> guilty() {
            List<Pid> needed = processes.stream()
                    .filter(p -> !breakClaim(q -> !q.equals(p)))
                    .toList();
            if (!needed.isEmpty()) {
                return needed;
            }
            List<Pid> alone =
                    processes.stream().filter(p -> breakClaim(p::equals)).toList();
            if (!alone.isEmpty()) {
                return alone;
            }
            Set<Pid> together = new LinkedHashSet<>(processes);
            for (int i = processes.size() - 1; i >= 0; i--) {
                Pid spared = processes.get(i);
                if (breakClaim(p -> together.contains(p) && !p.equals(spared))) {
                    together.remove(spared);
                }
            }
            return List.copyOf(together);
        }

        /** Whether the claim is false if only these processes change the field. */
        boolean breakClaim(Predicate<Pid> changing) {
            processes.forEach(p -> set(p, changing.test(p)));
            return new ClaimWatch<>(protocol).check(claim, run).isPresent();
        }

        boolean changeOutputOf(Pid p) {
            set(p, false);
            Optional<?> without = run.output(p);
            set(p, true);
            return !without.equals(run.output(p));
        }

        private void set(Pid p, boolean isChanged) {
            Object[] values = after[p.index()].clone();
            values[field] = (isChanged ? after : before)[p.index()][field];
            protocol.fields().restore(run.now().at(p), values);
        }
    }
}
