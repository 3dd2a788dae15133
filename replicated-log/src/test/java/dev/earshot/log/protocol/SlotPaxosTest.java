package dev.earshot.log.protocol;

import dev.earshot.verifier.junit.Earshot;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

class SlotPaxosTest {
    @TestFactory
    @Tag("catalogue")
    Stream<DynamicTest> every_claim_is_proved_for_all_n() {
        return Earshot.obligations(SlotPaxos.class);
    }
}
