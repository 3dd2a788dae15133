import dev.earshot.specs.*;
import java.util.*;
import java.util.stream.*;

public class StreamPaxos extends DecidingProcess<String, String> {
    record Proposal(int ballot, String value) {}
    record Promise(Optional<Proposal> accepted) {}
    String input;
    Optional<Proposal> accepted = Optional.empty();
    Optional<String> proposal = Optional.empty();
    protected void init(String v) { input = v; }
    protected List<Round<?>> rounds() { return List.of(new Prepare(), new Accept(), new Learn()); }
    class Prepare extends Round<Promise> {
        public void send(Outbox<Promise> out) { out.send(rotating(phase()), new Promise(accepted)); }
        public void update(Mailbox<Promise> in) {
            proposal = Optional.empty();
            if (!in.isMajority()) return;
            proposal = Optional.of(StreamSupport.stream(in.spliterator(), false).map(Promise::accepted).flatMap(Optional::stream)
                .max(Comparator.comparingInt(Proposal::ballot)).map(Proposal::value).orElse(input));
        }
    }
    class Accept extends Round<Proposal> {
        public void send(Outbox<Proposal> out) { proposal.ifPresent(v -> out.broadcast(new Proposal(phase(), v))); }
        public void update(Mailbox<Proposal> in) { if (!in.isEmpty()) accepted = Optional.of(in.any()); }
    }
    class Learn extends Round<Proposal> {
        public void send(Outbox<Proposal> out) { accepted.filter(a -> a.ballot() == phase()).ifPresent(out::broadcast); }
        public void update(Mailbox<Proposal> in) { if (in.isMajority()) decide(in.any().value()); }
    }
    static class Claims implements Specification<StreamPaxos> {
        public void specify(Spec<StreamPaxos> s) { Consensus.claim(s, p -> p.input); }
    }
}
