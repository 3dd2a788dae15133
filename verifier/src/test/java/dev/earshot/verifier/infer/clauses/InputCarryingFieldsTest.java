package dev.earshot.verifier.infer.clauses;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.transition.RoundSystem;
import java.util.List;
import org.junit.jupiter.api.Test;

class InputCarryingFieldsTest {
    /** Keeps the least input, or from some version on computes with it. */
    static final class Least extends DecidingProcess<Integer, Integer> {
        private final int version;
        int x;
        int ts;

        Least(int version) {
            this.version = version;
        }

        @Override
        protected void init(Integer input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Take());
        }

        final class Take extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(x);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                if (in.isMajority() && in.min() < (version == 1 ? ts : x)) {
                    x = version == 2 ? in.min() + 1 : in.min();
                    ts = phase();
                    decide(x);
                }
            }
        }
    }

    private static Protocol<Least> protocol(int version) {
        return Protocol.of(() -> new Least(version), spec -> {});
    }

    private static RoundSystem read(int version) {
        return Reader.create().read(protocol(version)).orElseThrow();
    }

    private static List<String> carried(int version) {
        RoundSystem system = read(version);
        InputCarryingFields carried =
                new PredicateMiner(system, new StateAccessPaths(protocol(version), system)).carried;
        return system.functions().stream()
                .filter(carried::contains)
                .map(Function::name)
                .toList();
    }

    @Test
    void fields_that_hold_inputs_are_never_compared_with_phases() {
        RoundSystem system = read(0);
        StateAccessPaths parts = new StateAccessPaths(protocol(0), system);

        assertThat(carried(0)).containsExactlyInAnyOrder("x", "decision.value");
        assertThat(new ClauseGrammar(system, parts).literals)
                .extracting(
                        literal -> JavaClaimPrinter.of(literal.term(), parts, List.of(ClauseGrammar.P, ClauseGrammar.Q))
                                .orElseThrow())
                .anyMatch(java -> java.contains("p.ts <= g.phase()"))
                .noneMatch(java -> java.contains("p.x <= g.phase()"));
    }

    @Test
    void inputs_are_numbers_where_the_code_compares_them_with_others_or_computes() {
        assertThat(carried(1)).isEmpty();
        assertThat(carried(2)).isEmpty();
    }
}
