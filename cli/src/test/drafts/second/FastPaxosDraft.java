import dev.earshot.specs.*;
import dev.earshot.specs.heardof.PerRound;
import java.util.*;
import java.util.function.*;
import java.util.stream.*;

public class FastPaxosDraft extends CoordinatedProcess<Integer, Integer> {
    record Vote(int vrnd, int vval) {}
    int vrnd, vval;
    OptionalInt cval = OptionalInt.empty();
    @Override protected void init(Integer v) { vval = v; }
    int quorum(int rnd) { return rnd == 0 ? (int) Math.ceil(3 * n() / 4.0) : n() / 2 + 1; }
    @Override protected List<Round<?>> rounds() { return List.of(new Learn(), new Recover(), new Accept()); }
    class Learn extends Round<Vote> {
        @Override public void send(Outbox<Vote> out) { out.broadcast(new Vote(vrnd, vval)); }
        @Override public void update(Mailbox<Vote> in) {
            Map<Vote, Integer> tally = new HashMap<>();
            in.forEach(v -> tally.merge(v, 1, Integer::sum));
            tally.forEach((v, c) -> { if (c >= quorum(v.vrnd())) decide(v.vval()); });
        }
    }
    class Recover extends Round<Vote> {
        @Override public void send(Outbox<Vote> out) { out.send(coord(), new Vote(vrnd, vval)); }
        @Override public void update(Mailbox<Vote> in) {
            cval = OptionalInt.empty();
            if (!in.isMajority()) return;
            int k = in.max(Vote::vrnd);
            Mailbox<Vote> latest = in.where(v -> v.vrnd() == k);
            cval = OptionalInt.of(latest.maxBy(latest::countOf).vval());
        }
    }
    class Accept extends Round<Integer> {
        @Override public void send(Outbox<Integer> out) { if (cval.isPresent()) out.broadcast(cval.getAsInt()); }
        @Override public void update(Mailbox<Integer> in) { if (in.has(coord())) { vval = in.from(coord()); vrnd = phase() + 1; } }
    }
    static final class Claims implements Specification<FastPaxosDraft> {
        @Override public void specify(Spec<FastPaxosDraft> spec) {
            Consensus.claim(spec, p -> p.vval);
        }
    }
}
