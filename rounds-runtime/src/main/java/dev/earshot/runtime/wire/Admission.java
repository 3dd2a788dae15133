package dev.earshot.runtime.wire;

import dev.earshot.runtime.core.RefusedException;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;
import java.util.random.RandomGenerator;

/**
 * Whom a member listens to, and in which instances it may speak. It owns no clock, thread or socket.
 *
 * <p><b>Who speaks.</b> A member sends each other one a token. Only that process reads what is sent to it, so a frame
 * with its token is from it.
 *
 * <p><b>Who has forgotten.</b> A journal begins with a random incarnation. A member stores the incarnation of every
 * other member. When it meets a new one, it retires the old one for good, and sets a floor: the highest instance that
 * it has heard of. A new incarnation is admitted when <em>all</em> others have named their floors, since any of them
 * may have counted a vote of the old one. It takes part above all floors.
 *
 * @deprecated it speaks only wire 1, and so does not notice a journal that went back; use a
 *     {@code dev.earshot.runtime.node.Member}
 */
@Deprecated(since = "0.2.0")
public final class Admission {
    private final PeerAdmission links;

    /**
     * Of one process in a group of n.
     *
     * @param kept what {@link #toKeep} gave last; empty for a new incarnation
     * @param first whether the operator says that this process has never run; then it waits for nobody
     * @param random an unpredictable source of randomness
     */
    public Admission(
            int n,
            int self,
            String identity,
            byte[] kept,
            boolean first,
            RandomGenerator random,
            Consumer<String> notices) {
        this.links = new PeerAdmission(
                n, self, identity, null, Wire.VERSION, kept, null, 0, first, lossIsAccepted(), random, notices);
    }

    private static JournalStanding lossIsAccepted() {
        JournalStanding standing = new JournalStanding(false, Set.of());
        standing.vouch();
        return standing;
    }

    /** Whether it may take part in instances. */
    public boolean isAdmitted() {
        return links.isAdmitted();
    }

    /** It takes no part in instances up to this one. */
    public long floor() {
        return links.barred().highest();
    }

    /** Whether a frame with this token is from that process. */
    public boolean proves(int from, Token token) {
        return links.proves(from, token);
    }

    /** Whether the two have accepted each other, so that messages may go there. */
    public boolean isLinked(int process) {
        return links.isLinked(process);
    }

    /** The token that frames for the process must carry. */
    public Token token(int to) {
        return links.token(to);
    }

    /**
     * A hello came.
     *
     * @param highest the highest instance that this member has heard of
     * @throws RefusedException if this member must stop
     */
    public void hello(int from, Token token, Frame.Hello hello, long highest) {
        links.hello(from, token, hello, null, InstanceSet.upTo(highest));
    }

    /**
     * The state that must be durable before any frame is sent. Empty before admission, since until then the member has
     * heard of nobody.
     */
    public Optional<byte[]> toKeep() {
        return links.toKeep();
    }

    /**
     * Hands over the hellos that are due, each with its destination.
     *
     * @param heartbeat whether all others are to get one
     */
    public void speak(boolean heartbeat, ObjIntConsumer<Frame> send) {
        links.speak(heartbeat, send);
    }
}
