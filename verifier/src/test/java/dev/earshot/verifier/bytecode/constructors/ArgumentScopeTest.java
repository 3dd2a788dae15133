package dev.earshot.verifier.bytecode.constructors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.earshot.specs.Parameter;
import dev.earshot.specs.Round;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.sequence.Sequence;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.store.ProofStore;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Each algorithm here gets the argument 0, and only {@link Indifferent} is right with any other. However it is made, a verdict is either about all values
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

    static final class Described extends Variants.Base {
        @Parameter("how hasty it is")
        final int haste;

        Described(int haste) {
            this.haste = haste;
        }

        @Override
        boolean isEager() {
            return haste != 0;
        }
    }

    static final class Branching extends Variants.Base {
        final int haste;

        Branching(int haste) {
            this.haste = haste;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(haste == 0 ? new Vote(false) : new Vote(true));
        }
    }

    static final class HeldRounds extends Variants.Base {
        final List<Round<?>> held;

        HeldRounds(int haste) {
            held = List.of(new Vote(haste != 0));
        }

        @Override
        protected List<Round<?>> rounds() {
            return held;
        }
    }

    /** A sequence whose second part is the one in question. */
    abstract static class Then<P extends Variants.Base> extends Sequence<Integer, Integer, Variants.Assigned, P> {
        Then(P second) {
            super(new Variants.Assigned(), 1, second);
        }
    }

    static final class ToDescribed extends Then<Described> {
        ToDescribed(int haste) {
            super(new Described(haste));
        }
    }

    static final class ToNotFinal extends Then<NotFinal> {
        ToNotFinal(int haste) {
            super(new NotFinal(haste));
        }
    }

    static final class ToComputed extends Then<Computed> {
        ToComputed(int haste) {
            super(new Computed(haste));
        }
    }

    static final class ToHalfDescribed extends Then<HalfDescribed> {
        ToHalfDescribed(int haste) {
            super(new HalfDescribed(1, haste));
        }
    }

    static final class ToBranching extends Then<Branching> {
        ToBranching(int haste) {
            super(new Branching(haste));
        }
    }

    static final class ToHeldRounds extends Then<HeldRounds> {
        ToHeldRounds(int haste) {
            super(new HeldRounds(haste));
        }
    }

    static final class ToNobody extends Then<Stored> {
        ToNobody(int haste) {
            super(new Stored(0));
        }
    }

    static final class ToOtherArgument extends Then<HalfDescribed> {
        ToOtherArgument(int haste) {
            super(new HalfDescribed(haste, 0));
        }
    }

    static final class Indifferent extends Variants.Base {
        final int patience;

        Indifferent(int patience) {
            this.patience = patience;
        }

        @Override
        boolean isEager() {
            return patience < 0 && patience > 0;
        }
    }

    static final class ToIndifferent extends Then<Indifferent> {
        ToIndifferent(int haste) {
            super(new Indifferent(haste));
        }
    }

    static final class Nested extends Sequence<Integer, Integer, Variants.Assigned, PassedOn> {
        Nested(int haste) {
            super(new Variants.Assigned(), 1, new PassedOn(haste));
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
                arguments(
                        Protocol.of(() -> new HalfDescribed(1, 0)),
                        "refused: a proof for all values of f needs a constructor"),
                arguments(Protocol.of(FixedPart.class, Map.of()), "PROVED for all n with: second.haste = 0"),
                arguments(Protocol.of(() -> new PassedOn(0)), "PROVED for all n with: second.haste = 0"),
                arguments(Protocol.of(PassedOn.class, calm), "REFUTED"),
                arguments(Protocol.of(ToDescribed.class, calm), "REFUTED"),
                arguments(Protocol.of(ToNotFinal.class, calm), "REFUTED"),
                arguments(Protocol.of(ToComputed.class, calm), "REFUTED"),
                arguments(Protocol.of(ToHalfDescribed.class, calm), "REFUTED"),
                arguments(Protocol.of(ToBranching.class, calm), "refused: a choice is not supported in rounds()"),
                arguments(Protocol.of(ToHeldRounds.class, calm), "refused: a choice is not supported in rounds()"),
                arguments(Protocol.of(ToNobody.class, calm), "PROVED for all n with: second.haste = 0"),
                arguments(Protocol.of(ToOtherArgument.class, calm), "PROVED for all n with: second.haste = 0"),
                arguments(Protocol.of(ToIndifferent.class, calm), "PROVED for all n;"),
                arguments(Protocol.of(Nested.class, calm), "REFUTED"),
                arguments(Protocol.of(() -> new Described(0)), "REFUTED"),
                arguments(
                        Protocol.of(() -> new HalfDescribed(1, 0)).fixed(), "PROVED for all n with: haste = 0; f = 1"));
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

        assertThat(
                        report.refusals().isEmpty()
                                ? answer
                                : "refused: " + report.refusals().get(0).text().split("error: ", 2)[1])
                .startsWith(expected);
    }
}
