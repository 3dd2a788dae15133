import dev.earshot.specs.*;
import dev.earshot.specs.heardof.PerRound;
import java.util.*;
import java.util.function.*;
import java.util.stream.*;

public class LastVotingStreams extends CoordinatedProcess<String, String> {
    record Stamped(String value, long timestamp) {}
    String x;
    long timestamp;
    Optional<String> vote = Optional.empty();
    boolean ready;
    @Override protected void init(String input) { x = Objects.requireNonNull(input); }
    @Override protected List<Round<?>> rounds() { return List.of(new Collect(), new Propose(), new Ack(), new Decide()); }
    private static <T> Stream<T> stream(Mailbox<T> in) { return StreamSupport.stream(in.spliterator(), false); }
    private <T> Optional<T> fromLeader(Mailbox<T> in) { return in.has(coord()) ? Optional.of(in.from(coord())) : Optional.empty(); }
    class Collect extends Round<Stamped> {
        @Override public void send(Outbox<Stamped> out) { out.send(coord(), new Stamped(x, timestamp)); }
        @Override public void update(Mailbox<Stamped> in) {
            if (in.isMajority()) vote = stream(in).max(Comparator.comparingLong(Stamped::timestamp)).map(Stamped::value);
        }
    }
    class Propose extends Round<String> {
        @Override public void send(Outbox<String> out) { vote.ifPresent(out::broadcast); }
        @Override public void update(Mailbox<String> in) { fromLeader(in).ifPresent(v -> { x = v; timestamp = phase() + 1L; }); }
    }
    class Ack extends Round<Boolean> {
        @Override public void send(Outbox<Boolean> out) { out.send(coord(), timestamp == phase() + 1L); }
        @Override public void update(Mailbox<Boolean> in) { ready = stream(in).filter(Boolean::booleanValue).count() > n() / 2; }
    }
    class Decide extends Round<String> {
        @Override public void send(Outbox<String> out) { vote.filter(v -> ready).ifPresent(out::broadcast); }
        @Override public void update(Mailbox<String> in) {
            fromLeader(in).ifPresent(v -> decide(v));
            vote = Optional.empty();
            ready = false;
        }
    }
    static final class Claims implements Specification<LastVotingStreams> {
        @Override public void specify(Spec<LastVotingStreams> spec) {
            Consensus.claim(spec, p -> p.x);
        }
    }
}
