package dev.earshot.specs.engine.values;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.engine.types.ValueType;
import dev.earshot.specs.lockstep.Content;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.WeakHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class StateIsolationTest {
    enum Colour {
        RED,
        GREEN,
        BLUE
    }

    static final class Link {
        Link next;
    }

    record Doubling(List<Integer> all) {
        Doubling {
            all = all.stream().map(it -> 2 * it).collect(Collectors.toCollection(ArrayList::new));
        }
    }

    /** What a process does in its first update, and in the later ones. */
    enum Script {
        GATHER(p -> p.seen.addAll(List.of(64, 32, 16, 0)), p -> p.tally.count()),
        LIFO(p -> p.other = Collections.asLifoQueue(new ArrayDeque<>()), p -> {}),
        ALIAS(p -> p.other = p.log, p -> p.seen.add(1)),
        ALIAS_CHANGED(p -> p.other = p.log, p -> p.log.add(1)),
        ROWS(p -> Arrays.fill(p.rows, new int[1]), p -> p.rows[0][0]++),
        WRAPPER(p -> p.other = Collections.unmodifiableSet(p.seen), p -> p.seen.add(1)),
        KEYS(p -> p.other = p.votes.keySet(), p -> {}),
        SUB_LIST(p -> p.other = p.log.subList(0, 1), p -> {}),
        EMPTY_RANGE(p -> p.other = p.log.subList(1, 1), p -> {}),
        WRAPPED_RANGE(p -> p.other = Collections.unmodifiableList(p.log.subList(0, 1)), p -> {}),
        RANGE_OF_EQUAL(p -> p.other = new ArrayList<>(p.log).subList(0, 1), p -> p.log.clear()),
        EMPTY_RANGE_OF_SET(p -> p.other = p.sorted.headSet(5), p -> {}),
        DESCENDING(p -> p.other = p.sorted.descendingSet().descendingSet(), p -> {}),
        RANGE_OF_EQUAL_SET(p -> p.other = new TreeSet<>(p.sorted).headSet(5), p -> p.sorted.add(1)),
        KEYS_OF_RANGE(p -> p.other = p.ranks.headMap(5).keySet(), p -> {}),
        SYNCHRONISED_VALUES(p -> p.other = Collections.synchronizedMap(p.votes).values(), p -> {}),
        RANGE_OF_ARRAY(p -> p.other = Arrays.asList(p.boxes).subList(1, 1), p -> {}),
        RANGE_OF_EQUAL_ARRAY(p -> p.other = Arrays.asList(p.boxes.clone()).subList(0, 1), p -> p.boxes[0] = 1),
        WRAPPED_ENUMS(p -> p.shown = Collections.unmodifiableSet(p.colours), p -> p.colours.add(Colour.BLUE)),
        WRAPPED_EQUAL_ENUMS(
                p -> p.shown = Collections.unmodifiableSet(EnumSet.noneOf(Colour.class)),
                p -> p.colours.add(Colour.BLUE)),
        CYCLE(p -> p.link.next = p.link, p -> {}),
        SENTINEL(p -> p.link = Owner.NONE, p -> {}),
        COMPARATOR(p -> p.other = new TreeSet<>(Comparator.comparingInt((Integer it) -> p.log.indexOf(it))), p -> {}),
        ACCESS_ORDER(p -> p.votes = new LinkedHashMap<>(4, 1, true), p -> {}),
        CONSTRUCTOR(p -> p.doubling = new Doubling(List.of(1)), p -> {}),
        UNKNOWN(p -> p.votes = new WeakHashMap<>(), p -> {});

        @SuppressWarnings("ImmutableEnumChecker")
        final Consumer<Owner> first;

        @SuppressWarnings("ImmutableEnumChecker")
        final Consumer<Owner> later;

        Script(Consumer<Owner> first, Consumer<Owner> later) {
            this.first = first;
            this.later = later;
        }
    }

    static final class Owner extends RoundProcess<List<Integer>, List<Integer>> {
        static final Link NONE = new Link();

        final Script script;
        final Set<Integer> seen = new HashSet<>();
        final int[][] rows = new int[2][1];
        final Tally tally = new Tally();
        Map<Integer, Integer> votes = new HashMap<>();
        List<Integer> log;
        Collection<Integer> other;
        Link link = new Link();
        Doubling doubling;
        final TreeSet<Integer> sorted = new TreeSet<>();
        final TreeMap<Integer, Integer> ranks = new TreeMap<>();
        final Integer[] boxes = new Integer[2];
        final Set<Colour> colours = EnumSet.noneOf(Colour.class);
        Set<Colour> shown;
        int heard;
        boolean sendChanges;
        boolean outputChanges;

        final class Tally {
            int sum;

            void count() {
                sum += position() + 1;
            }
        }

        Owner(Script script) {
            this.script = script;
        }

        @Override
        protected void init(List<Integer> input) {
            log = input;
            log.add(position());
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Step());
        }

        @Override
        protected Optional<List<Integer>> output() {
            tally.sum += outputChanges ? 1 : 0;
            return Optional.of(log);
        }

        final class Step extends Round<List<Integer>> {
            @Override
            public void send(Outbox<List<Integer>> out) {
                rows[1][0] += sendChanges ? 1 : 0;
                out.broadcast(log);
            }

            @Override
            public void update(Mailbox<List<Integer>> in) {
                for (List<Integer> message : in) {
                    heard += message.size();
                    message.clear();
                }
                (round() == 0 ? script.first : script.later).accept(Owner.this);
            }
        }
    }

    private static final String OWNER = Owner.class.getName();

    private static Lockstep<Owner> run(Script script) {
        List<Integer> shared = new ArrayList<>(List.of(7));
        Lockstep<Owner> run = Lockstep.start(Protocol.of(() -> new Owner(script)), List.of(shared, shared));
        run.step(HeardOfSets.complete(2));
        run.step(HeardOfSets.complete(2));
        return run;
    }

    private static void refused(Script script, String message) {
        assertThatThrownBy(() -> run(script))
                .isInstanceOf(ProtocolException.class)
                .hasMessage(message.replace("@", OWNER));
    }

    @Test
    void inputs_messages_outputs_and_earlier_states_are_copies() {
        Lockstep<Owner> run = run(Script.GATHER);
        ((List<?>) run.output(Pid.of(1)).orElseThrow()).clear();

        Owner last = run.now().at(Pid.of(1));
        assertThat(last.log).containsExactly(7, 1);
        assertThat(last.heard).isEqualTo(8);
        assertThat(last.tally.sum).isEqualTo(2);
        assertThat(run.before().at(last).tally.sum).isZero();
        assertThat(run.initial().at(last).seen).isEmpty();
        assertThat(run.protocol().fields().print(last))
                .startsWith("seen={0, 16, 32, 64} rows=[[0], [0]] tally=Tally[sum=2] votes={} log=[7, 1]");
    }

    @Test
    void a_restored_inner_helper_belongs_to_its_new_process() {
        Lockstep<Owner> run = run(Script.GATHER);
        Owner first = run.now().at(Pid.of(0));

        run.protocol().fields().restore(first, run.values()[1]);
        first.tally.count();

        assertThat(first.tally.sum).isEqualTo(3);
    }

    @Test
    void hashes_capacity_and_history_do_not_show_in_the_order() {
        assertThat(run(Script.GATHER).now().at(Pid.of(0)).seen).containsExactly(0, 16, 32, 64);
        assertThat(ValueCopier.copyOf(Set.of(Colour.BLUE, Colour.RED, Colour.GREEN)))
                .hasToString("[RED, GREEN, BLUE]");
        assertThat(ValueCopier.copyOf(Map.of(Pid.of(10), 1, Pid.of(9), 2, Pid.of(0), 3)))
                .hasToString("{p0=3, p9=2, p10=1}");
        assertThat(Content.key(new HashSet<>(List.of(32, 16)))).isEqualTo(Content.key(new HashSet<>(List.of(16, 32))));
        assertThat(Content.key(new LinkedHashSet<>(List.of(32, 16))))
                .isNotEqualTo(Content.key(new LinkedHashSet<>(List.of(16, 32))));
    }

    @Test
    void a_copy_keeps_all_that_code_can_observe_of_a_container() {
        Set<Object> keys = new HashSet<>();
        for (CollectionForm form : CollectionForm.values()) {
            for (ReadOnlyView view : ReadOnlyView.values()) {
                if (!view.fits(form) || (form.isImmutable() && view == ReadOnlyView.WHOLE)) {
                    continue;
                }
                CollectionTraits container =
                        new CollectionTraits(form, view, form.isSorted() ? Comparator.comparing(Colour::name) : null);
                Object value = container.make(
                        ValueType.of(Object.class), new Object[] {Colour.GREEN, Colour.BLUE, Colour.RED, Colour.BLUE});

                Object copy = ValueCopier.copyOf(value);

                assertThat(CollectionTraits.of(copy)).isEqualTo(container);
                assertThat(copy).hasToString(value.toString());
                assertThat(Content.key(copy)).isEqualTo(Content.key(value));
                assertThat(keys.add(Content.key(copy)))
                        .as("%s is unlike the others", container)
                        .isTrue();
            }
        }
        assertThatThrownBy(() -> ((Set<?>) ValueCopier.copyOf(Set.of(1, 2))).remove(3))
                .isInstanceOf(UnsupportedOperationException.class);
    }

    @Test
    void a_change_shows_in_all_places_that_hold_the_object() {
        assertThat(run(Script.ALIAS).now().at(Pid.of(0)).other).containsExactly(7, 0);
        assertThat(run(Script.ALIAS_CHANGED).now().at(Pid.of(0)).other).containsExactly(7, 0, 1);
        assertThat(run(Script.WRAPPER).now().at(Pid.of(0)).other).containsExactly(1);
        assertThat(run(Script.WRAPPED_ENUMS).now().at(Pid.of(0)).shown).containsExactly(Colour.BLUE);
        assertThat(run(Script.ROWS).now().at(Pid.of(0)).rows[1]).containsExactly(1);
    }

    private static void refusedAsView(Script script, String copy) {
        refused(
                script,
                "field other of @ holds a view of another collection, which no copy would follow; write new " + copy
                        + "<>(view)");
    }

    @Test
    void a_stored_view_is_refused_with_the_copy_to_write() {
        for (Script list : List.of(
                Script.SUB_LIST,
                Script.EMPTY_RANGE,
                Script.WRAPPED_RANGE,
                Script.RANGE_OF_EQUAL,
                Script.RANGE_OF_ARRAY,
                Script.RANGE_OF_EQUAL_ARRAY,
                Script.SYNCHRONISED_VALUES)) {
            refusedAsView(list, "ArrayList");
        }
        for (Script sorted : List.of(
                Script.EMPTY_RANGE_OF_SET, Script.DESCENDING, Script.RANGE_OF_EQUAL_SET, Script.KEYS_OF_RANGE)) {
            refusedAsView(sorted, "TreeSet");
        }
        refusedAsView(Script.KEYS, "LinkedHashSet");
        refusedAsView(Script.LIFO, "ArrayDeque");
    }

    @Test
    void a_wrapped_enum_set_follows_only_the_set_that_it_shows() {
        assertThat(run(Script.WRAPPED_EQUAL_ENUMS).now().at(Pid.of(0)).shown).isEmpty();
    }

    @Test
    void what_a_copy_would_change_is_refused_by_name() {
        refused(
                Script.CYCLE,
                "field link of @ holds a Link inside itself, or values that are nested deeper than 256; keep such objects in a list or a map, and refer to them by their keys");
        refused(
                Script.SENTINEL,
                "field link of @ holds the mutable object Owner.NONE, which no copy would equal; make a new object, or use a record");
        refused(
                Script.COMPARATOR,
                "field other of @ holds a sorted collection whose comparator refers to an object of Owner, which can change; use a lambda that reads only its arguments, or sort where the order is needed");
        refused(
                Script.ACCESS_ORDER,
                "field votes of @ holds a LinkedHashMap in access order, which reading changes; use the order of insertion, and remove and put a key to move it");
        refused(
                Script.CONSTRUCTOR,
                "field doubling of @ holds a record that cannot be copied, since the constructor of Doubling changes the all that it is given; move that code into a static method");

        assertThatThrownBy(() -> run(Script.UNKNOWN))
                .hasMessageStartingWith(
                        "field votes of " + OWNER + " holds a java.util.WeakHashMap, which cannot be copied");
    }

    @Test
    void sends_outputs_and_claims_change_nothing_in_place() {
        Lockstep<Owner> run = run(Script.GATHER);
        Owner first = run.now().at(Pid.of(0));
        first.outputChanges = true;
        first.sendChanges = true;

        assertThatThrownBy(run::checkOutputs).hasMessageStartingWith("Owner.output changed field tally of p0");
        assertThatThrownBy(() -> run.reading("a claim", () -> first.seen.add(5)))
                .hasMessageStartingWith("a claim changed field seen of p0");
        assertThatThrownBy(run::send).hasMessageStartingWith("Owner.Step.send changed field rows");
    }
}
