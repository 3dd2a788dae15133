package dev.earshot.experiments.run;

import dev.earshot.experiments.DrawnFaults;
import dev.earshot.experiments.Parameters;
import dev.earshot.experiments.processes.IncidentTimer;
import dev.earshot.runtime.akka.Group;
import dev.earshot.runtime.akka.GroupBuilder;
import dev.earshot.runtime.faults.Faults;
import dev.earshot.runtime.faults.Operated;
import dev.earshot.runtime.wire.Daemons;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicReference;

/** A recorded and watched group on Akka, with the faults of one setting. */
final class FaultyGroup {
    private final Group<Object, Object> group;
    private final DrawnFaults drawn;
    private final AtomicReference<PidSet> crashed = new AtomicReference<>(PidSet.empty());
    private final ScheduledExecutorService operator = Executors.newSingleThreadScheduledExecutor();

    FaultyGroup(Parameters parameters, DrawnFaults drawn, Faults faults, long coins, int mostInstances) {
        this.drawn = drawn;
        GroupBuilder<Object, Object> builder = Group.ofAny(parameters.n(), parameters.protocol());
        parameters.suspectAfter().ifPresentOrElse(builder::suspectAfter, builder::neverSuspect);
        this.group = builder.policy(parameters.policy())
                .faults(faults.network(parameters.network()).clocks(drawn.clocks()))
                .seed(coins)
                .mostInstances(mostInstances)
                .recorded()
                .watched()
                .start();
    }

    /** The group. */
    Group<Object, Object> group() {
        return group;
    }

    /** Starts injecting the planned faults, each at its time. Faults due at time 0 have happened when this returns. */
    void begin() {
        Target target = new Target(group, crashed);
        drawn.incidents().stream().filter(incident -> incident.at() == 0).forEach(incident -> incident.on(target));
        new IncidentTimer(drawn, operator, (incident, index) -> incident.on(target)).start();
    }

    /** The processes that have crashed so far. Without journals, they are lost to the instances of that time. */
    PidSet crashed() {
        return crashed.get();
    }

    /** Stops the group; false if code of a round does not terminate, which is left to the end of this JVM. */
    boolean stopsWithin(Duration patience) throws InterruptedException {
        operator.shutdownNow();
        Thread stopping = Daemons.named("earshot-stopping").newThread(group::close);
        stopping.start();
        stopping.join(patience.toMillis());
        return !stopping.isAlive();
    }

    /** The group as a target of fault injection. */
    private record Target(Group<?, ?> group, AtomicReference<PidSet> crashed) implements Operated {
        @Override
        public void crash(int process) {
            crashed.updateAndGet(it -> it.with(Pid.of(process)));
            group.crash(Pid.of(process));
        }

        @Override
        public void restart(int process) {
            group.restart(Pid.of(process));
        }

        @Override
        public void pause(int process, long nanos) {
            group.pause(Pid.of(process), Duration.ofNanos(nanos));
        }

        @Override
        public Faults faults() {
            return group.faults();
        }
    }
}
