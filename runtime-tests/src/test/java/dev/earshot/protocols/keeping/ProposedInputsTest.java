package dev.earshot.protocols.keeping;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestInbox;
import akka.pattern.StatusReply;
import com.typesafe.config.ConfigFactory;
import dev.earshot.protocols.consensus.LastVoting;
import dev.earshot.runtime.akka.Decisions;
import dev.earshot.runtime.akka.Group;
import dev.earshot.runtime.codec.Bytes;
import dev.earshot.runtime.node.Decision;
import dev.earshot.runtime.typed.MemberBehavior;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.lockstep.Protocol;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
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
    void a_member_refuses_a_map_that_it_cannot_copy() throws IOException {
        try (var group = new FolderGroup<>(folder, 1, LastVoting<Table>::new, Table.class).startAll()) {
            assertThatThrownBy(() -> group.get(0)
                            .propose(1, new Table(new ConcurrentHashMap<>()))
                            .toCompletableFuture()
                            .join())
                    .hasMessageContaining("the input of p0 is or holds a java.util.concurrent.ConcurrentHashMap")
                    .hasMessageNotContaining("values(");
        }
    }

    record Table(Map<Integer, Integer> rows) {}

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

    record Held(int rank, Object content) implements Comparable<Held> {
        @Override
        public int compareTo(Held other) {
            return Integer.compare(rank, other.rank);
        }
    }

    private static <V extends Comparable<V>> CompletableFuture<V> decide(V value) {
        try (Group<V, V> group = Group.of(3, Protocol.of(LastVoting<V>::new)).start()) {
            CompletableFuture<V> result = group.propose(List.of(value, value, value))
                    .thenApply(Decisions::value)
                    .toCompletableFuture();
            result.exceptionally(thrown -> null).join();
            return result;
        }
    }

    private static <V extends Comparable<V>> void assertRefused(V value, String... words) {
        assertThatThrownBy(decide(value)::join)
                .cause()
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("the input of p0")
                .hasMessageContainingAll(words);
    }

    @Test
    void a_group_refuses_a_mutable_value_without_an_equal_copy() {
        assertRefused(new Token(), "Token", "no copy that equals it");
        assertRefused(new Held(1, new byte[] {1}), "byte[]", "no copy that equals it");
    }

    @Test
    void a_group_refuses_a_value_that_it_cannot_look_into() {
        assertRefused(ByteBuffer.allocate(1), "ByteBuffer", "not known to be immutable");
        assertRefused(new Held(1, Optional.of(new AtomicInteger())), "AtomicInteger", "not known to be immutable");
        assertRefused(
                new Held(1, new ArrayList<>(List.of(ByteBuffer.allocate(1)))),
                "ByteBuffer",
                "not known to be immutable");
    }

    @Test
    void a_group_copies_what_a_read_only_wrapper_shows() {
        List<List<Integer>> lists = new ArrayList<>(List.of(batch));
        Held decided = decide(new Held(1, Collections.unmodifiableList(lists))).join();
        lists.clear();
        batch.clear();
        assertThat(decided.content()).isEqualTo(List.of(List.of(0)));
    }

    @Test
    void a_read_only_wrapper_does_not_hide_a_value_without_a_copy() {
        assertRefused(
                new Held(1, Collections.unmodifiableMap(new ConcurrentHashMap<>(Map.of(1, 2)))), "ConcurrentHashMap");
        assertRefused(
                new Held(1, Collections.unmodifiableCollection(new ConcurrentSkipListSet<>())),
                "ConcurrentSkipListSet");
        assertRefused(
                new Held(1, Collections.unmodifiableList(new ArrayList<>(List.of(new AtomicInteger())))),
                "AtomicInteger");
    }

    @Test
    void a_group_refuses_a_comparator_that_its_caller_can_change() {
        int[] rank = {0};
        assertRefused(
                new Held(1, new TreeSet<>(Comparator.comparingInt((Integer it) -> rank[it]))),
                "comparator refers to an object of int[]");
    }

    @Test
    void a_group_does_not_replace_the_class_of_a_collection() {
        assertRefused(new Held(1, new CopyOnWriteArrayList<>(batch)), "CopyOnWriteArrayList", "List.copyOf");
    }

    /** Its own objects have no type among those that it permits. */
    static sealed class Counter permits Counter.Named {
        int count;

        static final class Named extends Counter {}
    }

    record Counted(Counter counter) {}

    @Test
    void the_declaration_of_a_record_does_not_hide_one_either() {
        assertRefused(new Held(1, new Counted(new Counter())), "Counter", "not known to be immutable");
    }

    @Test
    void a_group_decides_wrappers_of_the_collections_that_it_knows() {
        for (Object content : List.of(
                Collections.unmodifiableList(batch),
                Collections.unmodifiableList(Arrays.asList(1, 2)),
                Collections.unmodifiableList(List.of(1, 2)),
                Collections.unmodifiableList(Collections.emptyList()),
                Collections.unmodifiableSet(Set.of(1, 2, 3)),
                Collections.unmodifiableSet(EnumSet.of(DayOfWeek.MONDAY)),
                Collections.unmodifiableMap(new HashMap<>()),
                Collections.unmodifiableMap(new TreeMap<>(Map.of(1, 2))))) {
            assertThat(decide(new Held(1, content)).join()).isEqualTo(new Held(1, content));
        }
    }

    @Test
    void a_group_decides_a_command_that_names_an_actor() {
        ActorTestKit kit = ActorTestKit.create();
        try {
            Held command = new Held(1, kit.createTestProbe().getRef());
            assertThat(decide(command).join()).isSameAs(command);
        } finally {
            kit.shutdownTestKit();
        }
    }

    @Test
    void a_group_decides_immutable_values_of_the_jdk() {
        for (Object content : List.of(
                new Object(),
                LocalDate.of(2020, 1, 1),
                BigDecimal.TEN,
                BigInteger.TEN,
                new UUID(1, 2),
                URI.create("a:b"),
                Locale.ROOT,
                folder,
                Bytes.of(new byte[] {1}),
                List.of(Duration.ZERO, 1.5, 'c'))) {
            assertThat(decide(new Held(1, content)).join()).isEqualTo(new Held(1, content));
        }
    }

    private static <I> I proposed(I input) {
        TestInbox<StatusReply<Decision<Integer>>> inbox = TestInbox.create();
        return new MemberBehavior.Propose<>(1, input, inbox.getRef()).input();
    }

    @Test
    void an_actors_proposal_keeps_the_input_as_it_was() {
        List<Integer> input = proposed(batch);
        batch.set(0, 7);
        assertThat(input).containsExactly(0);
    }

    @Test
    void an_actors_proposal_copies_lists_behind_maps_and_wrappers() {
        List<List<Integer>> lists = new ArrayList<>(List.of(batch));
        Held input = proposed(new Held(1, Map.of(1, lists, 2, Collections.unmodifiableList(lists))));
        batch.clear();
        lists.clear();
        assertThat(input.content()).isEqualTo(Map.of(1, List.of(List.of(0)), 2, List.of(List.of(0))));
    }

    /** It drops an element whenever it is made. */
    record Tail(List<Integer> ids) {
        Tail {
            ids = new ArrayList<>(ids.subList(1, ids.size()));
        }
    }

    @Test
    @SuppressWarnings("ModifyingCollectionWithItself") // a bad input
    void an_actors_proposal_refuses_what_it_cannot_copy() {
        List<Object> cycle = new ArrayList<>();
        cycle.add(cycle);
        Set<List<Integer>> twice = new HashSet<>(List.of(batch, List.of(1)));
        batch.set(0, 1);
        assertNotProposed(new Held(1, ByteBuffer.allocate(1)), "not known to be immutable");
        assertNotProposed(new Held(1, new ConcurrentLinkedQueue<>()), "ConcurrentLinkedQueue");
        assertNotProposed(Collections.unmodifiableMap(new ConcurrentHashMap<>()), "ConcurrentHashMap");
        assertNotProposed(new CopyOnWriteArrayList<>(), "CopyOnWriteArrayList");
        assertNotProposed(cycle, "inside itself");
        assertNotProposed(twice, "two equal keys");
        assertNotProposed(new Tail(List.of(1, 2, 3)), "changes the ids");
    }

    private static void assertNotProposed(Object input, String cause) {
        assertThatThrownBy(() -> proposed(input))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("the input is or holds a ")
                .hasMessageContaining(cause);
    }

    @Test
    void an_actor_decides_a_list_as_it_was_proposed() {
        ActorTestKit kit = ActorTestKit.create(ConfigFactory.parseString("earshot.member.journal = none"));
        try {
            var member = kit.spawn(MemberBehavior.of(First::new).create("first", 1, 0), MemberBehavior.props());
            var replies = kit.<StatusReply<Decision<Integer>>>createTestProbe();
            List<Integer> input = new ArrayList<>(List.of(5));
            var proposal = new MemberBehavior.Propose<>(1, input, replies.ref());
            input.set(0, 7);
            member.tell(proposal);
            assertThat(replies.receiveMessage(Duration.ofMinutes(2)).getValue().value())
                    .isEqualTo(5);
        } finally {
            kit.shutdownTestKit();
        }
    }

    @Test
    void a_group_without_a_result_names_the_failure() {
        try (Group<List<Integer>, Integer> group =
                Group.of(1, Protocol.of(Sharing::new)).start()) {
            Decisions<Integer> decisions =
                    group.propose(List.of(batch)).toCompletableFuture().join();
            assertThatThrownBy(decisions::value).hasMessageContaining("CopyOnWriteArrayList, which cannot be copied");
        }
    }

    /** Sends a list that has no copy. */
    static final class Sharing extends DecidingProcess<List<Integer>, Integer> {
        @Override
        protected void init(List<Integer> input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Share());
        }

        final class Share extends Round<List<Integer>> {
            @Override
            public void send(Outbox<List<Integer>> out) {
                out.broadcast(new CopyOnWriteArrayList<>());
            }

            @Override
            public void update(Mailbox<List<Integer>> in) {
                decide(in.size());
            }
        }
    }

    @Test
    void a_group_runs_with_the_input_as_it_was_proposed() {
        try (Group<List<Integer>, Integer> group =
                Group.of(1, Protocol.of(First::new)).start()) {
            assertEachKeepsItsNumber(instance -> group.propose(List.of(batch)).thenApply(Decisions::value));
        }
    }
}
