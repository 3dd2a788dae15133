package dev.earshot.verifier.pipeline.composition;

import static dev.earshot.verifier.pipeline.composition.ReportOutcomes.claims;
import static dev.earshot.verifier.pipeline.composition.ReportOutcomes.reused;
import static dev.earshot.verifier.pipeline.composition.ReportOutcomes.text;
import static dev.earshot.verifier.pipeline.composition.ReportOutcomes.verified;
import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.sequence.Sequence;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.explore.Explorer;
import dev.earshot.verifier.explore.answer.Exploration;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Composes random parts, and compares the verdicts of the rule with an exploration of the whole, which does not know it. */
class RandomSequencesTest {
    /** How a part computes, what it assumes, and what it claims. */
    record Genes(
            int opening,
            int step,
            int decidesFrom,
            boolean hearsAll,
            int largestInput,
            int largest,
            boolean agrees,
            boolean isValid) {
        static Genes of(SplittableRandom random) {
            int opening = random.nextInt(5);
            int step = random.nextInt(5);
            boolean hearsAll = random.nextBoolean();
            // most claims are true, or no proof of a part would be used
            return new Genes(
                    opening,
                    step,
                    random.nextInt(6) == 0 ? 2 : 1,
                    hearsAll,
                    random.nextInt(4) == 0 ? 1 : 2,
                    random.nextInt(12) == 0 ? 1 : 2,
                    (hearsAll && step < 3) || random.nextInt(12) == 0,
                    Math.max(opening, step) < 4 || random.nextInt(12) == 0);
        }
    }

    static final class Mixer extends DecidingProcess<Integer, Integer> {
        final Genes genes;
        int x;

        Mixer(Genes genes) {
            this.genes = genes;
        }

        @Override
        protected void init(Integer input) {
            x = input;
        }

        @Override
        protected List<Round<?>> openingRounds() {
            return List.of(new Open());
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Step());
        }

        int mixed(int how, Mailbox<Integer> in) {
            return switch (how) {
                case 0 -> in.isEmpty() ? x : in.min();
                case 1 -> in.isEmpty() ? x : in.max();
                case 2 -> in.has(rotating(phase())) ? in.from(rotating(phase())) : x;
                case 3 -> x;
                default -> round() == 1 && in.isComplete() ? 2 : x;
            };
        }

        final class Open extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(x);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                x = mixed(genes.opening(), in);
            }
        }

        final class Step extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(x);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                x = mixed(genes.step(), in);
                if (round() >= genes.decidesFrom()) {
                    decide(x);
                }
            }
        }

        static final class Claims implements Specification<Mixer> {
            @Override
            public void specify(Spec<Mixer> spec) {
                spec.given("small inputs", g -> g.forAll(p -> p.x <= p.genes.largestInput()));
                spec.assume("hearing", g -> g.forAll(p -> !p.genes.hearsAll() || g.forAll(q -> g.heard(p, q))))
                        .in(Step.class);
                spec.invariant("small", g -> g.forAll(p -> p.x <= p.genes.largest()));
                spec.invariant(
                        "decides x",
                        g -> g.forAll(p -> p.decided() == (g.round() > p.genes.decidesFrom())
                                && (!p.decided() || p.decided(p.x))));
                spec.invariant(
                        "agrees", g -> g.forAll(p -> !p.genes.agrees() || !p.decided() || g.forAll(q -> q.x == p.x)));
                spec.invariant(
                        "valid", (init, now) -> now.forAll(p -> !p.genes.isValid() || init.exists(q -> q.x == p.x)));
                spec.termination("ends").then("decided", Consensus.allDecided());
            }
        }
    }

    static final class Mixed extends Sequence<Integer, Integer, Mixer, Mixer> {
        Mixed(Genes first, int phases, Genes second) {
            super(new Mixer(first), phases, new Mixer(second));
        }

        static final class Claims implements Specification<Mixed> {
            @Override
            public void specify(Spec<Mixed> spec) {
                spec.property("agreement", Consensus.agreement());
                spec.property("validity", Consensus.validity(p -> p.first().x));
                spec.step("irrevocability", Consensus.irrevocability());
                Sequence.termination(spec, "all decide", Consensus.allDecided());
            }
        }
    }

    @Tag("heavy")
    @Test
    void no_run_breaks_what_is_proved_of_a_few_sequences() {
        compare(0, 2);
    }

    @Tag("heavy")
    @Test
    void no_run_breaks_what_is_proved_of_many_sequences() {
        compare(Integer.getInteger("seeds.first", 2), Integer.getInteger("seeds.count", 24));
    }

    private static void compare(int firstSeed, int count) {
        int proved = 0;
        int broken = 0;
        for (int seed = firstSeed; seed < firstSeed + count; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            Genes first = Genes.of(random);
            Genes second = Genes.of(random);
            int phases = 1 + random.nextInt(2);
            Protocol<Mixed> whole = Protocol.of(() -> new Mixed(first, phases, second));

            Report report = verified(whole);
            Exploration found = Explorer.explore(
                    whole,
                    ExplorationOptions.of(2)
                            .withValues(3)
                            .withRounds(phases + 5)
                            .withoutRenaming());

            List<String> held = claims(report, Verdict.Proved.class);
            List<String> refuted = found instanceof Exploration.Refuted runs
                    ? runs.counterexamples().stream()
                            .map(it -> it.claim()
                                    .replaceFirst(": (decided|the goal is reached)$", "")
                                    .replace("definedness", "every operation is defined"))
                            .toList()
                    : List.of();
            String context = "seed " + seed + text(report);
            assertThat(found).as(context).isNotInstanceOf(Exploration.Exhausted.class);
            assertThat(held).as(context).noneMatch(refuted::contains);
            assertThat(report.exitCode() == 1).as(context).isEqualTo(!refuted.isEmpty());
            proved += reused(report) == 2 ? held.size() : 0;
            broken += refuted.size();
        }
        assertThat(List.of(proved, broken))
                .as("claims proved from both parts, and claims broken")
                .allMatch(it -> it > 0);
    }
}
