package dev.earshot.verifier;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Pid;
import dev.earshot.specs.Round;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.Reader;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Protocols at the limits of what can be executed get a verdict that names the limit. */
class BeyondSearchesTest {
    static class Plain extends DecidingProcess<Integer, Integer> {
        @Override
        protected void init(Integer input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Decide());
        }

        final class Decide extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {}

            @Override
            public void update(Mailbox<Integer> in) {
                decide(0);
            }
        }
    }

    static final class Terms extends Plain {
        Pid early;
        Pid late;

        @Override
        protected void init(Integer input) {
            early = rotating(100_000);
            late = rotating(100_001);
        }
    }

    static final class Hasty extends Plain {
        @Parameter("seats")
        final int seats;

        int place;

        Hasty(int seats) {
            this.seats = seats;
            if (seats > 99) {
                place = position();
            }
        }
    }

    private static Verdict verdict(Verifier verifier, Protocol<?> protocol) {
        return verifier.verify(protocol).claims().stream()
                .filter(claim -> claim.name().equals("claimed"))
                .findFirst()
                .orElseThrow()
                .verdict();
    }

    @Tag("slow")
    @Test
    void a_run_with_coordinators_that_no_schedule_holds_names_the_limit() {
        List<Protocol<Terms>> protocols = List.of(
                Protocol.of(
                        Terms::new,
                        spec -> spec.invariant("claimed", g -> g.n() == 1 || g.none(p -> p.early.equals(p.late)))),
                Protocol.of(
                        Terms::new,
                        spec -> spec.property("claimed", g -> g.n() == 1 || g.none(p -> p.early.equals(p.late)))));

        assertThat(protocols)
                .allSatisfy(protocol -> assertThat(verdict(ToyBudget.verifier(), protocol))
                        .isInstanceOfSatisfying(
                                Verdict.Unknown.class,
                                it -> assertThat(it.why()).endsWith("only those numbered 0 to 65536")));
    }

    @Test
    void a_constructor_that_may_ask_for_the_group_is_refused_at_that_line() {
        assertThat(Reader.create()
                        .read(Protocol.of(Hasty.class, Map.of("seats", 1)))
                        .refusals())
                .singleElement()
                .asString()
                .containsPattern(
                        "BeyondSearchesTest.java:\\d+: error: position\\(\\) in a constructor or a field initialiser");
    }

    private static Verdict amongAtLeast(int least) {
        return verdict(new Verifier(), Protocol.of(Plain::new, spec -> {
            spec.constrain("many", p -> p.n() >= least);
            spec.invariant("claimed", g -> g.none(p -> p.decided()));
        }));
    }

    @Tag("slow")
    @Test
    void a_claim_about_large_groups_is_refuted_or_gets_the_reason_of_what_has_no_proof() {
        assertThat(amongAtLeast(40)).isInstanceOf(Verdict.Refuted.class);
        assertThat(amongAtLeast(1000)).isInstanceOfSatisfying(Verdict.Unknown.class, it -> {
            assertThat(it.why()).doesNotContain("there is a proof");
            assertThat(it.leaf()).isNotEmpty();
        });
    }
}
