package dev.earshot.runtime.member;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.runtime.core.EffectList;
import dev.earshot.runtime.core.End;
import dev.earshot.runtime.core.ProcessContext;
import dev.earshot.runtime.core.ProcessFailure;
import dev.earshot.runtime.core.RunObserver;
import dev.earshot.runtime.policy.RoundPolicy;
import dev.earshot.specs.Pid;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.toy.ToyOneThirdRule;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class MachinePoolTest {
    private static final class Observed implements Instance<ToyOneThirdRule<Integer>> {
        @Override
        public void output(int process, int round, Object value) {}

        @Override
        public void learned(int process, int from, Object value) {}

        @Override
        public void failed(int process, ProcessFailure failure) {}

        @Override
        public void failedLater(int process, ProcessFailure failure) {}

        @Override
        public void absent(int process) {}

        @Override
        public RunObserver<ToyOneThirdRule<Integer>> observer() {
            return (p, round, heardOf, cause, process) -> {};
        }
    }

    @Test
    void an_observed_instance_does_not_inherit_the_rank_of_a_cancelled_timer() {
        ProcessContext<ToyOneThirdRule<Integer>> context = ProcessContext.of(
                Protocol.of(() -> new ToyOneThirdRule<Integer>()),
                3,
                Pid.of(0),
                RoundPolicy.timeout(Duration.ofNanos(100)));
        MachinePool<ToyOneThirdRule<Integer>> pool = new MachinePool<>(context, EffectList.at(context));
        Deadlines<ToyOneThirdRule<Integer>> deadlines = new Deadlines<>();
        LiveInstance<ToyOneThirdRule<Integer>> first = pool.forInstance(1, new Observed());
        deadlines.set(first, 100);
        first.machine.stop(End.STOPPED);
        deadlines.cancel(first);
        pool.giveBack(first);

        LiveInstance<ToyOneThirdRule<Integer>> second = pool.forInstance(2, new Observed());
        deadlines.set(second, 150);

        assertThat(deadlines.isDue(200)).isTrue();
        assertThat(deadlines.next()).isEqualTo(150);
    }
}
