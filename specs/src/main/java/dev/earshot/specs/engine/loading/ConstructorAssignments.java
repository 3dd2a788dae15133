package dev.earshot.specs.engine.loading;

import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** What class files say about the fields that constructors assign. A class without a readable file says nothing. */
@NullMarked
public final class ConstructorAssignments {
    private static final String CONSTRUCTOR = "<init>";

    private ConstructorAssignments() {}

    /**
     * The field in which a constructor of ints stores an argument unchanged, as in {@code this.f = f}, also by way of
     * {@code this(…)} or {@code super(…)}.
     *
     * @param argument counted from 0
     */
    public static Optional<Field> storing(Constructor<?> constructor, int argument) {
        return storing(constructor.getDeclaringClass(), CompiledClass.descriptorOf(constructor), argument + 1);
    }

    private static Optional<Field> storing(Class<?> type, String descriptor, int variable) {
        List<Operation> code = body(type)
                .map(it -> it.methods().get(CONSTRUCTOR + descriptor))
                .map(MethodBody::code)
                .orElse(List.of());
        if (code.stream().anyMatch(it -> it.writes() && it.variable() == variable)) {
            return Optional.empty();
        }
        for (int i = 2; i < code.size(); i++) {
            Optional<Field> stored = Optional.empty();
            if (code.get(i).operand() instanceof Operand.Access access) {
                if (access.use() == Operand.Use.PUT_FIELD
                        && code.get(i - 2).variable() == 0
                        && code.get(i - 1).variable() == variable) {
                    stored = field(access, type).filter(it -> it.getType() == int.class);
                } else if (access.name().equals(CONSTRUCTOR)) {
                    stored = passedOn(type, access, code.subList(0, i), variable);
                }
            }
            if (stored.isPresent()) {
                return stored;
            }
        }
        return Optional.empty();
    }

    /** Follows the call with which a constructor begins, if its arguments are variables and literals of one word. */
    private static Optional<Field> passedOn(Class<?> type, Operand.Access call, List<Operation> pushes, int variable) {
        boolean isPlain = pushes.stream().allMatch(it -> it.reads() || it.isConstant())
                && call.descriptor().matches("\\([IZ]*\\)V");
        int passed = pushes.stream().map(Operation::variable).toList().indexOf(variable);
        return isPlain && passed > 0
                ? load(call, type).flatMap(called -> storing(called, call.descriptor(), passed))
                : Optional.empty();
    }

    /**
     * The fields that a constructor of their class assigns, and that no other code of these classes assigns.
     *
     * @param classes all whose code could assign one
     */
    public static Set<Field> exclusive(Collection<Class<?>> classes) {
        Set<Field> constructed = new HashSet<>();
        List<Field> assigned = new ArrayList<>();
        for (Class<?> type : classes) {
            Optional<ClassBody> body = body(type);
            if (body.isEmpty()) {
                return Set.of();
            }
            for (MethodBody method : body.get().methods().values()) {
                for (Operation operation : method.code()) {
                    if (operation.operand() instanceof Operand.Access access && access.use() == Operand.Use.PUT_FIELD) {
                        field(access, type).ifPresent(field -> {
                            boolean constructs = method.name().equals(CONSTRUCTOR) && field.getDeclaringClass() == type;
                            (constructs ? constructed : assigned).add(field);
                        });
                    }
                }
            }
        }
        assigned.forEach(constructed::remove);
        return constructed;
    }

    private static Optional<Field> field(Operand.Access access, Class<?> user) {
        return load(access, user).stream()
                .flatMap(owner -> Stream.<Class<?>>iterate(owner, it -> it != null, Class::getSuperclass))
                .flatMap(owner -> Stream.of(owner.getDeclaredFields()))
                .filter(field -> field.getName().equals(access.name()))
                .findFirst();
    }

    private static Optional<Class<?>> load(Operand.Access access, Class<?> user) {
        return CompiledClass.load(access.owner().replace('/', '.'), user.getClassLoader());
    }

    private static Optional<ClassBody> body(Class<?> type) {
        try {
            return Optional.of(ClassBody.of(type));
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
