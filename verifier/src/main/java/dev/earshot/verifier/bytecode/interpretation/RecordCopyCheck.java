package dev.earshot.verifier.bytecode.interpretation;

import dev.earshot.specs.lockstep.ProtocolStructure;
import dev.earshot.verifier.bytecode.classes.Unreadable;
import dev.earshot.verifier.bytecode.values.DatumParts;
import dev.earshot.verifier.bytecode.values.Path;
import dev.earshot.verifier.bytecode.values.Val;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.transition.Datum;
import dev.earshot.verifier.logic.transition.Definedness;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.tree.MethodInsnNode;

/** Engines copy a record with mutable parts, and read any from bytes, by its canonical constructor, which must accept its own result unchanged. */
@NullMarked
final class RecordCopyCheck {
    private RecordCopyCheck() {}

    /** Adds that obligation for the record that this call of a constructor has made. */
    static void require(Call call, Datum.Product made) {
        if ((call.machine().model == null || !ProtocolStructure.writes(call.machine().model.protocol, made.type()))
                && DatumParts.all(made)
                        .noneMatch(it -> it instanceof Datum.Keyed || Casts.isHelper(new Val.Data(it)))) {
            return;
        }
        String canonical = call.files().canonical(made.type()).method().desc;
        boolean isRepeated = call.descriptor().equals(canonical) && holdsItsArguments(call, made);
        if (isRepeated && callsOnlySuper(call, made)) {
            return;
        }
        Machine machine = call.machine();
        Target target = machine.target;
        Target again = new Target(target.kind, target.process, target.receiver, target.received);
        Val.Allocated allocated = new Val.Allocated(machine.number(), made.type());
        List<Val> arguments = new ArrayList<>(List.of(allocated));
        made.components().forEach(part -> arguments.add(new Val.Data(part)));
        Call copying = call.of(call.name(), canonical, arguments).apart().on(Path.START);
        List<Term> conditions = new ArrayList<>();
        int refused = machine.refusals.mark();
        machine.target = again;
        try {
            conditions.add(equal(copying, made, Construction.record(copying, allocated)));
        } catch (Machine.NeverReturns | Unreadable e) {
            conditions.add(Literal.FALSE);
        } finally {
            machine.target = target;
        }
        again.defined.forEach(each -> conditions.add(each.condition()));
        boolean isRefused = machine.refusals.forget(refused);
        if (isRepeated && !isRefused && !conditions.contains(Literal.FALSE)) {
            // equal content passes the same checks, but an immutable copy rejects even a change without effect
            return;
        }
        boolean isRead = !isRefused && again.operators.isEmpty();
        target.require(
                Definedness.Kind.MODELLED,
                isRead ? Terms.and(conditions) : Literal.FALSE,
                "the constructor of " + made.type().getSimpleName()
                        + " accepts its own result unchanged, as a copy needs (a static method may change it)",
                call.path(),
                call.site(),
                false);
    }

    private static boolean callsOnlySuper(Call call, Datum.Product made) {
        var constructor = call.files().constructor(made.type(), call.descriptor());
        return Arrays.stream(constructor.method().instructions.toArray())
                .noneMatch(it -> it instanceof MethodInsnNode called && !called.owner.equals("java/lang/Record"));
    }

    /** The call has the heap from before the constructor ran. */
    private static boolean holdsItsArguments(Call call, Datum.Product made) {
        return IntStream.range(0, made.components().size())
                .allMatch(i -> call.machine().iteration.snapshot(call, call.argument(i + 1)) instanceof Val.Data given
                        && isSame(given.datum(), made.components().get(i)));
    }

    private static Term equal(Call call, Datum.Product made, Val copy) {
        if (!(copy.datum() instanceof Datum.Product product)) {
            return Literal.FALSE;
        }
        List<Term> equal = new ArrayList<>();
        for (int i = 0; i < made.components().size(); i++) {
            Datum before = made.components().get(i);
            Datum after = product.components().get(i);
            if (!isSame(before, after)) {
                Equality.requireBuiltIn(call, before);
                equal.add(
                        before instanceof Datum.Atom a && after instanceof Datum.Atom b
                                ? Terms.eq(a.term(), b.term())
                                : Equality.nullSafe(call, new Val.Data(before), new Val.Data(after)));
            }
        }
        return Terms.and(equal);
    }

    /** Whether the two consist of the same terms, whichever objects hold them. */
    private static boolean isSame(Datum a, Datum b) {
        if (a instanceof Datum.Keyed left && b instanceof Datum.Keyed right) {
            return left.key().equals(right.key())
                    && left.extent().equals(right.extent())
                    && isSame(left.value(), right.value());
        }
        if (a instanceof Datum.Maybe left && b instanceof Datum.Maybe right) {
            return left.optional() == right.optional()
                    && left.present().equals(right.present())
                    && isSame(left.content(), right.content());
        }
        if (a instanceof Datum.Product left && b instanceof Datum.Product right) {
            return left.type() == right.type()
                    && IntStream.range(0, left.components().size())
                            .allMatch(i -> isSame(
                                    left.components().get(i), right.components().get(i)));
        }
        return a.equals(b);
    }
}
