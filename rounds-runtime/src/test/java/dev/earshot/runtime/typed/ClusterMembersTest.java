package dev.earshot.runtime.typed;

import static dev.earshot.runtime.typed.Members.await;
import static dev.earshot.runtime.typed.Members.failureOf;
import static dev.earshot.runtime.typed.Members.propose;
import static dev.earshot.runtime.typed.Members.status;
import static dev.earshot.runtime.typed.Members.voting;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Join;
import dev.earshot.runtime.core.RefusedException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("medium")
class ClusterMembersTest {
    private static final String NODE = """
            akka.actor.provider = cluster
            akka.remote.artery { canonical { hostname = 127.0.0.1, port = 0 }, bind.bind-timeout = 2m }
            akka.cluster { jmx.enabled = off, distributed-data.gossip-interval = 200ms }
            """;

    private final ActorTestKit left = Members.kit(NODE);
    private final ActorTestKit right = Members.kit(NODE);

    @AfterEach
    void stop() {
        right.shutdownTestKit();
        left.shutdownTestKit();
    }

    @Test
    void a_node_that_is_no_address_is_refused() {
        ActorTestKit kit = Members.kit("earshot.member.nodes = [\"10.0.0.1:25520\"]");
        try {
            assertThat(failureOf(kit, voting().create("votes", 1, 0)))
                    .hasMessageEndingWith("nodes is '[10.0.0.1:25520]': '10.0.0.1:25520' is not an address, such as"
                            + " akka://application@10.0.0.1:25520");
        } finally {
            kit.shutdownTestKit();
        }
    }

    @Test
    void a_process_is_refused_on_a_second_node_until_it_has_stopped_on_the_first() {
        var p0 = left.spawn(voting().create("votes", 2, 0));
        var p1 = right.spawn(voting().joining(any -> "a").create("votes", 2, 1));
        Cluster.get(left.system()).manager().tell(Join.create(left.system().address()));
        await(left, () -> Cluster.get(left.system()).selfMember().status().equals(akka.cluster.MemberStatus.up()));
        Cluster.get(right.system()).manager().tell(Join.create(left.system().address()));
        assertThat(propose(left, p0, 1, "a").join()).isEqualTo("a");

        assertThat(failureOf(right, voting().create("votes", 2, 0)))
                .isInstanceOf(RefusedException.class)
                .hasMessageStartingWith("p0 of the group 'votes' runs already, as "
                        + left.system().address());
        assertThat(propose(left, p0, 2, "a").join()).isEqualTo("a");

        left.stop(p0);
        var moved = right.spawn(voting().create("votes", 2, 0));
        assertThat(propose(right, moved, 3, "a").join()).isEqualTo("a");
        assertThat(status(right, moved).floor()).isEqualTo(2);
        assertThat(status(right, p1).refused()).isZero();
    }
}
