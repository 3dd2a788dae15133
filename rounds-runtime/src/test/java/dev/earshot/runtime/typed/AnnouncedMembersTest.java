package dev.earshot.runtime.typed;

import static dev.earshot.runtime.typed.Members.await;
import static dev.earshot.runtime.typed.Members.failureOf;
import static dev.earshot.runtime.typed.Members.propose;
import static dev.earshot.runtime.typed.Members.status;
import static dev.earshot.runtime.typed.Members.voting;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import dev.earshot.runtime.akka.cluster.GroupConfig;
import dev.earshot.runtime.akka.cluster.Loopback;
import dev.earshot.runtime.journal.MemoryDisk;
import dev.earshot.runtime.wire.Endpoint;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("medium")
class AnnouncedMembersTest {
    private final List<ActorTestKit> kits = new ArrayList<>();

    @AfterEach
    void stop() {
        kits.forEach(ActorTestKit::shutdownTestKit);
    }

    private ActorTestKit node(List<Integer> ports, int index) {
        ActorTestKit kit = Members.kit("""
                akka.actor.provider = cluster
                akka.cluster.jmx.enabled = off
                akka.remote.artery { canonical { hostname = 127.0.0.1, port = %d }, bind.bind-timeout = 2m }
                earshot.member.nodes = ["akka://application@127.0.0.1:%d", "akka://application@127.0.0.1:%d"]
                """.formatted(ports.get(index), ports.get(0), ports.get(1)));
        kits.add(kit);
        return kit;
    }

    @Test
    void members_of_nodes_that_are_in_no_cluster_meet_also_after_a_restart_and_refuse_a_rival(@TempDir Path folder)
            throws IOException {
        List<Integer> ports = GroupConfig.read(Loopback.write(folder, 2, "")).members().stream()
                .map(Endpoint::port)
                .toList();
        ActorTestKit left = node(ports, 0);
        ActorTestKit right = node(ports, 1);
        MemoryDisk disk = new MemoryDisk();
        var second = voting().sharingProposals().disk(() -> disk).create("votes", 2, 1);
        var p0 = left.spawn(voting().sharingProposals().create("votes", 2, 0));
        var p1 = right.spawn(second);
        assertThat(propose(left, p0, 1, "a").join()).isEqualTo("a");

        right.stop(p1);
        var again = right.spawn(second);
        await(right, () -> status(right, again).isReady());

        assertThat(failureOf(right, voting().create("votes", 2, 0)))
                .hasMessageStartingWith("p0 of the group 'votes' runs already, as "
                        + left.system().address());
        assertThat(propose(right, again, 2, "b").join()).isEqualTo("b");
    }
}
