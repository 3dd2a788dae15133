package dev.earshot.verifier.validation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Tense;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Claims that mention different integers share the random cases in which those play no part. */
class SharedCasesTest {
    private static final long SEED = 11;
    private static final int CASES = 200;

    static final class Level extends DecidingProcess<Integer, Integer> {
        int level;

        @Override
        protected void init(Integer input) {
            level = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Count());
        }

        final class Count extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(level);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                level = in.size();
            }
        }
    }

    /** The claim with the number i says that no level is 1000 i. */
    private static Protocol<Level> claiming(int claims) {
        return Protocol.of(Level::new, spec -> {
            for (int i = 1; i <= claims; i++) {
                int avoided = 1000 * i;
                spec.invariant("avoids " + avoided, g -> g.forAll(p -> p.level != avoided));
            }
        });
    }

    private static RoundSystem read(Protocol<Level> protocol) {
        return Reader.create().read(protocol).orElseThrow();
    }

    private static List<Validator<Level>> validators(Protocol<Level> protocol, RoundSystem system) {
        return ValidationUnit.of(system, system).stream()
                .filter(part -> part.round().isEmpty())
                .map(part -> new Validator<>(protocol, part, List.of(), SEED))
                .toList();
    }

    @Test
    void a_misread_integer_in_the_hundredth_claim_is_caught() {
        Protocol<Level> protocol = claiming(100);
        RoundSystem system = read(protocol);
        List<GuidedClaim> claims = new ArrayList<>(system.claims());
        claims.set(
                99,
                claims.get(99)
                        .map(formula -> Rewriting.rewrite(
                                formula,
                                part -> part instanceof Literal number
                                                && number.sort() == Sort.INT
                                                && Math.abs(number.value()) == 100_000
                                        ? Terms.integer(number.value() + 500)
                                        : part)));
        List<Validator<Level>> validators = validators(protocol, Systems.with(system, system.rounds(), claims));

        assertThatThrownBy(() -> Validator.runTogether(validators, Validator.CASES, () -> false))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("\"avoids 100000\"");
    }

    @Test
    void each_claim_ends_as_if_it_had_run_alone() {
        Protocol<Level> protocol = claiming(4);
        RoundSystem system = read(protocol);
        List<Validator<Level>> together = validators(protocol, system);
        List<Validator<Level>> alone = validators(protocol, system);

        Validator.runTogether(together, CASES, () -> false);
        alone.forEach(each -> each.runRandom(CASES));

        assertThat(together.stream().map(Validator::result))
                .hasSize(4)
                .containsExactlyElementsOf(alone.stream().map(Validator::result).toList())
                // only a level of exactly the claim's integer makes it false
                .allMatch(it -> it.random() == CASES && it.open().isEmpty());
    }

    @Test
    void a_case_is_shared_only_with_aims_that_draw_the_same_case() {
        RoundSystem system = read(claiming(1));
        Aims first = aims(1000L);
        for (Aims other : List.of(aims(2000L), aims(20L), aims(-7L), aims(1000L, 2000L))) {
            List<Integer> shared = IntStream.range(0, CASES)
                    .filter(seed -> world(system, first, seed).isSameFor(other))
                    .boxed()
                    .toList();

            assertThat(shared)
                    .hasSizeBetween(CASES / 3, CASES - 1)
                    .allSatisfy(seed -> assertThat(world(system, other, seed))
                            .as("seed %d for %s", seed, other)
                            .hasToString(world(system, first, seed).toString()));
        }
    }

    private static Aims aims(Long... integers) {
        return Aims.of(List.of(), List.of(integers)).withSmallIntegers();
    }

    private static World world(RoundSystem system, Aims aims, int seed) {
        ValidationCaseSettings settings =
                ValidationCaseSettings.of(system, system.variables(), aims, List.of(Tense.values()));
        return new World(settings, new SplittableRandom(seed), OptionalInt.empty(), seed % 20 == 0, false);
    }
}
