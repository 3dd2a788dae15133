package safety;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.heardof.ValueFaults;
import java.util.List;

/**
 * UniformVoting where messages are altered: vote for a value that more than T say, adopt a vote that more than alpha say, decide when
 * more than E say it.
 *
 * <p>Safe while each process receives at most alpha altered messages in a round (P_alpha), and safely hears of more than T and more
 * than n + 2 alpha - E - 1 (P_U,safe). It takes only n &gt; 2 alpha. Live once all hear the same unaltered votes, and each safely hears
 * of more than E at the end of the next phase.
 *
 * <p>Source: M. Biely, J. Widder, B. Charron-Bost, A. Gaillard, M. Hutle, A. Schiper, "Tolerating corrupted communication", PODC 2007,
 * algorithm U_{T,E,alpha}, with the predicates of its proof in the Archive of Formal Proofs. Values are binary here, and the paper's
 * default value is false. Its thresholds are real numbers; T and E are their whole parts.
 */
public final class Ute extends DecidingProcess<Boolean, Boolean> {
    enum Vote {
        NONE,
        FALSE,
        TRUE
    }

    @Parameter("vote when more than T agree, n + 2 alpha <= 2T + 1 < 2n")
    final int T;

    @Parameter("decide when more than E agree, n + 2 alpha <= 2E + 1 < 2n")
    final int E;

    @Parameter("at most alpha messages to a process are altered in a round")
    final int alpha;

    boolean x;
    Vote vote = Vote.NONE;

    /** Votes when more than T agree, decides when more than E do, tolerates alpha altered messages. */
    public Ute(int T, int E, int alpha) {
        this.T = T;
        this.E = E;
        this.alpha = alpha;
    }

    static Vote voteFor(boolean value) {
        return value ? Vote.TRUE : Vote.FALSE;
    }

    @Override
    protected void init(Boolean input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Exchange(), new Decide());
    }

    /** Votes for a value that more than T say. */
    final class Exchange extends Round<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            out.broadcast(x);
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            vote = in.countOf(true) > T ? Vote.TRUE : in.countOf(false) > T ? Vote.FALSE : Vote.NONE;
        }
    }

    /** Adopts a vote that cannot be forged, or else the default value. */
    final class Decide extends Round<Vote> {
        @Override
        public void send(Outbox<Vote> out) {
            out.broadcast(vote);
        }

        @Override
        public void update(Mailbox<Vote> in) {
            x = in.countOf(Vote.TRUE) > alpha;
            if (in.countOf(Vote.TRUE) > E) {
                decide(true);
            } else if (in.countOf(Vote.FALSE) > E) {
                decide(false);
            }
            vote = Vote.NONE;
        }
    }

    static final class Claims implements Specification<Ute> {
        @Override
        public void specify(Spec<Ute> spec) {
            spec.constrain("0 <= alpha", p -> 0 <= p.alpha);
            spec.constrain("n + 2 alpha <= 2T + 1 < 2n", p -> p.n() + 2 * p.alpha <= 2 * p.T + 1 && p.T < p.n());
            spec.constrain("n + 2 alpha <= 2E + 1 < 2n", p -> p.n() + 2 * p.alpha <= 2 * p.E + 1 && p.E < p.n());
            spec.assume(ValueFaults.atMostAltered(p -> p.alpha));
            spec.assume(ValueFaults.safelyHeardMoreThan(p -> Math.max(p.T, p.n() + 2 * p.alpha - p.E - 1)));
            Consensus.claim(spec, p -> p.x);
            spec.reachable("one decides before another", Consensus.someDecided());
        }
    }
}
