package dev.earshot.verifier.language;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Round;
import dev.earshot.specs.Specification;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.explore.Explorer;
import dev.earshot.verifier.explore.answer.Exploration;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.validation.Validator;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The k-th smallest message. */
class SmallestTest {
    /** Decides the smallest value that is left without the f smallest. */
    static class Trimming extends DecidingProcess<Integer, Integer> {
        @Parameter("how many values may be outliers")
        final int f;

        int x;

        Trimming(int f) {
            this.f = f;
        }

        int chosen(Mailbox<Integer> in) {
            return in.smallest(f + 1);
        }

        @Override
        protected void init(Integer input) {
            x = input;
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
            public void update(Mailbox<Integer> in) {
                if (in.size() > 2 * f) {
                    decide(chosen(in));
                }
            }
        }
    }

    /** One too early, and so at 0 where f is. */
    static final class Early extends Trimming {
        Early(int f) {
            super(f);
        }

        @Override
        int chosen(Mailbox<Integer> in) {
            return in.smallest(f);
        }
    }

    /** Ranks that differ in nothing else, that are results, and that are messages. */
    static final class Tangled extends Trimming {
        Tangled(int f) {
            super(f);
        }

        @Override
        int chosen(Mailbox<Integer> in) {
            int spread = in.smallest(in.size()) - in.smallest(1);
            int ranked = in.count(m -> m > 0 && m <= in.size() && in.smallest(m) > x);
            Mailbox<Integer> part = in.where(m -> m != x);
            return spread > part.size() ? ranked : part.smallest(Math.max(1, spread), m -> -m);
        }
    }

    private static <P extends Trimming> Specification<P> claims(int least) {
        return spec -> {
            spec.constrain("f is small", p -> least <= p.f && p.f < p.n());
            spec.invariant("not low", g -> g.forAll(p -> !p.decided() || g.count(q -> q.x <= p.decision()) > p.f));
            spec.invariant("not high", g -> g.forAll(p -> !p.decided() || g.count(q -> q.x >= p.decision()) > p.f));
        };
    }

    private static List<String> verdicts(Protocol<?> protocol) {
        return ToyBudget.verifier(100).verify(protocol).claims().stream()
                .map(claim -> claim.verdict().strength() + " " + claim.name())
                .toList();
    }

    @Tag("medium")
    @Test
    void what_is_left_after_trimming_is_no_outlier() {
        Protocol<Trimming> protocol = Protocol.of(() -> new Trimming(1), claims(0));

        assertThat(verdicts(protocol))
                .contains("PROVED for all n with: f is small not low", "PROVED for all n with: f is small not high");
        assertThat(Explorer.explore(protocol, ExplorationOptions.of(4))).isInstanceOf(Exploration.Holds.class);
    }

    @Tag("medium")
    @Test
    void the_one_before_may_be_an_outlier() {
        assertThat(verdicts(Protocol.of(() -> new Early(1), claims(1)))).contains("REFUTED n=3 not low");
    }

    @Test
    void a_rank_of_0_is_not_defined() {
        assertThat(verdicts(Protocol.of(() -> new Early(1), spec -> spec.constrain("none", p -> p.f == 0))))
                .contains("REFUTED n=1 every operation is defined");
    }

    @Tag("medium")
    @Test
    void any_number_is_read_as_a_rank() {
        Protocol<Tangled> protocol = Protocol.of(() -> new Tangled(0), claims(0));

        RoundSystem system = Reader.create().read(protocol).orElseThrow();

        assertThat(system.rounds().get(0).operators()).hasSize(4);
        assertThat(system.print()).contains("smallest(1){");
        Validator.validate(protocol, system, 1, 400);
    }
}
