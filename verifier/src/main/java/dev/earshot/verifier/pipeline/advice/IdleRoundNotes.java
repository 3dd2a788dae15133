package dev.earshot.verifier.pipeline.advice;

import dev.earshot.specs.lockstep.IdleRounds;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.ClosingRule;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** Tells an author which rounds wait on a perfect network, under the default rules of the runtime. */
@NullMarked
final class IdleRoundNotes {
    /** Smaller groups tolerate no crash, so an algorithm need not be quick in them. */
    private static final int SMALLEST = 3;

    private static final int LARGEST = 32;

    /** Thresholds round differently in three sizes in a row. */
    private static final int SIZES = 3;

    private IdleRoundNotes() {}

    /** An inherited {@code enough} of an algorithm that may be a clock does what its author wants, and gets no note. */
    static List<String> of(Protocol<?> protocol, List<ClosingRule> rules) {
        List<Integer> sizes = IntStream.rangeClosed(SMALLEST, LARGEST)
                .filter(n -> protocol.brokenConstraint(n).isEmpty())
                .limit(SIZES)
                .boxed()
                .toList();
        return IdleRounds.of(protocol, sizes, true).stream()
                .filter(it -> it.reason() != IdleRounds.Reason.NO_AGREEMENT)
                .map(it -> placeOfEnough(it, rules) + it.text())
                .toList();
    }

    private static String placeOfEnough(IdleRounds.Finding finding, List<ClosingRule> rules) {
        return rules.stream()
                .filter(rule -> rule.round() == finding.place())
                .flatMap(rule -> rule.where().stream())
                .map(where -> where + ": ")
                .findFirst()
                .orElse("");
    }
}
