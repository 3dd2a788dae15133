package dev.earshot.benchmarks;

import dev.earshot.protocols.consensus.OneThirdRule;
import dev.earshot.runtime.akka.cluster.GroupConfig;
import dev.earshot.runtime.client.Client;
import dev.earshot.runtime.client.Contact;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.lockstep.Protocol;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;

/**
 * The client of {@code healing.sh}, which runs it from source against any release. For each line that it reads, it
 * prints the seconds until every member has heard every other one, and until an instance is decided.
 */
@NullMarked
final class HealingObserver {
    private HealingObserver() {}

    /** Takes the file of the group. Each line is the number of seconds after which to give up. */
    public static void main(String[] args) throws IOException, InterruptedException {
        GroupConfig group = GroupConfig.read(Path.of(args[0]));
        Client.Settings settings = new Client.Settings(Integer.class, PidSet.all(3), 0, Duration.ZERO, false);
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.US_ASCII));
        try (Client client = Client.connect(group, Protocol.of(OneThirdRule<Integer>::new), settings)) {
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                System.out.println(measure(client, 1000 * Long.parseLong(line)));
            }
        }
    }

    @SuppressWarnings("ReferenceEquality") // an equal status may be a new one
    private static String measure(Client client, long limit) throws InterruptedException {
        long start = System.nanoTime();
        CompletableFuture<?> decision =
                client.propose(client.next(), List.of(1, 2, 3)).toCompletableFuture();
        List<Contact> before = client.contacts();
        boolean[] hearsAll = new boolean[before.size()];
        int hearing = 0;
        long heard = -1;
        long decided = -1;
        for (long now = 0; now < limit && (heard < 0 || decided < 0); ) {
            Thread.sleep(20);
            now = (System.nanoTime() - start) / 1_000_000;
            List<Contact> contacts = client.contacts();
            for (int p = 0; p < hearsAll.length; p++) {
                // a silence is counted back from the moment at which its status came
                if (!hearsAll[p] && contacts.get(p) != before.get(p) && hasHeardAll(contacts.get(p), now - 50)) {
                    hearsAll[p] = true;
                    heard = ++hearing == hearsAll.length ? now : -1;
                }
            }
            before = contacts;
            decided = decided < 0 && decision.isDone() ? now : decided;
        }
        return seconds(heard, limit) + " | " + seconds(decided, limit);
    }

    private static boolean hasHeardAll(Contact member, long withinMillis) {
        return member.status().isPresent()
                && member.status().get().peers().stream()
                        .allMatch(peer -> peer.silentMillis() >= 0 && peer.silentMillis() < withinMillis);
    }

    private static String seconds(long millis, long limit) {
        return millis < 0 ? "over " + limit / 1000 : String.format(Locale.ROOT, "%.1f", millis / 1e3);
    }
}
