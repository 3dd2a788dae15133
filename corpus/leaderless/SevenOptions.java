import dev.earshot.specs.*;
import java.util.*;

/** Each process tallies the votes for seven options, and checks that no vote was left out. */
public final class SevenOptions extends RoundProcess<SevenOptions.Option, Integer> {
    enum Option { A, B, C, D, E, F, G }

    Option vote = Option.A;
    boolean addsUp = true;

    @Override
    protected void init(SevenOptions.Option input) {
        vote = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Tally());
    }

    @Override
    protected Optional<Integer> output() {
        return Optional.empty();
    }

    final class Tally extends Round<Option> {
        @Override
        public void send(Outbox<Option> out) {
            out.broadcast(vote);
        }

        @Override
        public void update(Mailbox<Option> in) {
            addsUp = in.countOf(Option.A) + in.countOf(Option.B) + in.countOf(Option.C) + in.countOf(Option.D)
                    + in.countOf(Option.E) + in.countOf(Option.F) + in.countOf(Option.G) >= in.size();
        }
    }

    static final class Claims implements Specification<SevenOptions> {
        @Override
        public void specify(Spec<SevenOptions> spec) {
            spec.invariant("every vote is counted", g -> g.forAll(p -> p.addsUp));
        }
    }
}
