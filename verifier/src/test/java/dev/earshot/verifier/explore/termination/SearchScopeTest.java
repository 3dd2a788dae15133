package dev.earshot.verifier.explore.termination;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.lockstep.Protocol;
import java.time.DayOfWeek;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** When the scope of a search names its input values. */
class SearchScopeTest {
    abstract static class Idle<I> extends DecidingProcess<I, Integer> {
        @Override
        protected void init(I input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Wait());
        }

        final class Wait extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {}

            @Override
            public void update(Mailbox<Integer> in) {}
        }
    }

    record Range(int low, int high) {}

    static final class OfNothing extends Idle<Void> {}

    static final class OfBooleans extends Idle<Boolean> {}

    static final class OfDays extends Idle<DayOfWeek> {}

    static final class OfRanges extends Idle<Range> {}

    private static <P extends Idle<?>> String text(Supplier<P> maker, int values) {
        return SearchScope.of(Protocol.of(maker, spec -> {}).inputs(), values, 3)
                .text();
    }

    @Test
    void values_that_are_all_there_are_go_unnamed() {
        assertThat(text(OfNothing::new, 2)).isEqualTo("n=3");
        assertThat(text(OfBooleans::new, 2)).isEqualTo("n=3");
        assertThat(text(OfDays::new, 2)).isEqualTo("n=3");
    }

    @Test
    void other_values_are_counted_as_they_were_tried() {
        assertThat(text(OfBooleans::new, 1)).isEqualTo("n=3 with 1 input value");
        assertThat(text(OfRanges::new, 2)).isEqualTo("n=3 with 4 input values");
    }

    @Test
    void each_size_is_named_with_its_own_number_of_values() {
        List<SearchScope> scopes =
                List.of(new SearchScope(2, OptionalInt.of(4)), new SearchScope(3, OptionalInt.of(6)));

        assertThat(SearchScope.text(scopes)).isEqualTo("n=2 with 4 input values and n=3 with 6 input values");
    }
}
