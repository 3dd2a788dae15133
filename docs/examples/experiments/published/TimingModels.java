import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Global;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.StateClaim;
import java.util.List;

/** A probe: everybody broadcasts for 40 rounds. Each claim names the three rounds in a row that a timing model needs. */
public final class TimingModels extends DecidingProcess<Integer, Integer> {
    int rounds;

    @Override
    protected void init(Integer input) {}

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Ping());
    }

    final class Ping extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.broadcast(0);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (++rounds == 40) {
                decide(0);
            }
        }
    }

    static boolean allAreTimely(Global<TimingModels> g) {
        return g.forAll(p -> g.heardCount(p) == g.n());
    }

    static boolean leaderAndMajoritiesAreTimely(Global<TimingModels> g) {
        return g.forAll(p -> 2 * g.heardCount(p) > g.n() && g.exists(q -> q.position() == 0 && g.heard(p, q)));
    }

    static final class Claims implements Specification<TimingModels> {
        @Override
        public void specify(Spec<TimingModels> spec) {
            threeRounds(spec, "synchrony", TimingModels::allAreTimely);
            threeRounds(spec, "leader", TimingModels::leaderAndMajoritiesAreTimely);
        }

        private static void threeRounds(Spec<TimingModels> spec, String model, StateClaim<TimingModels> timely) {
            spec.termination(model)
                    .when("timely for " + model, timely)
                    .then()
                    .when("timely for " + model, timely)
                    .then()
                    .when("timely for " + model, timely)
                    .then("nothing", g -> true);
        }
    }
}
