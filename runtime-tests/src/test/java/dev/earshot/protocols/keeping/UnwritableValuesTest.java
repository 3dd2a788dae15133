package dev.earshot.protocols.keeping;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.runtime.akka.Group;
import dev.earshot.runtime.codec.ByteReader;
import dev.earshot.runtime.codec.ByteWriter;
import dev.earshot.runtime.core.ProcessFailure;
import dev.earshot.runtime.wire.Reply;
import dev.earshot.runtime.wire.Wire;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.lockstep.Protocol;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A value that cannot be written as bytes fails its instance, and the member goes on. */
@Timeout(600)
class UnwritableValuesTest {
    @TempDir
    Path folder;

    enum Place {
        NOWHERE,
        INIT,
        UPDATE,
        OUTPUT
    }

    /** Uses a comparator without a number in the place that its input names. */
    static final class Sorting extends RoundProcess<Place, Map<String, Integer>> {
        Place place;
        Set<String> names;
        boolean done;

        private Comparator<String> order(Place here) {
            return place == here ? Comparator.comparing(String::length) : null;
        }

        @Override
        protected void init(Place input) {
            place = input;
            names = new TreeSet<>(order(Place.INIT));
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Sort());
        }

        @Override
        protected Optional<Map<String, Integer>> output() {
            return done ? Optional.of(new TreeMap<>(order(Place.OUTPUT))) : Optional.empty();
        }

        final class Sort extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(0);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                names = new TreeSet<>(order(Place.UPDATE));
                done = true;
            }
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"INIT", "UPDATE", "OUTPUT"})
    void with_a_journal(Place place) throws IOException {
        try (var group = new FolderGroup<>(folder, 1, Sorting::new, Integer.class).startAll()) {
            assertOnlyItsInstanceFails(group, place);
            group.stop(0);
            assertThat(group.startAll().decide(3, Place.NOWHERE)).containsExactly(Map.of());
        }
    }

    @Test
    void without_a_journal() throws IOException {
        try (var group = new FolderGroup<>(folder, 1, Sorting::new, Integer.class)) {
            group.configure("journal = none\n");
            assertOnlyItsInstanceFails(group.startAll(), Place.OUTPUT);
        }
    }

    record Chain(Optional<Chain> rest) {
        /** Each link is two levels. */
        static Chain of(int links) {
            Chain chain = new Chain(Optional.empty());
            for (int i = 1; i < links; i++) {
                chain = new Chain(Optional.of(chain));
            }
            return chain;
        }
    }

    record Links(int kept, int sent) {}

    static final class Chaining extends DecidingProcess<Links, Integer> {
        Chain kept;
        int sent;

        @Override
        protected void init(Links input) {
            kept = Chain.of(input.kept());
            sent = input.sent();
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Show());
        }

        final class Show extends Round<Chain> {
            @Override
            public void send(Outbox<Chain> out) {
                out.broadcast(Chain.of(sent));
            }

            @Override
            public void update(Mailbox<Chain> in) {
                if (in.isComplete()) {
                    decide(sent);
                }
            }
        }
    }

    @Test
    void a_chain_may_be_as_long_as_others_can_read() throws IOException {
        try (var group = new FolderGroup<>(folder, 2, Chaining::new, Integer.class).startAll()) {
            long instance = 1;
            for (Links links : List.of(new Links(129, 1), new Links(5000, 1), new Links(1, 129), new Links(1, 5000))) {
                long number = instance++;
                assertThatThrownBy(() -> group.decide(number, links))
                        .cause()
                        .isInstanceOf(ProcessFailure.class)
                        .hasMessageContaining("nested deeper than 256");
            }
            assertThat(group.decide(instance, new Links(128, 128))).containsExactly(128, 128);
        }
    }

    static final class Wrapping<V> extends DecidingProcess<V, Optional<V>> {
        V given;

        @Override
        protected void init(V input) {
            given = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Wrap());
        }

        final class Wrap extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(0);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                decide(Optional.of(given));
            }
        }
    }

    @Test
    void a_result_may_be_too_deep_although_its_input_is_not() throws IOException {
        try (var group = new FolderGroup<>(folder, 1, Wrapping<Chain>::new, Chain.class).startAll()) {
            assertThatThrownBy(() -> group.decide(1, Chain.of(128)))
                    .cause()
                    .isInstanceOf(ProcessFailure.class)
                    .hasMessageContaining("nested deeper than 256");
            assertThat(group.decide(2, Chain.of(2))).containsExactly(Optional.of(Chain.of(2)));
        }
    }

    /** Its constructor does not give back a large one from its component. */
    record Bumped(int count) {
        Bumped {
            count = count > 1000 ? count + 1 : count;
        }
    }

    /** Each of the inputs 1, 2 and 3 makes a value that only a reader, or a later write, would stumble over. */
    static final class Bumping<V> extends DecidingProcess<V, Integer> {
        Bumped kept;
        V given;

        @Override
        @SuppressWarnings("unchecked")
        protected void init(V input) {
            kept = new Bumped(input.equals(1) ? 5000 : 0);
            given = input.equals(2) ? (V) "none" : input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Bump());
        }

        final class Bump extends Round<Bumped> {
            @Override
            public void send(Outbox<Bumped> out) {
                out.broadcast(new Bumped(given.equals(3) ? 5000 : 0));
            }

            @Override
            public void update(Mailbox<Bumped> in) {
                if (in.isComplete()) {
                    decide(0);
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "1, the constructor of Bumped changes the count",
        "2, cannot store its state",
        "3, cannot send a message"
    })
    void a_value_that_would_not_come_back_fails_its_step(int input, String cause) throws IOException {
        try (var group = new FolderGroup<>(folder, 2, Bumping<Integer>::new, Integer.class).startAll()) {
            assertThatThrownBy(() -> group.decide(1, input))
                    .cause()
                    .isInstanceOf(ProcessFailure.class)
                    .hasMessageContaining(cause);
            assertThat(group.decide(2, 0)).containsExactly(0, 0);
            group.stop(0);
            group.stop(1);
            assertThat(group.startAll().decide(3, 0)).containsExactly(0, 0);
        }
    }

    static final class Keeping extends DecidingProcess<Integer, Integer> {
        Bumped kept;

        @Override
        protected void init(Integer input) {
            kept = new Bumped(input);
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Settle());
        }

        final class Settle extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(0);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                decide(kept.count());
            }
        }
    }

    @Test
    void so_it_does_in_a_state_without_type_variables() throws IOException {
        try (var group = new FolderGroup<>(folder, 1, Keeping::new, Integer.class).startAll()) {
            assertThatThrownBy(() -> group.decide(1, 5000))
                    .cause()
                    .hasMessageContaining("the constructor of Bumped changes the count");
            assertThat(group.decide(2, 7)).containsExactly(7);
        }
    }

    record Note(String text) {}

    /** Sends and decides a note of so many characters. The input 0 sends null, and -1 decides it. */
    static final class Noting extends DecidingProcess<Integer, Note> {
        int length;

        @Override
        protected void init(Integer input) {
            length = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Tell());
        }

        final class Tell extends Round<Note> {
            @Override
            public void send(Outbox<Note> out) {
                out.broadcast(new Note(length == 0 ? null : ""));
            }

            @Override
            public void update(Mailbox<Note> in) {
                if (in.isComplete()) {
                    decide(new Note(length < 0 ? null : "x".repeat(length)));
                }
            }
        }

        static final class Claims implements Specification<Noting> {
            @Override
            public void specify(Spec<Noting> spec) {
                spec.allowTelling();
            }
        }
    }

    private static final Map<Integer, String> OBSTACLES = Map.of(
            0, "cannot send a message: Noting.Tell.send: " + Note.class.getName() + ".text() returns null",
            -1, "cannot forward its decision: " + Note.class.getName() + ".text() returns null",
            150_000, "cannot send its result: it has 300005 bytes, and the limit is 249000; decide a hash or a key");

    @Test
    void a_member_fails_the_step_whose_message_or_result_cannot_be_sent() throws IOException {
        try (var group = new FolderGroup<>(folder, 2, Noting::new, Integer.class).startAll()) {
            long instance = 1;
            for (var each : OBSTACLES.entrySet()) {
                long number = instance++;
                assertThatThrownBy(() -> group.decide(number, each.getKey()))
                        .cause()
                        .isInstanceOf(ProcessFailure.class)
                        .hasMessageContaining(each.getValue());
            }

            assertThat(group.decide(instance, 120_000)).allMatch(it -> it.text().length() == 120_000);
        }
    }

    @Test
    void so_does_a_group_that_serialises() {
        try (var group = Group.of(2, Noting::new).serialised(Integer.class).start()) {
            OBSTACLES.forEach((input, obstacle) -> {
                var bad = group.propose(List.of(input, input)).toCompletableFuture();
                var good = group.propose(List.of(1, 1)).toCompletableFuture();

                assertThatThrownBy(bad.join()::value).hasMessageContaining(obstacle);
                assertThat(good.join().value()).isEqualTo(new Note("x"));
            });
        }
    }

    @Test
    void an_old_result_that_no_client_can_read_fails_only_its_own_request() {
        Wire wire = new Wire("old", 1, 1, Protocol.of(Wrapping<Chain>::new), Chain.class, false);
        Wire notes = new Wire("old", 1, 1, Protocol.of(Noting::new), Integer.class, false);

        assertThat(replies(wire, Optional.of(Chain.of(128)), Optional.of(Chain.of(2))))
                .extracting(Reply::kind)
                .containsExactly(Reply.Kind.FAILED, Reply.Kind.LEARNED);
        assertThat(replies(notes, new Note("x".repeat(1_100_000)), new Note("x".repeat(150_000))))
                .extracting(Reply::kind)
                .containsExactly(Reply.Kind.FAILED, Reply.Kind.LEARNED);
    }

    private static List<Reply> replies(Wire wire, Object... results) {
        ByteWriter out = new ByteWriter();
        for (Object result : results) {
            wire.write(new Reply(0, 1, Reply.Kind.LEARNED, 0, result), out);
        }
        List<Reply> read = new ArrayList<>();
        wire.readAnswers(new ByteReader(out.take()), read::add, status -> {});
        return read;
    }

    private static void assertOnlyItsInstanceFails(FolderGroup<Place, Map<String, Integer>> group, Place place) {
        assertThatThrownBy(() -> group.decide(1, place))
                .cause()
                .isInstanceOf(ProcessFailure.class)
                .hasMessageContaining("the comparator of a sorted collection cannot be stored");
        assertThat(group.decide(2, Place.NOWHERE)).containsExactly(Map.of());
    }
}
