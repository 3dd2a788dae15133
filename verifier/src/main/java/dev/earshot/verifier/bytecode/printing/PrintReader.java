package dev.earshot.verifier.bytecode.printing;

import dev.earshot.specs.Round;
import dev.earshot.verifier.bytecode.classes.ClassFiles;
import dev.earshot.verifier.bytecode.classes.Unreadable;
import dev.earshot.verifier.bytecode.flow.OperandUse;
import dev.earshot.verifier.bytecode.flow.StackEffect;
import dev.earshot.verifier.bytecode.interpretation.Call;
import dev.earshot.verifier.bytecode.interpretation.Casts;
import dev.earshot.verifier.bytecode.interpretation.LogLevels;
import dev.earshot.verifier.bytecode.interpretation.Printing;
import dev.earshot.verifier.bytecode.library.PrintMethod;
import dev.earshot.verifier.bytecode.values.PrintValues;
import dev.earshot.verifier.bytecode.values.Val;
import dev.earshot.verifier.logic.transition.Datum;
import java.io.PrintStream;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Reads the calls that {@link PrintMethod} lists as steps that do nothing.
 *
 * <p>Their arguments are evaluated before the call, and so are read like all other code. What remains is the call itself.
 * It may run the author's code ({@link TextConversion}), throw for a bad format ({@link FormatCheck}) or for null, or tell
 * whether a level is enabled ({@link LogLevels}). The stream or logging library behind it is trusted, and a note says so.
 */
public final class PrintReader implements Printing {
    private final TextConversion conversion = new TextConversion();
    private boolean hasPrints;

    /** What a verdict on the code that was read rests on. */
    public Optional<String> note() {
        if (!hasPrints) {
            return Optional.empty();
        }
        return Optional.of("the code prints or logs; the proof trusts streams and loggers"
                + (conversion.hasOpaqueValues() ? ", and toString() of the value type," : "")
                + " to return and to change no process. Searches are silent; replay and run show the lines");
    }

    @Override
    public Optional<Val> read(Call call, Class<?> owner, boolean isStatic) {
        PrintMethod kind = PrintMethod.of(Type.getInternalName(owner), call.name(), call.descriptor());
        if (kind == null) {
            return Optional.ofNullable(auxiliary(call, owner, isStatic));
        }
        boolean isOfSink =
                kind == PrintMethod.LEVEL_TEST || kind == PrintMethod.WRITE || kind == PrintMethod.WRITE_FORMATTED;
        if (isOfSink && !PrintValues.isSink(call.argument(0))) {
            throw call.refusal(
                    "this logger or stream may run any code; use System.out, System.err, or a logger from getLogger in a final field");
        }
        if (kind == PrintMethod.APPEND && !call.argument(0).equals(PrintValues.BUILDER)) {
            return Optional.empty();
        }
        if (kind == PrintMethod.LEVEL_TEST) {
            requireOneAnswer(call);
        }
        hasPrints |= isOfSink;
        if (kind == PrintMethod.WRITE_FORMATTED || kind == PrintMethod.FORMATTED_TEXT) {
            int last = call.arguments().size() - 1;
            FormatCheck.require(call, call.argument(last - 1), call.argument(last));
        }
        boolean isOfLogger = kind == PrintMethod.WRITE && owner != PrintStream.class;
        readArguments(isOfLogger ? call.on(call.path().when(LogLevels.test())) : call, owner, kind);
        return Optional.of(
                switch (kind) {
                    case FACTORY, WRITE, WRITE_FORMATTED -> PrintValues.SINK;
                    case LEVEL_TEST -> Val.bool(LogLevels.test());
                    case TEXT, FORMATTED_TEXT -> PrintValues.TEXT;
                    case APPEND -> PrintValues.BUILDER;
                });
    }

    /** A test is one truth variable, also in a loop. So neither its logger nor its level may vary. */
    private static void requireOneAnswer(Call test) {
        Val level = test.argument(test.arguments().size() - 1);
        boolean isFixed = test.arguments().size() == 1
                || level instanceof Val.Live
                || (level.datum() instanceof Datum.Atom atom
                        && atom.term().free().isEmpty());
        if (!isFixed || test.argument(0).equals(PrintValues.SINK)) {
            throw test.refusal(
                    "this test may ask for different loggers or levels; ask a logger in a final field for a constant level");
        }
    }

    /** The logic does not know whether such a value is null. */
    private static Val known(Val value) {
        if (value.equals(PrintValues.PLAIN)) {
            value.requireUsable();
        }
        return value;
    }

    private void readArguments(Call call, Class<?> owner, PrintMethod kind) {
        Type[] types = Type.getArgumentTypes(call.descriptor());
        int first = call.arguments().size() - types.length;
        for (int i = 0; i < types.length; i++) {
            Val argument = call.argument(first + i);
            String type = types[i].getClassName();
            boolean isSupplier = type.equals(Supplier.class.getName());
            boolean rejectsNull = kind == PrintMethod.FACTORY
                    || type.endsWith("Level")
                    || (owner == System.Logger.class && type.equals(Object.class.getName()));
            if (rejectsNull) {
                call.on(call.path().skippable())
                        .require(known(argument).isSet(), "the argument of " + call.name() + " is not null");
            }
            if (isSupplier) {
                conversion.ofSupplied(call, argument);
            } else {
                conversion.of(call, argument);
            }
        }
    }

    /** The calls that commonly surround a print; null for any other. */
    private @Nullable Val auxiliary(Call call, Class<?> owner, boolean isStatic) {
        if (call.arguments().isEmpty()) {
            return owner == System.class && call.name().equals("lineSeparator") ? PrintValues.TEXT : null;
        }
        Val first = call.argument(0);
        if (isStatic) {
            // the compiler writes this for System.out::println
            boolean isNullCheck = owner == Objects.class && call.name().equals("requireNonNull");
            return isNullCheck && PrintValues.isOne(first) ? known(first) : null;
        }
        if (call.name().equals("<init>")) {
            if (call.arguments().size() > 1 && !PrintValues.isString(call.argument(1))) {
                first.requireUsable("StringBuilder");
            }
            return first;
        }
        if (call.arguments().size() > 1) {
            return null;
        }
        return switch (call.name()) {
            case "toString" ->
                hasOwnToString(call, known(first)) ? null : concatenate(call.with(List.of(call.nonNull(0))));
            case "getName", "getSimpleName" ->
                owner == Class.class && first instanceof Val.Live ? PrintValues.TEXT : null;
            case "name" -> owner.isEnum() ? nameOfConstant(call) : null;
            case "getClass" ->
                first instanceof Val.Process || (first instanceof Val.Live live && live.object() instanceof Round<?>)
                        ? new Val.Live(Casts.known(call.machine(), first))
                        : null;
            default -> null;
        };
    }

    private static Val nameOfConstant(Call call) {
        call.nonNull(0).requireUsable();
        return PrintValues.TEXT;
    }

    /** A call that runs the author's own {@code toString} is an ordinary one, whose result may be used. */
    private static boolean hasOwnToString(Call call, Val receiver) {
        if (receiver.target().datum() instanceof Datum.Choice choice) {
            return choice.cases().stream().allMatch(each -> hasOwnToString(call, new Val.Data(each.content())));
        }
        Class<?> type = Casts.known(call.machine(), receiver.target());
        if (type == null || type.isArray() || ClassFiles.isOfLibrary(type)) {
            return false;
        }
        Stream<Class<?>> classes =
                type.isEnum() ? Stream.of(type.getEnumConstants()).map(Object::getClass) : Stream.of(type);
        return classes.map(each -> call.files().selected(each, "toString", "()Ljava/lang/String;"))
                .allMatch(method -> !ClassFiles.isOfJdk(method.getDeclaringClass())
                        && !call.files().code(method).isOfRecord());
    }

    @Override
    public Val concatenate(Call call) {
        call.arguments().forEach(each -> conversion.of(call, each));
        return PrintValues.TEXT;
    }

    @Override
    public boolean isOfArguments(ClassFiles files, ClassFiles.Code code, AbstractInsnNode pushes) {
        if (!(OperandUse.of(pushes) instanceof MethodInsnNode call) || !call.desc.contains("[Ljava/lang/Object;)")) {
            return false;
        }
        if (isPrint(call)) {
            return true;
        }
        // or it is given to a method of the author, such as trace(String format, Object... arguments), which only
        // prints it
        if (call.owner.startsWith("java/") || call.name.equals("<init>")) {
            return false;
        }
        try {
            MethodNode helper = files.code(
                            files.method(ClassFiles.load(call.owner, code.owner()), call.name, call.desc))
                    .method();
            int slot = StackEffect.of(call).taken() - 1;
            List<AbstractInsnNode> uses = Stream.of(helper.instructions.toArray())
                    .filter(it -> it instanceof VarInsnNode variable && variable.var == slot)
                    .toList();
            return !uses.isEmpty()
                    && uses.stream().allMatch(it -> OperandUse.of(it) instanceof MethodInsnNode use && isPrint(use));
        } catch (Unreadable noSuchMethod) {
            return false;
        }
    }

    private static boolean isPrint(MethodInsnNode call) {
        return PrintMethod.of(call.owner, call.name, call.desc) != null;
    }
}
