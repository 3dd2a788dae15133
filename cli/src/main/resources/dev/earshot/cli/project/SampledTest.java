package @package@;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.fail;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.sampling.Sample;
import dev.earshot.specs.sampling.Sampler;
import dev.earshot.verifier.junit.Algorithms;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * The claims are sampled, not proved. The original has no proof:
 * @reason@.
 */
class @protocol@Test {
    @Test
    void no_random_run_of_@n@_processes_breaks_a_claim() {
        Protocol<?> protocol = Protocol.of(@protocol@.class, Map.of(@parameters@));

        Sample sample = Sampler.of(protocol, @n@).runs(1_000).sample();

        sample.failure().ifPresent(run -> fail(run.violation().orElseThrow() + "\n" + run.table()));
        assertNotEquals(0, protocol.spec().claims().size() + sample.terminations().size(), "claims");
        sample.held().forEach((claim, states) -> assertNotEquals(0L, states, "states that test " + claim));
        assertEquals(List.of(), sample.unreached(), "reachable claims that no run reached");
    }

    @TestFactory
    Stream<DynamicTest> every_other_algorithm_is_proved() {
        return Algorithms.beside(@protocol@.class)
                .except(@protocol@.class, "it is sampled")
                .obligations();
    }
}
