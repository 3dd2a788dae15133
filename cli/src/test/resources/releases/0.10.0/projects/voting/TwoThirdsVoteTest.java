package org.example;

import dev.earshot.verifier.junit.Algorithms;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

class TwoThirdsVoteTest {
    /**
     * One test for every claim of every algorithm in src/main: it passes if the claim is proved for every number of
     * processes. Name one that is broken on purpose with {@code .broken(Rash.class, Expectation.refuted("agreement"))}.
     * A public constructor that no proof covers fails too, unless it is marked {@code @UnprovedConstructor}.
     */
    @TestFactory
    Stream<DynamicTest> every_claim_is_proved() {
        return Algorithms.beside(TwoThirdsVote.class).obligations();
    }
}
