package dev.earshot.protocols.identity;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.protocols.Catalog;
import dev.earshot.runtime.identity.Identity;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class InitialiserIdentitiesTest {
    /** A sequence calls its supplier again at a handover. */
    private static final List<String> NAMES = List.of("ConsensusCommit", "OneStepPaxos", "Ate", "BenOr", "EIGByz");

    static final class Application {
        static final List<Identity> IDENTITIES =
                NAMES.stream().map(name -> identity(byLambda(load(name)))).toList();

        private static <P extends RoundProcess<?, ?>> Protocol<P> byLambda(Protocol<P> protocol) {
            return Protocol.of(() -> protocol.make());
        }
    }

    private static Protocol<?> load(String name) {
        return Catalog.find(name).orElseThrow().load(4, Map.of());
    }

    private static Identity identity(Protocol<?> protocol) {
        return Identity.of("g", 4, 1, protocol, Integer.class);
    }

    @Tag("medium")
    @Test
    void a_static_initialiser_gets_the_identities_that_other_code_gets() {
        assertThat(Application.IDENTITIES)
                .allMatch(identity -> identity.entries().containsKey("behaviour-1"))
                .isEqualTo(NAMES.stream().map(name -> identity(load(name))).toList());
    }
}
