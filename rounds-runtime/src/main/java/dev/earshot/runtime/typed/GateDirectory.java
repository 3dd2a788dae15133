package dev.earshot.runtime.typed;

import akka.actor.Address;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.Extension;
import akka.actor.typed.ExtensionId;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The gates that members have announced to this node. Unlike the receptionist it needs only remoting, so it works while
 * the cluster cannot admit or remove a node.
 *
 * <p>An announcement is a text of three words: the group, the process, and the gate as Akka serializes it. It replaces
 * the last one of that process from the same node, and expires unless it is repeated.
 */
final class GateDirectory implements Extension {
    static final ExtensionId<GateDirectory> ID = new ExtensionId<>() {
        @Override
        public GateDirectory createExtension(ActorSystem<?> system) {
            return new GateDirectory(system);
        }
    };

    private static final String NAME = "earshot-gates";
    private static final long EXPIRY_NANOS = 10_000_000_000L;

    private record Key(String group, String process, Address node) {}

    private record Entry(ActorRef<Object> gate, long time) {}

    private final ActorSystem<?> system;
    private final ActorRefResolver resolver;
    private final Map<Key, Entry> entries = new ConcurrentHashMap<>();

    private GateDirectory(ActorSystem<?> system) {
        this.system = system;
        this.resolver = ActorRefResolver.get(system);
        system.systemActorOf(Behaviors.receiveMessage(this::received), NAME, Props.empty());
    }

    private Behavior<Object> received(Object message) {
        if (message instanceof String text) {
            String[] words = text.split(" ", 3);
            if (words.length == 3) {
                put(words[0], words[1], resolver.resolveActorRef(words[2]));
            }
        }
        return Behaviors.same();
    }

    private void put(String group, String process, ActorRef<Object> gate) {
        entries.put(new Key(group, process, gate.path().address()), new Entry(gate, System.nanoTime()));
    }

    /** Announces a member's gate here and at these nodes. */
    void announce(MemberSetup<?> member, ActorRef<Object> gate, List<Address> nodes) {
        String process = "p" + member.self();
        put(member.group(), process, gate);
        String text = member.group() + " " + process + " " + resolver.toSerializationFormat(gate);
        for (Address node : nodes) {
            if (!node.equals(system.address())) {
                system.classicSystem()
                        .actorSelection(node + "/system/" + NAME)
                        .tell(text, akka.actor.ActorRef.noSender());
            }
        }
    }

    /** The gates of a group that were announced in the last ten seconds. */
    List<ActorRef<Object>> gates(String group) {
        long now = System.nanoTime();
        entries.values().removeIf(it -> now - it.time() > EXPIRY_NANOS);
        return entries.entrySet().stream()
                .filter(it -> it.getKey().group().equals(group))
                .map(it -> it.getValue().gate())
                .toList();
    }
}
