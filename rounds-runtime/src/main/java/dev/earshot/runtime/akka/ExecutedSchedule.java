package dev.earshot.runtime.akka;

import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.core.Script;
import dev.earshot.runtime.member.FilteringTransport.Hearing;
import dev.earshot.runtime.monitor.RunRecord;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProcessHost;
import dev.earshot.specs.ProcessHost.Coins;
import dev.earshot.specs.ProcessHost.Coordinators;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.lockstep.Content;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.RecordedCoins;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.StateFields;
import dev.earshot.specs.lockstep.StepException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A schedule executed in lock-step, to find out which messages each process must receive. Heard-of sets also contain
 * processes that send nothing, and these announce that only in a waiting algorithm.
 */
final class ExecutedSchedule<P extends RoundProcess<?, ?>> implements Hearing {
    private final Protocol<P> protocol;
    private final Schedule schedule;
    /** By round, process and field; of the initial state and after each round that all have done. */
    private final List<Object[][]> states = new ArrayList<>();
    /** By round and process; of the round in which the code throws, too, if it does. */
    private final List<List<PidSet>> heard = new ArrayList<>();

    /** By process, the first round that it does not do in an observed run. */
    private final int[] stops;

    private final StepException failure;

    /**
     * Executes the schedule.
     *
     * @throws RefusedException if the runtime does not do what the schedule says
     */
    ExecutedSchedule(Protocol<P> protocol, Schedule schedule) {
        this.protocol = protocol;
        this.schedule = schedule;
        this.stops = PidSet.all(schedule.n()).stream()
                .mapToInt(p -> (int) schedule.rounds().stream()
                        .takeWhile(round -> !round.stopped().contains(p))
                        .count())
                .toArray();
        Lockstep<P> run = schedule.start(protocol);
        states.add(run.values());
        StepException thrown = null;
        for (int r = 0; r < schedule.rounds().size() && thrown == null; r++) {
            try {
                run.step(schedule.rounds().get(r));
                states.add(run.values());
            } catch (StepException e) {
                thrown = e;
            }
            heard.add(heardIn(run, r));
            checkEnforced(r, thrown);
        }
        this.failure = thrown;
    }

    private List<PidSet> heardIn(Lockstep<P> run, int round) {
        List<PidSet> sets = new ArrayList<>();
        boolean waits = protocol.spec().enforced().isPresent();
        for (int p = 0; p < n(); p++) {
            PidSet heardOf = schedule.rounds().get(round).of(Pid.of(p));
            sets.add(waits ? heardOf : heardOf.and(run.sentTo(Pid.of(p))));
        }
        return sets;
    }

    private void checkEnforced(int round, StepException thrown) {
        Optional<Spec.Enforced<P>> enforced = protocol.spec().enforced();
        for (int p = 0; p < n() && enforced.isPresent(); p++) {
            if ((thrown != null && !thrown.process().equals(Pid.of(p))) || round >= stops[p]) {
                continue;
            }
            ProcessHost<P> host = protocol.host(n(), Pid.of(p), schedule.coordination(), Coins.none());
            protocol.fields().restore(host.process(), states.get(round)[p]);
            host.moveTo(round);
            PidSet heardOf = heard.get(round).get(p);
            if (!enforced.get().claim().holds(host.process(), heardOf.size())) {
                throw new RefusedException(protocol.name() + " waits in every round for \""
                        + enforced.get().name() + "\", and in round "
                        + (round + 1) + " of this run " + Pid.of(p) + " hears of " + heardOf
                        + " only: the runtime does not close such a round; replay the run in lock-step");
            }
        }
    }

    int n() {
        return schedule.n();
    }

    /** How many rounds the process does. */
    int rounds(int process) {
        return Math.min(stops[process], states.size() - 1);
    }

    /** Where the code throws at the end, if it does. */
    Optional<StepException> failure() {
        return Optional.ofNullable(failure);
    }

    /** Whom the process hears of in the round; nobody once its part is over. */
    PidSet heard(int process, int round) {
        return round < length(process) ? heard.get(round).get(process) : PidSet.empty();
    }

    /** The number of rounds of the process, the one in which its code throws included. */
    private int length(int process) {
        return failure != null && failure.process().index() == process ? heard.size() : rounds(process);
    }

    @Override
    public boolean hears(int to, int round, int from) {
        return heard(to, round).contains(from);
    }

    /** The script of one process; not thread-safe. */
    Script script(int process) {
        Coins coins = RecordedCoins.replayed(schedule.coins(), 0);
        return new Script() {
            @Override
            public Coordinators coordinators() {
                return schedule.coordination();
            }

            @Override
            public Coins coins() {
                return coins;
            }

            @Override
            public boolean hearsItself(int round) {
                return hears(process, round, process);
            }

            @Override
            public boolean isComplete(int round, PidSet all) {
                return round < length(process) && all.equals(heard(process, round));
            }
        };
    }

    /** Where a run, as far as it was recorded, is not what the plan says. */
    Optional<String> difference(RunRecord record) {
        for (int r = 0; r < states.size(); r++) {
            for (int p = 0; p < n(); p++) {
                Optional<String> difference =
                        difference(Pid.of(p), r, record.processes().get(p));
                if (difference.isPresent()) {
                    return difference;
                }
            }
        }
        return Optional.empty();
    }

    private Optional<String> difference(Pid p, int round, RunRecord.OfProcess line) {
        if (line.states().size() <= round) {
            return Optional.empty();
        }
        if (round > 0) {
            PidSet heardOf = line.rounds().get(round - 1).heardOf();
            PidSet planned = heard(p.index(), round - 1);
            if (!heardOf.equals(planned)) {
                return Optional.of("in round " + round + " " + p + " heard of " + heardOf + " on Akka, in lock-step of "
                        + planned);
            }
        }
        List<Object> state = line.states().get(round);
        for (int f = 0; f < state.size(); f++) {
            Object planned = states.get(round)[p.index()][f];
            if (Content.differ(state.get(f), planned)) {
                return Optional.of("after " + round + " rounds "
                        + protocol.fields().names().get(f) + " of " + p + " is " + StateFields.show(state.get(f))
                        + " on Akka, in lock-step " + StateFields.show(planned));
            }
        }
        return Optional.empty();
    }
}
