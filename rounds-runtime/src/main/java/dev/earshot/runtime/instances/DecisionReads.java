package dev.earshot.runtime.instances;

import dev.earshot.runtime.instances.InstanceLookups.Findings;
import dev.earshot.runtime.wire.InstanceState;
import dev.earshot.runtime.wire.InstanceState.Kind;
import java.util.function.Consumer;

/**
 * Reads the result of an instance without taking part in it. A member that has none asks its peers, if results are
 * told. So a result that one member has reported is read at any other that reaches it.
 */
public final class DecisionReads {
    private final boolean tells;
    private final InstanceLookups lookups;
    private final GroupHistories histories;
    private final PeerPort port;

    /** @param tells whether the result of one process stands for all */
    public DecisionReads(boolean tells, InstanceLookups lookups, GroupHistories histories, PeerPort port) {
        this.tells = tells;
        this.lookups = lookups;
        this.histories = histories;
        this.port = port;
    }

    /**
     * Reads an instance. If it has never started here, a peer's result is also learned.
     *
     * @param reader gets one state, at once or in a later turn: a result that is durable at some member; else that the
     *     instance is gone, if it is at any member; else the state here
     */
    public void read(InstanceId name, long now, Consumer<InstanceState> reader) {
        InstanceState own = lookups.stateOf(name);
        if (own.kind() == Kind.DECIDED || !tells) {
            reader.accept(own);
        } else {
            lookups.ask(name, now, found -> reader.accept(conclude(name, found)));
        }
    }

    private InstanceState conclude(InstanceId name, Findings found) {
        InstanceState own = lookups.stateOf(name);
        if (own.kind() == Kind.DECIDED) {
            return own;
        }
        for (var answer : found.byPeer().entrySet()) {
            Object result = answer.getValue().result();
            if (result != null) {
                if (histories.of(name.group()).wants(name.instance())) {
                    port.learn(answer.getKey(), name, result);
                }
                return answer.getValue();
            }
        }
        return found.count(Kind.GONE) > 0 ? InstanceState.of(Kind.GONE) : own;
    }
}
