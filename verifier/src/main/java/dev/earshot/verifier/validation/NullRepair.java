package dev.earshot.verifier.validation;

import dev.earshot.verifier.formula.structure.Evaluator;
import dev.earshot.verifier.formula.structure.Structure;
import dev.earshot.verifier.transition.Layout;
import dev.earshot.verifier.transition.Tense;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Makes the invariants about null hold in drawn states: where one does not, the references of the process are set. */
@NullMarked
record NullRepair(CaseSettings common, Universe universe) {
    void repair(@Nullable Object[] fields) {
        if (!holdInvariants(fields)) {
            setReferences(fields);
        }
    }

    /** A record whose constructor does not accept that stays as it is, if the invariants allow it. */
    private void setReferences(@Nullable Object[] fields) {
        JavaValues.Rejected rejected = null;
        for (int i = 0; i < fields.length; i++) {
            try {
                fields[i] = withoutNull(common.system().variables().get(i).layout(), fields[i]);
            } catch (JavaValues.Rejected e) {
                rejected = e;
            }
        }
        if (rejected != null && !holdInvariants(fields)) {
            throw rejected;
        }
    }

    /** The object with a random value for each null, also inside options and records. */
    private @Nullable Object withoutNull(Layout layout, @Nullable Object object) {
        if (layout instanceof Layout.Maybe maybe) {
            return maybe.optional()
                    ? ((Optional<?>) Objects.requireNonNull(object))
                            .map(content -> withoutNull(maybe.content(), content))
                    : withoutNull(maybe.content(), object == null ? universe.sample(maybe.content()) : object);
        }
        if (layout instanceof Layout.Product product) {
            List<@Nullable Object> parts = new ArrayList<>();
            for (int i = 0; i < product.components().size(); i++) {
                parts.add(withoutNull(product.components().get(i), Image.component(object, i)));
            }
            return universe.admitted(product, JavaValues.record(product.type(), parts));
        }
        if (layout instanceof Layout.Choice choice) {
            for (Layout.Case each : choice.cases()) {
                if (each.type().isInstance(object)) {
                    return withoutNull(each.layout(), object);
                }
            }
        }
        return object;
    }

    /** Whether the invariants, each of which speaks of one process, hold of a process with these fields. */
    private boolean holdInvariants(@Nullable Object[] fields) {
        for (int fact = 0; fact < common.system().presence().size(); fact++) {
            Structure.Builder alone = Structure.of(1);
            for (int i : common.constrained().get(fact)) {
                Layout layout = common.system().variables().get(i).layout();
                if (!(layout instanceof Layout.Members)) {
                    JavaValues.write(layout, fields[i], 0, Tense.NOW, universe, alone);
                }
            }
            if (!Evaluator.holds(
                    common.system().presence().get(fact).at().get(0).formula(), alone.build())) {
                return false;
            }
        }
        return true;
    }
}
