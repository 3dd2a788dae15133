package dev.earshot.runtime.node;

import dev.earshot.runtime.faults.Faults;
import dev.earshot.runtime.member.DetectorHost;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** Whole members, whose frames the faults may lose. */
@NullMarked
public final class MemberHost implements DetectorHost {
    private final ScriptedGroup group = new ScriptedGroup();
    private final Faults faults = Faults.seeded(1);
    private PidSet down = PidSet.empty();

    /** Founds the group. */
    public MemberHost() {
        List<Faults.Sender> senders =
                IntStream.range(0, 3).mapToObj(p -> faults.from(Pid.of(p), 3)).toList();
        group.lost = mail -> senders.get(mail.from()).fate(mail.to(), -1, group.now) == Faults.Sender.LOST;
        group.start(0, 1, 2);
    }

    @Override
    public List<PidSet> suspectedAfter(int millis) {
        group.run(millis);
        return IntStream.range(0, 3)
                .mapToObj(p -> down.contains(p) ? PidSet.empty() : group.get(p).suspected())
                .toList();
    }

    @Override
    public void crash(int process) {
        down = down.with(Pid.of(process));
        group.crash(process);
    }

    @Override
    public void restart(int process) {
        down = down.without(Pid.of(process));
        group.open(process);
    }

    @Override
    public void pause(int process, long nanos) {
        group.pausedUntil[process] = group.now + nanos;
    }

    @Override
    public Faults faults() {
        return faults;
    }
}
