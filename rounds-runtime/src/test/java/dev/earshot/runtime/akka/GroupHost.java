package dev.earshot.runtime.akka;

import dev.earshot.runtime.faults.Faults;
import dev.earshot.runtime.member.DetectorHost;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.toy.ToyLastVoting;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** A group on Akka, in real time. */
@NullMarked
public final class GroupHost implements DetectorHost {
    private final Group<Integer, Integer> group =
            Group.of(3, Protocol.of(ToyLastVoting<Integer>::new)).start();

    @Override
    public List<PidSet> suspectedAfter(int millis) {
        return CompletableFuture.supplyAsync(
                        () -> IntStream.range(0, 3)
                                .mapToObj(p -> group.suspected(p).join())
                                .toList(),
                        CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS))
                .join();
    }

    @Override
    public boolean isReal() {
        return true;
    }

    @Override
    public void crash(int process) {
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

    @Override
    public void close() {
        group.close();
    }
}
