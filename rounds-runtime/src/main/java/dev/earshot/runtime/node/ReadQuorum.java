package dev.earshot.runtime.node;

import org.jspecify.annotations.NullMarked;

/**
 * Who must have answered before a read is empty. An empty read says that no member had reported a result of the
 * instance when the read began. A read that lacks the answers for that fails after two seconds.
 *
 * <p>A member without this setting guesses. It takes {@link #MAJORITY} if the algorithm claims agreement and
 * irrevocability, is not synchronous, and no minority gets a result in 64 sampled runs. Otherwise it takes {@link #ALL}.
 * The sample can miss such a result, and then a decided instance can read as empty. The member warns at the first empty
 * answer that rests on the guess.
 *
 * <p>The setting concerns only the reads of the member that has it, so the members of a group may differ in it.
 *
 * <pre>{@code
 * var builder = Member.of(LastVoting<String>::new).values(String.class).readQuorum(ReadQuorum.MAJORITY);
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
     * process gets a result before some process has received messages from a majority. The member does not check that.
     *
     * <p>The condition is proved for {@code LastVoting}, {@code Paxos} and the other algorithms that
     * docs/deploy/akka.md lists. It is false wherever a process can decide alone, as on an abort in two-phase commit.
     */
    MAJORITY
}
