package dev.earshot.log;

import dev.earshot.log.net.ClientQuery;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Asks all members about their disks, since each knows only its own. */
final class SlowDiskQuery {
    private SlowDiskQuery() {}

    static List<String> of(LogClient client, LogStatus status) {
        List<LogClient> clients = new ArrayList<>();
        try {
            for (LogStatus.Member member : status.members()) {
                // a member whose disk stalls counts as unreachable, but still answers
                client.only(member.address(), Duration.ofSeconds(member.reachable() ? 5 : 1))
                        .ifPresent(clients::add);
            }
            List<CompletableFuture<String>> answers =
                    clients.stream().map(SlowDiskQuery::ask).toList();
            return answers.stream()
                    .map(CompletableFuture::join)
                    .filter(line -> !line.isEmpty())
                    .toList();
        } finally {
            clients.forEach(LogClient::close);
        }
    }

    private static CompletableFuture<String> ask(LogClient member) {
        return member.ask(ClientQuery.Kind.DIAGNOSIS, new byte[] {ClientQuery.OF_DISK})
                .handle((answer, failure) -> failure == null ? new String(answer.value(), StandardCharsets.UTF_8) : "");
    }
}
