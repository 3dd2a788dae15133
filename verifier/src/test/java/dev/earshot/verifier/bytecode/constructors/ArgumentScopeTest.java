package dev.earshot.verifier.bytecode.constructors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.earshot.specs.Parameter;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.sequence.Sequence;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.store.ProofStore;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Each algorithm here is right only with the argument 0, which it gets. However it is made, a verdict is either about all values
 * of the argument, or names what is fixed.
 */
@Tag("medium")
class ArgumentScopeTest {
    static final class Stored extends Variants.Base {
        final int haste;

        Stored(int haste) {
            this.haste = haste;
        }

        @Override
        boolean isEager() {
            return haste != 0;
        }
    }

    static final class NotFinal extends Variants.Base {
        int haste;

        NotFinal(int haste) {
            this.haste = haste;
        }

        @Override
        boolean isEager() {
            return haste != 0;
        }
    }

    static final class Computed extends Variants.Base {
        final boolean eager;

        Computed(int haste) {
            this.eager = haste != 0;
        }

        @Override
        boolean isEager() {
            return eager;
        }
    }

    static final class HalfDescribed extends Variants.Base {
        @Parameter("faults")
        final int f;

        final int haste;

        HalfDescribed(int f, int haste) {
            this.f = f;
            this.haste = haste;
        }

        @Override
        boolean isEager() {
            return haste != 0;
        }
    }

    static final class FixedPart extends Sequence<Integer, Integer, Variants.Assigned, Stored> {
        FixedPart() {
            super(new Variants.Assigned(), 1, new Stored(0));
        }
    }

    static final class PassedOn extends Sequence<Integer, Integer, Variants.Assigned, Stored> {
        PassedOn(int haste) {
            super(new Variants.Assigned(), 1, new Stored(haste));
        }
    }

    static Stream<Arguments> ways() {
        Map<String, Integer> calm = Map.of("haste", 0);
        return Stream.of(
                arguments(Protocol.of(Stored.class, calm), "REFUTED"),
                arguments(Protocol.of(NotFinal.class, calm), "REFUTED"),
                arguments(Protocol.of(Computed.class, calm), "REFUTED"),
                arguments(Protocol.of(HalfDescribed.class, Map.of("f", 1, "haste", 0)), "REFUTED"),
                arguments(Protocol.of(Stored.class, calm).fixed(), "PROVED for all n; haste = 0"),
                arguments(Protocol.of(() -> new Stored(0)), "PROVED for all n with: haste = 0"),
                arguments(Protocol.of(() -> new NotFinal(0)), "NOT INDUCTIVE"),
                arguments(Protocol.of(() -> new Computed(0)), "PROVED for all n with: eager = false"),
                arguments(Protocol.of(() -> new HalfDescribed(1, 0)), "refused"),
                arguments(Protocol.of(FixedPart.class, Map.of()), "PROVED for all n with: second.haste = 0"),
                arguments(Protocol.of(() -> new PassedOn(0)), "PROVED for all n with: second.haste = 0"),
                arguments(Protocol.of(PassedOn.class, calm), "refused"));
    }

    @ParameterizedTest
    @MethodSource("ways")
    void no_verdict_covers_a_value_that_was_not_verified(Protocol<?> protocol, String expected) {
        Report report = new Verifier(ToyBudget.options(), Progress.none(), Reader.create(), ProofStore.inMemory())
                .verify(protocol);
        String answer = report.claims().stream()
                .filter(it -> it.name().endsWith("only 0"))
                .reduce((first, second) -> second)
                .map(it -> it.verdict().strength() + "; " + it.scope().conditions())
                .orElse("no verdict");

        assertThat(report.refusals().isEmpty() ? answer : "refused").startsWith(expected);
    }
}
