package dev.earshot.specs.engine.values;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.engine.types.ValueKind;
import java.time.DayOfWeek;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What crosses the boundary of a process behaves as the bare Java object does, or is refused. */
class CopyableCollectionsTest {
    private static final List<UnaryOperator<Map<String, Integer>>> OVER_MAPS =
            List.of(map -> map, Collections::unmodifiableMap);

    @SuppressWarnings("unchecked")
    private static <T> T copy(T value) {
        return (T) ValueCopier.copyOf(value);
    }

    /** Neither its keys nor its values ascend as they are put. */
    private static <M extends Map<String, Integer>> M filled(M map) {
        map.put("c", 20);
        map.put("a", 30);
        map.put("B", 10);
        map.put("d", 5);
        return map;
    }

    private static Stream<Map<String, Integer>> orderedMaps() {
        return Stream.of(
                filled(new LinkedHashMap<>()),
                filled(new TreeMap<>()),
                filled(new TreeMap<>(String.CASE_INSENSITIVE_ORDER)));
    }

    @Test
    void a_map_keeps_its_order_and_its_keys_and_a_new_key_finds_its_place() {
        orderedMaps().forEach(map -> {
            for (UnaryOperator<Map<String, Integer>> over : OVER_MAPS) {
                assertThat(copy(over.apply(map))).hasToString(map.toString());
                assertThat(copy(over.apply(map)).get("C")).isEqualTo(map.get("C"));
            }
            Map<String, Integer> copy = copy(map);
            map.put("b", 1);
            copy.put("b", 1);
            assertThat(copy).hasToString(map.toString());
        });
    }

    @Test
    void a_view_is_refused_also_behind_a_wrapper() {
        NavigableMap<String, Integer> tree = filled(new TreeMap<>());
        for (Map<String, Integer> view : List.of(
                tree.descendingMap(),
                tree.tailMap("A"),
                Collections.synchronizedMap(tree),
                Collections.checkedMap(tree, String.class, Integer.class))) {
            OVER_MAPS.forEach(over -> assertRefused(over.apply(view), "a view of another collection"));
        }
        for (Collection<?> view : List.of(
                tree.keySet(),
                tree.values(),
                tree.entrySet(),
                new HashMap<>(tree).keySet(),
                Map.copyOf(tree).values(),
                new TreeSet<>(tree.keySet()).headSet("b"),
                Arrays.asList(1, 2).subList(0, 1),
                Collections.synchronizedList(new ArrayList<>()),
                ConcurrentHashMap.newKeySet())) {
            assertRefused(view, "a view of another collection");
            assertRefused(Collections.unmodifiableCollection(view), "a view of another collection");
        }
    }

    @Test
    void a_sublist_of_an_array_list_stands_alone_and_keeps_its_mutability() {
        List<Integer> whole = new ArrayList<>(List.of(1, 2, 3));

        List<Integer> part = copy(whole.subList(1, 3));
        part.add(4);

        assertThat(part).containsExactly(2, 3, 4);
        assertThat(whole).containsExactly(1, 2, 3);
        assertThat(copy(Collections.unmodifiableList(whole).subList(1, 3))).isUnmodifiable();
        assertThat(copy(List.copyOf(whole).subList(1, 3))).isUnmodifiable();
    }

    @Test
    void constants_keep_their_order() {
        Map<DayOfWeek, Integer> days = copy(new EnumMap<>(Map.of(DayOfWeek.TUESDAY, 20, DayOfWeek.FRIDAY, 10)));
        days.put(DayOfWeek.MONDAY, 30);

        assertThat(days.values()).containsExactly(30, 20, 10);
        assertThat(copy(Collections.unmodifiableSet(EnumSet.of(DayOfWeek.FRIDAY, DayOfWeek.MONDAY))))
                .containsExactly(DayOfWeek.MONDAY, DayOfWeek.FRIDAY)
                .isUnmodifiable();
    }

    @Test
    void where_java_leaves_the_order_open_keys_ascend_and_values_follow_them() {
        Map<Integer, Integer> fixed = Map.of(64, 1, 1, 3, 32, 2, 17, 4);
        for (Map<Integer, Integer> map : List.of(fixed, new HashMap<>(fixed))) {
            for (UnaryOperator<Map<Integer, Integer>> over :
                    List.<UnaryOperator<Map<Integer, Integer>>>of(it -> it, Collections::unmodifiableMap)) {
                assertThat(copy(over.apply(map)).keySet()).containsExactly(1, 17, 32, 64);
                assertThat(copy(over.apply(map)).values()).containsExactly(3, 4, 2, 1);
            }
        }
        assertThat(copy(Collections.unmodifiableCollection(Set.copyOf(fixed.keySet()))))
                .containsExactly(1, 17, 32, 64);
    }

    private static void assertRefused(Object value, String cause) {
        assertThatThrownBy(() -> copy(Optional.of(value)))
                .isInstanceOf(ProtocolException.class)
                .hasMessageContaining(cause);
    }

    @Test
    void no_view_or_wrapper_hides_a_collection_without_a_copy() {
        int[] rank = {0};
        Comparator<String> byRank = Comparator.comparingInt(key -> rank[0]);
        for (UnaryOperator<Map<String, Integer>> over : OVER_MAPS) {
            assertRefused(over.apply(new ConcurrentHashMap<>()), "ConcurrentHashMap, which cannot be copied");
            assertRefused(over.apply(new IdentityHashMap<>()), "IdentityHashMap, which cannot be copied");
            assertRefused(over.apply(new LinkedHashMap<>(4, 1, true)), "in access order");
            assertRefused(over.apply(new TreeMap<>(byRank)), "comparator refers to an object of int[]");
        }
        assertRefused(new PriorityQueue<>(byRank), "comparator refers to an object of int[]");
        assertRefused(Collections.unmodifiableList(new CopyOnWriteArrayList<>()), "CopyOnWriteArrayList");
        StringBuilder order = new StringBuilder();
        assertRefused(
                new TreeSet<String>(Comparator.comparingInt(order::indexOf)),
                "comparator refers to an object of StringBuilder");
        assertThatThrownBy(() -> copy(new ConcurrentHashMap<>())).hasMessageContaining("cannot be copied");
    }

    @Test
    void a_collection_of_the_author_is_no_helper_object() {
        assertThat(ValueKind.of(Nothing.class)).isEqualTo(ValueKind.OTHER);
        assertRefused(new Nothing(), "Nothing, which cannot be copied");
    }

    @Test
    void a_reversed_collection_is_a_view() throws ReflectiveOperationException {
        assumeTrue(Runtime.version().feature() >= 21, "reversed() came with Java 21");
        assertRefused(reversed(new LinkedHashSet<>()), "a view of another collection");
        assertRefused(reversed(new LinkedHashMap<>()), "a view of another collection");
        assertRefused(reversed(new ArrayList<>(List.of(1, 2))), "a view of another collection");
    }

    private static Object reversed(Object collection) throws ReflectiveOperationException {
        return collection.getClass().getMethod("reversed").invoke(collection);
    }

    /** A collection without a superclass of the JDK. */
    private static final class Nothing implements Collection<Object> {
        @Override
        public int size() {
            return 0;
        }

        @Override
        public boolean isEmpty() {
            return true;
        }

        @Override
        public boolean contains(Object element) {
            return false;
        }

        @Override
        public Iterator<Object> iterator() {
            return Collections.emptyIterator();
        }

        @Override
        public Object[] toArray() {
            return new Object[0];
        }

        @Override
        public <T> T[] toArray(T[] array) {
            return array;
        }

        @Override
        public boolean add(Object element) {
            return false;
        }

        @Override
        public boolean remove(Object element) {
            return false;
        }

        @Override
        public boolean containsAll(Collection<?> others) {
            return others.isEmpty();
        }

        @Override
        public boolean addAll(Collection<?> others) {
            return false;
        }

        @Override
        public boolean removeAll(Collection<?> others) {
            return false;
        }

        @Override
        public boolean retainAll(Collection<?> others) {
            return false;
        }

        @Override
        public void clear() {}
    }
}
