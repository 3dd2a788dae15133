package dev.earshot.verifier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.bytecode.Reading;
import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.transition.Layout;
import dev.earshot.verifier.logic.transition.RoundRelation;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Vocabulary;
import dev.earshot.verifier.prove.smt.Effort;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.prove.smt.Settings;
import dev.earshot.verifier.validation.SimplificationCheck;
import dev.earshot.verifier.validation.Validator;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The form that is proved beside the form that was read. */
class FormsTest {
    /** Adopts a higher term and forgets its vote; then votes for itself if somebody heard has its term. */
    static final class Voter extends RoundProcess<Integer, Integer> {
        int own;
        int term;
        Pid vote;
        boolean done;

        @Override
        protected void init(Integer input) {
            own = input;
            term = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Vote());
        }

        @Override
        protected Optional<Integer> output() {
            return Optional.empty();
        }

        final class Vote extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(own);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                if (in.exists(t -> t > term)) {
                    term = 4;
                    vote = null;
                    done = false;
                }
                if (in.exists(t -> t == term)) {
                    vote = id();
                    done = in.size() > 1;
                }
            }
        }

        static final class Claims implements Specification<Voter> {
            @Override
            public void specify(Spec<Voter> spec) {
                spec.invariant("who is done has voted", g -> g.forAll(p -> !p.done || p.vote != null));
                spec.property(
                        "a vote is for the highest",
                        g -> g.forAll(
                                p -> p.vote == null || g.forAll(q -> q.own <= p.own) || g.exists(q -> q.own == 4)));
            }
        }
    }

    private static final Protocol<?> VOTER = Protocol.of(Voter.class, Map.of());
    private static final Reading READING = Reader.create().read(VOTER);
    private static final RoundSystem READ = READING.read().orElseThrow();
    private static final RoundSystem PROVED = READING.system().orElseThrow();
    private static final Prover PROVER = new Prover(Options.usual().proving());

    /** The system that is proved, with the inner of two questions to the mailbox asked of everybody. */
    private static RoundSystem forgetful() {
        RoundRelation round = PROVED.rounds().get(0);
        List<Layout.Update> updates = new ArrayList<>();
        for (Layout.Update update : round.updates()) {
            Term value = update.function().name().equals("vote.set")
                    ? Rewriting.rewrite(update.value(), FormsTest::unheard)
                    : update.value();
            updates.add(new Layout.Update(update.function(), update.arguments(), value));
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
                PROVED.name(),
                PROVED.variables(),
                PROVED.parameters(),
                PROVED.constraints(),
                PROVED.initial(),
                List.of(changed),
                PROVED.presence(),
                PROVED.assumptions(),
                PROVED.enforced(),
                PROVED.claims(),
                PROVED.terminations(),
                PROVED.sequencing(),
                PROVED.counters());
    }

    /** Being heard of is taken for granted where it is asked within what is compared with a number. */
    private static Term unheard(Term part) {
        boolean comparison = part instanceof Apply apply
                && apply.sort().equals(dev.earshot.verifier.logic.formula.Sort.BOOL)
                && part.toString().contains(" = ite(");
        return comparison
                ? Rewriting.rewrite(
                        part, each -> each instanceof Apply apply && apply.is(Vocabulary.HEARD) ? Literal.TRUE : each)
                : part;
    }

    @Test
    void simplifying_by_what_is_known_of_null_changes_the_form_and_not_what_is_said() {
        assertThat(READ.print()).isNotEqualTo(PROVED.print());
        List<String> open = new ArrayList<>();

        assertThat(compare(PROVER, READ, PROVED, open)).isPositive();
        assertThat(open).isEmpty();
    }

    @Test
    void what_could_not_be_compared_is_told() {
        Settings usual = Options.usual().proving();
        Prover hasty = new Prover(new Settings(usual.attempts(), new Effort(1, 1), 1, 1, 1));
        List<String> open = new ArrayList<>();

        compare(hasty, READ, PROVED, open);

        assertThat(open)
                .contains(
                        "a self-check of the claims did not finish for n = 1:" + " the budget of 1 units is exhausted");
    }

    @Test
    void a_condition_that_simplifying_loses_is_found_in_a_small_group() {
        assertThatThrownBy(() -> compare(PROVER, READ, forgetful(), new ArrayList<>()))
                .isInstanceOf(AssertionError.class)
                .hasMessageStartingWith(
                        "simplifying has changed what is said: both forms of round Vote of Voter differ in"
                                + " the structure\nn = ");
    }

    @Test
    void the_form_that_is_proved_is_compared_with_the_running_code() {
        RoundSystem forgetful = forgetful();

        assertThat(Validator.validate(VOTER, PROVED, 1, 300).comparisons()).isGreaterThan(1_000);
        assertThatThrownBy(() -> Validator.validate(VOTER, forgetful, 1, 300))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("differs from what the code does");
    }

    /** Returns how many formulas differ in form. */
    private static int compare(Prover prover, RoundSystem read, RoundSystem proved, List<String> open) {
        List<SimplificationCheck.Equivalence> parts = SimplificationCheck.of(read, proved);
        parts.forEach(part -> part.gap(prover).ifPresent(open::add));
        return parts.stream()
                .mapToInt(SimplificationCheck.Equivalence::formulas)
                .sum();
    }
}
