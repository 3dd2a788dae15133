package dev.earshot.cli.run;

import dev.earshot.experiments.stall.Quirk;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** What {@code simulate --worst} varies besides delays, inputs and outages. */
@NullMarked
enum Variation {
    CLOCKS,
    TIMEOUTS,
    RESTARTS,
    LOAD;

    Optional<Quirk.Kind> quirk() {
        return switch (this) {
            case CLOCKS -> Optional.of(Quirk.Kind.CLOCK);
            case TIMEOUTS -> Optional.of(Quirk.Kind.TIMEOUT);
            case RESTARTS -> Optional.of(Quirk.Kind.RESTARTS);
            case LOAD -> Optional.empty();
        };
    }

    /** Reads its name in lower case. */
    static final class Converter implements ITypeConverter<Variation> {
        @Override
        public Variation convert(String text) {
            return Stream.of(values())
                    .filter(it -> it.name().toLowerCase(Locale.ROOT).equals(text))
                    .findFirst()
                    .orElseThrow(() ->
                            new TypeConversionException("'" + text + "' is not clocks, timeouts, restarts or load"));
        }
    }
}
