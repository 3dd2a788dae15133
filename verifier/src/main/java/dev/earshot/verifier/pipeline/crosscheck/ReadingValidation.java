package dev.earshot.verifier.pipeline.crosscheck;

import java.util.List;
import java.util.stream.Stream;

/** The two checks of a reading that need no obligations, for readings that no report is made of. */
public final class ReadingValidation {
    private ReadingValidation() {}

    /**
     * Compares a reading with the running code and with its simplified form, and returns what that left open.
     *
     * @throws AssertionError if they differ
     */
    public static List<String> gaps(ReadProtocol<?> subject) {
        TranslationCrossCheck<?> translation = new TranslationCrossCheck<>(subject);
        SimplificationCrossCheck simplification = new SimplificationCrossCheck(subject);
        translation.startOnReading();
        simplification.startOnReading();
        List<String> ofTranslation = translation.compared().gaps();
        return Stream.concat(simplification.gaps().stream(), ofTranslation.stream())
                .toList();
    }
}
