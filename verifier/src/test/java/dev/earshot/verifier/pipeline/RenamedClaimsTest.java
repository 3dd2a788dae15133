package dev.earshot.verifier.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.prove.obligation.Obligations;
import dev.earshot.verifier.verdict.Premise;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** No verdict depends on what the author calls a claim or a premise. */
@Tag("medium")
class RenamedClaimsTest {
    private static final List<String> PLAIN = List.of("#0", "#1", "#2", "#3", "#4", "#5", "#6", "#7");

    /** Decides its {@code bid}, which stays 0. */
    static final class Vote extends DecidingProcess<Integer, Integer> {
        int x;
        int bid;

        @Override
        protected void init(Integer input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Exchange());
        }

        final class Exchange extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(x);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                bid = Math.min(bid, x);
                if (in.isMajority()) {
                    decide(bid);
                }
            }
        }
    }

    /** Agreement needs an inferred invariant. */
    private static Protocol<Vote> named(List<String> names) {
        return Protocol.of(Vote::new, spec -> {
            spec.constrain(names.get(0), p -> p.n() >= 4);
            spec.assume(names.get(1), g -> g.forAll(p -> g.heardCount(p) >= 2));
            spec.given(names.get(2), g -> g.forAll(p -> p.x >= 0));
            spec.invariant(names.get(3), g -> g.forAll(p -> p.x >= 0));
            spec.property(names.get(4), Consensus.agreement());
            spec.step(names.get(5), Consensus.irrevocability());
            spec.termination(names.get(6))
                    .from(names.get(7), g -> g.forAll(p -> p.x == 1))
                    .when("all hear all", g -> g.forAll(p -> g.heardCount(p) == g.n()))
                    .then("all have decided", Consensus.allDecided());
        });
    }

    /** The verdict and the kinds of premises of each stated claim, in the order of the names. */
    private static List<String> verdicts(List<String> names) {
        Report report = ToyBudget.verifier().inferring(true).verify(named(names));
        return names.stream()
                .flatMap(name -> report.claims().stream().filter(it -> it.name().equals(name)))
                .map(it -> it.kind() + " " + it.verdict().getClass().getSimpleName() + " "
                        + it.scope().premises().stream().map(Premise::kind).toList())
                .toList();
    }

    /** What Earshot calls its own hypotheses and goals. */
    private static List<String> ownLabels() {
        return Obligations.of(Reader.create().read(named(PLAIN)).orElseThrow()).stream()
                .flatMap(it -> it.alternatives().stream().limit(1))
                .flatMap(it -> Stream.concat(it.hypotheses().stream(), Stream.of(it.goal())))
                .map(Labelled::label)
                .filter(label -> !label.contains("#") && !label.matches("all (hear all|have decided)"))
                .distinct()
                .toList();
    }

    @Test
    void names_that_earshot_uses_itself_change_no_verdict() {
        List<String> expected = verdicts(PLAIN);
        List<String> labels = new ArrayList<>(List.of("n >= 4", "n >= 2", "lemmas", "agreement", "a", "a, after"));
        labels.addAll(ownLabels());

        assertThat(expected).hasSize(5).allMatch(it -> it.contains("Proved"));
        assertThat(labels).hasSizeGreaterThan(PLAIN.size());
        for (int used = 0; used < labels.size(); used += PLAIN.size() / 2) {
            List<String> names = List.copyOf(labels.subList(0, PLAIN.size()));
            assertThat(verdicts(names)).as("with the names %s", names).isEqualTo(expected);
            Collections.rotate(labels, -PLAIN.size() / 2);
        }
    }
}
