import dev.earshot.specs.*;
import java.util.List;
import java.util.Optional;

/**
 * Three-round majority membership (Cristian and Schmuck, "Agreeing on Processor Group Membership in Timed
 * Asynchronous Distributed Systems", 1995): invite, accept, join. Several processes may invite at once.
 */
public final class MajorityMembershipDraft extends RoundProcess<Integer, Integer> {
    record Invitation(int group, Pid creator) {}

    record View(int group, PidSet members) {}

    int pledged;
    Pid creator;
    boolean inviting;
    int invitedTo;
    View formed;
    View view;

    @Override
    protected void init(Integer input) {
        view = new View(0, PidSet.all(n()));
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Invite(), new Accept(), new Join());
    }

    @Override
    protected Optional<Integer> output() {
        return Optional.empty();
    }

    final class Invite extends Round<Invitation> {
        @Override
        public void send(Outbox<Invitation> out) {
            if (inviting) {
                out.broadcast(new Invitation(invitedTo, id()));
            }
        }

        @Override
        public void update(Mailbox<Invitation> in) {
            creator = null;
            if (in.exists(i -> i.group() > pledged)) {
                Invitation best = in.maxBy(Invitation::group);
                pledged = best.group();
                creator = best.creator();
            }
        }
    }

    final class Accept extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (creator != null) {
                out.send(creator, pledged);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            formed = inviting && in.isMajority() ? new View(invitedTo, in.senders()) : null;
        }
    }

    final class Join extends Round<View> {
        @Override
        public void send(Outbox<View> out) {
            if (formed != null) {
                out.broadcast(formed);
            }
        }

        @Override
        public void update(Mailbox<View> in) {
            if (creator != null && in.has(creator) && in.from(creator).members().contains(id())) {
                view = in.from(creator);
            }
            inviting = coin(); // suspects that the membership has changed
            invitedTo = pledged + 1;
        }
    }

    static final class Claims implements Specification<MajorityMembershipDraft> {
        @Override
        public void specify(Spec<MajorityMembershipDraft> spec) {
            spec.property("agreement on membership", g -> g.forAll(p -> g.forAll(q ->
                    p.view.group() != q.view.group() || p.view.members().equals(q.view.members()))));
            spec.property("self inclusion", g -> g.forAll(p -> p.view.members().contains(p.id())));
            spec.property("majority groups", g -> g.forAll(p -> 2 * p.view.members().size() > g.n()));
            spec.step("monotonic group ids", (old, g) -> g.forAll(p -> p.view.group() >= old.at(p).view.group()));
        }
    }
}
