package dev.earshot.verifier.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Condition;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.bytecode.classes.Refusal;
import dev.earshot.verifier.store.ProofStore;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("medium")
class QuantifiedRangeTest {
    static final class Ballots extends RoundProcess<Integer, Integer> {
        int ballot;
        Set<Integer> left = new HashSet<>();

        @Override
        protected void init(Integer input) {}

        @Override
        protected Optional<Integer> output() {
            return Optional.empty();
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Step());
        }

        final class Step extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(0);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                if (in.isMajority()) {
                    left.add(ballot);
                    ballot++;
                }
            }
        }
    }

    private static Protocol<Ballots> claiming(Condition<Ballots> claim) {
        return Protocol.of(Ballots::new, spec -> spec.invariant("claim", g -> g.forAll(claim)));
    }

    private static Verdict verdict(Condition<Ballots> claim) {
        return verdict(new Verifier(ToyBudget.options(), Progress.none(), Reader.create(), ProofStore.none())
                .verify(claiming(claim)));
    }

    private static Verdict verdict(Report report) {
        return report.claims().stream()
                .filter(it -> it.name().equals("claim"))
                .findFirst()
                .orElseThrow()
                .verdict();
    }

    @Test
    void each_match_is_a_quantifier_also_after_other_stages() {
        assertThat(verdict(p -> IntStream.range(0, p.ballot).allMatch(b -> p.left.contains(b))
                        && IntStream.rangeClosed(1, p.ballot)
                                .map(b -> b - 1)
                                .filter(b -> b > 1)
                                .boxed()
                                .noneMatch(b -> !p.left.contains(b))
                        && (p.ballot <= 0 || IntStream.range(0, p.ballot).anyMatch(p.left::contains))))
                .isInstanceOf(Verdict.Proved.class);
    }

    @Test
    void a_range_that_is_longer_by_one_is_refuted() {
        assertThat(verdict(p -> IntStream.rangeClosed(0, p.ballot).allMatch(p.left::contains)))
                .isInstanceOf(Verdict.Refuted.class);
        assertThat(verdict(p -> IntStream.range(-1, p.ballot).allMatch(p.left::contains)))
                .isInstanceOf(Verdict.Refuted.class);
    }

    @Test
    void a_claim_that_only_a_long_range_breaks_is_not_proved() {
        assertThat(verdict(p -> IntStream.range(0, p.ballot).noneMatch(b -> b == 5000)))
                .isInstanceOfAny(Verdict.Unknown.class, Verdict.NotInductive.class);
    }

    @Test
    void a_count_and_a_huge_constant_are_refused_with_the_next_step() {
        assertThat(Reader.create()
                        .read(claiming(p -> IntStream.range(0, p.ballot)
                                        .filter(p.left::contains)
                                        .count()
                                >= 0))
                        .refusals())
                .map(Refusal::message)
                .containsExactly(
                        "a range of unknown length can only be filtered, mapped and matched; end the stream with allMatch, anyMatch or noneMatch");
        assertThat(Reader.create()
                        .read(claiming(p ->
                                IntStream.range(p.ballot, Integer.MAX_VALUE).noneMatch(p.left::contains)))
                        .refusals())
                .map(Refusal::message)
                .containsExactly(
                        "a range of more than 10000 integers is too long, since claims are executed too; end it at a field or at the phase, as in IntStream.range(0, p.ballot)");
    }
}
