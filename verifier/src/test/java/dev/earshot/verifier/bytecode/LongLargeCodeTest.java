package dev.earshot.verifier.bytecode;

import org.junit.jupiter.api.Tag;

/** The tests of {@link LargeCodeTest} with hundreds of branches. */
@Tag("heavy")
class LongLargeCodeTest extends LargeCodeTest {
    @Override
    int branches() {
        return 300;
    }
}
