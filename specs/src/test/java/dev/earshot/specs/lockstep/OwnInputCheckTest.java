package dev.earshot.specs.lockstep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.Round;
import dev.earshot.specs.StateClaim;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** The reference tries all inputs from 0 to 2 among three processes. */
@NullMarked
class OwnInputCheckTest {
    private static final List<List<Integer>> ALL_INPUTS = IntStream.range(0, 27)
            .mapToObj(i -> List.of(i % 3, i / 3 % 3, i / 9))
            .toList();

    static final class Keeper extends DecidingProcess<Integer, Integer> {
        int x;

        @Override
        protected void init(Integer input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Idle());
        }

        final class Idle extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {}

            @Override
            public void update(Mailbox<Integer> in) {}
        }
    }

    private static Protocol<Keeper> given(StateClaim<Keeper> condition) {
        return Protocol.of(Keeper::new, spec -> spec.given("the condition", condition));
    }

    @Test
    void an_input_is_refused_exactly_if_no_inputs_of_the_others_satisfy_the_condition() {
        List<StateClaim<Keeper>> conditions = List.of(
                g -> g.forAll(p -> p.x <= 1),
                g -> g.none(p -> p.x == 2),
                g -> !g.exists(p -> p.x == 2),
                g -> g.exists(p -> p.x == 2),
                g -> !g.forAll(p -> p.x == 2),
                g -> g.forAll(p -> p.x >= 1) && g.forAll(p -> p.x <= 1),
                g -> g.forAll(p -> p.x == 0) || g.forAll(p -> p.x == 1),
                g -> g.exists(p -> p.x == 0) && g.forAll(p -> p.x < g.n() - 1),
                g -> g.forAll(p -> p.x == p.id().index()),
                g -> g.forAll(p -> g.exists(q -> q.x != p.x)),
                g -> g.forAll(p -> g.forAll(q -> q.x == p.x)),
                g -> g.at(Pid.of(1)).x == 0,
                g -> g.count(p -> p.x == 0) == 2,
                g -> g.distinct(p -> p.x) == g.n());

        for (StateClaim<Keeper> condition : conditions) {
            Protocol<Keeper> protocol = given(condition);
            for (int place = 0; place < 9; place++) {
                int process = place / 3;
                int input = place % 3;
                boolean isPossible = ALL_INPUTS.stream()
                        .anyMatch(all -> all.get(process) == input
                                && protocol.givenBrokenBy(all).isEmpty());

                assertThat(catchThrowable(() -> new OwnInputCheck<>(protocol).require(input, process, 3)) == null)
                        .as("condition %d, input %d of p%d", conditions.indexOf(condition), input, process)
                        .isEqualTo(isPossible);
            }
        }
    }

    @Test
    void the_refusal_names_the_input_and_the_condition() {
        assertThatThrownBy(() -> new OwnInputCheck<>(given(g -> g.forAll(p -> p.x <= 1))).require(2, 1, 3))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("the input 2 of p1 violates the precondition \"the condition\" of Keeper,"
                        + " so the claims do not cover such a run");
    }
}
