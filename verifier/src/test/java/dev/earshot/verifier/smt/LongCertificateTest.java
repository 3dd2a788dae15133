package dev.earshot.verifier.smt;

import dev.earshot.verifier.smt.toys.OneThirdRule;
import dev.earshot.verifier.smt.toys.Toy;
import org.junit.jupiter.api.Tag;

/** The tests of {@link CertificateTest} on longer proofs. */
@Tag("heavy")
class LongCertificateTest extends CertificateTest {
    @Override
    Toy counting() {
        return new OneThirdRule("OneThirdRule", 2, 3, 2, 3);
    }
}
