package dev.earshot.runtime.wire;

import dev.earshot.runtime.identity.Identity;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.api.Internal;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * What follows a hello.
 *
 * @param version the highest version of the wire that the sender speaks
 * @param journal how far the sender's journal has come
 * @param rememberedOf the incarnation of the receiver that the sender knows; 0 for none
 * @param remembered how far that incarnation's journal had come
 * @param confirmed how far the sender's journal came in the start that the receiver remembers; empty until the
 *     receiver has said which that is
 * @param demanded the instances that the accepted incarnation must take no part in
 * @param silent the processes that the sender has not heard for long
 * @param remembers whether the sender has known an earlier incarnation of the receiver, which may have run
 * @param isInDoubt whether the sender's own journal is {@linkplain JournalStanding in doubt}
 * @hidden
 */
@Internal
@NullMarked
public record HelloTrailer(
        int version,
        Identity identity,
        JournalSyncMark journal,
        long rememberedOf,
        JournalSyncMark remembered,
        Optional<JournalSyncMark> confirmed,
        InstanceSet demanded,
        PidSet silent,
        boolean remembers,
        boolean isInDoubt)
        implements Frame.Extension {}
