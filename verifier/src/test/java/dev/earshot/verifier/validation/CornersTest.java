package dev.earshot.verifier.validation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.bytecode.Reading;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.Layout;
import dev.earshot.verifier.logic.transition.RoundRelation;
import dev.earshot.verifier.logic.transition.RoundSystem;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class CornersTest {
    private static final long SEED = 1;

    private static final Protocol<Corners> CORNERS = Protocol.of(() -> new Corners(1));

    private static Validator.Result validate(RoundSystem system, Set<Object> constants) {
        Validator<Corners> validator = new Validator<>(CORNERS, system, constants, SEED);
        validator.runRandom(Validator.CASES);
        return validator.result();
    }

    /** A reader that did not see what the code says of the field. */
    private static RoundSystem blindTo(Layout.Update blind, RoundSystem system) {
        RoundRelation round = system.rounds().get(0);
        List<Layout.Update> updates = new ArrayList<>(round.updates());
        updates.set(updates.indexOf(blind), new Layout.Update(blind.function(), blind.arguments(), Literal.FALSE));
        return Systems.with(system, Systems.relation(round, round.sends(), updates, round.defined()));
    }

    @Tag("medium")
    @Test
    void no_corner_of_the_code_is_so_far_that_what_was_not_read_of_it_goes_unseen() {
        Reading reading = Reader.create().read(CORNERS);
        RoundSystem system = reading.read().orElseThrow();
        int corners = 0;

        for (Layout.Update update : system.rounds().get(0).updates()) {
            if (update.function().result() == Sort.BOOL
                    && !update.function().name().contains(".")
                    && update.arguments().size() == 1) {
                corners++;
                assertThatThrownBy(() -> validate(blindTo(update, system), reading.constants()))
                        .as(update.function().name() + ", seed " + SEED)
                        .isInstanceOf(AssertionError.class)
                        .hasMessageContaining("field " + update.function().name() + " of p")
                        .hasMessageContaining("is true by the code and false as read");
            }
        }

        assertThat(corners).isEqualTo(19);
    }

    @Tag("medium")
    @Test
    void ends_of_types_and_powers_of_two_are_drawn_where_nothing_mentions_them() {
        RoundSystem system = Reader.create().read(CORNERS).read().orElseThrow();
        Set<String> unmentioned = Set.of("endOfInt", "endOfShort", "beyondInt");
        int corners = 0;

        for (Layout.Update update : system.rounds().get(0).updates()) {
            if (unmentioned.contains(update.function().name())) {
                corners++;
                assertThatThrownBy(() -> validate(blindTo(update, system), Set.of()))
                        .as(update.function().name() + ", seed " + SEED)
                        .isInstanceOf(AssertionError.class);
            }
        }

        assertThat(corners).isEqualTo(unmentioned.size());
    }

    @Test
    void a_corner_of_a_claim_is_found_by_a_constant_that_only_the_class_file_has() {
        Reading reading = Reader.create().read(CORNERS);
        RoundSystem system = reading.read().orElseThrow();
        GuidedClaim claim = system.claims().get(0);
        GuidedClaim blind = new GuidedClaim(
                claim.kind(), claim.name(), claim.where(), List.of(new GuidedClaim.At(0, Literal.TRUE, List.of())));

        assertThatThrownBy(() -> validate(Systems.with(system, system.rounds(), List.of(blind)), reading.constants()))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("\"few are far\"");
    }

    @Tag("medium")
    @Test
    void what_was_read_rightly_is_not_objected_to_in_any_corner() {
        Reading reading = Reader.create().read(CORNERS);

        Validator.Result result = validate(reading.read().orElseThrow(), reading.constants());

        assertThat(result.outOfRange()).isZero();
        assertThat(result.impossible()).isZero();
        assertThat(result.open()).isEmpty();
    }

    @Test
    void the_class_files_of_an_algorithm_tell_its_constants() {
        assertThat(Reader.create().read(CORNERS).constants())
                .contains(5000L, 77_777L, 4_294_967_296L, 12_345L, 300_000L, "few are far");
    }

    @Test
    void what_arithmetic_that_leaves_its_type_gives_is_not_compared_but_counted() {
        Protocol<?> doubling = Protocol.of(Doubling::new);
        Reading reading = Reader.create().read(doubling);
        Validator<?> validator = new Validator<>(doubling, reading.read().orElseThrow(), reading.constants(), SEED);

        assertThatCode(() -> validator.runRandom(300)).doesNotThrowAnyException();

        Validator.Result result = validator.result();
        assertThat(result.outOfRange()).isPositive();
    }

    @Test
    void arithmetic_that_leaves_its_type_hides_no_error_where_it_does_not() {
        Protocol<?> doubling = Protocol.of(Doubling::new);
        RoundSystem system = Reader.create().read(doubling).read().orElseThrow();
        RoundRelation round = system.rounds().get(0);
        Layout.Update real = round.updates().get(0);
        Term wrong = Terms.add(real.value(), Terms.integer(1));
        RoundSystem off = Systems.with(
                system,
                Systems.relation(
                        round,
                        round.sends(),
                        List.of(new Layout.Update(real.function(), real.arguments(), wrong)),
                        round.defined()));

        assertThatThrownBy(() -> Validator.validate(doubling, off, SEED, 50))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("field x of p");
    }
}
