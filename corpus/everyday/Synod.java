import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.List;

/** The synod protocol in four rounds, with the majority computed once. */
public final class Synod extends CoordinatedProcess<Integer, Integer> {
    record Promise(int value, int ballot) {}

    int value;
    int ballot = -1;
    int majority;
    int decree;
    boolean proposing;
    boolean passed;

    @Override
    protected void init(Integer input) {
        value = input;
        majority = n() / 2 + 1;
    }

    private boolean president() { return id() == coord(); }

    private void adjourn() {
        proposing = false;
        passed = false;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new LastVote(), new BeginBallot(), new Voted(), new Success());
    }

    final class LastVote extends ToCoordinator<Promise> {
        @Override public void send(Outbox<Promise> out) { out.send(coord(), new Promise(value, ballot)); }

        @Override public void update(Mailbox<Promise> in) {
            if (president() && in.size() >= majority) {
                decree = in.maxBy(Promise::ballot).value();
                proposing = true;
            }
        }
    }

    final class BeginBallot extends FromCoordinator<Integer> {
        @Override public void send(Outbox<Integer> out) { if (proposing) out.broadcast(decree); }

        @Override public void update(Mailbox<Integer> in) {
            if (!in.has(coord())) return;
            value = in.from(coord());
            ballot = phase();
        }
    }

    final class Voted extends ToCoordinator<Boolean> {
        @Override public void send(Outbox<Boolean> out) { if (ballot == phase()) out.send(coord(), true); }

        @Override public void update(Mailbox<Boolean> in) { passed = president() && in.size() >= majority; }
    }

    final class Success extends FromCoordinator<Integer> {
        @Override public void send(Outbox<Integer> out) { if (passed) out.broadcast(decree); }

        @Override public void update(Mailbox<Integer> in) {
            if (in.has(coord())) decide(in.from(coord()));
            adjourn();
        }
    }

    static final class Claims implements Specification<Synod> {
        @Override public void specify(Spec<Synod> spec) {
            Consensus.claim(spec, p -> p.value);
            spec.reachable("one decides before another", Consensus.someDecided());
            spec.termination("all decide")
                    .when(PerRound.coordinatorHearsMajority(p -> p.coord())).then()
                    .when(PerRound.coordinatorHeardByAll(p -> p.coord())).then()
                    .when(PerRound.coordinatorHearsMajority(p -> p.coord())).then()
                    .when(PerRound.coordinatorHeardByAll(p -> p.coord()))
                    .then("all have decided", Consensus.allDecided());
        }
    }
}
