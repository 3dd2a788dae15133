package dev.earshot.runtime.instances;

import dev.earshot.runtime.instances.InstanceLookups.Findings;
import dev.earshot.runtime.wire.InstanceState;
import dev.earshot.runtime.wire.InstanceState.Kind;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Reads the result of an instance without taking part in it. A member that has none asks its peers. Silence
 * is no answer: a read finds no decision only if all members have said that they have none, or so many have not started
 * the instance that the others cannot have decided it. Where results are not told, a peer's result counts as gone.
 */
public final class DecisionReads {
    private final int n;
    private final boolean tells;
    private final BooleanSupplier needsMajority;
    private final InstanceLookups lookups;
    private final GroupHistories histories;
    private final PeerPort port;

    /**
     * @param tells whether the result of one process stands for all
     * @param needsMajority false if fewer than half of the members may decide an instance
     */
    public DecisionReads(
            int n,
            boolean tells,
            BooleanSupplier needsMajority,
            InstanceLookups lookups,
            GroupHistories histories,
            PeerPort port) {
        this.n = n;
        this.needsMajority = needsMajority;
        this.tells = tells;
        this.lookups = lookups;
        this.histories = histories;
        this.port = port;
    }

    /**
     * Reads an instance. If it does not run here, a peer's result is also learned.
     *
     * @param reader gets one state, at once or in a later turn: a result that is durable at some member; else that too
     *     few have answered; else that the instance is gone, if it is at any member; else the state here
     */
    public void read(InstanceId name, long now, Consumer<InstanceState> reader) {
        InstanceState own = lookups.stateOf(name);
        if (own.kind() == Kind.DECIDED || (own.kind() == Kind.GONE && !tells)) {
            reader.accept(own);
        } else {
            lookups.ask(name, now, found -> suffice(name, found), found -> reader.accept(conclude(name, found)));
        }
    }

    private InstanceState conclude(InstanceId name, Findings found) {
        InstanceState own = lookups.stateOf(name);
        if (own.kind() == Kind.DECIDED) {
            return own;
        }
        for (var answer : found.byPeer().entrySet()) {
            Object result = answer.getValue().result();
            if (result != null && !tells) {
                // the peer runs under other rules
                return InstanceState.of(Kind.GONE);
            } else if (result != null) {
                if (histories.of(name.group()).wants(name.instance())) {
                    port.learn(answer.getKey(), name, result);
                }
                return answer.getValue();
            }
        }
        if (!suffice(name, found)) {
            return InstanceState.of(Kind.UNANSWERED);
        }
        if (isGone(own.kind(), found)) {
            return InstanceState.of(Kind.GONE);
        }
        return own;
    }

    /** Whether findings without a result settle the read. */
    private boolean suffice(InstanceId name, Findings found) {
        Kind own = lookups.stateOf(name).kind();
        if (isGone(own, found)) {
            // a further answer matters only if it may bring a result
            return !tells || lookups.owingAnswers(found).isEmpty();
        }
        int unused = found.count(Kind.UNUSED) + (own == Kind.UNUSED ? 1 : 0);
        return haveAllAnswered(found) || (2 * unused > n && needsMajority.getAsBoolean());
    }

    private static boolean isGone(Kind own, Findings found) {
        return own == Kind.GONE || found.count(Kind.GONE) > 0;
    }

    private boolean haveAllAnswered(Findings found) {
        return found.byPeer().size() == n - 1;
    }
}
