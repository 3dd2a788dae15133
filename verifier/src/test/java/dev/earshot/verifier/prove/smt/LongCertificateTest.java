package dev.earshot.verifier.prove.smt;

import dev.earshot.verifier.prove.smt.toys.OneThirdRule;
import dev.earshot.verifier.prove.smt.toys.Toy;
import org.junit.jupiter.api.Tag;

/** The tests of {@link CertificateTest} on longer proofs. */
@Tag("heavy")
class LongCertificateTest extends CertificateTest {
    @Override
    Toy counting() {
        return new OneThirdRule("OneThirdRule", 2, 3, 2, 3);
    }
}
