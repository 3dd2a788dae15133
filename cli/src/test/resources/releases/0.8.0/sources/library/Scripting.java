package library;

import static dev.earshot.specs.lockstep.Scenario.heard;

import dev.earshot.protocols.consensus.LastVoting;
import dev.earshot.runtime.wire.MemberStatus;
import dev.earshot.specs.*;
import dev.earshot.specs.heardof.*;
import dev.earshot.specs.lockstep.*;
import dev.earshot.verifier.transition.Definedness;
import java.util.*;
import java.util.concurrent.Callable;

/** Scripts runs and single rounds, as a unit test does. It returns a line for each result. */
public final class Scripting implements Callable<List<String>> {
    @Override
    public List<String> call() {
        List<String> lines = new ArrayList<>();
        Scenario<Tossing> run = Scenario.of(Tossing::new)
                .inputs(7, 7, 2)
                .round(heard(0, 1), heard(1), heard(1, 2))
                .assertOutput(0, 7)
                .assertNoOutput(2);
        lines.add("outputs " + run.output(0) + " " + run.output(2) + ", in the table " + run.toString().contains("x=7"));
        lines.add("wrong output " + outcome(() -> run.assertOutput(0, 2)));
        lines.add("too few sets " + outcome(() -> run.round(heard(0))));

        IsolatedProcess<Tossing> alone = run.isolate(2).moveTo(5);
        alone.process().x = 9;
        lines.add("sent " + alone.send() + ", shown " + alone.toString().contains("x=9"));
        lines.add("isolated " + alone.update(Map.of(0, 4, 1, 4)).output() + ", original " + run.process(2).x);
        run.round(HeardOfSets.complete(3)).assertState("all decide 7", g -> g.forAll(p -> p.decided(7)));

        lines.add("heads " + outcome(() -> toss(Scenario.of(Tossing::new), true)));
        lines.add("tails " + outcome(() -> toss(Scenario.of(Tossing::new), false)));
        lines.add("unchecked " + outcome(() -> toss(Scenario.of(Tossing::new).checkOnly("agreement"), false)));

        Scenario<LastVoting<Integer>> led =
                Scenario.of(Protocol.of(LastVoting<Integer>::new)).coordinators(2).inputs(5, 6, 7);
        lines.add("receivers " + led.isolate(0).send().keySet());
        lines.add("decided " + led.roundsWithoutLoss(4).output(1));

        MemberStatus status = new MemberStatus(true, 0, 0, 0, 0, 0, 0, 0, 0, List.of());
        lines.add("cannot learn " + status.cannotLearn());
        lines.add("kind " + Definedness.Kind.ENUMERATED.name());
        return lines;
    }

    private static void toss(Scenario<Tossing> scenario, boolean heads) {
        scenario.coins(new RecordedCoins.Toss(0, Pid.of(1), heads)).inputs(3, 4).round(heard(0), heard());
    }

    private static String outcome(Runnable step) {
        try {
            step.run();
            return "passes";
        } catch (AssertionError e) {
            return "fails";
        } catch (IllegalArgumentException e) {
            return "is refused";
        }
    }
}
