package dev.earshot.protocols;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.runtime.akka.Decisions;
import dev.earshot.runtime.akka.Group;
import dev.earshot.runtime.monitor.Conformance;
import dev.earshot.runtime.policy.RoundPolicy;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** No algorithm of the catalogue rests on objects that processes share: all messages can go as bytes. */
@Timeout(600)
class OverBytesTest {
    static List<String> names() {
        return Catalog.names();
    }

    @Tag("slow")
    @ParameterizedTest
    @MethodSource("names")
    void its_runs_conform_where_all_messages_go_as_bytes(String name) {
        conform(Catalog.find(name).orElseThrow().load(3, Map.of()));
    }

    private static <P extends RoundProcess<?, ?>> void conform(Protocol<P> protocol) {
        List<Object> domain = protocol.inputs().domain(2);
        Object last = domain.get(domain.size() - 1);
        List<Object> inputs = Arrays.asList(domain.get(0), last, last);
        try (Group<Object, Object> group = Group.ofAny(3, protocol)
                .policy(RoundPolicy.timeout(Duration.ofMillis(200)).acknowledgingSynchrony())
                .serialised(protocol.inputs().type())
                .recorded()
                .start()) {
            List<CompletionStage<Decisions<Object>>> stages = new ArrayList<>();
            for (int i = 0; i < 20; i++) {
                stages.add(group.propose(inputs));
            }
            for (CompletionStage<Decisions<Object>> stage : stages) {
                Decisions<Object> decisions = stage.toCompletableFuture().join();
                assertThat(decisions.values()).isNotEmpty();
                Conformance.check(protocol, decisions.record().orElseThrow(), decisions.toString());
            }
        }
    }
}
