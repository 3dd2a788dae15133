package dev.earshot.verifier;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Specification;
import dev.earshot.specs.StateClaim;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.prove.obligation.Obligations;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each claim here asks for the decision of a process that is sure. No invariant says that it has one. */
class ThrowingClaimsTest {
    private static final StateClaim<Sure> ASKS = g -> g.forAll(p -> !p.isSure || p.decision());

    static final class Sure extends DecidingProcess<Boolean, Boolean> {
        boolean isSure;

        @Override
        protected void init(Boolean input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Listen());
        }

        final class Listen extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {
                out.broadcast(true);
            }

            @Override
            public void update(Mailbox<Boolean> in) {
                if (!in.isEmpty() && !decided()) {
                    decide(true);
                    isSure = true;
                }
            }
        }
    }

    private static Verdict definedness(Specification<Sure> claims) {
        return ToyBudget.verifier(50).verify(Protocol.of(Sure::new, claims)).claims().stream()
                .filter(claim -> claim.name().equals(Obligations.DEFINEDNESS))
                .findFirst()
                .orElseThrow()
                .verdict();
    }

    @Tag("medium")
    @Test
    void a_step_claim_that_may_throw_is_not_inductive_and_the_round_is_shown() {
        for (Specification<Sure> claims : List.<Specification<Sure>>of(
                spec -> spec.step("before", (before, after) -> ASKS.holds(before)),
                spec -> spec.step("after", (before, after) -> ASKS.holds(after)))) {
            assertThat(definedness(claims))
                    .isInstanceOfSatisfying(
                            Verdict.NotInductive.class,
                            verdict -> assertThat(verdict.step().schedule().rounds())
                                    .hasSize(1));
        }
    }

    @Tag("medium")
    @Test
    void a_claim_about_a_state_that_may_throw_is_not_inductive() {
        for (Specification<Sure> claims : List.<Specification<Sure>>of(
                spec -> spec.property("property", ASKS),
                spec -> spec.property("since the start", (initial, now) -> ASKS.holds(now)),
                spec -> spec.reachable("reachable", ASKS),
                spec -> spec.termination("termination")
                        .from("start", ASKS)
                        .when(PerRound.complete())
                        .then("decided", g -> g.forAll(Sure::decided)))) {
            assertThat(definedness(claims)).isInstanceOf(Verdict.NotInductive.class);
        }
    }
}
