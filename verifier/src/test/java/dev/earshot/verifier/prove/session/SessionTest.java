package dev.earshot.verifier.prove.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.prove.obligation.Obligations;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.prove.smt.ModelQuery;
import dev.earshot.verifier.prove.smt.Outcome;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.prove.smt.SearchResult;
import dev.earshot.verifier.prove.smt.Settings;
import dev.earshot.verifier.prove.smt.SmallGroups;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class SessionTest {
    private static final int LARGEST = Settings.USUAL.nCheck();

    /** Counts to three, and remembers how far it was when it last heard of somebody. */
    static final class Counting extends RoundProcess<Integer, Integer> {
        int steps;
        int busy;

        @Override
        protected void init(Integer input) {
            steps = 0;
            busy = 0;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Count());
        }

        @Override
        protected Optional<Integer> output() {
            return Optional.empty();
        }

        final class Count extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(steps);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                steps = steps < 3 ? steps + 1 : steps;
                if (!in.isEmpty()) {
                    busy = steps;
                }
            }
        }
    }

    private final RoundSystem system = Reader.create()
            .read(Protocol.of(Counting::new, spec -> {
                spec.invariant("busy is no more than steps", g -> g.forAll(p -> p.busy <= p.steps));
                spec.invariant("steps are few", g -> g.forAll(p -> p.steps <= 3));
                spec.invariant("nobody gets to two", g -> g.forAll(p -> p.steps < 2));
                spec.invariant("not three alike", g -> g.n() < 3 || g.exists(p -> p.busy < 3));
                spec.property("busy is small", g -> g.forAll(p -> p.busy <= 3));
                spec.property("busy is tiny", g -> g.forAll(p -> p.busy < 3));
            }))
            .system()
            .orElseThrow();
    private final Prover prover = new Prover(Settings.USUAL);
    private final Session session = new Session(system, prover);

    private static ProofObligation of(List<ProofObligation> obligations, String claim) {
        return obligations.stream()
                .filter(each -> each.claim().equals(claim))
                .findFirst()
                .orElseThrow();
    }

    private Outcome outcome(String claim, String... invariants) {
        ProofObligation obligation = of(Obligations.of(session.model().withInvariants(Set.of(invariants))), claim);
        return session.prove(obligation.alternatives().get(0));
    }

    @Test
    void one_session_says_what_follows_from_which_invariants() {
        assertThat(outcome("busy is small", "busy is no more than steps", "steps are few"))
                .isInstanceOf(Outcome.Proved.class);
        assertThat(outcome("busy is small", "busy is no more than steps")).isInstanceOf(Outcome.Refuted.class);
        assertThat(outcome("busy is small", "steps are few")).isInstanceOf(Outcome.Refuted.class);
        assertThat(Obligations.of(session.model().withInvariants(Set.of("steps are few"))))
                .extracting(ProofObligation::claim)
                .doesNotContain("busy is no more than steps", "nobody gets to two");
    }

    @Test
    void a_proof_tells_which_of_its_hypotheses_are_enough() {
        ProofObligation obligation = of(session.proofObligations(), "busy is small");
        Sequent sequent = obligation.alternatives().get(0);

        List<Labelled> needed = session.needed(sequent, (Outcome.Proved) session.prove(sequent));

        assertThat(sequent.hypotheses()).hasSizeGreaterThan(needed.size());
        assertThat(session.prove(new Sequent("again", needed, sequent.goal()))).isInstanceOf(Outcome.Proved.class);
        Set<String> stated = session.model().stated();
        List<Labelled> optional =
                needed.stream().filter(each -> stated.contains(each.label())).toList();
        assertThat(optional).isNotEmpty();
        for (Labelled one : optional) {
            List<Labelled> others = needed.stream().filter(each -> each != one).toList();
            assertThat(session.prove(new Sequent("without " + one.label(), others, sequent.goal())))
                    .as(one.label())
                    .isInstanceOf(Outcome.Refuted.class);
        }
    }

    /** Those that share their premises are searched together; each must be found as small a counterexample as on its own. */
    @Test
    void small_groups_say_of_many_obligations_together_what_they_say_of_each() {
        List<ProofObligation> obligations =
                Obligations.of(session.model().withInvariants(Set.of("busy is no more than steps", "not three alike")));
        Map<Sequent, SmallGroups> together = new HashMap<>();
        obligations.stream()
                .map(obligation -> obligation.alternatives().get(0))
                .collect(Collectors.groupingBy(Sequent::hypotheses))
                .values()
                .forEach(alike -> prover.searched(alike, session.groups().least())
                        .forEach(small -> together.put(small.sequent(), small)));

        int refuted = 0;
        for (ProofObligation obligation : obligations) {
            OptionalInt alone = OptionalInt.empty();
            for (int n = 1; n <= LARGEST && alone.isEmpty(); n++) {
                if (prover.refute(obligation.alternatives().get(0), n) instanceof SearchResult.Found) {
                    alone = OptionalInt.of(n);
                }
            }
            Optional<Integer> found =
                    together.get(obligation.alternatives().get(0)).refuted().map(Outcome.Refuted::n);
            assertThat(found)
                    .as(obligation.name())
                    .isEqualTo(alone.isPresent() ? Optional.of(alone.getAsInt()) : Optional.empty());
            ModelQuery cheapest =
                    prover.query("small").amongCheckedGroups(1).briefRetry().use(ModelQuery.Use.UNSEEN);
            assertThat(prover.search(obligation.alternatives().get(0), cheapest)
                            .refuted()
                            .map(Outcome.Refuted::n))
                    .as("the cheapest counterexample to " + obligation.name())
                    .isEqualTo(found);
            refuted += alone.isPresent() ? 1 : 0;
        }
        assertThat(refuted).isBetween(2, obligations.size() - 2);
    }
}
