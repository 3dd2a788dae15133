package dev.earshot.protocols.keeping;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.protocols.consensus.LastVoting;
import dev.earshot.runtime.akka.Decisions;
import dev.earshot.runtime.akka.Group;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.lockstep.Protocol;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A caller that reuses one list for all its proposals. */
@Timeout(600)
class ProposedInputsTest {
    private static final int INSTANCES = 200;

    private final List<Integer> batch = new ArrayList<>(List.of(0));

    @TempDir
    Path folder;

    /** Decides the first number of its own input. */
    static final class First extends DecidingProcess<List<Integer>, Integer> {
        int first;

        @Override
        protected void init(List<Integer> input) {
            first = input.get(0);
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Decide());
        }

        final class Decide extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(first);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                decide(first);
            }
        }
    }

    private void assertEachKeepsItsNumber(IntFunction<CompletionStage<Integer>> propose) {
        List<CompletionStage<Integer>> results = new ArrayList<>();
        for (int instance = 1; instance <= INSTANCES; instance++) {
            batch.set(0, instance);
            results.add(propose.apply(instance));
            batch.set(0, 0);
        }
        for (int instance = 1; instance <= INSTANCES; instance++) {
            assertThat(results.get(instance - 1).toCompletableFuture().join()).isEqualTo(instance);
        }
    }

    @Test
    void a_member_runs_with_the_input_as_it_was_proposed() throws IOException {
        try (var group = new FolderGroup<>(folder, 1, First::new, Integer.class).startAll()) {
            assertEachKeepsItsNumber(instance -> group.get(0).propose(instance, batch));
        }
    }

    record Batch(List<Integer> ids) implements Comparable<Batch> {
        @Override
        public int compareTo(Batch other) {
            return ids.get(0).compareTo(other.ids.get(0));
        }
    }

    @Test
    void so_does_a_group_whose_values_are_of_a_type_parameter() {
        try (Group<Batch, Batch> group =
                Group.of(1, Protocol.of(LastVoting<Batch>::new)).start()) {
            assertEachKeepsItsNumber(instance -> group.propose(List.of(new Batch(batch)))
                    .thenApply(it -> it.value().ids().get(0)));
        }
    }

    /** It is equal only to itself. */
    static final class Token implements Comparable<Token> {
        final List<String> names = new ArrayList<>(List.of("a"));

        @Override
        public int compareTo(Token other) {
            return Integer.compare(System.identityHashCode(this), System.identityHashCode(other));
        }
    }

    @Test
    void a_value_without_an_equal_copy_is_decided_itself() {
        Token token = new Token();
        try (Group<Token, Token> group =
                Group.of(3, Protocol.of(LastVoting<Token>::new)).start()) {
            assertThat(group.propose(List.of(token, token, token))
                            .toCompletableFuture()
                            .join()
                            .value())
                    .isSameAs(token);
        }
    }

    @Test
    void so_does_a_group() {
        try (Group<List<Integer>, Integer> group =
                Group.of(1, Protocol.of(First::new)).start()) {
            assertEachKeepsItsNumber(instance -> group.propose(List.of(batch)).thenApply(Decisions::value));
        }
    }
}
