package dev.earshot.verifier.report.diagram;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.RoundOrder;
import dev.earshot.specs.engine.loading.RoundNames;
import dev.earshot.specs.lockstep.Moment;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.RecordedCoins;
import dev.earshot.specs.lockstep.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The view of a trace that cannot be executed again. Every process counts as sending something unknown to all. */
final class StatesOnlyView {
    private StatesOnlyView() {}

    static RunView view(Optional<Protocol<?>> protocol, Trace trace, List<String> names) {
        List<String> rounds = protocol.map(it -> RoundNames.of(it.rounds())).orElse(names);
        RoundOrder order = protocol.map(Protocol::roundOrder).orElse(new RoundOrder(0, names.size()));
        int first = trace.schedule().start().map(Moment::round).orElse(0);
        List<RunStep> steps = new ArrayList<>();
        for (int i = 0; i <= trace.schedule().rounds().size(); i++) {
            int round = first + i - 1;
            boolean named = i > 0 && !rounds.isEmpty();
            Optional<HeardOfSets> heard = i == 0
                    ? Optional.empty()
                    : Optional.of(trace.schedule().rounds().get(i - 1));
            List<ProcessStep> cells = new ArrayList<>();
            for (Pid p : PidSet.all(trace.schedule().n())) {
                cells.add(cell(trace, i, round, p));
            }
            steps.add(new RunStep(
                    round + 1,
                    named ? rounds.get(order.place(round)) : "",
                    rounds.isEmpty() ? -1 : order.phase(Math.max(first, round)),
                    named && order.startsPhase(round),
                    heard,
                    PidSet.empty(),
                    List.of(),
                    cells,
                    List.of()));
        }
        Optional<MarkedRounds> good = protocol.flatMap(it ->
                trace.violation().flatMap(broken -> MarkedRounds.goodRounds(it.spec(), broken, steps.size() - 1)));
        return new RunView(
                trace.schedule(),
                trace.fields(),
                steps,
                trace.violation(),
                RunView.Source.STATES_ONLY,
                false,
                good.stream().toList());
    }

    private static ProcessStep cell(Trace trace, int step, int round, Pid p) {
        List<Object> now =
                step < trace.states().size() ? trace.states().get(step).get(p.index()) : List.of();
        List<Object> before =
                step == 0 || now.isEmpty() ? null : trace.states().get(step - 1).get(p.index());
        return new ProcessStep(
                p,
                step == 0
                        ? List.of()
                        : List.of(new ProcessStep.Sent(
                                "", PidSet.all(trace.schedule().n()))),
                now.stream().map(ValueFormatter::text).toList(),
                ValueFormatter.changed(before, now),
                Optional.empty(),
                false,
                trace.schedule().coins().stream()
                        .filter(toss -> toss.round() == round && toss.process().equals(p))
                        .map(RecordedCoins.Toss::outcome)
                        .toList(),
                Optional.empty());
    }
}
