package dev.earshot.runtime.akka.cluster;

import static dev.earshot.runtime.akka.cluster.TwoCarriers.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import akka.actor.ActorRef;
import akka.actor.ActorRefWithCell;
import akka.actor.Address;
import akka.actor.ExtendedActorSystem;
import akka.io.Tcp;
import akka.remote.RemoteActorRefProvider;
import akka.remote.artery.ArteryTransport;
import akka.remote.artery.Association;
import akka.remote.artery.AssociationRegistry;
import java.io.IOException;
import java.lang.reflect.Field;
import java.net.BindException;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import scala.Option;
import scala.concurrent.duration.Duration;
import scala.jdk.javaapi.CollectionConverters;

/** Real carriers behind proxies that drop silently. Each wait would be endless if the carrier did not heal. */
class HealingTest {
    private static final String PROXY = "127.0.0.2";

    @TempDir
    Path folder;

    private TwoCarriers pair;
    private final List<SilentProxy> proxies = new ArrayList<>();

    private void prepare(boolean tls) throws IOException {
        pair = new TwoCarriers(folder, PROXY, tls);
        try {
            proxies.add(pair.proxy(PROXY, 0));
            proxies.add(pair.proxy(PROXY, 1));
        } catch (BindException e) {
            abort("this system has no loopback address " + PROXY);
        }
    }

    private void start(String settings) {
        pair.start(0, settings);
        pair.start(1, settings);
        pair.awaitHeard();
    }

    @AfterEach
    void stop() {
        pair.close();
        proxies.forEach(SilentProxy::close);
    }

    /** Cuts the way to these members until their peers have tried anew, and those attempts hang too. */
    private void partition(List<SilentProxy> cut) {
        for (SilentProxy proxy : cut) {
            proxy.cut();
        }
        for (SilentProxy proxy : cut) {
            int before = proxy.accepted();
            await("new connections are tried", () -> proxy.accepted() >= before + 2);
        }
        cut.forEach(SilentProxy::restore);
    }

    @Tag("slow")
    @Test
    void members_hear_each_other_after_a_partition_in_which_tls_handshakes_hung() throws IOException {
        prepare(true);
        start("");

        partition(proxies);

        pair.awaitHeard();
        await("the cluster has both", () -> pair.carrier(0).hint(1).equals("up"));
    }

    @Tag("medium")
    @Test
    void a_partition_in_one_direction_heals_and_leaves_no_connection_behind() throws IOException {
        prepare(false);
        start("");

        partition(proxies.subList(1, 2));

        pair.awaitHeard();
        await("only Artery's two connections are open", () -> proxies.get(1).held() == 2);
        await("the kernel watches the incoming connections", () -> {
            List<SocketChannel> incoming = new ArrayList<>();
            sockets(Tcp.get(pair.systems[1].classicSystem()).manager(), incoming);
            return incoming.size() >= 2 && incoming.stream().allMatch(HealingTest::isKeptAlive);
        });
    }

    private static void sockets(ActorRef actor, List<SocketChannel> found) {
        ActorRefWithCell local = (ActorRefWithCell) actor;
        for (Object argument :
                CollectionConverters.asJava(local.underlying().props().args())) {
            if (argument instanceof SocketChannel channel) {
                found.add(channel);
            }
        }
        CollectionConverters.asJavaCollection(local.children()).forEach(child -> sockets(child, found));
    }

    private static boolean isKeptAlive(SocketChannel channel) {
        try {
            return channel.socket().getKeepAlive();
        } catch (IOException closed) {
            return false;
        }
    }

    @Tag("medium")
    @Test
    void a_member_that_was_stopped_for_longer_than_akka_remembers_is_heard_again() throws IOException {
        prepare(false);
        start("akka.remote.artery.advanced.remove-quarantined-association-after = 2s");
        Association old = transport().association(p1());

        pair.stop(1);
        await("Akka removes the association", () -> {
            // Akka quarantines on p1's farewell, which is lost if it takes longer than shutdown-flush-timeout
            if (!old.associationState().isQuarantined()) {
                old.quarantine("p1 has stopped");
            }
            old.associationState().lastUsedTimestamp().addAndGet(-3_000_000_000L);
            return old.isRemovedAfterQuarantined();
        });
        pair.start(1, "");

        pair.awaitHeard();
    }

    @Test
    @Tag("medium")
    void frames_arrive_after_akka_has_replaced_an_association_between_two_probes() throws Exception {
        prepare(false);
        start("");
        pair.awaitSteady(proxies.get(1));
        Association old = transport().association(p1());
        Field registry = ArteryTransport.class.getDeclaredField("associationRegistry");
        registry.setAccessible(true);

        long uid = old.associationState().uniqueRemoteAddress().get().uid();
        old.quarantine("a test", Option.apply(uid), /* harmless= */ true);
        ((AssociationRegistry) registry.get(transport())).removeUnusedQuarantined(Duration.fromNanos(-Long.MAX_VALUE));

        assertThat(old.isRemovedAfterQuarantined()).isTrue();
        pair.awaitHeard();
    }

    @Test
    @Tag("heavy")
    void a_member_that_akka_has_quarantined_alive_is_heard_again() throws IOException {
        prepare(false);
        start("");
        Association association = transport().association(p1());

        association.quarantine("a test");

        assertThat(association.associationState().isQuarantined()).isTrue();
        await("the quarantine ends", () -> !association.associationState().isQuarantined());
        pair.awaitHeard();
    }

    private ArteryTransport transport() {
        ExtendedActorSystem system = (ExtendedActorSystem) pair.systems[0].classicSystem();
        return (ArteryTransport) ((RemoteActorRefProvider) system.provider()).transport();
    }

    private Address p1() {
        return pair.systems[1].address();
    }

    @Test
    @Tag("heavy")
    void either_of_the_two_connections_is_replaced_if_it_dies_alone() throws IOException {
        prepare(false);
        start("");
        SilentProxy proxy = proxies.get(1);

        for (int stream : new int[] {2, 1}) {
            pair.awaitSteady(proxy);
            int before = proxy.accepted();
            proxy.cut(pipe -> pipe.stream == stream);

            await("it connects anew", () -> proxy.accepted() > before);
            pair.awaitHeard();
        }
    }

    @Test
    @Tag("heavy")
    void connections_stay_to_a_peer_that_has_no_healer() throws IOException {
        prepare(false);
        start("");

        // in the application's system, this leaves what the first release with a carrier had
        pair.carrier(1).close();

        pair.awaitSteady(proxies.get(1));
        pair.awaitHeard();
    }

    @Test
    @Tag("heavy")
    void connections_stay_in_an_application_that_distrusts_other_systems() throws IOException {
        prepare(false);

        start("akka.remote.artery.untrusted-mode = on");

        pair.awaitSteady(proxies.get(1));
    }

    @Test
    @Tag("heavy")
    void handshakes_that_take_longer_than_an_attempt_complete() throws IOException {
        prepare(true);
        proxies.forEach(proxy -> proxy.delayMillis = 3000);

        start("");

        pair.awaitSteady(proxies.get(1));
    }

    @Test
    @Tag("heavy")
    void a_partition_heals_and_the_connections_stay_where_round_trips_are_long() throws IOException {
        prepare(true);
        proxies.forEach(proxy -> proxy.latencyMillis = 200);
        start("");

        partition(proxies);

        pair.awaitHeard();
        pair.awaitSteady(proxies.get(0));
    }

    @Test
    @Tag("heavy")
    void frames_that_take_longer_than_a_silence_arrive() throws IOException {
        prepare(false);
        start("");

        proxies.forEach(proxy -> proxy.bytesPerSecond = 60_000);
        pair.frameBytes = 240_000;

        pair.awaitHeard();
    }
}
