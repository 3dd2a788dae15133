package dev.earshot.verifier.prove.reduction.quorums;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.heardof.ValueFaults;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.infer.auxiliary.AuxiliaryInvariants;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.prove.obligation.Obligations;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.prove.reduction.Tier;
import dev.earshot.verifier.prove.smt.Effort;
import dev.earshot.verifier.prove.smt.Outcome;
import dev.earshot.verifier.prove.smt.ProofEvidence;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.prove.smt.SearchResult;
import dev.earshot.verifier.prove.smt.Settings;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each kind of argument is proved by this tier alone, and not where one process fewer makes it false. */
@Tag("slow")
class QuorumProofsTest {
    private final Prover prover = new Prover(new Settings(
            List.of(new Settings.Attempt(Tier.QUORUMS, new Effort(5_000_000, 5_000_000), 0)), Effort.USUAL, 1, 1, 1));

    /** Takes an offer that more than f repeat, and makes it its own if it has none. */
    static final class Relay extends RoundProcess<Optional<Integer>, Integer> {
        @Parameter("how many may lie")
        final int f;

        Optional<Integer> offer = Optional.empty();
        Optional<Integer> taken = Optional.empty();
        int copies;
        int level;
        int silent;
        int heard;

        Relay(int f) {
            this.f = f;
        }

        @Override
        protected void init(Optional<Integer> input) {
            offer = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Repeat());
        }

        @Override
        protected Optional<Integer> output() {
            return taken;
        }

        final class Repeat extends Round<Optional<Integer>> {
            @Override
            public void send(Outbox<Optional<Integer>> out) {
                out.broadcast(offer);
            }

            @Override
            public void update(Mailbox<Optional<Integer>> in) {
                Mailbox<Optional<Integer>> repeated = in.where(m -> m.isPresent() && in.countOf(m) > f);
                taken = repeated.isEmpty() ? Optional.empty() : repeated.any();
                copies = taken.isEmpty() ? 0 : in.countOf(taken);
                level = taken.isEmpty() ? 0 : copies > 2 * f ? 2 : 1;
                silent = in.count(m -> m.isEmpty());
                heard = in.size();
                if (offer.isEmpty()) {
                    offer = taken;
                }
            }
        }
    }

    private static Protocol<Relay> relay(Specification<Relay> claims) {
        return Protocol.of(() -> new Relay(0), spec -> {
            spec.constrain("n > 3f", p -> 0 <= p.f && 3 * p.f < p.n());
            claims.specify(spec);
        });
    }

    private static Sequent step(Specification<Relay> claims) {
        return Obligations.of(Reader.create().read(relay(claims)).orElseThrow()).stream()
                .filter(each -> each.kind() == ProofObligation.Kind.STEP)
                .findFirst()
                .orElseThrow()
                .alternatives()
                .get(0);
    }

    private void assertSharp(Specification<Relay> right, Specification<Relay> wrong) {
        assertThat(prover.glance(step(right))).isInstanceOf(Outcome.Proved.class);
        assertThat(prover.refute(step(wrong), 4)).isInstanceOf(SearchResult.Found.class);
        assertThat(prover.glance(step(wrong))).isInstanceOf(Outcome.Unknown.class);
    }

    private static void backed(Spec<Relay> spec, int more) {
        spec.assume(ValueFaults.onlyFirstLie(p -> p.f));
        spec.step(
                "backed",
                (g, after) -> after.forAll(p -> p.taken.isEmpty()
                        || after.count(q -> q.position() >= p.f && q.offer.equals(p.taken)) + p.f >= p.copies + more));
    }

    @Test
    void all_but_f_copies_are_from_honest_senders_whose_number_only_grows() {
        assertSharp(spec -> backed(spec, 0), spec -> backed(spec, 1));
    }

    @Test
    void a_second_solver_gets_the_instances_of_such_a_proof() {
        Outcome.Proved proof = (Outcome.Proved) prover.glance(step(spec -> backed(spec, 0)));

        assertThat(ProofEvidence.of(prover, proof.certificate()).parts())
                .isNotEmpty()
                .noneMatch(script -> script.text().contains("(forall"));
    }

    private static void agree(Spec<Relay> spec, int fewer) {
        spec.assume(ValueFaults.atMostLiars(p -> p.f));
        spec.step(
                "agree",
                (g, after) -> after.forAll(p -> after.forAll(q -> p.taken.isEmpty()
                        || q.taken.isEmpty()
                        || p.copies + q.copies + fewer <= g.n() + p.f
                        || p.taken.equals(q.taken))));
    }

    @Test
    void two_quorums_have_an_honest_sender_in_common() {
        assertSharp(spec -> agree(spec, 0), spec -> agree(spec, 1));
    }

    private static void spreads(Spec<Relay> spec, int fewer) {
        spec.assume(ValueFaults.synchronousByzantine(p -> p.f));
        spec.step(
                "spreads",
                (g, after) -> after.forAll(p -> p.copies + fewer <= 2 * p.f || after.forAll(q -> q.taken.isPresent())));
    }

    @Test
    void what_one_receiver_counts_of_the_honest_another_counts_too() {
        assertSharp(spec -> spreads(spec, 0), spec -> spreads(spec, 1));
    }

    private static void arrives(Spec<Relay> spec, int fewer) {
        spec.assume(ValueFaults.atMostLiars(p -> p.f));
        spec.assume(PerRound.allButAtMost(p -> p.f));
        spec.step(
                "arrives",
                (g, after) -> after.forAll(p -> p.copies + fewer <= 3 * p.f || after.forAll(q -> q.taken.isPresent())));
    }

    @Test
    void a_receiver_that_misses_few_counts_the_rest() {
        assertSharp(spec -> arrives(spec, 0), spec -> arrives(spec, 1));
    }

    private static void apart(Spec<Relay> spec, int more) {
        spec.assume(ValueFaults.atMostLiars(p -> p.f));
        spec.step("apart", (g, after) -> after.forAll(p -> p.copies + p.silent + more <= p.heard));
    }

    @Test
    void no_message_is_of_two_kinds() {
        assertSharp(spec -> apart(spec, 0), spec -> apart(spec, 1));
    }

    private void assertSharpBySides(Specification<Relay> right, Specification<Relay> wrong) {
        Prover sides = new Prover(new Settings(
                List.of(new Settings.Attempt(Tier.QUORUMS, new Effort(5_000_000, 5_000_000), 0)),
                Effort.USUAL,
                1,
                1,
                1));

        assertThat(sides.glance(step(right))).isInstanceOf(Outcome.Proved.class);
        assertThat(sides.refute(step(wrong), 5)).isInstanceOf(SearchResult.Found.class);
        assertThat(sides.glance(step(wrong))).isInstanceOf(Outcome.Unknown.class);
    }

    private static void honest(Spec<Relay> spec, int fewer) {
        spec.step(
                "honest",
                (g, after) -> g.forAll(p -> g.count(q -> q.position() >= p.f && q.level == 1)
                                + g.count(q -> q.position() >= p.f && q.level == 2)
                                + fewer
                        <= g.n() - p.f));
    }

    @Test
    void the_first_f_are_no_fewer_than_f() {
        assertSharpBySides(spec -> honest(spec, 0), spec -> honest(spec, 1));
    }

    private static void weighted(Spec<Relay> spec, int fewer) {
        spec.step(
                "weighted",
                (g, after) -> g.forAll(p -> g.count(q -> q.level == 1)
                                        + g.count(q -> q.position() < p.f && q.level == 1)
                                        + g.count(q -> q.copies == 1)
                                        + g.count(q -> q.position() < p.f && q.copies == 1)
                                        + fewer
                                <= g.n() + p.f
                        || g.exists(q -> q.level == 1 && q.copies == 1)));
    }

    @Test
    void weighted_quorums_meet() {
        assertSharpBySides(spec -> weighted(spec, 0), spec -> weighted(spec, 1));
    }

    private static void somebody(Spec<Relay> spec, int more) {
        spec.step(
                "somebody",
                (g, after) -> g.forAll(p ->
                        g.exists(q -> q.position() >= p.f) && g.count(q -> q.position() >= p.f) + p.f >= g.n() + more));
    }

    @Test
    void somebody_is_honest() {
        assertSharpBySides(spec -> somebody(spec, 0), spec -> somebody(spec, 1));
    }

    @Test
    void that_is_known_to_the_usual_strategies_where_nothing_is_counted() {
        Sequent sequent = step(spec -> spec.step(
                "by the honest",
                (g, after) -> g.forAll(p -> g.exists(q -> q.position() >= p.f && q.level != p.copies)
                        || g.exists(q -> q.level == p.copies))));
        Sequent uncounted = new Sequent(
                sequent.name(),
                sequent.hypotheses().stream()
                        .filter(it -> !it.formula().toString().contains("|{"))
                        .toList(),
                sequent.goal());

        assertThat(new Prover(Settings.USUAL).proveForAll(uncounted)).isInstanceOf(Outcome.Proved.class);
    }

    @Test
    void a_bound_is_found_on_what_such_a_round_computes() {
        Protocol<Relay> protocol = relay(spec -> {
            spec.assume(ValueFaults.synchronousByzantine(p -> p.f));
            spec.property("next", g -> g.forAll(p -> g.forAll(q -> p.level <= q.level + 1)));
        });
        Reader reader = Reader.create();

        assertThat(AuxiliaryInvariants.added(
                                reader, protocol, reader.read(protocol).orElseThrow(), new Prover(Settings.USUAL))
                        .presence())
                .extracting(GuidedClaim::name)
                .contains("level <= 2");
    }
}
