package dev.earshot.verifier.infer.drafts;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import java.util.List;

/** Each process keeps the index of a process, as the owner of a ballot is kept, and sends to it. */
public class KnownOwner extends DecidingProcess<Integer, Integer> {
    int owner;

    /** It starts with the index of the next process, which the last one lacks. */
    public static final class OffByOne extends KnownOwner {
        @Override
        int firstOwner() {
            return id().index() + 1;
        }
    }

    public static <P extends KnownOwner> void claims(Spec<P> spec) {
        spec.property("nobody decides", g -> g.none(p -> p.decided()));
    }

    int firstOwner() {
        return id().index();
    }

    @Override
    protected void init(Integer input) {
        owner = firstOwner();
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Answer());
    }

    final class Answer extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.send(Pid.of(owner), id().index());
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (!in.isEmpty()) {
                owner = in.max();
            }
        }
    }
}
