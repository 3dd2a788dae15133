package dev.earshot.verifier.pipeline.runs;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Spec.Assumption;
import dev.earshot.specs.lockstep.ClaimWatch;
import dev.earshot.specs.lockstep.GlobalState;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.lockstep.Violation;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Runs whose last round satisfies the enforced condition, so that the runtime closes it, but violates an assumption.
 */
final class UnenforcedAssumptionRuns {
    private UnenforcedAssumptionRuns() {}

    /** The run as the real code does it; empty if what is enforced is false there, or the assumption true. */
    static <P extends RoundProcess<?, ?>> Optional<Trace> executed(
            Protocol<P> protocol, Schedule schedule, String assumption) {
        Lockstep<P> run = schedule.start(protocol);
        List<HeardOfSets> before =
                schedule.rounds().subList(0, schedule.rounds().size() - 1);
        HeardOfSets last = schedule.rounds().get(before.size());
        before.forEach(run::step);
        GlobalState<P> now = run.now().hearing(last);
        Optional<Spec.Enforced<P>> enforced = protocol.spec().enforced();
        if (enforced.isEmpty()) {
            return Optional.empty();
        }
        List<Pid> stopped = waiting(enforced.get(), now, last);
        if (stopped.size() == now.n()
                || stopped.stream().anyMatch(p -> last.of(p).size() < now.n())) {
            return Optional.empty();
        }
        ClaimWatch<P> watch = new ClaimWatch<>(protocol);
        for (Assumption<P> stated : protocol.spec().assumptions()) {
            if (stated.name().equals(assumption)) {
                return watch.check(stated.name(), stated.where(), stated::allows, now)
                        .map(violation -> told(protocol, schedule, violation, enforced.get(), stopped));
            }
        }
        return Optional.empty();
    }

    /** The processes that may not close the round with these heard-of sets. */
    private static <P extends RoundProcess<?, ?>> List<Pid> waiting(
            Spec.Enforced<P> enforced, GlobalState<P> now, HeardOfSets heard) {
        return now.processes().stream()
                .filter(process ->
                        !enforced.claim().holds(process, heard.of(process.id()).size()))
                .map(process -> process.id())
                .toList();
    }

    private static <P extends RoundProcess<?, ?>> Trace told(
            Protocol<P> protocol,
            Schedule schedule,
            Violation violation,
            Spec.Enforced<P> enforced,
            List<Pid> stopped) {
        String except = stopped.isEmpty()
                ? ""
                : stopped.stream()
                        .map(Pid::toString)
                        .collect(Collectors.joining(", ", " but ", ", which would wait even with all heard"));
        Trace trace = Trace.execute(protocol, schedule, "");
        return trace.withViolation(Optional.of(new Violation(
                violation.claim(),
                violation.where(),
                violation.round(),
                violation.witnesses(),
                violation.falsePart() + ", though \"" + enforced.name() + "\" holds of every process" + except
                        + ": what is enforced does not imply the assumption")));
    }
}
