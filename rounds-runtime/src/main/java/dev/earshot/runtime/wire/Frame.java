package dev.earshot.runtime.wire;

import dev.earshot.runtime.identity.Identity;
import dev.earshot.runtime.member.Batch;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.api.Internal;
import java.util.List;
import java.util.Optional;

/**
 * What one member sends to another.
 *
 * @param from who it claims to be from
 * @param token what proves that
 * @param parts what it says
 */
public record Frame(int from, Token token, List<Part> parts) {
    /** A part of a frame. */
    public sealed interface Part {}

    /**
     * Says who the sender is, and that it is there.
     *
     * @param offered the token that the receiver is to show
     * @param identity the group and the code of the sender
     * @param incarnation the number that the sender drew when its journal began
     * @param accepted the incarnation of the receiver that the sender listens to; 0 for none
     * @param floor that incarnation must take no part in instances up to this one
     */
    public record Hello(Token offered, String identity, long incarnation, long accepted, long floor) implements Part {}

    /**
     * What follows a hello on wire 2.
     *
     * @param version the highest version of the wire that the sender speaks
     * @param journal how far the sender's journal has come
     * @param rememberedOf the incarnation of the receiver that the sender knows; 0 for none
     * @param remembered how far that incarnation's journal had come
     * @param confirmed how far the sender's journal came in the start that the receiver remembers; empty until the
     *     receiver has said which that is
     * @param demanded the instances that the accepted incarnation must take no part in
     * @param silent the processes that the sender has not heard for long
     * @hidden
     */
    @Internal
    public record Trailer(
            int version,
            Identity identity,
            Mark journal,
            long rememberedOf,
            Mark remembered,
            Optional<Mark> confirmed,
            InstanceSet demanded,
            PidSet silent)
            implements Part {}

    /**
     * The first part of a frame of wire 2: the start of the sender, and the position of its journal on which the frame
     * depends.
     *
     * @hidden
     */
    @Internal
    public record Stamp(long id, long position) implements Part {}

    /** Messages of the instances of a group. */
    public record Messages(int group, Batch batch) implements Part {}

    /** The input of a process in an instance. */
    public record Input(int process, int group, long instance, Object value) implements Part {}
}
