package dev.earshot.verifier.infer.drafts;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import java.util.List;

/** The first process sends its command, and the others pass it on. Who has heard none holds 0. */
public class OwnersCommand extends DecidingProcess<Integer, Integer> {
    int command;
    int heard;

    /** The second process sends its command too. */
    public static final class TwoOwners extends OwnersCommand {
        @Override
        boolean mayPropose() {
            return position() <= 1;
        }
    }

    public static <P extends OwnersCommand> void claims(Spec<P> spec) {
        spec.property(
                "nothing or the owner's command",
                g -> g.forAll(p -> !p.decided()
                        || p.decision() == 0
                        || g.exists(q -> q.position() == 0 && q.command == p.decision())));
    }

    boolean mayPropose() {
        return position() == 0;
    }

    @Override
    protected void init(Integer input) {
        command = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Relay());
    }

    final class Relay extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.broadcast(phase() == 0 && mayPropose() ? command : heard);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.isMajority() && !decided()) {
                decide(heard);
            }
            if (heard == 0 && !in.isEmpty()) {
                heard = in.any();
            }
        }
    }
}
