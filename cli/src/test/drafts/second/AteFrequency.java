import dev.earshot.specs.*;
import dev.earshot.specs.heardof.PerRound;
import java.util.*;
import java.util.function.*;
import java.util.stream.*;

public class AteFrequency extends DecidingProcess<Integer, Integer> {
    record Thresholds(int update, int decide) {
        static Thresholds of(int n) { return new Thresholds((int) Math.ceil(n * 0.5), (int) Math.ceil(n * 0.75)); }
    }
    private Thresholds thresholds;
    private int x;
    @Override protected void init(Integer v) { x = v; thresholds = Thresholds.of(n()); }
    @Override protected List<Round<?>> rounds() {
        return Collections.singletonList(new Round<Integer>() {
            @Override public void send(Outbox<Integer> out) { out.broadcast(x); }
            @Override public void update(Mailbox<Integer> in) {
                List<Integer> values = new ArrayList<>();
                for (Integer v : in) values.add(v);
                int most = 0;
                for (int v : new TreeSet<>(values)) {
                    int c = Collections.frequency(values, v);
                    if (values.size() > thresholds.update() && c > most) { most = c; x = v; }
                    if (c > thresholds.decide()) decide(v);
                }
            }
        });
    }
    static final class Claims implements Specification<AteFrequency> {
        @Override public void specify(Spec<AteFrequency> spec) {
            Consensus.claim(spec, p -> p.x);
        }
    }
}
