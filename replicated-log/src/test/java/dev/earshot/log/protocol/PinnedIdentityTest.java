package dev.earshot.log.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.log.slot.SlotProtocol;
import dev.earshot.runtime.identity.Identity;
import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Stores and members refuse a protocol with another identity. If this fails, the folders of users would not open. */
class PinnedIdentityTest {
    @Test
    void the_default_protocol_has_the_identity_that_stores_hold() {
        Map<String, String> entries = new LinkedHashMap<>(
                Identity.of("log", 3, 1, SlotProtocol.standard().protocol(), String.class)
                        .entries());
        // these depend on the compiler, and are only noted
        entries.remove("classes");
        entries.remove("text");

        assertThat(entries.entrySet())
                .map(Object::toString)
                .containsExactly(
                        "group=log",
                        "n=3",
                        "groups=1",
                        "algorithm=SlotPaxos",
                        "values=String",
                        "parameters=",
                        "revision=0",
                        "compatible-from=0",
                        "state=first: Optional<String>; later: Optional<String>; proposal: Optional<String>;"
                                + " accepted: Optional<String>; ts: int; sure: boolean; decision: Optional<String>",
                        "messages=(value: Optional<String>, ts: Integer); String; Boolean; Boolean",
                        "input=(first: String, later: String)",
                        "result=String",
                        "rounds=Collect; Propose; Accept; Commit",
                        "behaviour-1=fde1c28a 31cb7cfe 7f2f7c59 bd883f49 bdb5eae9 60414220 e89cf714 2a87d457 96e7bea1"
                                + " fb173358 b14d0161 a775ad70 9552cde2 76d72157 527575fd ba4feae6 ceb44b3a 47d32cb4"
                                + " 0e0cf78c 8f6f30d6 0ddb270a aad43421 453cb38a 67eb2306");
    }
}
