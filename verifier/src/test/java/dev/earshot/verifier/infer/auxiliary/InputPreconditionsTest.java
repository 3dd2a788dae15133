package dev.earshot.verifier.infer.auxiliary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.StateClaim;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.prove.obligation.Obligations;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.prove.smt.Outcome;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.prove.smt.Settings;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class InputPreconditionsTest {
    static class Successor extends Counters.OneRound {
        int x;
        int y;

        @Override
        protected void init(Integer input) {
            x = input;
            y = input + 1;
        }

        @Override
        void receive(Mailbox<Integer> in) {}
    }

    /** As logic x is the input. In Java it is 0 for the largest one. */
    static final class Disguised extends Successor {
        @Override
        protected void init(Integer input) {
            y = input + 1;
            x = y > input ? input : 0;
        }
    }

    /** As logic it never throws. In Java it does for the largest input, before any condition can exclude that. */
    static final class Checked extends Successor {
        @Override
        protected void init(Integer input) {
            super.init(input);
            if (y < input) {
                throw new IllegalStateException("wrapped");
            }
        }
    }

    private static <P extends RoundProcess<?, ?>> boolean isInitProved(Supplier<P> process, StateClaim<P> given) {
        Protocol<P> protocol = Protocol.of(process, spec -> spec.given("small", given));
        List<ProofObligation> obligations = Obligations.ofOperations(InputPreconditions.assumed(
                        protocol, Reader.create().read(protocol).orElseThrow()))
                .stream()
                .filter(each -> each.kind() == ProofObligation.Kind.IN_RANGE)
                .toList();
        assertThat(obligations).hasSize(1);
        return new Prover(Settings.USUAL)
                        .glance(obligations.get(0).alternatives().get(0))
                instanceof Outcome.Proved;
    }

    @Test
    void init_need_not_stay_in_range_for_inputs_that_are_excluded() {
        assertThat(isInitProved(Successor::new, g -> g.forAll(p -> p.x <= 100 && p.y != 7)))
                .isTrue();
        assertThat(isInitProved(Successor::new, g -> g.forAll(p -> p.x >= 0))).isFalse();
    }

    @Test
    void a_condition_that_a_wrapped_sum_satisfies_excludes_nothing() {
        assertThat(isInitProved(Successor::new, g -> g.forAll(p -> p.y <= 100))).isFalse();
        assertThat(isInitProved(Disguised::new, g -> g.forAll(p -> p.x <= 100))).isFalse();
    }

    @Test
    void no_input_is_excluded_where_a_wrapped_sum_may_throw() {
        assertThat(isInitProved(Checked::new, g -> g.forAll(p -> p.x <= 100))).isFalse();
        assertThat(isInitProved(Successor::new, g -> g.forAll(p -> isOrdered(p) && p.x <= 100)))
                .isFalse();
    }

    private static boolean isOrdered(Successor p) {
        if (p.y < p.x) {
            throw new IllegalStateException("wrapped");
        }
        return true;
    }

    @Test
    void nor_does_one_that_may_overflow_itself() {
        assertThat(isInitProved(Successor::new, g -> g.forAll(p -> p.x + 1 <= 100)))
                .isFalse();
    }
}
