package dev.earshot.verifier.guidance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Specification;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.bytecode.Reader;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class BehindInvariantsTest {
    static final class Census extends RoundProcess<Boolean, Integer> {
        int counted;

        @Override
        protected void init(Boolean input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Count());
        }

        @Override
        protected Optional<Integer> output() {
            return Optional.empty();
        }

        final class Count extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {
                out.broadcast(true);
            }

            @Override
            public void update(Mailbox<Boolean> in) {
                counted = in.size();
            }
        }
    }

    private static Report verified(Specification<Census> goal) {
        return new Verifier(Options.usual().validating(10), Progress.none(), Reader.create())
                .verify(Protocol.of(Census::new, spec -> {
                    spec.invariant("none counted", g -> g.forAll(p -> p.counted == 0));
                    goal.specify(spec);
                }));
    }

    private static void assertBothAreRefuted(Report report) {
        assertThat(report.claims())
                .filteredOn(claim -> claim.verdict() instanceof Verdict.Refuted)
                .extracting(Report.ClaimReport::name)
                .containsExactlyInAnyOrder("none counted", "few counted");
        assertThat(report.notes()).noneMatch(note -> note.contains("weaken the claim that it breaks"));
    }

    @Test
    void a_property_is_refuted_in_a_larger_group_than_its_invariant() {
        assertBothAreRefuted(verified(spec -> spec.property("few counted", g -> g.forAll(p -> p.counted < 15))));
    }

    @Test
    void so_is_one_that_is_stated_as_an_invariant() {
        assertBothAreRefuted(verified(spec -> spec.invariant("few counted", g -> g.forAll(p -> p.counted < 15))));
    }

    @Test
    @Tag("heavy")
    void a_property_is_refuted_where_the_parameter_is_at_neither_end_of_its_range() {
        Report report = new Verifier(Options.usual().validating(10), Progress.none(), Reader.create())
                .verify(Protocol.of(() -> new MisweighedPaxos<Integer>(0)));

        assertThat(report.claims())
                .filteredOn(claim -> claim.verdict() instanceof Verdict.Refuted)
                .extracting(Report.ClaimReport::name)
                .contains("agreement");
    }

    @Test
    void a_property_that_no_run_breaks_is_named_with_the_search() {
        Report report = verified(spec -> spec.property("few counted", g -> g.forAll(p -> p.counted <= g.n())));

        assertThat(report.notes())
                .anyMatch(note -> note.matches(
                        "for \"few counted\", no violation was found in .* weaken the claim that it breaks; .*"));
    }
}
