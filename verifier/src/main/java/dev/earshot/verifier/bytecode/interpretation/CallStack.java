package dev.earshot.verifier.bytecode.interpretation;

import dev.earshot.verifier.bytecode.classes.ClassFiles;
import dev.earshot.verifier.bytecode.classes.Unreadable;
import dev.earshot.verifier.bytecode.values.DatumParts;
import dev.earshot.verifier.bytecode.values.Val;
import dev.earshot.verifier.logic.transition.Datum;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.tree.MethodNode;

/**
 * The methods that are being inlined, which tells recursion from re-entry.
 *
 * <p>A method that is entered again with another lambda, another constant object or a record of another shape runs other
 * code, as {@code forAll} inside {@code forAll} does. Only a call whose arguments differ in nothing but terms is
 * recursion.
 */
@NullMarked
final class CallStack {
    /** How often a method may be on the stack. Recursion that wraps its arguments never repeats their shapes. */
    private static final int MOST_ENTRIES = 8;

    private record Frame(MethodNode method, List<Val> arguments) {}

    private final Deque<Frame> frames = new ArrayDeque<>();

    /** These are refused at their first re-entry, so that several recursive calls take no exponential time. */
    private final Set<MethodNode> recursive = new HashSet<>();

    /** @throws Unreadable if the call is recursive; nothing is entered then */
    void enter(ClassFiles.Code code, List<Val> arguments) {
        MethodNode method = code.method();
        // models call themselves only through an author's code, where recursion is noticed
        List<Frame> entered = frames.stream()
                .filter(frame -> frame.method().equals(method) && !ClassFiles.isModel(code.owner()))
                .toList();
        if (entered.size() >= (recursive.contains(method) ? 1 : MOST_ENTRIES)
                || entered.stream().anyMatch(frame -> haveSameShapes(frame.arguments(), arguments))) {
            recursive.add(method);
            throw new Unreadable(
                    "recursion: " + code.name() + " calls itself, which is not supported; use a loop", method.name);
        }
        frames.push(new Frame(method, arguments));
    }

    void leave() {
        frames.pop();
    }

    private static boolean haveSameShapes(List<Val> first, List<Val> second) {
        return first.size() == second.size()
                && IntStream.range(0, first.size()).allMatch(i -> haveSameShape(first.get(i), second.get(i)));
    }

    @SuppressWarnings("ReferenceEquality") // the equals of an author's object is not run
    private static boolean haveSameShape(Val first, Val second) {
        if (first instanceof Val.Lambda one) {
            return second instanceof Val.Lambda other
                    && one.handle().equals(other.handle())
                    && haveSameShapes(one.captured(), other.captured());
        }
        if (first instanceof Val.Process one && second instanceof Val.Process other) {
            return Objects.equals(one.view().part(), other.view().part());
        }
        if (first instanceof Val.Live one) {
            return second instanceof Val.Live other && one.object() == other.object();
        }
        if (first instanceof Val.Data one && second instanceof Val.Data other) {
            return shape(one.datum()).equals(shape(other.datum()));
        }
        return !(second instanceof Val.Lambda || second instanceof Val.Live);
    }

    /** The record classes in the datum, nested as they are there. */
    private static List<?> shape(Datum datum) {
        List<?> parts = DatumParts.parts(Datum.target(datum)).stream()
                .map(CallStack::shape)
                .toList();
        return Datum.target(datum) instanceof Datum.Product product ? List.of(product.type(), parts) : parts;
    }
}
