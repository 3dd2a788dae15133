package dev.earshot.experiments;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.runtime.faults.Faults;
import dev.earshot.runtime.faults.Incident;
import dev.earshot.runtime.faults.LinkSet;
import dev.earshot.runtime.faults.Loss;
import dev.earshot.runtime.faults.Network;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LinkNotationTest {
    private static final LinkSet FIRST_TO_SECOND = new LinkSet(PidSet.of(Pid.of(0)), PidSet.of(Pid.of(1)));

    @Test
    void single_links_have_their_own_loss_and_the_last_one_counts() {
        Network network = parameters("loss: 1 % + p0 -> all 30% + p0 <-> p2 bursts(0.2, length 4)")
                .network();

        assertThat(network.loss(0, 1)).isEqualTo(Loss.independent(0.3));
        assertThat(network.loss(1, 0)).isEqualTo(Loss.independent(0.01));
        assertThat(network.loss(0, 2)).isEqualTo(network.loss(2, 0)).isEqualTo(Loss.bursts(0.2, 4));
        assertThat(lost(Faults.seeded(1).network(parameters("loss: p2 -> p0 1").network())))
                .containsExactly("2>0");
    }

    @Test
    void a_cut_lasts_from_one_time_to_another() {
        assertThat(parameters("partition: cut(p0 -> p1)@5 ms..9 ms").draw(1).incidents())
                .containsExactly(
                        new Incident.Cut(5_000_000, FIRST_TO_SECOND), new Incident.Restore(9_000_000, FIRST_TO_SECOND));
    }

    @Test
    void a_cut_has_one_direction_and_outlasts_partitions_and_other_cuts() {
        Faults faults = Faults.seeded(1).cut(FIRST_TO_SECOND).cut(FIRST_TO_SECOND);

        faults.isolate(3, Pid.of(2)).join().loss(0).restore(FIRST_TO_SECOND);

        assertThat(lost(faults)).containsExactly("0>1");
        assertThat(faults.restore(FIRST_TO_SECOND).from(Pid.of(0), 3).isFaultless())
                .isTrue();
        assertThat(lost(faults.loss(FIRST_TO_SECOND.reversed(), 1))).containsExactly("1>0");
    }

    @Test
    void what_names_no_link_is_refused() {
        assertThatThrownBy(() -> parameters("partition: p0 -> p1")).hasMessageContaining("write cut(p0 -> p1)");
        assertThatThrownBy(() -> parameters("partition: cut(p0 -> p0)")).hasMessageContaining("always hears itself");
        assertThatThrownBy(() -> parameters("loss: p0 -> p3 0.1")).hasMessageContaining("p3 does not exist");
        assertThatThrownBy(() -> parameters("loss: p0 -> p1")).hasMessageContaining("is not links and their loss");
        assertThatThrownBy(() -> parameters("loss: 0.1 + 0.2 + p0 -> p1 1")).hasMessageContaining("more than one loss");
    }

    private static Parameters parameters(String line) {
        return Toys.read("protocol: ToyLastVoting\n" + line).settings().get(0).parameters();
    }

    private static List<String> lost(Faults faults) {
        List<String> lost = new ArrayList<>();
        for (int p = 0; p < 3; p++) {
            for (int q = 0; q < 3; q++) {
                if (p != q && faults.from(Pid.of(p), 3).fate(q, 0, 0) == Faults.Sender.LOST) {
                    lost.add(p + ">" + q);
                }
            }
        }
        return lost;
    }
}
