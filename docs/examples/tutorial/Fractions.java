package tutorial;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;

/**
 * OneThirdRule in two rounds, with thresholds that are twelfths of n. It keeps agreement exactly if adopt / 2 &gt;= 12 - decide.
 *
 * <p>Source: A. R. Balasubramanian, I. Walukiewicz, "Characterizing consensus in the Heard-Of model", CONCUR 2020.
 */
public final class Fractions<V extends Comparable<V>> extends DecidingProcess<V, V> {
    @Parameter("adopt a value when more than so many twelfths are heard")
    final int adopt;

    @Parameter("decide when more than so many twelfths have adopted one value")
    final int decide;

    V x;
    boolean adopted;

    public Fractions(int adopt, int decide) {
        this.adopt = adopt;
        this.decide = decide;
    }

    @Override
    protected void init(V input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Adopt(), new Decide());
    }

    final class Adopt extends Round<V> {
        @Override
        public void send(Outbox<V> out) {
            out.broadcast(x);
        }

        @Override
        public void update(Mailbox<V> in) {
            adopted = 12 * in.size() > adopt * n();
            if (adopted) {
                x = in.smallestMostOften();
            }
        }
    }

    final class Decide extends Round<V> {
        @Override
        public void send(Outbox<V> out) {
            if (adopted) {
                out.broadcast(x);
            }
        }

        @Override
        public void update(Mailbox<V> in) {
            if (12 * in.size() > decide * n() && in.min().equals(in.max())) {
                decide(in.min());
            }
            adopted = false;
        }
    }

    static final class Claims<V extends Comparable<V>> implements Specification<Fractions<V>> {
        @Override
        public void specify(Spec<Fractions<V>> spec) {
            spec.constrain("adopt / 2 >= 12 - decide", p -> p.adopt >= 2 * (12 - p.decide));
            spec.invariant(
                    "enough hold a decision",
                    g -> g.forAll(p -> !p.decided() || 12 * g.count(q -> q.x.equals(p.decision())) > p.decide * g.n()));
            spec.property("agreement", Consensus.agreement());
        }
    }
}
