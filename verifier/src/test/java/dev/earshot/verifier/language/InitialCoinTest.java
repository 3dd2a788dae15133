package dev.earshot.verifier.language;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.ProcessHost;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.lockstep.Protocol;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class InitialCoinTest {
    /** Draws a rank from 0 to 2, by one coin or two, and tosses another coin in each round. */
    static final class Ranks extends DecidingProcess<Boolean, Integer> {
        boolean stands;
        int rank;
        boolean last;

        @Override
        protected void init(Boolean input) {
            stands = input;
            if (input && coin()) {
                rank = coin() ? 2 : 1;
            }
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Toss());
        }

        final class Toss extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(rank);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                last = coin();
            }
        }
    }

    private final Protocol<Ranks> ranks = Protocol.of(Ranks::new, (Spec<Ranks> spec) -> {
        spec.invariant("ranks are small", g -> g.forAll(p -> p.rank == 0 || p.stands && p.rank <= 2));
        spec.property("false: the second coin is the first", g -> g.none(p -> p.rank == 1));
        spec.property("false: the second coin is not the first", g -> g.none(p -> p.rank == 2));
        spec.property(
                "false: all toss alike", g -> g.forAll(p -> g.forAll(q -> p.stands != q.stands || p.rank == q.rank)));
        spec.property(
                "false: a round tosses what init did", g -> g.round() == 0 || g.none(p -> p.rank == 2 && !p.last));
    });

    @Tag("medium")
    @Test
    void every_outcome_of_the_coins_of_init_is_an_initial_state() {
        Verdicts.areAsNamed(ranks, 2);
    }

    @Test
    void a_run_that_only_the_solver_finds_has_the_coins_of_init() {
        Protocol<Ranks> six =
                ranks.withClaims(spec -> spec.invariant("few are second", g -> g.count(p -> p.rank == 1) < 6));

        assertThat(Verdicts.refutation(six, "few are second").trace().schedule().coins())
                .hasSize(12)
                .allMatch(toss -> toss.round() == ProcessHost.Coins.INIT);
    }
}
