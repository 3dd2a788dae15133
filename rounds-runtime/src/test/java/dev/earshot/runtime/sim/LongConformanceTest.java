package dev.earshot.runtime.sim;

import org.junit.jupiter.api.Tag;

/** The tests of {@link ConformanceTest} with more seeds. */
@Tag("heavy")
class LongConformanceTest extends ConformanceTest {
    @Override
    int seeds() {
        return Math.max(400, super.seeds());
    }
}
