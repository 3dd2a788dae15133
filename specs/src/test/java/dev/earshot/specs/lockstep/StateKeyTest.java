package dev.earshot.specs.lockstep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StateKeyTest {
    @Test
    void states_of_one_content_differ_by_their_aliases() {
        List<Integer> log = new ArrayList<>();
        Object[] shared = {log, Optional.of(log)};
        Object[] apart = {log, Optional.of(new ArrayList<>(log))};

        assertThat(StateKey.of(shared)).isEqualTo(StateKey.of(shared.clone())).isNotEqualTo(StateKey.of(apart));
        assertThat(StateKey.of(shared).has(apart)).isFalse();
        assertThat(StateKey.of(apart).has(shared)).isFalse();
        assertThat(StateKey.of(apart).has(new Object[] {new ArrayList<>(), Optional.of(log)}))
                .isTrue();
    }

    @Test
    void an_alias_of_an_immutable_value_does_not_count() {
        List<Integer> log = List.of(1);

        assertThat(StateKey.of(new Object[] {log, log})).isEqualTo(StateKey.of(new Object[] {log, List.of(1)}));
    }

    /** Its send joins two lists. Its update drains an input that is a list. */
    static final class Careless<V> extends DecidingProcess<V, V> {
        List<Integer> log = new ArrayList<>();
        List<Integer> backup = new ArrayList<>();
        V x;

        @Override
        protected void init(V input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Step());
        }

        final class Step extends Round<V> {
            @Override
            public void send(Outbox<V> out) {
                backup = x instanceof Integer ? log : backup;
            }

            @Override
            public void update(Mailbox<V> in) {
                if (x instanceof List<?> list) {
                    list.clear();
                }
            }
        }
    }

    @Test
    void a_send_that_makes_an_alias_changes_the_state() {
        Lockstep<?> run = Lockstep.start(Protocol.of(Careless<Integer>::new), List.of(1));

        assertThatThrownBy(run::send).hasMessageStartingWith("Careless.Step.send changed field backup");
    }

    @Test
    void an_algorithm_that_changes_a_value_of_its_type_variable_gets_no_verdict() {
        Lockstep<?> run =
                Lockstep.start(Protocol.of(Careless<List<Integer>>::new), List.of(new ArrayList<>(List.of(1))));
        run.refuseSharing();

        run.step(HeardOfSets.complete(1));

        assertThatThrownBy(run::refuseSharing)
                .hasMessage("Careless or one of its claims changed the input of p0 to [];"
                        + " processes share the values of type variables, so change a copy, or declare the type");
    }
}
