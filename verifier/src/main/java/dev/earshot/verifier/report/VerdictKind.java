package dev.earshot.verifier.report;

import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.Verdict;
import java.util.List;
import java.util.Optional;

/** What a verdict says, without its figures; in the order in which summaries count them. */
enum VerdictKind {
    PROVED("proved", "Proved", "valid for every number of processes and every parameter that the constraints allow"),
    REFUTED("refuted", "Refuted", "an execution from an initial state breaks it"),
    UNKNOWN("unknown", "Unknown", "neither proved nor refuted"),
    GIVEN("given", "Proved, given others", "it holds if other claims hold, which are not proved"),
    NOT_INDUCTIVE(
            "not_inductive",
            "Not inductive",
            "one executed round leads out of the invariants; its start may be unreachable"),
    VACUOUS("vacuous", "Vacuous", "the premises contradict each other for every n, so a proof would say nothing"),
    REACHED("reached", "Reached", "an execution shows that it is possible");

    private final String id;
    private final String title;
    private final String meaning;

    VerdictKind(String id, String title, String meaning) {
        this.id = id;
        this.title = title;
        this.meaning = meaning;
    }

    /** The name for programs. */
    String id() {
        return id;
    }

    /** The name for people. */
    String title() {
        return title;
    }

    /** What it means, as a clause. */
    String meaning() {
        return meaning;
    }

    /** Whether nobody needs to do anything. */
    boolean isGood() {
        return this == PROVED || this == REACHED;
    }

    /** From what says most to what says the opposite. */
    static List<VerdictKind> byStrength() {
        return List.of(PROVED, REACHED, GIVEN, UNKNOWN, NOT_INDUCTIVE, VACUOUS, REFUTED);
    }

    static VerdictKind of(Verdict verdict) {
        if (verdict instanceof Verdict.Proved) {
            return PROVED;
        }
        if (verdict instanceof Verdict.Refuted) {
            return REFUTED;
        }
        if (verdict instanceof Verdict.Unknown) {
            return UNKNOWN;
        }
        if (verdict instanceof Verdict.Given given) {
            return given.broken() ? UNKNOWN : GIVEN;
        }
        if (verdict instanceof Verdict.NotInductive) {
            return NOT_INDUCTIVE;
        }
        if (verdict instanceof Verdict.Vacuous) {
            return VACUOUS;
        }
        if (verdict instanceof Verdict.Witnessed) {
            return REACHED;
        }
        throw new AssertionError("no outcome for a verdict of " + verdict.getClass());
    }

    /** The parts of the claim that are false where its run ends. */
    static List<Verdict.FalsePart> parts(Verdict verdict) {
        if (verdict instanceof Verdict.Refuted refuted) {
            return refuted.parts();
        }
        return verdict instanceof Verdict.NotInductive notInductive ? notInductive.parts() : List.of();
    }

    /** The run that was executed for the verdict, if there was one. */
    static Optional<Trace> trace(Verdict verdict) {
        if (verdict instanceof Verdict.Refuted refuted) {
            return Optional.of(refuted.trace());
        }
        if (verdict instanceof Verdict.NotInductive notInductive) {
            return Optional.of(notInductive.step());
        }
        return verdict instanceof Verdict.Witnessed witnessed ? Optional.of(witnessed.trace()) : Optional.empty();
    }
}
