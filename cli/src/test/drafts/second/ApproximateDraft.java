import dev.earshot.specs.*;
import dev.earshot.specs.heardof.PerRound;
import java.util.*;
import java.util.function.*;
import java.util.stream.*;

public class ApproximateDraft extends DecidingProcess<Integer, Double> {
    static final int F = 1, STEPS = 5;
    double input, x;
    @Override protected void init(Integer v) { input = x = v; }
    @Override protected List<Round<?>> rounds() { return List.of(new Average()); }
    class Average extends Round<Double> {
        @Override public void send(Outbox<Double> out) { out.broadcast(x); }
        @Override public void update(Mailbox<Double> in) {
            if (decided() || in.size() <= 2 * F) return;
            double[] values = new double[in.size()];
            int i = 0;
            for (double v : in) values[i++] = v;
            Arrays.sort(values);
            x = (values[F] + values[values.length - 1 - F]) / 2;
            if (round() >= STEPS) decide(x);
        }
    }
    static final class Claims implements Specification<ApproximateDraft> {
        @Override public void specify(Spec<ApproximateDraft> spec) {
            spec.property("validity", g -> g.forAll(p -> !p.decided() || g.exists(q -> q.input <= p.decision()) && g.exists(q -> q.input >= p.decision())));
        }
    }
}
