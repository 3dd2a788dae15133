package dev.earshot.verifier.prove.obligation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.store.ProofStore;
import dev.earshot.verifier.variation.Reasons;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A verification proves an obligation with the earlier rounds of its phase, and shows counterexamples from its start. */
class ComposedProofsTest {
    /** Hands a number on from round to round: the size of a mailbox, or a base that never changes. */
    static final class Relay extends RoundProcess<Integer, Integer> {
        int base;
        int first;
        int second;
        int third;
        boolean heads;

        @Override
        protected void init(Integer input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new First(), new Second(), new Third());
        }

        @Override
        protected Optional<Integer> output() {
            return Optional.empty();
        }

        abstract static class Greeting extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(0);
            }
        }

        final class First extends Greeting {
            @Override
            public void update(Mailbox<Integer> in) {
                first = Math.max(base, in.size());
                heads = coin();
            }
        }

        final class Second extends Greeting {
            @Override
            public void update(Mailbox<Integer> in) {
                second = heads ? first : in.size();
            }
        }

        final class Third extends Greeting {
            @Override
            public void update(Mailbox<Integer> in) {
                third = second;
            }
        }
    }

    private static final Specification<Relay> FEW = spec -> spec.invariant("few", g -> g.forAll(p -> p.third <= g.n()));

    private static final Specification<Relay> BASE =
            spec -> spec.invariant("no base", g -> g.forAll(p -> p.base == 0)).after(Relay.Third.class);

    private static final Specification<Relay> FULL = spec -> spec.termination("ends")
            .when(PerRound.complete())
            .then()
            .when(PerRound.complete())
            .then()
            .then("full", g -> g.forAll(p -> p.third == g.n()));

    private static Protocol<Relay> relay(List<Specification<Relay>> claims) {
        return Protocol.of(Relay::new, spec -> claims.forEach(each -> each.specify(spec)));
    }

    private static ClaimReport claim(Report report, String name) {
        return report.claims().stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static Report quickly(Protocol<Relay> protocol) {
        return new Verifier(ToyBudget.options().quickly(), Progress.none(), Reader.create()).verify(protocol);
    }

    @Tag("medium")
    @Test
    void an_invariant_of_the_phase_suffices_and_the_proofs_are_stored(@TempDir Path folder) {
        Protocol<Relay> protocol = relay(List.of(FEW, BASE, FULL));
        Verifier verifier = new Verifier(ToyBudget.options(), Progress.none(), Reader.create(), ProofStore.in(folder));

        Report fresh = verifier.verify(protocol);
        Report again = verifier.verify(protocol);

        assertThat(fresh.claims()).allMatch(claim -> claim.verdict() instanceof Verdict.Proved);
        assertThat(claim(fresh, "ends").scope().conditions()).isEqualTo("complete, then complete, then any");
        assertThat(again.claims()).flatMap(ClaimReport::obligations).allMatch(Report.ObligationReport::cached);
        assertThat(again.claims())
                .map(ClaimReport::scope)
                .isEqualTo(fresh.claims().stream().map(ClaimReport::scope).toList());
    }

    @Tag("medium")
    @Test
    void a_counterexample_is_executed_from_the_start_of_the_phase_and_replays() {
        Protocol<Relay> protocol = relay(List.of(FEW, FULL));

        Report report = quickly(protocol);

        for (String name : List.of("few", "ends")) {
            Verdict.NotInductive verdict =
                    (Verdict.NotInductive) claim(report, name).verdict();
            Trace rounds = verdict.step();
            assertThat(rounds.schedule().start().orElseThrow().round() % 3).isZero();
            assertThat(rounds.schedule().rounds()).hasSize(3);
            assertThat(Trace.execute(
                            protocol,
                            rounds.schedule(),
                            rounds.violation().orElseThrow().claim()))
                    .isEqualTo(rounds);
            String ofGoodRounds =
                    "add good rounds in front, whose then(name, claim) excludes the first state; or, if no run reaches it, ";
            assertThat(verdict.hint())
                    .isEqualTo((name.equals("ends") ? ofGoodRounds : "")
                            + "state an invariant .after(Relay.Third.class) that excludes the first state: the"
                            + " violation depends on base, and no premise about that state mentions base");
        }
    }

    @Tag("medium")
    @Test
    void a_false_invariant_between_the_rounds_proves_nothing_and_hides_no_refutation() {
        Specification<Relay> calm = spec -> spec.invariant("calm", g -> g.forAll(p -> p.first == 0 && p.heads))
                .after(Relay.First.class);
        Specification<Relay> zero = spec -> spec.invariant("zero", g -> g.forAll(p -> p.third == 0));

        Report report = ToyBudget.verifier().verify(relay(List.of(calm, zero)));

        assertThat(report.claims()).allMatch(claim -> claim.verdict() instanceof Verdict.Refuted);
    }

    @Tag("medium")
    @Test
    void using_also_leaves_out_the_invariants_at_the_start_of_the_phase() {
        Report report =
                quickly(relay(List.of(FEW, BASE, spec -> spec.proof("few").using())));

        assertThat(claim(report, "few").verdict())
                .isInstanceOfSatisfying(
                        Verdict.Unknown.class,
                        open -> assertThat(open.hint()).startsWith("add \"no base\" to spec.proof(\"few\").using(…)"));
    }

    @Tag("medium")
    @Test
    void explanations_have_the_earlier_rounds() {
        Protocol<Relay> protocol = relay(List.of(FEW, BASE));

        Reasons reasons = Reasons.of(Reader.create(), protocol, ToyBudget.options(), Progress.none());

        assertThat(reasons.claims()).allMatch(reason -> reason.open().isEmpty());
        assertThat(reasons.claims().get(0).invariants()).containsKey("no base");
    }

    @Tag("heavy")
    @Test
    void last_voting_is_proved_from_three_invariants_without_inference() {
        Report report = new Verifier(Options.usual(), Progress.none(), Reader.create())
                .verify(Protocol.of(BriefLastVoting<Integer>::new));

        assertThat(report.exitCode()).isZero();
        assertThat(report.inferred()).isEmpty();
        assertThat(claim(report, "all decide in a good phase").verdict()).isInstanceOf(Verdict.Proved.class);
    }
}
