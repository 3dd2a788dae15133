package library;

import dev.earshot.runtime.faults.Delay;
import dev.earshot.runtime.faults.Faults;
import dev.earshot.runtime.faults.Incident;
import dev.earshot.runtime.faults.LinkSet;
import dev.earshot.runtime.policy.RoundPolicy;
import dev.earshot.runtime.sim.Episode;
import dev.earshot.runtime.sim.Simulation;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.itf.ItfFile;
import dev.earshot.specs.itf.ItfWriter;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.explore.Continuations;
import dev.earshot.verifier.explore.answer.Continuation;
import dev.earshot.verifier.explore.question.Goal;
import dev.earshot.verifier.scope.Premise;
import dev.earshot.verifier.store.ProofStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import tutorial.MajorityVote;

/** A program on the library, apart from the log. It returns a line for each result. */
public final class Calls implements Callable<List<String>> {
    private final List<String> lines = new ArrayList<>();

    @Override
    public List<String> call() {
        simulate();
        goOn();
        return lines;
    }

    private void simulate() {
        Protocol<Thirds<Integer>> protocol = Protocol.of(Thirds<Integer>::new);
        lines.add("guides " + protocol.spec().guides().size() + " " + protocol.spec().isLemma("at most n"));
        LinkSet toFirst = new LinkSet(PidSet.all(4), PidSet.of(Pid.of(0)));
        Faults faults = Faults.seeded(1)
                .delay(Delay.of(Duration.ofMillis(2)))
                .loss(toFirst.reversed(), 0.1)
                .journals(Delay.of(Duration.ofMillis(1)), Integer.class)
                .cut(toFirst);
        lines.add("cut " + faults.divides(1, 0) + " " + faults.divides(1, 2));

        Simulation<Thirds<Integer>> simulation =
                new Simulation<>(protocol, 4, RoundPolicy.timeout(Duration.ofMillis(10)), faults, 0);
        simulation.suspectAfter(Duration.ofSeconds(1));
        long restored = Duration.ofMillis(50).toNanos();
        simulation.plan(List.of(new Incident.Restore(restored, toFirst)));
        Episode<Thirds<Integer>> episode = Episode.start(simulation, protocol, 1, List.of(7, 5, 5, 5));
        while (!episode.isOver() && simulation.advance(Duration.ofMinutes(1).toNanos())) {}
        episode.finish();
        lines.add("result " + episode.result(0).orElseThrow().value() + " " + (simulation.now() >= restored));
        lines.add("synced " + (simulation.syncs() > 0));
    }

    private void goOn() {
        Protocol<MajorityVote> protocol = Protocol.of(MajorityVote::new);
        Schedule begun = new Schedule(
                        MajorityVote.class.getName(), Map.of(), List.of(0, 0, 0), List.of(), List.of(), List.of())
                .withInputs(List.of(0, 1, 1))
                .then(HeardOfSets.complete(3))
                .withRound(0, HeardOfSets.silent(3));
        Continuation.Found broken = (Continuation.Found) Continuations.find(protocol, begun, new Goal.Break("agreement"));
        lines.add("broken " + broken.trace().violation().orElseThrow().claim() + " " + broken.added() + " " + broken.shortest());
        Continuation.Found decided = (Continuation.Found)
                Continuations.find(protocol, begun, new Goal.AllDecide(), Continuations.options(3).withThreads(1));
        lines.add("decided " + decided.added());

        ItfFile file = ItfFile.parse("a run", ItfWriter.writeTagged(protocol, broken.trace()));
        Trace again = Trace.execute(protocol, file.decode(protocol).schedule());
        lines.add("read " + file.violation() + " " + file.migration(protocol) + " " + again.states().equals(broken.trace().states()));
    }

    /** Verifies the slot protocol, and returns a line for each claim. */
    public static List<String> verify() {
        Options options = Options.usual().validating(10).withEffortTimes(2);
        Report report = new Verifier(options, Progress.none(), Reader.create(), ProofStore.inMemory())
                .verify(Protocol.of(Thirds<Integer>::new));
        List<String> lines = new ArrayList<>(List.of("exit " + report.exitCode()));
        for (Report.ClaimReport claim : report.claims()) {
            lines.add(claim.name() + ": " + claim.verdict().getClass().getSimpleName() + " "
                    + claim.scope().premises().stream().map(Premise::kind).toList() + " " + claim.diagnosis());
        }
        return lines;
    }
}
