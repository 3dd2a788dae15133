package dev.earshot.verifier.validation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.heardof.ValueFaults;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.toy.ToyBenOr;
import dev.earshot.specs.toy.ToyLastVoting;
import dev.earshot.specs.toy.ToyOneThirdRule;
import dev.earshot.specs.toy.ToyUniformVoting;
import dev.earshot.verifier.Golden;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.bytecode.Reading;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.transition.Arrival;
import dev.earshot.verifier.logic.transition.Coin;
import dev.earshot.verifier.logic.transition.Definedness;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.InitialState;
import dev.earshot.verifier.logic.transition.Layout;
import dev.earshot.verifier.logic.transition.RoundRelation;
import dev.earshot.verifier.logic.transition.RoundSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ValidatorTest {
    private static final long SEED = 11;
    private static final int CASES = 600;

    private static final Protocol<?> RULE = Protocol.of(() -> new ToyOneThirdRule<Integer>());

    private static RoundSystem read(Protocol<?> protocol) {
        return Reader.create().read(protocol).orElseThrow();
    }

    /** The system with one operator changed in one formula, with a word on which. */
    private record Mutant(String what, RoundSystem system) {}

    private static List<Mutant> mutants(RoundSystem system) {
        List<Mutant> mutants = new ArrayList<>();
        for (RoundRelation round : system.rounds()) {
            for (Term sends : Mutations.of(round.sends())) {
                RoundRelation changed = Systems.relation(round, sends, round.updates(), round.defined());
                mutants.add(new Mutant(round.name() + " sends if " + sends, Systems.with(system, changed)));
            }
            for (int i = 0; i < round.updates().size(); i++) {
                Layout.Update update = round.updates().get(i);
                for (Term value : Mutations.of(update.value())) {
                    List<Layout.Update> updates = new ArrayList<>(round.updates());
                    updates.set(i, new Layout.Update(update.function(), update.arguments(), value));
                    RoundRelation changed = Systems.relation(round, round.sends(), updates, round.defined());
                    mutants.add(new Mutant(
                            round.name() + ": " + update.function().name() + "' = " + value,
                            Systems.with(system, changed)));
                }
            }
        }
        for (int i = 0; i < system.claims().size(); i++) {
            GuidedClaim claim = system.claims().get(i);
            GuidedClaim.At at = claim.at().get(0);
            for (Term formula : Mutations.of(at.formula())) {
                List<GuidedClaim> claims = new ArrayList<>(system.claims());
                GuidedClaim.At changed = new GuidedClaim.At(at.round(), formula, at.defined());
                claims.set(i, new GuidedClaim(claim.kind(), claim.name(), claim.where(), List.of(changed)));
                mutants.add(new Mutant(claim.name() + ": " + formula, Systems.with(system, system.rounds(), claims)));
            }
        }
        return mutants;
    }

    private static List<String> unseen(Protocol<?> protocol, List<Mutant> mutants) {
        List<String> unseen = new ArrayList<>();
        for (Mutant mutant : mutants) {
            try {
                Validator.validate(protocol, mutant.system(), SEED, CASES);
                unseen.add(mutant.what());
            } catch (AssertionError seen) {
                assertThat(seen).hasMessageContaining("differs from what the code does");
            }
        }
        return unseen;
    }

    @Tag("medium")
    @Test
    void one_changed_operator_in_what_was_read_is_seen() throws IOException {
        List<Mutant> mutants = mutants(read(RULE));

        List<String> unseen = unseen(RULE, mutants);

        assertThat(mutants).hasSizeGreaterThan(2 * unseen.size());
        assertThat(Files.readAllLines(Path.of("src/test/resources/golden/validation/unseen-mutants.txt")))
                .containsAll(unseen);
    }

    @Tag("heavy")
    @Test
    void one_changed_operator_in_any_of_four_algorithms_is_seen() {
        int all = 0;
        List<String> unseen = new ArrayList<>();
        for (Protocol<?> protocol : List.<Protocol<?>>of(
                RULE,
                Protocol.of(() -> new ToyLastVoting<Integer>()),
                Protocol.of(() -> new ToyUniformVoting<Integer>()),
                Protocol.of(ToyBenOr::new))) {
            List<Mutant> mutants = mutants(read(protocol));
            all += mutants.size();
            unseen.addAll(unseen(protocol, mutants));
        }

        // each that is left has been looked at: it is equal to the original in context
        Golden.assertSame(
                "validation/unseen-mutants.txt",
                unseen.size() + " of " + all + " mutants not seen\n" + String.join("\n", unseen) + "\n");
    }

    /** Such as assume at most one altered message to each process. */
    private static List<Protocol<?>> altered() {
        return List.of(
                Protocol.of(
                        () -> new ToyOneThirdRule<Integer>(), spec -> spec.assume(ValueFaults.atMostAltered(p -> 1))),
                Protocol.of(() -> new ToyLastVoting<Integer>(), spec -> spec.assume(ValueFaults.atMostAltered(p -> 1))),
                Protocol.of(ToyBenOr::new, spec -> spec.assume(ValueFaults.atMostAltered(p -> 1))));
    }

    @Tag("medium")
    @Test
    void what_arrives_altered_is_compared_and_what_was_sent_taken_for_it_is_seen() {
        for (Protocol<?> protocol : altered()) {
            RoundSystem system = read(protocol);

            Validator.validate(protocol, system, SEED, CASES / 2);

            List<RoundRelation> believing =
                    system.rounds().stream().map(ValidatorTest::believing).toList();
            assertThatThrownBy(() ->
                            Validator.validate(protocol, Systems.with(system, believing, system.claims()), SEED, CASES))
                    .isInstanceOf(AssertionError.class)
                    .hasMessageContaining("differs from what the code does");
        }
    }

    /** The round as if every message arrived as it was sent. */
    private static RoundRelation believing(RoundRelation round) {
        Arrival arrival = round.arrival().orElseThrow();
        List<Layout.Update> updates = round.updates().stream()
                .map(update -> new Layout.Update(
                        update.function(),
                        update.arguments(),
                        Rewriting.replace(
                                update.value(),
                                (function, arguments) -> arrival.sent().stream()
                                        .filter(sent -> sent.function() == function)
                                        .findFirst()
                                        .map(sent -> Rewriting.substitute(
                                                sent.value(),
                                                Map.of(
                                                        round.process(),
                                                        arguments.get(0),
                                                        round.sender(),
                                                        arguments.get(1))))
                                        .orElseGet(() -> Terms.apply(function, arguments)))))
                .toList();
        return Systems.relation(round, round.sends(), updates, round.defined());
    }

    @Test
    void a_forgotten_obligation_is_seen() {
        RoundSystem system = read(RULE);
        RoundRelation vote = system.rounds().get(0);
        List<Definedness> none = new ArrayList<>();
        RoundSystem forgetful = Systems.with(system, Systems.relation(vote, Literal.FALSE, vote.updates(), none));

        assertThatThrownBy(() -> Validator.validate(RULE, forgetful, SEED, CASES))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("whether p0 sends to p0 is true by the code and false as read");
    }

    @Test
    void an_obligation_that_is_false_where_nothing_is_thrown_is_seen() {
        RoundSystem system = read(RULE);
        RoundRelation vote = system.rounds().get(0);
        Definedness real = vote.defined().get(0);
        Definedness wrong = new Definedness(
                real.kind(),
                real.where(),
                real.callers(),
                real.what(),
                real.process(),
                Terms.not(real.condition()),
                true);
        RoundSystem strict = Systems.with(system, Systems.relation(vote, vote.sends(), vote.updates(), List.of(wrong)));

        assertThatThrownBy(() -> Validator.validate(RULE, strict, SEED, CASES))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("did not throw, but this is false as read: ToyOneThirdRule.java");
    }

    @Test
    void a_claim_that_shares_its_cases_ends_as_if_it_had_run_alone() {
        sharesCases(RULE);
    }

    private static <P extends RoundProcess<?, ?>> void sharesCases(Protocol<P> rule) {
        Reading reading = Reader.create().read(rule);
        List<ValidationUnit> claims = ValidationUnit.of(reading.read().orElseThrow(), reading.orElseThrow()).stream()
                .filter(part -> part.round().isEmpty())
                .toList();
        List<Validator<P>> together = claims.stream()
                .map(part -> new Validator<>(rule, part, List.of(), SEED))
                .toList();

        Validator.runTogether(together, 30, () -> false);

        assertThat(claims).hasSizeGreaterThan(2);
        for (int i = 0; i < claims.size(); i++) {
            Validator<?> alone = new Validator<>(rule, claims.get(i), List.of(), SEED);
            alone.runRandom(30);
            assertThat(together.get(i).result()).isEqualTo(alone.result());
            assertThat(alone.result().comparisons()).isPositive();
        }
    }

    @Test
    void a_case_is_the_same_for_the_same_seed() {
        RoundSystem system = read(RULE);

        assertThat(Validator.validate(RULE, system, SEED, 50)).isEqualTo(Validator.validate(RULE, system, SEED, 50));
    }

    @Test
    void that_an_integer_fits_its_type_is_no_way_that_code_can_go() {
        Protocol<?> doubling = Protocol.of(Doubling::new);

        Validator.Result result = Validator.validate(doubling, read(doubling), SEED, 50);

        assertThat(result.outOfRange()).isPositive();
        assertThat(result.ways()).isZero();
    }

    static final class Drawn extends DecidingProcess<Boolean, Boolean> {
        int x;

        @Override
        protected void init(Boolean input) {
            x = (coin() ? 2 : 0) + (coin() ? 1 : 0);
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Hear());
        }

        final class Hear extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(x);
            }

            @Override
            public void update(Mailbox<Integer> in) {}
        }
    }

    @Test
    void coins_of_init_that_are_swapped_or_never_tossed_are_seen() {
        Protocol<Drawn> protocol = Protocol.of(Drawn::new);
        RoundSystem system = read(protocol);
        InitialState start = system.initial();
        Coin first = start.coins().get(0);
        Coin second = start.coins().get(1);
        Coin third = new Coin(first.function().as("third", first.function().role()), first.when(), first.where());
        List<Mutant> mutants = new ArrayList<>();
        Map.of("as read", start.coins(), "swapped", List.of(second, first), "one more", List.of(first, second, third))
                .forEach((what, coins) -> {
                    InitialState changed = new InitialState(
                            start.process(), start.input(), coins, start.values(), start.updates(), start.defined());
                    mutants.add(new Mutant(what, Systems.with(system, changed, system.rounds(), system.claims())));
                });

        assertThat(unseen(protocol, mutants)).containsExactly("as read");
    }
}
