package dev.earshot.verifier.pipeline.derivation.search;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.lockstep.ClassParameters;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.interpretation.Constants;
import dev.earshot.verifier.bytecode.interpretation.Model;
import java.lang.reflect.Field;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Java for the parameters of a process {@code p}. One that no field stores is computed back from a field: after
 * {@code quorum = 2 * f + 1}, f is {@code ((p.quorum - 1) / 2)}. A wrong guess does no harm, since the text is proved.
 */
@NullMarked
record ParameterAccess(Protocol<?> protocol) {
    String java(String parameter) {
        Optional<String> computed =
                ClassParameters.of(protocol.type()).field(parameter).isPresent()
                        ? Optional.empty()
                        : Model.fields(protocol.type()).stream()
                                .filter(field -> field.getType() == int.class
                                        && !protocol.fields().fields().contains(field))
                                .flatMap(field -> inverse(field, parameter).stream())
                                .findFirst();
        return computed.orElse("p." + parameter);
    }

    /** Empty unless the field grows evenly with this parameter, and with no other. */
    private Optional<String> inverse(Field field, String parameter) {
        try {
            long value = raised(field, parameter, 0);
            long slope = raised(field, parameter, 1) - value;
            if (slope <= 0
                    || raised(field, parameter, 2) != value + 2 * slope
                    || protocol.parameters().keySet().stream()
                            .anyMatch(other -> !other.equals(parameter) && raised(field, other, 1) != value)) {
                return Optional.empty();
            }
            long offset = value - slope * protocol.parameters().getOrDefault(parameter, 0);
            String read = "p." + field.getName();
            String multiple = offset == 0 ? read : "(" + read + (offset > 0 ? " - " : " + ") + Math.abs(offset) + ")";
            return Optional.of(slope == 1 ? multiple : "(" + multiple + " / " + slope + ")");
        } catch (ProtocolException refusedValues) {
            return Optional.empty();
        }
    }

    /** The field of a process in which one parameter is larger by so much. */
    private long raised(Field field, String parameter, int by) {
        Map<String, Integer> values = new HashMap<>(protocol.parameters());
        values.merge(parameter, by, Integer::sum);
        return ((Number) Constants.value(field, protocol.withParameters(values).make())).longValue();
    }
}
