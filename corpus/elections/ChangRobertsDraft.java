import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;
import java.util.Optional;

/**
 * Leader election in a ring (Chang and Roberts, "An Improved Algorithm for Decentralized Extrema-Finding", CACM 1979),
 * with retransmission, so that it tolerates lost messages. The input is the unique identifier.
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
    protected Optional<Integer> output() {
        return leader ? Optional.of(uid) : Optional.empty();
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Pass());
    }

    final class Pass extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.send(right(), largest);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (!in.has(left())) {
                return;
            }
            int token = in.from(left());
            if (token == uid) {
                leader = true;
            } else if (token > largest) {
                largest = token;
            }
        }
    }

    static final class Claims implements Specification<ChangRobertsDraft> {
        @Override
        public void specify(Spec<ChangRobertsDraft> spec) {
            spec.given("identifiers are unique",
                    g -> g.forAll(p -> g.forAll(q -> p.id().equals(q.id()) || p.uid != q.uid)));
            spec.property("at most one leader", g -> g.count(p -> p.leader) <= 1);
            spec.property("the leader has the largest identifier",
                    g -> g.forAll(p -> !p.leader || g.forAll(q -> q.uid <= p.uid)));
        }
    }
}
