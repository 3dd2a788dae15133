package dev.earshot.log;

import dev.earshot.log.net.ClientQuery;
import dev.earshot.log.net.RoundTripText;
import dev.earshot.log.ports.MemberHealth;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Asks all members about their disks and links, since each knows only its own. */
final class HealthQuery {
    private HealthQuery() {}

    static List<MemberHealth> of(LogClient client, LogStatus status) {
        Map<String, LogClient> clients = new LinkedHashMap<>();
        try {
            for (LogStatus.Member member : status.members()) {
                // a member whose disk stalls counts as unreachable, but still answers
                client.only(member.address(), Duration.ofSeconds(member.reachable() ? 5 : 1))
                        .ifPresent(only -> clients.put(member.name(), only));
            }
            List<CompletableFuture<MemberHealth>> answers = clients.entrySet().stream()
                    .map(each -> health(each.getKey(), each.getValue()))
                    .toList();
            return answers.stream().map(CompletableFuture::join).toList();
        } finally {
            clients.values().forEach(LogClient::close);
        }
    }

    private static CompletableFuture<MemberHealth> health(String name, LogClient member) {
        return ask(member, ClientQuery.OF_DISK)
                .thenCombine(
                        ask(member, ClientQuery.OF_ROUND_TRIPS),
                        (disk, trips) -> new MemberHealth(name, disk, RoundTripText.read(trips)));
    }

    private static CompletableFuture<String> ask(LogClient member, byte topic) {
        return member.ask(ClientQuery.Kind.DIAGNOSIS, new byte[] {topic})
                .handle((answer, failure) -> failure == null ? new String(answer.value(), StandardCharsets.UTF_8) : "");
    }
}
