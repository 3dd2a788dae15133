package dev.earshot.experiments;

import dev.earshot.runtime.text.UnknownFormException;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** With which process the turns of an instance's coordinators begin. A proof holds for any choice. */
@NullMarked
public enum FirstCoordinator {
    /** Always p0, as among deployed members. */
    P0,
    /** The process after the one that began the instance before: a leader that rotates. */
    NEXT,
    /** The coordinator of the phase in which the latest instance got its first result: a leader that lasts. */
    LAST;

    static FirstCoordinator parse(String text) {
        return Stream.of(values())
                .filter(it -> it.name().toLowerCase(Locale.ROOT).equals(text))
                .findFirst()
                .orElseThrow(() -> new UnknownFormException(text));
    }
}
