import dev.earshot.specs.*;
import dev.earshot.specs.heardof.PerRound;
import java.util.*;

/** Uniform reliable broadcast by majority acknowledgement (Cachin et al.). */
public final class HeronRelayBroadcast extends DecidingProcess<Integer, Integer> {
    int own, payload;
    boolean source, has;

    @Override protected void init(Integer input) { own = input; source = id().equals(rotating(0)); has = source; if (source) payload = input; }
    @Override protected List<Round<?>> rounds() { return List.of(new Relay()); }

    final class Relay extends Round<Integer> {
        @Override public void send(Outbox<Integer> out) {
            if (has) out.broadcast(payload);
        }
        @Override public void update(Mailbox<Integer> in) {
            if (!has && !in.isEmpty()) {
                payload = in.any();
                has = true;
            }
            if (in.isMajority()) decide(payload);
        }
    }

    static final class Claims implements Specification<HeronRelayBroadcast> {
        @Override public void specify(Spec<HeronRelayBroadcast> spec) {
            spec.property("agreement", Consensus.agreement());
            spec.step("irrevocability", Consensus.irrevocability());
            spec.property("integrity", g -> g.forAll(p -> !p.decided() || g.exists(s -> s.source && p.decided(s.own))));
        }
    }
}
