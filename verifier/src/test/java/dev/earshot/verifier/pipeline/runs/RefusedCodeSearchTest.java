package dev.earshot.verifier.pipeline.runs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.refute.SampledRuns;
import dev.earshot.verifier.verdict.attempts.AttemptTrace;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("medium")
class RefusedCodeSearchTest {
    private static final String SHUT = "stays shut";

    /** Of three processes, p0 writes down whom it hears in four rounds, one octal digit each. Shifts cannot be read. */
    public static final class CombinationLock extends DecidingProcess<Boolean, Boolean> {
        long dialled;

        public CombinationLock() {}

        @Override
        protected void init(Boolean input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Dial());
        }

        final class Dial extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {
                out.broadcast(true);
            }

            @Override
            public void update(Mailbox<Boolean> in) {
                if (n() == 3 && position() == 0 && round() < 4) {
                    dialled = dialled << 3 | in.senders().bits();
                }
            }
        }
    }

    private static Protocol<CombinationLock> openedBy(long combination) {
        return Protocol.of(CombinationLock::new)
                .withClaims(spec -> spec.property(SHUT, g -> g.none(p -> p.dialled == combination)));
    }

    @Test
    void exploration_refutes_what_sampling_misses() {
        Protocol<CombinationLock> lock = openedBy(06426);

        Report report = new Verifier().verify(lock);

        assertThat(SampledRuns.search(lock, Set.of(SHUT), SampledRuns.Stage.ONLY, () -> false)
                        .runs())
                .isEmpty();
        assertThat(report.refusals()).isNotEmpty();
        assertThat(report.claims())
                .singleElement()
                .satisfies(claim -> assertThat(claim.verdict())
                        .isInstanceOfSatisfying(
                                Verdict.Refuted.class,
                                refuted -> assertThat(refuted.trace().schedule().rounds())
                                        .hasSize(4)));
    }

    @Test
    void the_note_says_nothing_of_claims_that_were_not_selected() {
        Protocol<CombinationLock> lock = Protocol.of(CombinationLock::new).withClaims(spec -> {
            spec.property(SHUT, g -> g.none(p -> p.dialled > 0));
            spec.property("also false", g -> g.none(p -> p.dialled > 1));
        });

        RefusedCodeSearch search =
                RefusedCodeSearch.of(lock, Set.of(SHUT), Options.usual(), () -> false, AttemptTrace.none());

        assertThat(search.runs()).containsOnlyKeys(SHUT);
        assertThat(search.note())
                .contains("only the selected claims were checked")
                .doesNotContain("other claims");
    }

    @Test
    void a_claim_that_holds_gets_only_a_note_on_what_was_searched() {
        RefusedCodeSearch search =
                RefusedCodeSearch.of(openedBy(-1), Set.of(), Options.usual(), () -> false, AttemptTrace.none());

        assertThat(search.runs()).isEmpty();
        assertThat(search.note())
                .startsWith("nothing is proved of code that cannot be read; ")
                .contains("; n=1..3 was explored for up to 4 rounds; ");
    }
}
