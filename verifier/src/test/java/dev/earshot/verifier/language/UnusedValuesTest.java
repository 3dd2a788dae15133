package dev.earshot.verifier.language;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.prove.obligation.Obligations;
import dev.earshot.verifier.prove.smt.Outcome;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.prove.smt.Settings;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the code does not compute may be beyond its type, so a proof must not assume that it is within. */
class UnusedValuesTest {
    private static final int BIG = Integer.MAX_VALUE - 200;

    static final class Careful extends DecidingProcess<Boolean, Boolean> {
        Optional<Integer> sum = Optional.empty();

        @Override
        protected void init(Boolean input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Add());
        }

        final class Add extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {}

            @Override
            public void update(Mailbox<Boolean> in) {
                sum = n() <= 200 ? Optional.of(n() + BIG) : Optional.empty();
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"0, true", "2147483647, false"})
    void the_content_of_an_empty_option_does_not_bound_n(int otherwise, boolean isInRange) {
        Protocol<Careful> protocol = Protocol.of(
                Careful::new,
                (Spec<Careful> spec) -> spec.step(
                        "positive",
                        (before, after) ->
                                after.forAll(p -> (p.sum.isPresent() ? p.sum.get() - 1 : otherwise) + 1 > 0)));
        Prover prover = new Prover(Settings.USUAL);

        assertThat(Obligations.of(Reader.create().read(protocol).orElseThrow()).stream()
                        .allMatch(each -> prover.proveForAll(each.alternatives().get(0)) instanceof Outcome.Proved))
                .isEqualTo(isInRange);
    }
}
