package dev.earshot.log.service.resp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.log.LogHost;
import dev.earshot.specs.net.RawRespClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three clients compete for the manual's lock, while members crash under their requests and holders oversleep. */
@Tag("medium")
class LockTest {
    private static final String TAKE = "MULTI\nSET lock OWNER NX PX 30000\nINCR lock:token\nEXEC\n";
    private static final String RENEW = "SET lock OWNER IFEQ OWNER PX 30000\n";
    private static final String RELEASE = "DELEX lock IFEQ OWNER\n";

    private static final class Contender {
        RawRespClient wire;
        String owner = "";
        String request = "";
        /** 0 unless it believes that it holds the lock. */
        long token;
        /** Whether its lease outlasts the test. The other kind lasts a millisecond. */
        boolean lasts;
    }

    @TempDir
    Path folder;

    private final List<Contender> clients = List.of(new Contender(), new Contender(), new Contender());
    private final SplittableRandom random = new SplittableRandom(1);
    private final List<Long> tokens = new ArrayList<>();
    private final List<String> inDoubt = new ArrayList<>();
    private int refusals;

    @Test
    void tokens_grow_and_only_the_owner_renews_or_releases() throws IOException {
        assertThat(Files.readString(Path.of(System.getProperty("basedir", "."), "../docs/deploy/log-service.md"))
                        .replaceAll(" +#.*", ""))
                .contains(TAKE, RENEW, RELEASE);

        compete(RELEASE);

        assertThat(tokens).doesNotHaveDuplicates();
    }

    @Test
    void a_plain_del_is_seen_to_free_the_lock_of_another() {
        assertThatThrownBy(() -> compete("DEL lock\n")).hasMessageContaining("mutual exclusion");
    }

    private void compete(String release) throws IOException {
        try (RespTestCluster served = new RespTestCluster(LogHost.builder()
                .directory(folder)
                .timeout(Duration.ofMillis(400))
                .local(3))) {
            for (int p = 0; p < 3; p++) {
                clients.get(p).wire = served.connect(p);
            }
            for (int round = 1; tokens.size() < 100 || refusals < 20; round++) {
                assertThat(round).as("rounds until enough grants").isLessThan(20_000);
                for (int p = 0; p < 3; p++) {
                    send(clients.get(p), round + "-" + p, release);
                }
                int crashed = round % 40 == 0 ? round / 40 % 3 : -1;
                if (crashed >= 0) {
                    served.group.stop(crashed);
                }
                receive();
                if (crashed >= 0) {
                    served.restart(crashed);
                    clients.get(crashed).wire = served.connect(crashed);
                }
                for (String owner : round % 5 == 0 ? inDoubt : List.<String>of()) {
                    clients.get(0).wire.send(RELEASE.replace("OWNER", owner)).reply();
                }
            }
        }
    }

    private void send(Contender client, String fresh, String release) throws IOException {
        if (client.token == 0) {
            client.owner = fresh;
            client.lasts = random.nextBoolean();
        }
        client.request = client.token == 0 ? TAKE : random.nextBoolean() ? RENEW : release;
        client.wire.send(
                client.request.replace("30000", client.lasts ? "86400000" : "1").replace("OWNER", client.owner));
    }

    /** The requests of a round are concurrent, and follow those of the round before. */
    private void receive() throws IOException {
        long newest = tokens.stream().reduce(0L, Math::max);
        boolean isHeld = clients.stream().anyMatch(client -> client.lasts && client.request.equals(RENEW));
        for (Contender client : clients) {
            boolean takes = client.request.equals(TAKE);
            String reply = takes ? client.wire.replies(4).get(3) : client.wire.reply();
            if (reply.matches("-(UNKNOWN|TRYAGAIN) .*")) {
                inDoubt.add(client.owner);
                client.token = 0;
            } else if (reply.startsWith("*2 +OK :")) {
                client.token = Long.parseLong(reply.substring("*2 +OK :".length()));
                assertThat(isHeld).as("mutual exclusion: taken while held").isFalse();
                assertThat(client.token).isGreaterThan(newest);
                tokens.add(client.token);
            } else if (reply.equals("+OK") || reply.equals(":1")) {
                assertThat(client.token)
                        .as("mutual exclusion: the token of an owner")
                        .isEqualTo(newest);
                client.token = client.request.equals(RENEW) ? client.token : 0;
            } else if (!takes) {
                assertThat(client.lasts)
                        .as("mutual exclusion: %s within the lease", reply)
                        .isFalse();
                refusals++;
                client.token = 0;
            }
        }
    }
}
