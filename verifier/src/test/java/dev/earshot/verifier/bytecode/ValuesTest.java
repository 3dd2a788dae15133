package dev.earshot.verifier.bytecode;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.verifier.bytecode.library.LibraryMethodLookup;
import dev.earshot.verifier.bytecode.library.LibraryMethodTrait;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.objectweb.asm.Type;

class ValuesTest {
    private static final List<Class<?>> CLASSES = List.of(
            Integer.class,
            Long.class,
            Short.class,
            Byte.class,
            Character.class,
            Boolean.class,
            Math.class,
            String.class,
            OptionalInt.class,
            OptionalLong.class);

    private static boolean isMethod(Class<?> owner, String name, String descriptor) {
        return LibraryMethodLookup.row(owner, name, descriptor, true)
                .filter(row -> row.is(LibraryMethodTrait.VALUES))
                .isPresent();
    }

    private static Stream<Method> methods() {
        return CLASSES.stream()
                .flatMap(type -> Arrays.stream(type.getMethods())
                        .filter(method -> isMethod(type, method.getName(), Type.getMethodDescriptor(method))));
    }

    @Test
    void values_are_asked_only_for_values_and_by_methods_that_nobody_writes_anew() {
        assertThat(CLASSES).allSatisfy(type -> {
            assertThat(type == Math.class || LibraryMethodLookup.isValue(Type.getType(type)))
                    .isTrue();
            assertThat(Modifier.isFinal(type.getModifiers())).isTrue();
        });
        assertThat(methods()).hasSizeGreaterThan(200).allSatisfy(method -> {
            assertThat(LibraryMethodLookup.isValue(Type.getReturnType(method))).isTrue();
            assertThat(method.getName().equals("equals")
                            || Arrays.stream(method.getParameterTypes())
                                    .allMatch(type -> LibraryMethodLookup.isValue(Type.getType(type))))
                    .isTrue();
        });
    }

    @Test
    void what_asks_the_machine_or_an_object_of_others_is_not_among_them() {
        assertThat(isMethod(Integer.class, "getInteger", "(Ljava/lang/String;)Ljava/lang/Integer;"))
                .isFalse();
        assertThat(isMethod(Math.class, "random", "()D")).isFalse();
        assertThat(isMethod(String.class, "toLowerCase", "()Ljava/lang/String;"))
                .isFalse();
        assertThat(isMethod(String.class, "contains", "(Ljava/lang/CharSequence;)Z"))
                .isFalse();
        assertThat(isMethod(String.class, "valueOf", "(Ljava/lang/Object;)Ljava/lang/String;"))
                .isFalse();
        assertThat(isMethod(String.class, "getChars", "(II[CI)V")).isFalse();
        assertThat(isMethod(BigInteger.class, "signum", "()I")).isFalse();
        assertThat(LibraryMethodLookup.isValue(Type.getType(BigInteger.class))).isFalse();
    }
}
