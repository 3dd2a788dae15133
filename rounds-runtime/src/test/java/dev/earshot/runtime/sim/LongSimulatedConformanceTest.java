package dev.earshot.runtime.sim;

import org.junit.jupiter.api.Tag;

/** The tests of {@link SimulatedConformanceTest} with more seeds. */
@Tag("heavy")
class LongSimulatedConformanceTest extends SimulatedConformanceTest {
    @Override
    int seeds() {
        return Math.max(450, super.seeds());
    }
}
