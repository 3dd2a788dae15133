package votes;

import dev.earshot.verifier.junit.Algorithms;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

class VoteTest {
    @TestFactory
    Stream<DynamicTest> every_claim_is_proved() {
        return Algorithms.beside(Vote.class).obligations();
    }
}
