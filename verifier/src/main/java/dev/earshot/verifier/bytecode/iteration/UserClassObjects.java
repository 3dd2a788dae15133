package dev.earshot.verifier.bytecode.iteration;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.engine.types.ObjectReflection;
import dev.earshot.verifier.bytecode.classes.ClassFiles;
import dev.earshot.verifier.bytecode.classes.Unreadable;
import dev.earshot.verifier.bytecode.interpretation.Call;
import dev.earshot.verifier.bytecode.interpretation.Target;
import dev.earshot.verifier.bytecode.values.Conditionals;
import dev.earshot.verifier.bytecode.values.StackFrame;
import dev.earshot.verifier.bytecode.values.Val;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.transition.Datum;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.BiFunction;

/** Objects of the author's own classes. Each is a cell, and each of its fields a place in the heap. As a value it is like a record. */
final class UserClassObjects {
    private UserClassObjects() {}

    static boolean isOne(Val value) {
        return value instanceof Val.Cell cell && ClassFiles.isHelper(cell.type());
    }

    /** A new object with these values in its fields. */
    static Val.Cell allocate(Call call, Class<?> type, List<Val> values) {
        Val.Cell cell = SymbolicHeap.allocate(call, type, new Val.Live(type));
        Iterator<Val> next = values.iterator();
        members(cell).forEach(member -> call.heap().put(member, next.next()));
        return cell;
    }

    static List<StackFrame.Member> members(Val.Cell cell) {
        return ObjectReflection.of(cell.type()).fields().stream()
                .map(field -> new StackFrame.Member(cell, field))
                .toList();
    }

    /** The object as a value, given that of each field. */
    static Val value(Call call, Val.Cell cell, BiFunction<Field, Val, Val> ofField) {
        List<Datum> components = new ArrayList<>();
        for (StackFrame.Member member : members(cell)) {
            Val held = get(call, cell, member.field());
            call.heap().put(member, new Val.Clash("an object holds itself; refer to objects by keys"));
            Val component;
            try {
                component = LoopAccumulator.plain(ofField.apply(member.field(), held));
            } finally {
                call.heap().put(member, held);
            }
            if (component instanceof Val.Poison) {
                return Val.Poison.WORD;
            }
            components.add(call.datum(SymbolicHeap.read(call, component)));
        }
        return new Val.Data(new Datum.Product(cell.type(), components));
    }

    static Val get(Call call, Val object, Field field) {
        if (object instanceof Val.Either either) {
            return either.map(each -> get(call, each, field));
        }
        if (RoundProcess.class.isAssignableFrom(field.getType())) {
            Target.Kind kind = call.target().kind;
            if (!field.isSynthetic()
                    || kind == Target.Kind.CLAIM
                    || call.model().mayBeOtherPart(field.getType())
                    || (kind == Target.Kind.UPDATE && !object.isReference())) {
                throw new Unreadable(
                        "an object refers to a process that is not known here; make its class static, and pass what it needs",
                        field.getName());
            }
            return call.model().self();
        }
        if (object.datum() instanceof Datum.Product product) {
            return new Val.Data(product.components()
                    .get(ObjectReflection.of(product.type()).fields().indexOf(field)));
        }
        Val unknown = new Val.Clash("field " + field.getName() + " of an object that is not known here; use a record");
        return object instanceof Val.Cell cell
                ? call.heap().getOrDefault(new StackFrame.Member(cell, field), unknown)
                : unknown;
    }

    static void set(Call call, Val object, Field field, Val value, Term guard) {
        if (object instanceof Val.Either either) {
            set(call, either.then(), field, value, Terms.and(guard, either.condition()));
            set(call, either.otherwise(), field, value, Terms.and(guard, Terms.not(either.condition())));
        } else if (!(object instanceof Val.Cell cell)
                || call.path().lambdas() != cell.made().lambdas()
                || !SymbolicHeap.ownership(call).mayChange(cell, 0, call.site())) {
            throw new Unreadable(
                    "a write to field " + field.getName()
                            + " of an object that is received, held by a collection or a record, or read-only here;"
                            + " make a new object",
                    field.getName());
        } else if (!RoundProcess.class.isAssignableFrom(field.getType())) {
            call.heap()
                    .put(new StackFrame.Member(cell, field), Conditionals.join(guard, value, get(call, cell, field)));
        } else if (field.isSynthetic() && !(value instanceof Val.Process)) {
            throw new Unreadable("a local class captures null in place of a process; pass it what it needs");
        }
    }
}
