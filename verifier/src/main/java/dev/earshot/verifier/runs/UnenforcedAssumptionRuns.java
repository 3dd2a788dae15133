package dev.earshot.verifier.runs;

import dev.earshot.specs.HeardOfSets;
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
        if (enforced.isEmpty() || !allows(enforced.get(), now, last)) {
            return Optional.empty();
        }
        ClaimWatch<P> watch = new ClaimWatch<>(protocol);
        for (Assumption<P> stated : protocol.spec().assumptions()) {
            if (stated.name().equals(assumption)) {
                return watch.check(stated.name(), stated.where(), stated::allows, now)
                        .map(violation -> told(protocol, schedule, violation, enforced.get()));
            }
        }
        return Optional.empty();
    }

    private static <P extends RoundProcess<?, ?>> boolean allows(
            Spec.Enforced<P> enforced, GlobalState<P> now, HeardOfSets heard) {
        return now.processes().stream()
                .allMatch(process ->
                        enforced.claim().holds(process, heard.of(process.id()).size()));
    }

    private static <P extends RoundProcess<?, ?>> Trace told(
            Protocol<P> protocol, Schedule schedule, Violation violation, Spec.Enforced<P> enforced) {
        Trace trace = Trace.execute(protocol, schedule, "");
        return new Trace(
                trace.schedule(),
                trace.fields(),
                trace.states(),
                Optional.of(new Violation(
                        violation.claim(),
                        violation.where(),
                        violation.round(),
                        violation.witnesses(),
                        violation.falsePart() + ", though \"" + enforced.name()
                                + "\" holds of every process: what is enforced does not imply the assumption")));
    }
}
