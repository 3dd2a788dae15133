package dev.earshot.runtime.wire;

import dev.earshot.runtime.member.Batch;
import dev.earshot.specs.api.Internal;
import java.util.List;

/**
 * What one member sends to another.
 *
 * @param from who it claims to be from
 * @param token what proves that
 * @param parts what it says
 * @hidden
 */
@Internal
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

    /** A part that a later version of the wire has added. Its types are not API. */
    public non-sealed interface Extension extends Part {}

    /** Messages of the instances of a group. */
    public record Messages(int group, Batch batch) implements Part {}

    /** The input of a process in an instance. */
    public record Input(int process, int group, long instance, Object value) implements Part {}
}
