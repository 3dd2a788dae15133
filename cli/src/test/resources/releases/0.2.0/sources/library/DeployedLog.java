package library;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.earshot.log.LogClient;
import dev.earshot.log.LogHost;
import dev.earshot.log.LogStatus;
import dev.earshot.log.Read;
import dev.earshot.log.ReplicatedLog;
import dev.earshot.runtime.akka.cluster.GroupConfig;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** A program on the member and the clients of the file of a group of one. It returns a line for each result. */
public final class DeployedLog implements Function<Path, List<String>> {
    @Override
    public List<String> apply(Path file) {
        List<String> lines = new ArrayList<>();
        GroupConfig group = GroupConfig.read(file, warning -> lines.add("warning " + warning));
        MeterRegistry meters = new SimpleMeterRegistry();
        LogHost.Builder builder = LogHost.builder().timeout(Duration.ofMinutes(1)).notices(line -> {});
        String address;
        try (LogHost host = builder.meters(meters).join(group, "p0");
                ReplicatedLog<Ledger> log = host.open("ledger", new Ledger());
                LogClient client = LogClient.connect(group, "ledger")) {
            address = host.address();
            lines.add("member " + new String(log.append(new byte[] {'a'}).join().value(), UTF_8));
            lines.add("client " + new String(client.append(new byte[] {'b'}).join().value(), UTF_8));
            LogStatus status = client.status().join();
            lines.add("status " + status.leader() + " " + status.appliedIndex() + " " + status.lag());
            lines.add("meter " + meters.get("earshot.log.applied.index").tag("member", "p0").meter().getId().getTag("log"));
        }

        LogHost.Builder byNames = LogHost.builder().directory(file.resolveSibling("journal/p0-log")).notices(line -> {});
        try (LogHost host = byNames.join(Map.of("p0", address), "p0");
                LogClient client = LogClient.builder().patience(Duration.ofMinutes(2)).connect(List.of(address), "ledger")) {
            host.open("ledger", new Ledger());
            byte[] answer = client.query(Read.LINEARIZABLE, "length ".getBytes(UTF_8)).join().value();
            lines.add("query " + new String(answer, UTF_8));
        }
        return lines;
    }
}
