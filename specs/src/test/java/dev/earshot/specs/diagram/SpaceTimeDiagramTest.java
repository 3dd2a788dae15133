package dev.earshot.specs.diagram;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.toy.ToyUniformVoting;
import java.util.List;
import org.junit.jupiter.api.Test;

@SuppressWarnings("deprecation")
class SpaceTimeDiagramTest {
    @Test
    void a_trace_is_drawn_with_its_messages_and_violation_even_if_it_does_not_know_its_algorithm() {
        Protocol<ToyUniformVoting<Integer>> protocol = Protocol.of(() -> new ToyUniformVoting<Integer>());
        List<HeardOfSets> rounds = List.of(HeardOfSets.complete(2), HeardOfSets.silent(2));
        Trace executed = Trace.execute(
                protocol,
                new Schedule(
                        protocol.type().getName(), protocol.parameters(), List.of(1, 2), List.of(), List.of(), rounds));
        Trace copied =
                new Trace(executed.schedule(), executed.fields(), List.copyOf(executed.states()), executed.violation());

        assertThat(SpaceTimeDiagram.of(protocol, copied))
                .startsWith("<svg")
                .contains(protocol.rounds().get(1).getSimpleName())
                .isEqualTo(SpaceTimeDiagram.of(protocol, executed))
                .isEqualTo(picture(executed))
                .isNotEqualTo(picture(copied));
        assertThat(executed.violation()).isPresent();
    }

    private static String picture(Trace trace) {
        RunView run = RunView.of(trace);
        return SpaceTimeSvg.file(run, StepRange.all(run));
    }
}
