package dev.earshot.runtime.node;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.runtime.journal.JournalFile;
import dev.earshot.runtime.member.Instance;
import dev.earshot.runtime.member.MemberMachine;
import java.lang.reflect.Field;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Each test plants a fault in the private state of p0, as a bug would. */
@NullMarked
class NodeAssertionsTest {
    private final ScriptedGroup group = new ScriptedGroup();

    @BeforeEach
    void start() {
        group.start(0, 1, 2);
        group.decide(1, 7);
        group.run(50);
    }

    private static Field field(Object owner, String name) throws NoSuchFieldException {
        Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }

    private static Object part(Object whole, String... path) {
        try {
            Object part = whole;
            for (String name : path) {
                part = field(part, name).get(part);
            }
            return part;
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(e.toString(), e);
        }
    }

    private static void set(Object owner, String name, Object value) {
        try {
            field(owner, name).set(owner, value);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(e.toString(), e);
        }
    }

    private Object groups() {
        return part(group.get(0), "groups");
    }

    private MemberMachine<?> instances() {
        return (MemberMachine<?>) Objects.requireNonNull(((Map<?, ?>) part(groups(), "machines")).get(0));
    }

    private Map<?, ?> undecided() {
        return (Map<?, ?>) part(groups(), "undecided", "undecided");
    }

    private void changeTheJournal() {
        JournalFile<?> journal = (JournalFile<?>) ((Optional<?>) part(group.get(0), "journal")).orElseThrow();
        journal.note(journal.note());
    }

    private static void assertBreaks(String invariant, Runnable step) {
        assertThatThrownBy(step::run)
                .isInstanceOf(InvariantViolation.class)
                .hasMessageStartingWith("p0 stops, since an invariant of Earshot is broken: " + invariant + " (")
                .hasMessageEndingWith(
                        "); this is a bug in Earshot; keep its journal, start it again, and report this message");
    }

    @Test
    void a_clock_that_goes_back() {
        group.now = 0;

        assertBreaks("the clock never goes back", group.get(0)::begin);
    }

    @Test
    void a_bar_that_has_not_reached_the_instances() {
        group.get(0).history().orElseThrow().barred().add(2, 2);

        assertBreaks("no instance starts in which it may have voted before", () -> group.decide(2, 7));
    }

    @Test
    void a_change_between_the_sync_and_the_messages() {
        group.afterOutcome = this::changeTheJournal;

        assertBreaks("no message leaves before the journal is synced", () -> group.decide(2, 7));
    }

    @Test
    void a_result_that_is_told_at_once() {
        group.propose(0, 0, 2, 7);
        Instance<?> instance = (Instance<?>) undecided().values().iterator().next();

        assertBreaks("no result leaves before the journal is synced", () -> instance.output(0, 0, 7));
    }

    @Test
    void a_change_of_admission_after_the_sync() {
        group.afterSync = () -> set(part(group.get(0), "links"), "unkept", true);

        assertBreaks("no hello leaves before the admission state is synced", () -> group.decide(2, 7));
    }

    @Test
    void an_instance_that_is_given_up_and_goes_on() {
        group.propose(0, 0, 2, 7);
        ((Instance<?>) undecided().values().iterator().next()).absent(0);

        assertBreaks("an instance has one outcome", () -> group.decide(2, 7));
    }

    @Test
    void an_instance_that_ends_without_an_outcome() {
        group.propose(0, 0, 2, 7);
        instances().abandon(2);
        set(part(instances(), "outcomes"), "size", 0);

        assertBreaks("every undecided instance is running", () -> group.run(1));
    }

    @Test
    void back_pressure_that_miscounts() {
        set(part(groups(), "undecided"), "undecided", new LinkedHashMap<Object, Object>() {
            private static final long serialVersionUID = 1L;

            @Override
            public int size() {
                return super.size() == 0 ? 0 : 100;
            }
        });

        assertBreaks("the undecided instances are bounded", () -> group.propose(0, 0, 2, 7));
    }

    @Test
    void instances_that_back_pressure_has_lost_sight_of() {
        for (long instance = 2; instance < 70; instance++) {
            group.propose(0, 0, instance, 7);
            undecided().clear();
        }

        assertBreaks("the live instances of a group are bounded", () -> group.run(1));
    }

    @Test
    void a_store_of_early_messages_without_its_bound() {
        set(part(instances(), "router", "early"), "most", Integer.MAX_VALUE);
        LongStream.range(2, 10).forEach(instance -> group.propose(1, 0, instance, 7));

        assertBreaks("the early messages of a group are bounded", () -> group.run(5000));
    }
}
