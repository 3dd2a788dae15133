package dev.earshot.verifier.pipeline.crosscheck;

import dev.earshot.verifier.Report;
import dev.earshot.verifier.SecondOpinion;
import java.util.List;
import java.util.Optional;

/** The figures that a report gives of the cross-checks. Each check fills in its own; none decides a verdict. */
public final class CheckCoverage {
    private Report.Validation validation = Report.Validation.NONE;
    private List<Report.Explored> explored = List.of();
    private Optional<SecondOpinion> secondOpinion = Optional.empty();

    /** The figures before any check has ended. */
    public CheckCoverage() {}

    /** The cases and branches of translation validation. */
    public Report.Validation validation() {
        return validation;
    }

    /** The groups that were explored. */
    public List<Report.Explored> explored() {
        return explored;
    }

    /** What the second solver says of each proof, if one was asked. */
    public Optional<SecondOpinion> secondOpinion() {
        return secondOpinion;
    }

    void setValidation(Report.Validation validation) {
        this.validation = validation;
    }

    void setExplored(List<Report.Explored> explored) {
        this.explored = List.copyOf(explored);
    }

    void setSecondOpinion(SecondOpinion opinion) {
        this.secondOpinion = Optional.of(opinion);
    }
}
