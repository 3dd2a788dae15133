package library;

import dev.earshot.protocols.consensus.OneThirdRule;
import dev.earshot.protocols.consensus.UniformVoting;
import dev.earshot.runtime.akka.Decisions;
import dev.earshot.runtime.akka.Group;
import dev.earshot.runtime.akka.Replay;
import dev.earshot.runtime.monitor.Conformance;
import dev.earshot.runtime.monitor.RunFacts;
import dev.earshot.runtime.monitor.RunRecord;
import dev.earshot.runtime.policy.CatchUp;
import dev.earshot.runtime.policy.Closing;
import dev.earshot.runtime.policy.RoundPolicy;
import dev.earshot.runtime.policy.TimeoutPolicy;
import dev.earshot.runtime.policy.Timeouts;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.explore.Explorer;
import dev.earshot.verifier.explore.answer.AssumptionNeed;
import dev.earshot.verifier.explore.answer.Exploration;
import dev.earshot.verifier.explore.answer.FairCycle;
import dev.earshot.verifier.explore.answer.Induction;
import dev.earshot.verifier.explore.answer.StateGraph;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import dev.earshot.verifier.explore.question.Fairness;
import dev.earshot.verifier.junit.ProtocolVerifier;
import dev.earshot.verifier.store.ProofStore;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import tutorial.ByPhase;
import tutorial.MajorityVote;
import tutorial.TwoThirdsVote;

/** A program on the library. It returns a line for each result. */
public final class Calls implements Callable<List<String>> {
    private final List<String> lines = new ArrayList<>();

    @Override
    public List<String> call() throws Exception {
        run();
        explore();
        return lines;
    }

    private void run() throws Exception {
        TimeoutPolicy backoff = TimeoutPolicy.backoff(Duration.ofSeconds(20), 2, Duration.ofSeconds(60));
        Timeouts timeouts = backoff.forProcess(4, 1);
        lines.add("backoff " + timeouts.nanos(0, 1));
        lines.add("by phase " + new ByPhase().forProcess(4, 1).nanos(0, 2));

        RoundPolicy policy = RoundPolicy.of(backoff).withClosing(Closing.ALL).withCatchUp(CatchUp.after(2));
        lines.add("policy " + policy.closing() + " " + policy.catchUp());
        Protocol<TwoThirdsVote> protocol = Protocol.of(TwoThirdsVote::new);
        try (Group<Integer, Integer> group = Group.of(4, protocol).policy(policy).recorded().start()) {
            Decisions<Integer> decisions = group.propose(List.of(5, 5, 5, 5)).toCompletableFuture().join();
            List<Integer> values = decisions.values();
            lines.add("values " + values + " " + values.equals(List.of(5)) + " " + List.of(5).equals(values));
            RunRecord record = decisions.record().orElseThrow();
            for (RunRecord.OfProcess process : record.processes().subList(0, 1)) {
                RunRecord.Result result = process.output().orElseThrow();
                lines.add("output " + result.value());
            }
            lines.add("facts " + RunFacts.of(protocol, record).n());
            lines.add("conformance " + Conformance.difference(protocol, record));
            RunRecord again = Replay.of(protocol, record.toSchedule(), Duration.ofSeconds(60)).record();
            lines.add("replayed " + again.inputs());
        }
    }

    private void explore() {
        Protocol<OneThirdRule<Integer>> rule = Protocol.of(() -> new OneThirdRule<Integer>());
        ExplorationOptions three = ExplorationOptions.of(3).withThreads(1);
        Exploration holds = Explorer.explore(rule, three.withoutRenaming());
        lines.add("holds " + (holds instanceof Exploration.Holds) + " " + holds.strength());
        Exploration broken = Explorer.explore(Protocol.of(MajorityVote::new), three.withClaims("agreement"));
        lines.add("refuted " + ((Exploration.Refuted) broken).counterexamples().get(0).claim());
        lines.add("inductive " + (Explorer.induct(rule, three.withProcesses(2)) instanceof Induction.Kept));
        for (AssumptionNeed need : Explorer.need(Protocol.of(() -> new UniformVoting<Integer>()), three.withProcesses(2))) {
            lines.add("need " + need.assumption() + " " + need.answer());
        }
        String goal = "all decide after two good rounds";
        FairCycle found = Explorer.cycle(rule, three, goal, Fairness.named(List.of("majority"), List.of()));
        FairCycle none = Explorer.cycle(rule, three, goal, Fairness.named(List.of("complete"), List.of()));
        lines.add("cycles " + (found instanceof FairCycle.Found) + " " + (none instanceof FairCycle.None));
        StateGraph graph = Explorer.graph(rule, three.withProcesses(2), 300).orElseThrow();
        StateGraph.Node first = graph.nodes().get(0);
        lines.add("graph " + graph.perPhase() + " " + first.parent());
    }

    /** The verifier of docs/ci.md. */
    public static ProtocolVerifier verifier(Path folder) {
        ProofStore store = ProofStore.in(folder);
        return new Verifier(dev.earshot.verifier.Options.usual(), Progress.none(), Reader.create(), store)::verify;
    }
}
