import dev.earshot.specs.*;
import java.util.List;
import java.util.Optional;

/**
 * Ring election (Chang and Roberts, "An Improved Algorithm for Decentralized Extrema-Finding in Circular
 * Configurations of Processes", 1979), with retransmission over lossy links. The inputs are distinct identifiers.
 */
public final class ChangRobertsDraft extends RoundProcess<Integer, Integer> {
    int uid;
    int largest;
    boolean leader;

    @Override
    protected void init(Integer input) {
        uid = input;
        largest = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Round<Integer>() {
            @Override
            public void send(Outbox<Integer> out) {
                out.send(right(), largest);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                if (in.has(left())) {
                    int token = in.from(left());
                    if (token == uid) {
                        leader = true;
                    }
                    largest = Math.max(largest, token);
                }
            }
        });
    }

    @Override
    protected Optional<Integer> output() {
        return leader ? Optional.of(uid) : Optional.empty();
    }

    static final class Claims implements Specification<ChangRobertsDraft> {
        @Override
        public void specify(Spec<ChangRobertsDraft> spec) {
            spec.forbidTelling();
            spec.given("distinct identifiers", g -> g.forAll(p -> g.forAll(q -> p.id().equals(q.id()) || p.uid != q.uid)));
            spec.property("at most one leader", g -> g.count(p -> p.leader) <= 1);
            spec.property("the leader is the largest", g -> g.forAll(p -> !p.leader || g.forAll(q -> q.uid <= p.uid)));
        }
    }
}
