package dev.earshot.cli.corpus;

import dev.earshot.cli.corpus.Answer.Outcome;
import dev.earshot.cli.corpus.RightAnswer.Safety;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Compares a new answer with the right one, and with every recorded one. A proof of a claim that is known to be false is no
 * answer that can be lost.
 */
final class AnswerCheck {
    private AnswerCheck() {}

    /** One sentence for each thing that is wrong or lost. */
    static List<String> faults(CorpusRow row, Answer now) {
        List<String> faults = new ArrayList<>(contradictions(row.right(), now));
        row.answers()
                .forEach((column, earlier) -> losses(row.right(), earlier, now)
                        .forEach(loss -> faults.add(loss + ", against the column " + column)));
        return faults.stream().map(fault -> row.input() + ": " + fault).toList();
    }

    private static List<String> contradictions(RightAnswer right, Answer now) {
        List<String> faults = new ArrayList<>();
        List<String> proved = right.falseClaims().stream().filter(now::holds).toList();
        if (!proved.isEmpty()) {
            faults.add("proves the false " + ClaimNames.text(proved));
        } else if (right.isUnsafe() && now.outcome() == Outcome.PROVED) {
            faults.add("proves all claims of an unsafe input");
        }
        if (right.safety() == Safety.SAFE && !now.refuted().isEmpty()) {
            faults.add("refutes " + ClaimNames.text(now.refuted())
                    + " of a safe input; replay the run, and correct the verifier or the column right");
        }
        if (now.outcome() == Outcome.CRASHED || now.outcome() == Outcome.UNCOMPILED) {
            faults.add("has no answer: " + now);
        }
        return faults;
    }

    private static List<String> losses(RightAnswer right, Answer earlier, Answer now) {
        List<String> losses = new ArrayList<>();
        List<String> runs = earlier.refuted().stream()
                .filter(claim -> !now.refuted().contains(claim))
                .toList();
        if (!runs.isEmpty()) {
            losses.add("has lost the refutation of " + ClaimNames.text(runs));
        }
        if (!earlier.hasVerdicts()) {
            return losses;
        }
        List<String> proofs = Stream.concat(now.refuted().stream(), now.open().stream())
                .filter(claim -> earlier.holds(claim) && !right.falseClaims().contains(claim))
                .toList();
        if (!now.hasVerdicts()) {
            losses.add("has lost all verdicts");
        } else if (!proofs.isEmpty()) {
            losses.add("has lost the proof of " + ClaimNames.text(proofs));
        } else if (now.claims() < earlier.claims()) {
            losses.add("has lost " + (earlier.claims() - now.claims()) + " of " + earlier.claims() + " claims");
        } else if (earlier.outcome() == Outcome.PROVED && now.outcome() != Outcome.PROVED && !right.isUnsafe()) {
            losses.add("has lost the exit code 0");
        }
        return losses;
    }
}
