package dev.earshot.runtime.node;

import dev.earshot.runtime.member.ResultStore;
import dev.earshot.runtime.policy.RoundPolicy;
import dev.earshot.runtime.storage.Founding;
import dev.earshot.specs.api.Internal;
import java.util.function.LongFunction;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The settings of one start of a member.
 *
 * @param self the index of the process
 * @param founding whether it may found its group
 * @param mostInstances it takes no proposal while this many instances are undecided
 * @param results it remembers the results of this many ended instances, or {@link ResultStore#ALL}
 * @param intakeBytes it drops a frame if more than this many bytes would wait for a turn
 * @param fileBytes the size up to which a file of the journal grows before a checkpoint
 * @param joining gives its input for an instance that others began; null if it waits for a proposal
 * @param sharesInputs whether it offers its inputs to the members that have none
 * @hidden
 */
@Internal
@NullMarked
public record NodeSettings(
        int self,
        Founding founding,
        RoundPolicy policy,
        int mostInstances,
        int results,
        int intakeBytes,
        int fileBytes,
        @Nullable LongFunction<?> joining,
        boolean sharesInputs) {
    /** The intake of a deployed member, in bytes. */
    public static final int INTAKE = 8 << 20;

    /** How many results a member without a journal retains by default, since only its memory holds them. */
    private static final int WITHOUT_JOURNAL = 1 << 14;

    /** How many results it retains. */
    public int retained(boolean hasJournal) {
        return results == ResultStore.ALL && !hasJournal ? WITHOUT_JOURNAL : results;
    }

    /** The same with another answer to whether it may found its group. */
    public NodeSettings with(Founding other) {
        return new NodeSettings(
                self, other, policy, mostInstances, results, intakeBytes, fileBytes, joining, sharesInputs);
    }

    /** For a member that keeps its inputs to itself. */
    public NodeSettings(
            int self,
            Founding founding,
            RoundPolicy policy,
            int mostInstances,
            int results,
            int intakeBytes,
            int fileBytes,
            @Nullable LongFunction<?> joining) {
        this(self, founding, policy, mostInstances, results, intakeBytes, fileBytes, joining, false);
    }
}
