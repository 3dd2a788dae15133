package dev.earshot.runtime.node;

import org.jspecify.annotations.NullMarked;

/**
 * Who must have answered before a read is empty. An empty read says that no member had reported a result of the
 * instance when the read began. A read that lacks the answers for that fails after two seconds.
 *
 * <p>A member without this setting takes {@link #MAJORITY} if its algorithm states {@link
 * dev.earshot.specs.Spec#decidesByMajority}, which the verifier proves, and otherwise {@link #ALL}. Nothing proves the
 * setting, so prefer the claim.
 *
 * <p>The setting concerns only the member that has it: its reads, its streams, and whether it rejoins by itself after a
 * lost journal. So the members of a group may differ in it.
 *
 * <pre>{@code
 * var builder = Member.of(LastVoting<String>::new).values(String.class).readQuorum(ReadQuorum.ALL);
 * }</pre>
 *
 * @since 0.9.0
 */
@NullMarked
public enum ReadQuorum {
    /**
     * Every member must say that it has no result. This is right for every algorithm, but no read is empty while a
     * member is silent.
     */
    ALL,

    /**
     * It is also enough that more than half of the members have not started the instance. This is right only if no
     * process computes a result until a majority has sent a message. The member checks that only in part, and it is false
     * wherever a process can decide alone, as on an abort in two-phase commit.
     */
    MAJORITY
}
