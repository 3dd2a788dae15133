package dev.earshot.verifier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.transition.Layout;
import dev.earshot.verifier.logic.transition.RoundRelation;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.prove.smt.Settings;
import dev.earshot.verifier.validation.BranchCoverageCases;
import dev.earshot.verifier.validation.Validator;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class BranchCasesTest {
    private static final long SEED = 3;
    private static final int CASES = 10;
    private static final long EFFORT = 300_000;

    private static final Protocol<Needles> NEEDLES = Protocol.of(Needles::new);

    private final Prover prover = new Prover(Settings.USUAL);

    private static RoundSystem read() {
        return Reader.create().read(NEEDLES).read().orElseThrow();
    }

    private static Validator<Needles> validated(RoundSystem system) {
        Validator<Needles> validator = new Validator<>(NEEDLES, system, Set.of(), SEED);
        validator.runRandom(CASES);
        return validator;
    }

    /** What a reader would give that mistakes one {@code ==} for {@code <=} in the update of the field. */
    private static RoundSystem mistaken(RoundSystem system, String field, String compared) {
        RoundRelation round = system.rounds().get(0);
        List<Layout.Update> updates = new ArrayList<>();
        for (Layout.Update update : round.updates()) {
            boolean here = update.function().name().equals(field);
            updates.add(
                    here
                            ? new Layout.Update(
                                    update.function(),
                                    update.arguments(),
                                    Rewriting.rewrite(update.value(), part -> confused(part, compared)))
                            : update);
        }
        RoundRelation changed = new RoundRelation(
                round.index(),
                round.name(),
                round.messageType(),
                round.where(),
                round.sender(),
                round.process(),
                round.sends(),
                round.message(),
                round.arrival(),
                round.values(),
                updates,
                round.operators(),
                round.coins(),
                round.defined(),
                round.waiting(),
                round.isOutputRead(),
                round.branches());
        return new RoundSystem(
                system.name(),
                system.variables(),
                system.parameters(),
                system.constraints(),
                system.initial(),
                List.of(changed),
                system.presence(),
                system.assumptions(),
                system.enforced(),
                system.claims(),
                system.terminations(),
                system.sequencing(),
                system.counters());
    }

    private static Term confused(Term part, String compared) {
        return part instanceof Apply equal
                        && equal.is(Operator.EQ)
                        && part.toString().startsWith(compared + "(")
                ? Terms.le(equal.argument(0), equal.argument(1))
                : part;
    }

    @Test
    void a_branch_that_random_cases_do_not_take_is_taken_by_a_case_made_for_it() {
        Validator<Needles> validator = validated(read());
        int open = validator.open().size();

        BranchCoverageCases.BranchCoverage validation =
                new BranchCoverageCases(prover, read(), validator, EFFORT).run();

        assertThat(open).as("seed " + SEED).isGreaterThan(5);
        assertThat(validation.random()).isEqualTo(CASES);
        assertThat(validation.aimed()).isPositive();
        assertThat(validation.taken()).isGreaterThan(validation.ways() - open);
        assertThat(validation.taken()
                        + validation.nowhere()
                        + validation.missed().size())
                .isEqualTo(validation.ways());
    }

    @Test
    void an_error_that_only_such_a_case_shows_is_seen() {
        for (String[] each : new String[][] {{"found", "e"}, {"heard", "d"}}) {
            RoundSystem mistaken = mistaken(read(), each[0], each[1]);
            Validator<Needles> validator = new Validator<>(NEEDLES, mistaken, Set.of(), SEED);
            assertThatCode(() -> validator.runRandom(CASES)).as("seed " + SEED).doesNotThrowAnyException();

            assertThatThrownBy(() -> new BranchCoverageCases(prover, mistaken, validator, EFFORT).run())
                    .isInstanceOf(AssertionError.class)
                    .hasMessageContaining("a case made for a branch")
                    .hasMessageContaining("field " + each[0]);
        }
    }

    @Test
    void ways_that_no_case_took_are_told() {
        List<String> missed =
                List.of("Look.update: a(p) = 1", "Look.update: b(p) = 1", "init: c(p) < 0", "init: d(p) < 0");

        assertThat(new Report.Validation(2000, 9, 52, 47, 1, missed, 0).notes())
                .containsExactly("4 of 52 branch outcomes were not covered by translation validation:"
                        + " Look.update: a(p) = 1; Look.update: b(p) = 1; init: c(p) < 0; …");
        assertThat(new Report.Validation(2000, 9, 52, 51, 1, List.of(), 3).notes())
                .isEmpty();
    }
}
