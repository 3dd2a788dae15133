package dev.earshot.experiments.run;

import dev.earshot.experiments.BadExperimentException;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Thrown if new runs must not be mixed with those that a folder has. The folder is left as it is. */
@NullMarked
public final class FolderRefusedException extends BadExperimentException {
    private static final long serialVersionUID = 1L;

    private final String reason;

    FolderRefusedException(String reason, String remedy) {
        super(List.of(reason + "; " + remedy));
        this.reason = reason;
    }

    /** The message without the remedy. */
    public String reason() {
        return reason;
    }
}
