package dev.earshot.verifier.validation;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.ProcessHost;
import dev.earshot.specs.ProcessHost.Coins;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.verifier.logic.formula.structure.EvaluationMeter;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Tense;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.jspecify.annotations.NullMarked;

/**
 * Compares each step of a whole run with the relation. The processes keep their objects from {@code init} on, so a
 * state is what the code has really made, and not what the reader takes a state to be. Use it on a deep stack.
 *
 * @param <P> the processes
 */
@NullMarked
public final class WholeRunValidation<P extends RoundProcess<?, ?>> {
    /** So many times the effort may go into finding out whether a difference counts. */
    private static final int RETRIED = 20;

    private final Protocol<P> protocol;
    private final List<RoundSystem> forms;
    private final Coverage none = Coverage.of(List.of());
    private ValidationCaseSettings common;

    /**
     * How far a run was compared.
     *
     * @param rounds how many were compared
     * @param isCutShort whether it ended for lack of effort, and not at its end or at a failing operation
     */
    public record Progress(int rounds, boolean isCutShort) {}

    /**
     * For runs of the protocol with its present parameters.
     *
     * @param read the system as the code says it
     * @param constants what the class files mention
     */
    public WholeRunValidation(Protocol<P> protocol, RoundSystem read, Collection<?> constants) {
        RoundSystem rounds = ValidationUnit.withoutClaims(read);
        this.protocol = protocol;
        this.forms = List.of(rounds);
        this.common = ValidationCaseSettings.of(
                rounds, read.variables(), Aims.of(Root.of(rounds), constants).withSmallIntegers(), List.of(Tense.NOW));
    }

    /**
     * Compares the run that the schedule describes.
     *
     * @throws AssertionError if the code differs from the relation
     */
    public Progress along(Schedule schedule, long effort) {
        return compare(schedule, true, 0, effort);
    }

    /**
     * Compares a run whose inputs, heard-of sets, lies and coins are drawn like those of single cases, whatever the
     * specification assumes. It ends at the first operation that fails.
     *
     * @throws AssertionError if the code differs from the relation
     */
    public Progress drawn(int n, int rounds, long seed, long effort) {
        Schedule blank = new Schedule(
                protocol.type().getName(),
                protocol.parameters(),
                Collections.nCopies(n, 0),
                List.of(),
                List.of(),
                Collections.nCopies(rounds, HeardOfSets.complete(n)));
        return compare(blank, false, seed, effort);
    }

    private Progress compare(Schedule schedule, boolean isFollowed, long seed, long effort) {
        List<Run> attempts = new ArrayList<>();
        common = common.wideEnough(tried -> {
            Run run = new Run(tried, schedule, isFollowed, seed);
            attempts.add(run);
            run.hasEnded = run.meter.within(attempts.size() == 1 ? effort : RETRIED * effort, run::compare);
            // a later attempt has done its job once it is past the step that differed
            return run.hasEnded || run.compared > attempts.get(0).compared;
        });
        Run last = attempts.get(attempts.size() - 1);
        return new Progress(last.compared, !last.hasEnded);
    }

    /** One execution. */
    private final class Run implements RoundCase.Hosts<P> {
        private final ValidationCaseSettings tried;
        private final Schedule schedule;
        private final boolean isFollowed;
        private final SplittableRandom random;
        private final EvaluationMeter meter = new EvaluationMeter();
        private final List<ProcessHost<P>> hosts = new ArrayList<>();
        private Coins coins = Coins.none();
        private int compared;
        private boolean hasEnded;

        Run(ValidationCaseSettings tried, Schedule schedule, boolean isFollowed, long seed) {
            this.tried = tried;
            this.schedule = schedule;
            this.isFollowed = isFollowed;
            this.random = new SplittableRandom(seed);
            for (int p = 0; p < schedule.n(); p++) {
                hosts.add(protocol.host(
                        schedule.n(), Pid.of(p), schedule.coordination(), (who, round) -> coins.toss(who, round)));
            }
        }

        @Override
        public ProcessHost<P> host(int p, Coins given) {
            coins = given;
            return hosts.get(p);
        }

        void compare() {
            try {
                boolean goesOn = step(Coins.INIT);
                while (goesOn && compared < schedule.rounds().size()) {
                    goesOn = step(compared);
                    compared++;
                }
            } catch (JavaValues.Rejected | ArithmeticException e) {
                // a constructor refuses what was drawn, or a term is beyond long
            }
        }

        /** Tells whether all was defined, so that the relation describes the next state. */
        private boolean step(int round) {
            Optional<Object[][]> state = round == Coins.INIT
                    ? Optional.empty()
                    : Optional.of(hosts.stream()
                            .map(host -> protocol.fields().values(host.process()))
                            .toArray(Object[][]::new));
            World world = new World(tried, random, meter, new World.Live(schedule, isFollowed, round, state));
            Compared comparison = new Compared(
                    protocol.name() + ", " + (round == Coins.INIT ? "the start" : "round " + (round + 1))
                            + " of a whole run",
                    world,
                    none);
            if (round == Coins.INIT) {
                new InitialCase<>(protocol, forms, world, comparison, this).compare();
            } else {
                new RoundCase<>(protocol, forms, world, comparison, this).compare();
            }
            return comparison.isAllDefined();
        }
    }
}
