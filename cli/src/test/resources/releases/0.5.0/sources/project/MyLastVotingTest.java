package org.example;

import dev.earshot.verifier.junit.Earshot;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

class MyLastVotingTest {
    /** One test for every claim: it passes if the claim is proved for every number of processes. */
    @TestFactory
    Stream<DynamicTest> every_claim_is_proved() {
        return Earshot.obligations(MyLastVoting.class);
    }
}
