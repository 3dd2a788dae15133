package dev.earshot.runtime.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.toy.ToyLastVoting;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Collections as bytes, for an algorithm whose fields hold none. */
class CollectionOrderTest {
    record Parcel(Map<String, Integer> map, Set<String> set, Collection<Integer> all) {}

    static final class Courier extends DecidingProcess<Parcel, Integer> {
        static final Comparator<String> ANY_CASE = String.CASE_INSENSITIVE_ORDER;
        static final Comparator<String> DESCENDING = ANY_CASE.reversed();

        @Override
        protected void init(Parcel input) {}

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

    private final Codec<Object> codec = Codec.ofInputs(Protocol.of(Courier::new), Integer.class);

    private Parcel carried(Parcel parcel) {
        return (Parcel) codec.read(new ByteReader(codec.bytes(parcel)));
    }

    private Map<String, Integer> carried(Map<String, Integer> map) {
        return carried(new Parcel(map, Set.of(), List.of())).map();
    }

    @Test
    void a_sorted_map_keeps_its_comparator() {
        Map<String, Integer> map = new TreeMap<>(Courier.ANY_CASE);
        map.put("a", 2);
        assertThat(carried(map).get("A")).isEqualTo(2);
        assertThat(carried(Collections.unmodifiableMap(map)).get("A")).isEqualTo(2);
    }

    private byte[] bytesWith(long traits) {
        ByteWriter out = new ByteWriter();
        // an empty map and an empty set; then the traits, no comparator, and the one element 7
        LongStream.of(0, 0, -1 - traits, 0, 1, 7).forEach(out::writeNumber);
        return out.take();
    }

    @Test
    void each_wrapper_of_a_tree_has_its_own_frozen_bytes() {
        NavigableSet<Integer> tree = new TreeSet<>(Set.of(7));
        Map<Integer, Collection<Integer>> wrappers = Map.of(
                42,
                Collections.unmodifiableNavigableSet(tree),
                256 + 42,
                Collections.unmodifiableCollection(tree),
                512 + 42,
                Collections.unmodifiableSet(tree),
                768 + 42,
                Collections.unmodifiableSortedSet(tree));

        wrappers.forEach((traits, wrapper) -> {
            Parcel parcel = (Parcel) codec.read(new ByteReader(bytesWith(traits)));

            assertThat(parcel.all()).hasSameClassAs(wrapper).containsExactly(7);
            assertThat(codec.bytes(new Parcel(parcel.map(), parcel.set(), wrapper)))
                    .isEqualTo(bytesWith(traits));
        });
    }

    /** A view without a wrapper, a sorted view of a priority queue, and views that do not exist. */
    @ParameterizedTest
    @ValueSource(longs = {256 + 40, 768 + 22, 1024 + 42, (1L << 40) + 42})
    void a_view_that_does_not_fit_is_malformed(long traits) {
        assertThatThrownBy(() -> codec.read(new ByteReader(bytesWith(traits)))).isInstanceOf(MalformedException.class);
    }

    /** Its order does not tell all apart that {@code equals} does. */
    record Version(int number, String author) implements Comparable<Version> {
        @Override
        public int compareTo(Version other) {
            return Integer.compare(number, other.number);
        }
    }

    record Versions(Map<Version, Integer> sizes) {}

    @Test
    void a_sorted_map_in_a_value_finds_its_keys_by_their_order() {
        Codec<Object> values = Codec.ofInputs(Protocol.of(ToyLastVoting<String>::new), Versions.class);
        Versions given = new Versions(new TreeMap<>(Map.of(new Version(2, "x"), 5)));
        Versions read = (Versions) values.read(new ByteReader(values.bytes(given)));
        assertThat(read.sizes().get(new Version(2, "y"))).isEqualTo(5);
        assertThat(read.sizes()).isInstanceOf(TreeMap.class);
    }

    @Test
    void a_comparator_without_a_number_is_refused() {
        assertThatThrownBy(() -> carried(new TreeMap<>(Comparator.comparing(String::length))))
                .hasMessageContaining("keep it in a static final field");
    }

    @Test
    void a_key_that_the_receiver_adds_finds_its_place() {
        Map<String, Integer> map = carried(new TreeMap<>(Map.of("b", 1)));
        map.put("a", 2);
        assertThat(map.keySet()).containsExactly("a", "b");
    }

    @Test
    void other_collections_are_refused_as_in_a_state() {
        assertThatThrownBy(() -> carried(new LinkedHashMap<>(4, 1, true))).hasMessageContaining("in access order");
        for (Collection<Integer> all :
                List.<Collection<Integer>>of(new CopyOnWriteArrayList<>(), new CopyOnWriteArraySet<>())) {
            assertThatThrownBy(() -> carried(new Parcel(Map.of(), Set.of(), all)))
                    .hasMessageContaining("which cannot be copied");
        }
        for (Collection<Integer> all : List.<Collection<Integer>>of(
                Collections.newSetFromMap(new TreeMap<>()), new TreeMap<>(Map.of("a", 1)).values())) {
            assertThatThrownBy(() -> carried(new Parcel(Map.of(), Set.of(), all)))
                    .hasMessageContaining("a view of another collection");
        }
    }

    @Test
    void a_descending_map_needs_the_reversed_comparator() {
        NavigableMap<String, Integer> map = new TreeMap<>(Courier.ANY_CASE);
        map.putAll(Map.of("a", 1, "B", 2));
        assertThat(carried(new TreeMap<>(map.descendingMap())).keySet()).containsExactly("B", "a");
    }
}
