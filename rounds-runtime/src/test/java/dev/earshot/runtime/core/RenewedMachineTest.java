package dev.earshot.runtime.core;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.runtime.policy.RoundPolicy;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.toy.ToyBenOr;
import dev.earshot.specs.toy.ToyIdleVoting;
import dev.earshot.specs.toy.ToyLastVoting;
import dev.earshot.specs.toy.ToyOneThirdRule;
import dev.earshot.specs.toy.ToyUniformVoting;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** One process runs the same random instances on one renewed machine, and on a new machine for each. */
class RenewedMachineTest {
    private static final int N = 3;
    private static final RoundPolicy POLICY = RoundPolicy.timeout(Duration.ofNanos(100));

    @Test
    void a_renewed_machine_does_and_shows_what_a_new_one_does() {
        compare(Protocol.of(() -> new ToyOneThirdRule<Integer>()), List.of(0, 1));
        compare(Protocol.of(() -> new ToyLastVoting<Integer>()), List.of(0, 1));
        compare(Protocol.of(() -> new ToyUniformVoting<Integer>()), List.of(0, 1));
        compare(Protocol.of(ToyIdleVoting::new), List.of(0, 1));
        compare(Protocol.of(ToyBenOr::new), List.of(false, true));
    }

    private static <P extends RoundProcess<?, ?>> void compare(Protocol<P> protocol, List<Object> inputs) {
        for (long seed = 0; seed < 60; seed++) {
            assertThat(transcript(protocol, inputs, seed, true))
                    .as("%s, seed %d", protocol.name(), seed)
                    .isEqualTo(transcript(protocol, inputs, seed, false));
        }
    }

    private static <P extends RoundProcess<?, ?>> List<Object> transcript(
            Protocol<P> protocol, List<Object> inputs, long seed, boolean renews) {
        SplittableRandom random = new SplittableRandom(seed);
        ProcessContext<P> context = ProcessContext.of(protocol, N, Pid.of(random.nextInt(N)), POLICY);
        List<Object> transcript = new ArrayList<>();
        List<Object> payloads = new ArrayList<>(List.of(NullMessage.SILENCE, NullMessage.SENT));
        EffectList process = null;
        long now = 0;
        for (int instance = 0; instance < 8; instance++) {
            if (renews && process != null) {
                process.machine().renew();
            } else {
                process = EffectList.at(context, observer(protocol, transcript));
            }
            if (random.nextInt(5) == 0) {
                process.machine().startDormant();
            }
            Event event = new Event.Started(now, inputs.get(random.nextInt(2)), random.nextLong());
            for (int left = random.nextInt(60); left >= 0; left--) {
                for (Effect effect : process.on(event)) {
                    transcript.add(effect instanceof Effect.Failed ? "failed" : effect);
                    if (effect instanceof Effect.Send sent) {
                        payloads.add(sent.payload());
                    } else if (effect instanceof Effect.Broadcast sent) {
                        payloads.add(sent.payload());
                    }
                }
                now += random.nextInt(80);
                event = next(random, now, process.machine().round(), payloads);
            }
            process.machine().stop(End.STOPPED);
        }
        return transcript;
    }

    private static Event next(SplittableRandom random, long now, int current, List<Object> payloads) {
        int from = random.nextInt(N);
        int round = random.nextInt(3) > 0 ? current : Math.max(0, current + random.nextInt(-2, 4));
        return switch (random.nextInt(12)) {
            case 0, 1 -> new Event.TimedOut(now, current);
            case 2 -> new Event.Present(now, from, round, SenderStatus.WORKING);
            case 3 -> new Event.PeerDone(now, from);
            default ->
                new Event.Received(
                        now, from, round, SenderStatus.WORKING, payloads.get(random.nextInt(payloads.size())));
        };
    }

    private static <P extends RoundProcess<?, ?>> RunObserver<RoundProcess<?, ?>> observer(
            Protocol<P> protocol, List<Object> transcript) {
        return new RunObserver<>() {
            @Override
            public void closed(Pid p, int round, PidSet heardOf, Cause cause, RoundProcess<?, ?> process) {
                transcript.add(
                        Arrays.asList(protocol.fields().values(protocol.type().cast(process))));
                transcript.add(List.of(round, heardOf, cause));
            }

            @Override
            public void tossed(Pid p, int round, boolean outcome) {
                transcript.add(List.of(round, outcome));
            }
        };
    }
}
