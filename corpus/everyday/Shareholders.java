import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;

/** Weighted LastVoting: the founder has three shares, the partner two, everybody else one. */
public final class Shareholders extends CoordinatedProcess<Integer, Integer> {
    record Position(int motion, int meeting) {}

    int motion;
    int meeting = -1;
    int issued;
    int tabled;
    boolean quorate;

    static int shares(Pid holder) {
        return switch (holder.index()) {
            case 0 -> 3;
            case 1 -> 2;
            default -> 1;
        };
    }

    boolean controls(PidSet holders) {
        return 2 * holders.stream().mapToInt(h -> shares(h)).sum() > issued;
    }

    @Override protected void init(Integer input) {
        motion = input;
        issued = n() + 3;
    }

    @Override protected List<Round<?>> rounds() { return List.of(new Convene(), new Move(), new Carry()); }

    final class Convene extends Round<Position> {
        @Override public boolean enough(Mailbox<Position> in) { return id() != coord() || controls(in.senders()); }
        @Override public void send(Outbox<Position> out) { out.send(coord(), new Position(motion, meeting)); }
        @Override public void update(Mailbox<Position> in) {
            quorate = controls(in.senders());
            if (quorate) tabled = in.maxBy(Position::meeting).motion();
        }
    }

    final class Move extends FromCoordinator<Integer> {
        @Override public void send(Outbox<Integer> out) { if (quorate) out.broadcast(tabled); }
        @Override public void update(Mailbox<Integer> in) {
            if (!in.has(coord())) return;
            motion = in.from(coord());
            meeting = phase();
        }
    }

    final class Carry extends Round<Integer> {
        @Override public boolean enough(Mailbox<Integer> in) { return controls(in.senders()); }
        @Override public void send(Outbox<Integer> out) { if (meeting == phase()) out.broadcast(motion); }
        @Override public void update(Mailbox<Integer> in) { if (controls(in.senders())) decide(in.any()); }
    }

    static final class Claims implements Specification<Shareholders> {
        @Override public void specify(Spec<Shareholders> spec) {
            spec.constrain("at least four holders", p -> p.n() >= 4);
            Consensus.claim(spec, p -> p.motion);
            spec.reachable("one decides before another", Consensus.someDecided());
        }
    }
}
