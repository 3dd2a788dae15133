package blocks;

import dev.earshot.verifier.junit.Earshot;
import dev.earshot.verifier.junit.Expectation;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** The blocks of docs/reference/builds.md. */
class ProofsTest {
    // region factory
    @TestFactory
    Stream<DynamicTest> a_protocol_that_holds_gives_tests_that_pass() {
        return Earshot.obligations(Decree.class);
    }

    @TestFactory
    Stream<DynamicTest> a_negative_test_names_what_must_fail() {
        return Earshot.obligations(
                () -> new Decree(true),
                Expectation.refuted("decisions are as decreed"),
                Expectation.refuted("agreement"));
    }
    // endregion

    @Test
    void a_protocol_is_proved_and_a_broken_copy_refuted_without_more_words() {
        // region assertion
        Earshot.verify(Decree.class).assertProved();
        // endregion
        Earshot.verify(() -> new Decree(true)).assertRefuted("agreement");
    }
}
