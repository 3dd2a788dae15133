import dev.earshot.specs.*;
import java.util.*;
import java.util.stream.*;

public class GroupingOneThird extends DecidingProcess<Long, Long> {
    long estimate;
    protected void init(Long v) { estimate = v; }
    protected List<Round<?>> rounds() {
        return List.of(new Round<Long>() {
            public void send(Outbox<Long> out) { out.broadcast(estimate); }
            public void update(Mailbox<Long> in) {
                if (in.size() > 2.0 * n() / 3) {
                    var counts = StreamSupport.stream(in.spliterator(), false).collect(Collectors.groupingBy(v -> v, Collectors.counting()));
                    long top = Collections.max(counts.values());
                    estimate = counts.entrySet().stream().filter(e -> e.getValue() == top).mapToLong(Map.Entry::getKey).min().orElseThrow();
                    if (top > 2.0 * n() / 3 && !decided()) decide(estimate);
                }
            }
        });
    }
    static class Claims implements Specification<GroupingOneThird> {
        public void specify(Spec<GroupingOneThird> s) { Consensus.claim(s, p -> p.estimate); }
    }
}
