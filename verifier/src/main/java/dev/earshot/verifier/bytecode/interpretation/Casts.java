package dev.earshot.verifier.bytecode.interpretation;

import dev.earshot.specs.Global;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.PidMap;
import dev.earshot.specs.PidSet;
import dev.earshot.verifier.bytecode.classes.ClassFiles;
import dev.earshot.verifier.bytecode.classes.Unreadable;
import dev.earshot.verifier.bytecode.models.CollectorsModel;
import dev.earshot.verifier.bytecode.values.Convert;
import dev.earshot.verifier.bytecode.values.Describe;
import dev.earshot.verifier.bytecode.values.PrintValues;
import dev.earshot.verifier.bytecode.values.Unbuilt;
import dev.earshot.verifier.bytecode.values.Val;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.transition.Datum;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collector;

/** Casts and {@code instanceof}. */
public final class Casts {

    private Casts() {}

    /** When the value is an instance of the class. */
    public static Term isInstance(Machine machine, Val value, Class<?> type) {
        return Terms.and(value.isSet(), fits(machine, value.target(), type));
    }

    private static Term fits(Machine machine, Val value, Class<?> type) {
        Term fits = isOf(machine, value, type);
        // the only class that a value of a type variable is read to have
        if (type == Comparable.class
                && fits != Literal.TRUE
                && machine.model.whole().isSequence()) {
            throw new Unreadable(
                    "the proof of a part takes its values to be Comparable, and " + Describe.kind(value)
                            + " may not be; leave out this test or cast",
                    "Comparable");
        }
        return fits;
    }

    private static Term isOf(Machine machine, Val value, Class<?> type) {
        if (value.datum() instanceof Datum.Choice choice) {
            List<Term> guards = choice.cases().stream()
                    .filter(each -> isOf(machine, new Val.Data(each.content()), type) == Literal.TRUE)
                    .map(Datum.Case::guard)
                    .toList();
            return guards.size() == choice.cases().size() ? Literal.TRUE : Terms.or(guards);
        }
        if (value instanceof Val.Lambda lambda && given(value) == null) {
            return Literal.of(
                    lambda.shape().interfaces().stream().anyMatch(type::isAssignableFrom) || type == Object.class);
        }
        Class<?> known = known(machine, value);
        boolean open = known == null || known.isInterface() || given(value) != null;
        if (open) {
            if (type.isAssignableFrom(known == null ? Comparable.class : known) || type == Object.class) {
                return Literal.TRUE;
            }
            throw new Unreadable(
                    "instanceof on " + Describe.kind(value) + ", whose class is not known"
                            + (known != null && ClassFiles.isOfJdk(known)
                                    ? "; use the interface that it is declared with"
                                    : ""),
                    "instanceof");
        }
        return Literal.of(type.isAssignableFrom(known));
    }

    /** Whether the object, which is not null, may be of one of the author's classes. */
    public static boolean mayBeAuthors(Val value) {
        if (value instanceof Val.Live live) {
            return !ClassFiles.isOfJdk(live.object().getClass());
        }
        return given(value) == null && !(value.datum() instanceof Datum.Nothing);
    }

    /** Whether it is an object of one of the author's classes that is no record. */
    public static boolean isHelper(Val value) {
        return helper(value) != null;
    }

    private static Class<?> helper(Val value) {
        if (value instanceof Val.Either either) {
            Class<?> one = helper(either.then());
            return one == helper(either.otherwise()) ? one : null;
        }
        Class<?> type = value instanceof Val.Cell cell
                ? cell.type()
                : value.datum() instanceof Datum.Product product ? product.type() : null;
        return type != null && !type.isRecord() && ClassFiles.isHelper(type) ? type : null;
    }

    /** The interface of an object that the library gives, whose class is its own affair; null otherwise. */
    public static Class<?> given(Val value) {
        if (isHelper(value)) {
            return null;
        }
        if (value instanceof Val.Lambda lambda
                && lambda.handle().caller() == CollectorsModel.class
                && lambda.shape().instantiated().startsWith("(Ljava/util/stream/Stream;)")) {
            return Collector.class;
        }
        if (value == Val.Given.OUTBOX) {
            return Outbox.class;
        }
        if (value instanceof Val.Cell cell) {
            return cell.type();
        }
        if (value.datum() instanceof Datum.Keyed keyed) {
            return keyed.origin().type();
        }
        if (value instanceof Val.Either either) {
            Class<?> one = given(either.then());
            Class<?> other = given(either.otherwise());
            return one == null || other == null
                    ? Object.class
                    : Datum.Origin.of(one).or(Datum.Origin.of(other)).type();
        }
        if (value instanceof Val.Global) {
            return Global.class;
        }
        if (value instanceof Val.Order) {
            return Comparator.class;
        }
        return value instanceof Val.Opaque opaque
                ? opaque.type()
                : value instanceof Val.Sequence || value instanceof Val.Slice ? List.class : null;
    }

    /** The class of the object, as far as it is known; null of a value of the algorithm's value type. */
    public static Class<?> known(Machine machine, Val value) {
        if (isHelper(value)) {
            return helper(value);
        }
        if (value instanceof Val.Process process) {
            return machine.model.part(process.view()).type();
        }
        if (value instanceof Val.Live live) {
            Unbuilt.refuseUseOf(live);
            return live.object().getClass();
        }
        if (value instanceof Val.Allocated allocated) {
            return allocated.type();
        }
        if (value instanceof Val.Mailbox) {
            return Mailbox.class;
        }
        if (!(value instanceof Val.Data data) || data.datum() instanceof Datum.Keyed) {
            return given(value);
        }
        if (data.datum() instanceof Datum.Atom atom) {
            // of the values that are known by their order only, strings alone have a known class
            return atom.term().sort() instanceof Sort.Values values
                    ? values.name().equals("String") ? String.class : null
                    : Convert.box(atom.type());
        }
        if (data.datum() instanceof Datum.Product product) {
            return product.type();
        }
        if (data.datum() instanceof Datum.Table) {
            return PidMap.class;
        }
        if (data.datum() instanceof Datum.Members) {
            return PidSet.class;
        }
        return data.datum() instanceof Datum.Maybe ? Optional.class : Object.class;
    }

    /** The value as an instance of the class; that it is one is an obligation, where it is not clear. */
    public static Val cast(Call call, Val value, Class<?> type) {
        if (PrintValues.isOne(value)
                && !type.isAssignableFrom(value.equals(PrintValues.TEXT) ? String.class : Object.class)) {
            value.requireUsable();
        }
        if (type == Object.class || value instanceof Val.Poison || value instanceof Val.Clash) {
            return value;
        }
        Datum target = value instanceof Val.Data data ? Datum.target(data.datum()) : null;
        if (target instanceof Datum.Nothing) {
            return value;
        }
        Term fits = fits(call.machine(), value.target(), type);
        call.require(Terms.or(Terms.not(value.isSet()), fits), "the value is a " + type.getSimpleName());
        return target instanceof Datum.Choice choice
                ? new Val.Data(Datum.nullable(value.isSet(), narrowed(choice, type)))
                : value;
    }

    private static Datum narrowed(Datum.Choice choice, Class<?> type) {
        List<Datum.Case> fitting = choice.cases().stream()
                .filter(each -> type.isAssignableFrom(each.type()))
                .toList();
        if (fitting.size() == 1) {
            return fitting.get(0).content();
        }
        return fitting.isEmpty() ? choice : new Datum.Choice(fitting);
    }
}
