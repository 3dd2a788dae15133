import dev.earshot.specs.*;
import dev.earshot.specs.heardof.PerRound;
import java.util.*;
/** A leader keeps its office for four phases. */
public final class Term extends DecidingProcess<Boolean,Integer> {
    protected void init(Boolean in) { }
    Pid leader() { return rotating(phase() / 4); }
    protected List<Round<?>> rounds() { return List.of(new A()); }
    final class A extends Round<Boolean> {
        public void send(Outbox<Boolean> out) { out.broadcast(true); }
        public boolean enough(Mailbox<Boolean> in) { return in.has(leader()); }
        public void update(Mailbox<Boolean> in) { if (in.has(leader())) decide(1); }
    }
    static final class Claims implements Specification<Term> {
        public void specify(Spec<Term> spec) {
            spec.invariant("one", g -> g.forAll(p -> !p.decided() || p.decision() == 1));
            spec.property("agreement", Consensus.agreement());
            spec.step("irrevocability", Consensus.irrevocability());
            spec.termination("ends")
                .when(PerRound.coordinatorHeardByAll(p -> p.leader()))
                .then("all have decided", Consensus.allDecided());
        }
    }
}
