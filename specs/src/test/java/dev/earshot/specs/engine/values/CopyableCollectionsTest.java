package dev.earshot.specs.engine.values;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.engine.types.ValueKind;
import java.time.DayOfWeek;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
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
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** What crosses the boundary of a process behaves as the bare Java object does, or is refused. */
class CopyableCollectionsTest {
    private static final List<UnaryOperator<Map<String, Integer>>> OVER_MAPS = List.of(
            map -> map,
            Collections::synchronizedMap,
            Collections::unmodifiableMap,
            map -> Collections.checkedMap(map, String.class, Integer.class),
            map -> Collections.unmodifiableMap(Collections.synchronizedMap(map)));

    @SuppressWarnings("unchecked")
    private static <T> T copy(T value) {
        return (T) new StateIsolation(RoundProcess.class, List.of()).copy(value, null);
    }

    /** Neither its keys nor its values ascend as they are put. */
    private static <M extends Map<String, Integer>> M filled(M map) {
        map.put("c", 20);
        map.put("a", 30);
        map.put("B", 10);
        map.put("d", 5);
        return map;
    }

    private static List<Supplier<Map<String, Integer>>> orderedMaps() {
        List<Supplier<Map<String, Integer>>> maps = new ArrayList<>(List.of(() -> filled(new LinkedHashMap<>())));
        for (Comparator<String> order : List.of(String.CASE_INSENSITIVE_ORDER, Comparator.<String>naturalOrder())) {
            Supplier<NavigableMap<String, Integer>> tree = () -> filled(new TreeMap<>(order));
            maps.add(tree::get);
            maps.add(() -> tree.get().descendingMap());
            maps.add(() -> tree.get().tailMap("A"));
            maps.add(() -> tree.get().descendingMap().headMap("A", true));
            maps.add(() -> Collections.synchronizedNavigableMap(tree.get()).subMap("A", "z"));
        }
        return maps;
    }

    @Test
    void a_map_and_its_views_keep_their_order_and_their_keys() {
        for (Supplier<Map<String, Integer>> source : orderedMaps()) {
            for (UnaryOperator<Map<String, Integer>> over : OVER_MAPS) {
                Map<String, Integer> map = over.apply(source.get());
                String name = map.getClass() + " " + map;
                assertThat(copy(map)).as(name).hasToString(map.toString());
                assertThat(copy(map).get("C")).as(name).isEqualTo(map.get("C"));
                assertThat(copy(map.keySet()).contains("C")).as(name).isEqualTo(map.containsKey("C"));
                for (Collection<?> view : List.of(map.keySet(), map.values())) {
                    assertSameOrder(view);
                    assertSameOrder(Collections.unmodifiableCollection(view));
                    assertSameOrder(Collections.synchronizedCollection(view));
                }
            }
        }
    }

    private static void assertSameOrder(Collection<?> view) {
        assertThat(copy(view).toArray()).as("%s", view.getClass()).isEqualTo(view.toArray());
    }

    @Test
    void a_new_key_finds_its_place() {
        for (Supplier<Map<String, Integer>> source : orderedMaps()) {
            Map<String, Integer> map = Collections.synchronizedMap(source.get());
            Map<String, Integer> copy = copy(map);
            map.put("b", 1);
            copy.put("b", 1);
            assertThat(copy).hasToString(map.toString());
        }
        for (Collection<String> set : List.of(
                Collections.synchronizedSet(new TreeSet<>(String.CASE_INSENSITIVE_ORDER)),
                Collections.synchronizedCollection(new TreeSet<String>()),
                Collections.checkedSet(new TreeSet<>(Comparator.reverseOrder()), String.class))) {
            set.add("b");
            Collection<String> copy = copy(set);
            Collections.addAll(set, "B", "a", "c", "a");
            Collections.addAll(copy, "B", "a", "c", "a");
            assertThat(copy).containsExactlyElementsOf(set);
        }
    }

    @Test
    void constants_keep_their_order() {
        Map<DayOfWeek, Integer> days = new EnumMap<>(Map.of(DayOfWeek.TUESDAY, 20, DayOfWeek.FRIDAY, 10));
        assertThat(copy(days.values())).containsExactly(20, 10);

        Map<DayOfWeek, Integer> map = copy(Collections.synchronizedMap(days));
        map.put(DayOfWeek.MONDAY, 30);
        assertThat(map.values()).containsExactly(30, 20, 10);

        Set<DayOfWeek> set = copy(Collections.synchronizedSet(EnumSet.of(DayOfWeek.FRIDAY)));
        set.add(DayOfWeek.MONDAY);
        assertThat(set).containsExactly(DayOfWeek.MONDAY, DayOfWeek.FRIDAY);
    }

    @Test
    void where_java_leaves_the_order_open_keys_ascend_and_values_follow_them() {
        Map<Integer, Integer> fixed = Map.of(64, 1, 1, 3, 32, 2, 17, 4);
        for (Map<Integer, Integer> map : List.of(fixed, new HashMap<>(fixed))) {
            for (Map<Integer, Integer> shown :
                    List.of(map, Collections.unmodifiableMap(map), Collections.synchronizedMap(map))) {
                assertThat(copy(shown).keySet()).containsExactly(1, 17, 32, 64);
                assertThat(copy(shown.keySet())).containsExactly(1, 17, 32, 64);
                assertThat(copy(shown.values())).containsExactly(3, 4, 2, 1);
            }
        }
        assertThat(copy(Collections.synchronizedSet(new HashSet<>(fixed.keySet()))))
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
        assertRefused(ConcurrentHashMap.newKeySet(), "ConcurrentHashMap");
        assertThatThrownBy(() -> copy(new ConcurrentHashMap<>())).hasMessageContaining("cannot be copied");
    }

    @Test
    void a_collection_of_the_author_is_no_helper_object() {
        assertThat(ValueKind.of(Nothing.class)).isEqualTo(ValueKind.OTHER);
        assertRefused(new Nothing(), "Nothing, which cannot be copied");
    }

    @Test
    void a_reversed_set_or_map_is_refused_and_a_reversed_list_is_copied() throws ReflectiveOperationException {
        assumeTrue(Runtime.version().feature() >= 21, "reversed() came with Java 21");
        assertRefused(reversed(new LinkedHashSet<>()), "cannot be copied");
        assertRefused(reversed(new LinkedHashMap<>()), "cannot be copied");
        assertThat(copy(reversed(new ArrayList<>(List.of(1, 2))))).isEqualTo(List.of(2, 1));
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
