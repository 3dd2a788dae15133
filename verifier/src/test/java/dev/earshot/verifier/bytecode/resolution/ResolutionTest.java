package dev.earshot.verifier.bytecode.resolution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ResolutionTest {
    private static final int SEEDS = 400;

    private int compared;

    /** What the virtual machine runs must be what is selected; where it throws, nothing is. */
    private void assertAgree(String what, Callable<Object> run, Supplier<Method> selected, List<Class<?>> types)
            throws Exception {
        Object given;
        try {
            given = run.call();
        } catch (InvocationTargetException e) {
            boolean forbidden = e.getCause() instanceof IllegalAccessError;
            // a call that may not be made is not what the rules of selection are about
            if (!forbidden) {
                compared++;
                assertThatThrownBy(() -> assertInstance(selected.get()), "%s, where %s", what, e.getCause())
                        .isInstanceOf(Unresolved.class);
            }
            return;
        }
        compared++;
        assertThat(selected.get().getDeclaringClass()).as(what).isEqualTo(types.get((Integer) given));
    }

    private static void assertInstance(Method method) {
        if (Modifier.isStatic(method.getModifiers())) {
            throw new Unresolved("static");
        }
    }

    @Tag("medium")
    @Test
    void calls_on_random_hierarchies_run_the_methods_that_the_virtual_machine_runs() throws Exception {
        for (long seed = 0; seed < SEEDS; seed++) {
            List<Class<?>> types = new Hierarchy(seed).types();
            Resolution resolution = new Resolution();
            for (Class<?> receiver : types) {
                if (receiver.isInterface()) {
                    continue;
                }
                Object object = receiver.getConstructor().newInstance();
                for (Class<?> owner : types) {
                    if (owner.isInstance(object)) {
                        Method call = owner.getDeclaredMethod("call", owner);
                        assertAgree(
                                "seed " + seed + ": " + owner + ".m() of " + receiver,
                                () -> call.invoke(null, object),
                                () -> {
                                    Method named = resolution.method(owner, "m", "()I");
                                    assertInstance(named);
                                    return resolution.selected(receiver, named);
                                },
                                types);
                    }
                }
            }
        }

        assertThat(compared).isGreaterThan(2_000);
    }

    @Tag("medium")
    @Test
    void calls_of_superclasses_run_the_methods_that_the_virtual_machine_runs() throws Exception {
        for (long seed = 0; seed < SEEDS; seed++) {
            List<Class<?>> types = new Hierarchy(seed).types();
            Resolution resolution = new Resolution();
            for (Class<?> caller : types) {
                for (Class<?> owner = caller.getSuperclass();
                        owner != null && owner != Object.class;
                        owner = owner.getSuperclass()) {
                    Class<?> above = owner;
                    Object object = caller.getConstructor().newInstance();
                    Method call = caller.getDeclaredMethod("super" + above.getSimpleName());
                    assertAgree(
                            "seed " + seed + ": super " + above + ".m() in " + caller,
                            () -> call.invoke(object),
                            () -> {
                                assertInstance(resolution.method(above, "m", "()I"));
                                return resolution.special(caller, above, "m", "()I");
                            },
                            types);
                }
            }
        }

        assertThat(compared).isGreaterThan(1_000);
    }

    @Tag("medium")
    @Test
    void fields_of_random_hierarchies_are_those_that_the_virtual_machine_reads() throws Exception {
        for (long seed = 0; seed < SEEDS; seed++) {
            List<Class<?>> types = new Hierarchy(seed).types();
            Resolution resolution = new Resolution();
            for (Class<?> type : types) {
                Method read = type.getDeclaredMethod("field");
                String what = "seed " + seed + ": " + type + ".f";
                try {
                    Object given = read.invoke(null);
                    assertThat(resolution.field(type, "f", "I").getDeclaringClass())
                            .as(what)
                            .isEqualTo(types.get((Integer) given));
                    compared++;
                } catch (InvocationTargetException e) {
                    assertThat(e.getCause()).as(what).isInstanceOf(NoSuchFieldError.class);
                    assertThatThrownBy(() -> resolution.field(type, "f", "I")).isInstanceOf(Unresolved.class);
                }
            }
        }

        assertThat(compared).isGreaterThan(1_000);
    }

    @Test
    void what_every_object_has_is_found_in_interfaces_as_newer_compilers_say() {
        Resolution resolution = new Resolution();

        assertThat(resolution
                        .method(Comparable.class, "toString", "()Ljava/lang/String;")
                        .getDeclaringClass())
                .isEqualTo(Object.class);
        assertThat(resolution
                        .method(Comparable.class, "compareTo", "(Ljava/lang/Object;)I")
                        .getDeclaringClass())
                .isEqualTo(Comparable.class);
        assertThatThrownBy(() -> resolution.method(Comparable.class, "compareWith", "()I"))
                .isInstanceOf(Unresolved.class)
                .hasMessage("method compareWith()I of java.lang.Comparable is not found; recompile both classes");
    }

    interface Named {
        String NAME = "of the interface";
    }

    static class Above {
        static final String NAME = "of the superclass";
        static final int SIZE = 1;
    }

    static final class Below extends Above implements Named {
        static final long SIZE = 2;
    }

    @Test
    void fields_are_found_by_name_and_type_in_interfaces_before_superclasses() {
        Resolution resolution = new Resolution();

        Field name = resolution.field(Below.class, "NAME", "Ljava/lang/String;");
        Field size = resolution.field(Below.class, "SIZE", "I");

        assertThat(name.getDeclaringClass()).isEqualTo(Named.class);
        assertThat(size.getDeclaringClass()).isEqualTo(Above.class);
        assertThat(resolution.field(Below.class, "SIZE", "J").getDeclaringClass())
                .isEqualTo(Below.class);
        assertThatThrownBy(() -> resolution.field(Below.class, "SIZE", "S"))
                .isInstanceOf(Unresolved.class)
                .hasMessage("field SIZE of " + Below.class.getName() + " is not found; recompile both classes");
    }
}
