package dev.earshot.verifier.bytecode.iteration;

import dev.earshot.verifier.bytecode.classes.ClassFiles;
import dev.earshot.verifier.bytecode.classes.Unreadable;
import dev.earshot.verifier.bytecode.interpretation.Call;
import dev.earshot.verifier.bytecode.interpretation.Casts;
import dev.earshot.verifier.bytecode.interpretation.Machine;
import dev.earshot.verifier.bytecode.values.Convert;
import dev.earshot.verifier.bytecode.values.Describe;
import dev.earshot.verifier.bytecode.values.SymbolicCollections;
import dev.earshot.verifier.bytecode.values.Val;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.transition.Datum;
import java.lang.reflect.Method;
import java.util.List;
import org.objectweb.asm.Type;

/** Arrays, as lists of boxed elements whose length is fixed. */
final class ArrayMeanings {
    private static final Type OBJECT = Type.getType(Object.class);

    private ArrayMeanings() {}

    static Val allocate(Call call, Class<?> type) {
        Class<?> component = type.getComponentType();
        if (component.isPrimitive()
                && component != int.class
                && component != long.class
                && component != boolean.class) {
            throw new Unreadable("an array of " + component + "; use int, long or boolean", "new");
        }
        Term length = IntervalComprehensions.length(call.term(0, Sort.INT));
        call.require(
                IntervalComprehensions.isNatural(length) ? Literal.TRUE : Terms.le(Terms.integer(0), length),
                "the length of the array is not negative");
        if (call.arguments().size() > 1) {
            Val row = allocate(
                    call.with(call.arguments().subList(1, call.arguments().size())), component);
            return SymbolicHeap.allocate(
                    call, SymbolicCollections.empty(type).with(length, SymbolicHeap.keyed(call, row)));
        }
        Val zero = component.isPrimitive() ? Convert.boxed(Val.integer(0), Type.getType(component)) : Val.Data.NULL;
        return SymbolicHeap.allocate(call, SymbolicCollections.empty(type).with(length, call.datum(zero)));
    }

    /** Of the array, the length; with an index, the element; with a value too, an assignment. */
    static Val access(Call call) {
        Val array = call.nonNull(0);
        if (SymbolicHeap.read(call, array) instanceof Val.Poison poison) {
            return poison;
        }
        Datum.Keyed content = SymbolicHeap.keyed(call, array);
        if (call.arguments().size() == 1) {
            return call.name().equals("clone") ? copy(call) : Val.integer(content.extent());
        }
        Term index = call.term(1, Sort.INT);
        Val old = ListMeanings.get(call, array, index);
        if (call.arguments().size() == 2) {
            return call.adapted(
                    old, OBJECT, Type.getType(content.origin().type().getComponentType()));
        }
        SymbolicHeap.put(call, array, SymbolicCollections.index(index), element(call, content, call.argument(2)));
        return Val.Poison.WORD;
    }

    private static Val element(Call call, Datum.Keyed array, Val value) {
        Class<?> component = array.origin().type().getComponentType();
        try {
            return component.isPrimitive()
                    ? Convert.boxed(value, Type.getType(component))
                    : Casts.cast(call, value, component);
        } catch (Machine.NeverReturns never) {
            throw new Unreadable(
                    "an array of " + component.getSimpleName() + " is given " + Describe.kind(value) + "; use one type",
                    "[");
        }
    }

    static Val copy(Call call) {
        return SymbolicHeap.allocate(call, SymbolicHeap.owned(SymbolicHeap.shallow(call, call.nonNull(0))));
    }

    static Val constantsOf(Call call, Class<?> type) {
        ClassFiles.initialise(type);
        Datum.Keyed all = SymbolicCollections.empty(type.arrayType());
        for (Object constant : type.getEnumConstants()) {
            all = SymbolicCollections.add(
                    all, call.datum(call.machine().constants.of(constant)));
        }
        return SymbolicHeap.allocate(call, all);
    }

    /** The methods of {@code Arrays}. */
    static Val operate(Call call, Method method) {
        if (call.name().equals("equals") && method.getParameterCount() == 2) {
            return equal(call, call.argument(0), call.argument(1));
        }
        Val array = call.nonNull(0);
        return switch (call.name() + "/" + method.getParameterCount()) {
            case "stream/1" -> IteratorMeanings.open(call, method.getReturnType(), array);
            case "asList/1" -> {
                Val shown = SymbolicHeap.snapshot(call, array);
                yield new Val.Sequence(IterationSources.runs(call, shown), SymbolicHeap.sharers(call, shown));
            }
            case "sort/1" ->
                ListMeanings.replace(
                        call, ComprehensionOperations.sorted(call, IterationSources.runs(call, array), Val.Data.NULL));
            case "fill/2" -> {
                Datum.Keyed content = SymbolicHeap.keyed(call, array);
                SymbolicHeap.write(
                        call,
                        array,
                        content.with(content.extent(), call.datum(element(call, content, call.argument(1)))));
                yield Val.Poison.WORD;
            }
            case "setAll/2" -> {
                if (!method.getParameterTypes()[0].getComponentType().isPrimitive()) {
                    throw JdkModelInliner.unsupported(call);
                }
                yield ListMeanings.replaceAll(
                        call, new StreamMeanings.Boxing(method.getParameterTypes()[1], call.nonNull(1)), true);
            }
            case "copyOf/2" -> resized(call, SymbolicHeap.shallow(call, array), call.term(1, Sort.INT));
            case "copyOfRange/3" -> {
                Datum.Keyed old = SymbolicHeap.shallow(call, array);
                Term from = call.term(1, Sort.INT);
                requireWithin(call, old, from, Terms.integer(0));
                yield resized(
                        call,
                        ListMeanings.reindexed(old, Terms.sub(old.extent(), from), i -> Terms.add(i, from)),
                        Terms.sub(call.term(2, Sort.INT), from));
            }
            default -> throw JdkModelInliner.unsupported(call);
        };
    }

    /** Either array may be null. */
    private static Val equal(Call call, Val a, Val b) {
        Term both = Terms.and(a.isSet(), b.isSet());
        Call inner = SymbolicHeap.where(call, both);
        Term same = both.equals(Literal.FALSE)
                ? both
                : SetAndMapMeanings.equal(
                        inner, SymbolicHeap.keyed(inner, a.target()), SymbolicHeap.keyed(inner, b.target()));
        return Val.bool(Terms.ite(both, same, Terms.eq(a.isSet(), b.isSet())));
    }

    private static Val resized(Call call, Datum.Keyed old, Term length) {
        Datum.Keyed blank = SymbolicHeap.keyed(
                call,
                allocate(call.with(List.of(Val.integer(length))), old.origin().type()));
        SymbolicCollections.KeyLookup kept = SymbolicCollections.find(old, blank.key());
        Datum value = length.equals(old.extent())
                ? kept.value()
                : SymbolicCollections.either(kept.has(), kept.value(), blank.value());
        return SymbolicHeap.allocate(call, blank.with(length, value));
    }

    /** {@code System.arraycopy}. */
    static Val copyInto(Call call) {
        Datum.Keyed source = SymbolicHeap.shallow(call, call.nonNull(0));
        Datum.Keyed target = SymbolicHeap.shallow(call, call.nonNull(2));
        if (!source.origin().type().isArray()
                || source.origin().type() != target.origin().type()) {
            throw JdkModelInliner.unsupported(call);
        }
        Term from = call.term(1, Sort.INT);
        Term to = call.term(3, Sort.INT);
        Term length = call.term(4, Sort.INT);
        requireWithin(call, source, from, length);
        requireWithin(call, target, to, length);
        Term offset = Terms.sub(target.variables().get(0), to);
        Datum value = SymbolicCollections.either(
                Terms.and(Terms.le(Terms.integer(0), offset), Terms.lt(offset, length)),
                SymbolicCollections.at(source, Terms.add(from, offset)),
                target.value());
        SymbolicHeap.write(call, call.nonNull(2), target.with(target.extent(), value));
        return Val.Poison.WORD;
    }

    private static void requireWithin(Call call, Datum.Keyed array, Term from, Term length) {
        call.require(
                Terms.and(
                        Terms.le(Terms.integer(0), from),
                        Terms.le(Terms.integer(0), length),
                        Terms.le(Terms.add(from, length), array.extent())),
                "the range is within bounds where " + call.name() + "(…) is called");
    }
}
