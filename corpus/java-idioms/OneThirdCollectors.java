import dev.earshot.specs.*;
import dev.earshot.specs.heardof.PerRound;
import java.util.*;
import java.util.function.*;
import java.util.stream.*;

public class OneThirdCollectors extends DecidingProcess<String, String> {
    String x;
    @Override protected void init(String v) { x = v; }
    @Override protected List<Round<?>> rounds() { return List.of(new Vote()); }
    class Vote extends Round<String> {
        @Override public void send(Outbox<String> out) { out.broadcast(x); }
        @Override public void update(Mailbox<String> in) {
            double threshold = 2.0 * n() / 3;
            if (in.size() > threshold) {
                Map<String, Long> counts = StreamSupport.stream(in.spliterator(), false).collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
                long top = Collections.max(counts.values());
                x = counts.entrySet().stream().filter(e -> e.getValue() == top).map(Map.Entry::getKey).min(Comparator.naturalOrder()).orElseThrow();
                if (top > threshold) decide(x);
            }
        }
    }
    static final class Claims implements Specification<OneThirdCollectors> {
        @Override public void specify(Spec<OneThirdCollectors> spec) {
            Consensus.claim(spec, p -> p.x);
        }
    }
}
