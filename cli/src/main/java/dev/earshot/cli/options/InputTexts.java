package dev.earshot.cli.options;

import dev.earshot.cli.console.InputException;
import dev.earshot.cli.console.Words;
import dev.earshot.specs.engine.types.TypeResolver;
import dev.earshot.specs.lockstep.Inputs;
import dev.earshot.specs.lockstep.Protocol;
import java.util.ArrayList;
import java.util.List;

/** The inputs of processes, as texts. */
public final class InputTexts {
    private InputTexts() {}

    /**
     * The values of p0, p1, … as in {@code 3,1,2}; generated ones if the text is null.
     *
     * @throws InputException if their number is not n, their type is wrong, or they violate a {@code given} condition
     */
    public static List<Object> parse(String inputs, Protocol<?> protocol, int n) {
        try {
            List<Object> values = inputs == null
                    ? defaults(protocol, n)
                    : protocol.inputs().isReadable()
                            ? parse(inputs, protocol.inputs(), n)
                            : composite(inputs, protocol, n);
            protocol.requireGiven(values);
            return values;
        } catch (IllegalArgumentException e) {
            throw new InputException(e.getMessage(), e);
        }
    }

    private static List<Object> composite(String inputs, Protocol<?> protocol, int n) {
        List<Object> values;
        try {
            values = ValueText.parseAll(inputs, TypeResolver.of(protocol.type()).input(), n);
        } catch (IllegalArgumentException e) {
            String example = protocol.inputs().isKnown()
                    ? "; one input looks like "
                            + ValueText.of(protocol.someInputs(n).get(0))
                    : "";
            throw new InputException("--inputs " + inputs + ": " + e.getMessage() + example, e);
        }
        requireCount(inputs, values.size(), n);
        return values;
    }

    private static void requireCount(String inputs, int count, int n) {
        if (count != n) {
            throw new InputException("--inputs " + inputs + " has " + Words.count(count, "value") + " for "
                    + Words.count(n, "process") + "; give one for each of p0 to p" + (n - 1));
        }
    }

    private static List<Object> parse(String inputs, Inputs type, int n) {
        String[] texts = inputs.split(",", -1);
        requireCount(inputs, texts.length, n);
        List<Object> values = new ArrayList<>();
        for (int p = 0; p < n; p++) {
            try {
                values.add(type.parse(texts[p]));
            } catch (IllegalArgumentException e) {
                throw new InputException("--inputs " + inputs + ": " + e.getMessage() + ", which p" + p + " takes", e);
            }
        }
        return values;
    }

    private static List<Object> defaults(Protocol<?> protocol, int n) {
        if (!protocol.inputs().isKnown()) {
            throw new InputException("inputs of type "
                    + protocol.inputs().type().getName() + " cannot be generated; start such an algorithm from Java");
        }
        return protocol.someInputs(n);
    }
}
