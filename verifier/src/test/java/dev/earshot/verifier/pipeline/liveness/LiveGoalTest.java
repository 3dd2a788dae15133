package dev.earshot.verifier.pipeline.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.Round;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.transition.Vocabulary;
import dev.earshot.verifier.prove.obligation.Premises;
import dev.earshot.verifier.prove.smt.Outcome;
import java.util.Collections;
import java.util.List;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Several good rounds together make a goal one of the live processes only if that is so in the runs of the real code. */
@NullMarked
@Tag("medium")
class LiveGoalTest {
    private static final int N = 3;

    /** A coordinator that hears a majority decides in the next phase. */
    static final class Relay extends CoordinatedProcess<Boolean, Boolean> {
        boolean ready;

        @Override
        protected void init(Boolean input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Greet());
        }

        final class Greet extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {
                out.broadcast(true);
            }

            @Override
            public void update(Mailbox<Boolean> in) {
                if (ready) {
                    decide(true);
                }
                ready = id() == coord() && in.isMajority();
            }
        }
    }

    /** Two good phases in which all hear a majority, and in one of which they hear its coordinator. */
    private static Protocol<Relay> relay(int phaseOfCoordinator) {
        return Protocol.of(Relay::new, spec -> {
            GoodPhases<Relay> phases = spec.termination("one decides");
            for (int phase = 0; phase < 2; phase++) {
                phases.when(PerRound.majority());
                if (phase == phaseOfCoordinator) {
                    phases.when(PerRound.coordinatorHeardByAll(p -> p.coord()));
                }
                if (phase == 0) {
                    phases.then();
                }
            }
            phases.then("one has decided", g -> g.exists(p -> p.decided()));
        });
    }

    /** Whether a live process decides whenever a majority is live, with the coordinator of that phase. */
    private static boolean isReachedInRuns(int phaseOfCoordinator) {
        return LongStream.range(1, 1L << N)
                .mapToObj(PidSet::ofBits)
                .filter(live -> 2 * live.size() > N && live.contains(Pid.of(phaseOfCoordinator)))
                .allMatch(live -> {
                    Lockstep<Relay> run = Lockstep.start(relay(phaseOfCoordinator), Collections.nCopies(N, true));
                    run.step(HeardOfSets.same(N, live));
                    run.step(HeardOfSets.same(N, live));
                    return live.stream().anyMatch(p -> run.output(p).isPresent());
                });
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void the_number_of_crashes_is_stated_alone_exactly_if_runs_bear_it_out(int phaseOfCoordinator) {
        ReadChain read = new ReadChain(relay(phaseOfCoordinator));

        assertThat(read.examined(1).crashes().isPresent())
                .isEqualTo(isReachedInRuns(phaseOfCoordinator))
                .isEqualTo(phaseOfCoordinator == 0);
    }

    private static Term isCoordinatorLive(int phasesLater) {
        Term phase = Terms.add(Vocabulary.phase(), Terms.integer(phasesLater));
        return LiveProcessTerms.has(Terms.apply(Vocabulary.COORDINATOR, phase));
    }

    @Test
    void a_premise_that_is_planted_in_the_wrong_phase_would_prove_what_a_run_contradicts() {
        ReadChain read = new ReadChain(relay(1));
        LiveGoal goal = new LiveGoal(read.system, read.chain, new Premises(read.system), read.prover);
        LiveSetRequirements.Condition needed = goal.conditions().get(0);

        assertThat(isReachedInRuns(1)).isFalse();
        assertThat(read.prover.glance(goal.byAll(needed, isCoordinatorLive(1)))).isNotInstanceOf(Outcome.Proved.class);
        assertThat(read.prover.glance(goal.byAll(needed, isCoordinatorLive(0)))).isInstanceOf(Outcome.Proved.class);
    }
}
