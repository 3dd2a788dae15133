package blocks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.log.LocalGroup;
import dev.earshot.log.LogClient;
import dev.earshot.log.LogHost;
import dev.earshot.log.ReplicatedLog;
import dev.earshot.log.Result;
import dev.earshot.protocols.consensus.LastVoting;
import dev.earshot.runtime.akka.cluster.GroupConfig;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The blocks of docs/deploy/log.md after the first. */
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class LogManualTest {
    @Test
    void a_member_is_deployed_and_a_client_appends(@TempDir Path folder) throws IOException {
        Path file = GroupFile.ofOneMember(folder);
        // region join
        LogHost host = LogHost.builder().firstStart(true).join(GroupConfig.read(file), "p0");
        ReplicatedLog<Counter> log = host.open("counter", new Counter());
        // endregion
        try (host) {
            // region client
            try (LogClient client = LogClient.connect(GroupConfig.read(file), "counter")) {
                Result<byte[]> added = client.append(new byte[] {5}).join();
                System.out.println("applied at " + added.index());
            }
            // endregion

            assertThat(log.append(new byte[] {2}).join().value()).containsExactly('7');
        }
    }

    @Test
    void a_protocol_of_the_catalogue_decides() {
        // region protocol
        LocalGroup group = LogHost.builder().protocol(LastVoting::new).local(3);
        // endregion
        try (group) {
            ReplicatedLog<Counter> log = group.open("counter", Counter::new).get(1);

            assertThat(log.append(new byte[] {2}).join().value()).containsExactly('2');
        }
    }
}
