import dev.earshot.specs.*;
import dev.earshot.specs.heardof.PerRound;
import java.util.*;

/** Quorum-based consensus (Mostefaoui and Raynal 1999). */
public final class LagoonMostefaouiRaynal extends DecidingProcess<Integer, Integer> {
    record Aux(boolean valid, int value) {}
    int est;
    Aux aux = new Aux(false, 0);

    @Override protected void init(Integer input) { est = input; }
    @Override protected List<Round<?>> rounds() { return List.of(new Lead(), new Echo()); }

    final class Lead extends Round<Integer> {
        @Override public void send(Outbox<Integer> out) {
            if (id().equals(rotating(phase()))) out.broadcast(est);
        }
        @Override public void update(Mailbox<Integer> in) {
            aux = in.isEmpty() ? new Aux(false, 0) : new Aux(true, in.any());
        }
    }

    final class Echo extends Round<Aux> {
        @Override public void send(Outbox<Aux> out) {
            out.broadcast(aux);
        }
        @Override public void update(Mailbox<Aux> in) {
            if (in.exists(Aux::valid)) {
                est = in.any(Aux::valid).value();
                if (in.forAll(Aux::valid)) decide(est);
            }
        }
    }

    static final class Claims implements Specification<LagoonMostefaouiRaynal> {
        @Override public void specify(Spec<LagoonMostefaouiRaynal> spec) {
            spec.assume(PerRound.majority());
            Consensus.claim(spec, p -> p.est);
        }
    }
}
