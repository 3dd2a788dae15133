package dev.earshot.verifier.bytecode;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Specification;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.validation.Validator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Stored constants, plain constructors and tests of positions, each beside a twin that must not be proved. */
@NullMarked
class EverydayJavaTest {
    abstract static class Counting extends RoundProcess<Integer, Integer> {
        int seen;

        abstract void hear(PidSet senders);

        @Override
        protected Optional<Integer> output() {
            return Optional.empty();
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Count());
        }

        final class Count extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {
                out.broadcast(true);
            }

            @Override
            public void update(Mailbox<Boolean> in) {
                hear(in.senders());
            }
        }
    }

    static class Stored extends Counting {
        int width;
        int[] weight = new int[0];
        int own;
        int given;

        @Override
        protected void init(Integer input) {
            width = 2;
            own = id().index();
            given = input;
            weight = new int[n()];
            for (int i = 0; i < n(); i++) {
                weight[i] = i == 0 ? 3 : 1;
            }
        }

        @Override
        void hear(PidSet senders) {
            seen = 0;
            for (Pid q : senders) {
                if (q.index() / width == 0 && given > 0 && own >= 0) {
                    seen += weight[q.index()];
                }
            }
        }
    }

    /** Its write lies behind the code that needs the constant. */
    static final class Widening extends Stored {
        @Override
        void hear(PidSet senders) {
            super.hear(senders);
            width = senders.isEmpty() ? 3 : width;
        }
    }

    static final class Shrinking extends Counting {
        int limit;

        @Override
        protected void init(Integer input) {
            limit = n();
        }

        @Override
        void hear(PidSet senders) {
            limit = senders.contains(0) ? limit : 0;
        }
    }

    static final class Core extends Counting {
        int size;

        Core(int size) {
            this.size = size;
        }

        @Override
        protected void init(Integer input) {}

        @Override
        void hear(PidSet senders) {
            seen = 0;
            for (int i = 0; i < size; i++) {
                seen += senders.contains(i) ? 1 : 0;
            }
        }
    }

    static final class Rows extends Counting {
        enum Row {
            TOP,
            MIDDLE,
            BOTTOM
        }

        @Override
        protected void init(Integer input) {}

        static Row row(Pid p) {
            return switch (p.index()) {
                case 0, 5 -> Row.TOP;
                case 1, 2, 3 -> Row.MIDDLE;
                default -> Row.BOTTOM;
            };
        }

        @Override
        void hear(PidSet senders) {
            seen = (int) senders.stream().filter(p -> row(p) == Row.MIDDLE).count();
        }
    }

    @Test
    void only_what_init_computes_from_the_group_and_no_round_writes_is_constant() {
        assertThat(constants(Protocol.of(Stored::new)))
                .containsExactly("width is constant", "weight is constant", "own is constant");
        assertThat(constants(Protocol.of(Shrinking::new))).isEmpty();
    }

    @Test
    void a_field_that_a_refused_round_turns_out_to_write_stays_refused() {
        assertThat(Reader.create().read(Protocol.of(Widening::new)).refusals().toString())
                .contains("the divisor is not a constant");
    }

    @Test
    void stored_weights_are_read_as_their_values() {
        assertThat(verdict(verify(Protocol.of(Stored::new, atMost(4))), "bounded"))
                .isInstanceOf(Verdict.Proved.class);
        assertThat(verdict(verify(Protocol.of(Stored::new, atMost(3))), "bounded"))
                .isInstanceOf(Verdict.Refuted.class);
    }

    static final class Large extends Counting {
        final int faults;
        int total;
        int rest;
        int negative;
        int share;
        int[] offset = new int[0];

        Large(int faults) {
            this.faults = faults;
        }

        @Override
        protected void init(Integer input) {
            total = n() + 3;
            rest = 5 * n() - faults;
            negative = -2 * n();
            share = id().index() == 0 ? 9 * n() : 3 * id().index() + n() / 2;
            offset = new int[n()];
            for (int i = 0; i < n(); i++) {
                offset[i] = 2 * n() + i;
            }
        }

        @Override
        void hear(PidSet senders) {
            boolean isEnough = 2 * senders.size() > total && rest > 0 && negative < 0 && share + offset[0] > 0;
            seen = isEnough ? 1 : 0;
        }
    }

    @Test
    @SuppressWarnings("unchecked")
    void a_constant_field_may_be_far_from_n_and_from_the_numbers_in_the_code() {
        Protocol<Large> large = (Protocol<Large>) Protocol.of(Large.class, Map.of("faults", 1));

        Report report = verify(large.withClaims(spec -> {
            spec.constrain("large group", p -> p.n() >= 4 && p.faults >= 0 && p.faults < p.n());
            EverydayJavaTest.<Large>atMost(1).specify(spec);
        }));

        assertThat(verdict(report, "bounded")).isInstanceOf(Verdict.Proved.class);
    }

    @Test
    void a_field_that_a_round_may_write_is_not_taken_for_its_initial_value() {
        Report report = verify(Protocol.of(
                Shrinking::new, spec -> spec.invariant("whole", g -> g.forAll(p -> p.limit == g.n()))));

        assertThat(verdict(report, "whole")).isInstanceOf(Verdict.Refuted.class);
    }

    @Test
    @SuppressWarnings("unchecked")
    void a_proof_covers_all_values_of_a_plain_argument_and_a_loop_may_end_at_it() {
        Protocol<Core> core = (Protocol<Core>) Protocol.of(Core.class, Map.of("size", 1));
        Specification<Core> fitting = spec -> spec.constrain("it fits", p -> 0 <= p.size && p.size <= p.n());

        Report general = verify(core.withClaims(spec -> {
            fitting.specify(spec);
            spec.invariant("bounded", g -> g.forAll(p -> p.seen <= p.size));
        }));
        Report ofSample = verify(core.withClaims(spec -> {
            fitting.specify(spec);
            spec.invariant("bounded", g -> g.forAll(p -> p.seen <= 1));
        }));

        assertThat(general.exitCode()).isZero();
        assertThat(verdict(ofSample, "bounded")).isInstanceOf(Verdict.Refuted.class);
    }

    @Test
    void a_switch_on_positions_gives_intervals_of_the_right_size() {
        assertThat(verdict(verify(Protocol.of(Rows::new, atMost(3))), "bounded"))
                .isInstanceOf(Verdict.Proved.class);
        assertThat(verdict(verify(Protocol.of(Rows::new, atMost(2))), "bounded"))
                .isInstanceOf(Verdict.Refuted.class);
    }

    @Test
    void what_is_read_is_what_the_code_does() {
        for (Protocol<?> protocol :
                List.of(Protocol.of(Stored::new), Protocol.of(Rows::new), Protocol.of(Core.class, Map.of("size", 1)))) {
            Validator.Result result =
                    Validator.validate(protocol, Reader.create().read(protocol).orElseThrow(), 1, 100);

            assertThat(result.comparisons()).as(protocol.name()).isPositive();
        }
    }

    private static <P extends Counting> Specification<P> atMost(int most) {
        return spec -> spec.invariant("bounded", g -> g.forAll(p -> p.seen <= most));
    }

    private static List<String> constants(Protocol<?> protocol) {
        return Reader.create().read(protocol).orElseThrow().presence().stream()
                .map(GuidedClaim::name)
                .toList();
    }

    private static Report verify(Protocol<?> protocol) {
        return ToyBudget.verifier().verify(protocol);
    }

    private static Verdict verdict(Report report, String claim) {
        return report.claims().stream()
                .filter(it -> it.name().equals(claim))
                .findFirst()
                .orElseThrow(() -> new AssertionError(report.refusals()))
                .verdict();
    }
}
