package dev.earshot.runtime.storage;

import dev.earshot.specs.engine.plumbing.ShellWords;
import java.io.IOException;

/**
 * An empty file with which the operator answers a member that waits. It counts only if it appears while the member runs:
 * an earlier one may be left over from another question, or come from a backup.
 */
public enum OperatorAnswer {
    /** The earlier folder is lost for good. */
    LOSS(".accept-loss", "accept the loss with: "),

    /** The copy is the latest. */
    MOVE(".moved", "if it has not run since the copy was made, confirm that with: ");

    private final String file;
    private final String request;

    OperatorAnswer(String file, String request) {
        this.file = file;
        this.request = request;
    }

    /** Deletes the answer, and returns whether it was there. */
    public boolean takeFrom(StorageVolume folder) throws IOException {
        boolean isThere = folder.list().contains(file);
        if (isThere) {
            folder.delete(file);
        }
        return isThere;
    }

    /** Asks for the answer, with the command that gives it. */
    public String request(StorageVolume folder) {
        return request + "touch " + ShellWords.forPosix(folder + "/" + file);
    }
}
