import dev.earshot.specs.*;
import dev.earshot.specs.heardof.*;
import java.util.List;
import java.util.Optional;

/**
 * BV-broadcast (Mostefaoui, Moumen and Raynal, "Signature-Free Asynchronous Byzantine Consensus with t &lt; n/3 and
 * O(n^2) Messages", PODC 2014). The first t processes may lie.
 */
public final class BinaryValueBroadcastDraft extends RoundProcess<Boolean, Boolean> {
    record Bits(boolean zero, boolean one) {}

    @Parameter("t")
    final int t;

    public BinaryValueBroadcastDraft(int t) {
        this.t = t;
    }

    boolean input;
    boolean sentZero, sentOne;
    boolean hasZero, hasOne;
    PidSet forZero = PidSet.empty();
    PidSet forOne = PidSet.empty();

    @Override
    protected void init(Boolean bit) {
        input = bit;
        sentZero = !bit;
        sentOne = bit;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Echo());
    }

    @Override
    protected Optional<Boolean> output() {
        return Optional.empty();
    }

    final class Echo extends Round<Bits> {
        @Override
        public void send(Outbox<Bits> out) {
            out.broadcast(new Bits(sentZero, sentOne));
        }

        @Override
        public void update(Mailbox<Bits> in) {
            forZero = forZero.or(in.where(Bits::zero).senders());
            forOne = forOne.or(in.where(Bits::one).senders());
            sentZero |= forZero.size() >= t + 1;
            sentOne |= forOne.size() >= t + 1;
            hasZero |= forZero.size() >= 2 * t + 1;
            hasOne |= forOne.size() >= 2 * t + 1;
        }
    }

    static final class Claims implements Specification<BinaryValueBroadcastDraft> {
        static boolean correct(BinaryValueBroadcastDraft p) {
            return p.position() >= p.t;
        }

        @Override
        public void specify(Spec<BinaryValueBroadcastDraft> spec) {
            spec.constrain("n > 3t", p -> p.t >= 0 && p.n() > 3 * p.t);
            spec.assume(ValueFaults.onlyFirstLie(p -> p.t));
            spec.property("justification of 0",
                    g -> g.none(p -> correct(p) && p.hasZero) || g.exists(q -> correct(q) && !q.input));
            spec.property("justification of 1",
                    g -> g.none(p -> correct(p) && p.hasOne) || g.exists(q -> correct(q) && q.input));
        }
    }
}
