package dev.earshot.experiments.worker;

import dev.earshot.experiments.Setting;
import dev.earshot.experiments.run.ExperimentRunner;
import dev.earshot.experiments.run.Measurements;
import dev.earshot.experiments.run.SingleInstance;
import dev.earshot.runtime.codec.ByteReader;
import dev.earshot.runtime.codec.Codec;
import dev.earshot.specs.sampling.Sample;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Runs of a setting that a worker can make. Their results depend only on this description and the setting. */
sealed interface Work {
    /** The result as bytes; none where a claim is false, since whoever asked needs the whole run then. */
    byte[] run(Setting setting);

    /** One run of an experiment. */
    record Measuring(long seed) implements Work {
        record Result(List<String> values) {
            Measurements measurements() {
                return Measurements.parse(Measurements.COLUMNS, values);
            }
        }

        static final Codec<Result> RESULTS = Codec.of(Result.class);

        @Override
        public byte[] run(Setting setting) {
            return RESULTS.bytes(
                    new Result(ExperimentRunner.simulated(setting, seed).texts()));
        }
    }

    /** Single instances with this many seeds in a row; each input is its bytes in Base64. */
    record Simulating(List<String> inputs, long seed, int runs) implements Work {
        record Result(List<SingleInstance.Brief> runs) {}

        static final Codec<Result> RESULTS = Codec.of(Result.class);

        @Override
        public byte[] run(Setting setting) {
            Codec<Object> codec = Codec.ofInputs(setting.protocol(), Integer.class);
            List<Object> values = inputs.stream()
                    .map(Base64.getDecoder()::decode)
                    .map(ByteReader::new)
                    .map(codec::read)
                    .toList();
            List<SingleInstance.Brief> all = new ArrayList<>();
            for (int i = 0; i < runs; i++) {
                SingleInstance<?> instance =
                        SingleInstance.run(setting, setting.protocol(), seed + i, values, () -> false);
                if (instance.isFailing()) {
                    return new byte[0];
                }
                all.add(instance.brief());
            }
            return RESULTS.bytes(new Result(all));
        }
    }

    /** So many runs of a sampler, from the first on. */
    record Sampling(SamplerText sampler, int first, int runs) implements Work {
        record Result(
                int n,
                int runs,
                long rounds,
                Map<String, Long> held,
                List<String> reached,
                List<String> unreached,
                List<Sample.Exercised> terminations) {
            Sample sample() {
                return new Sample(
                        n, runs, rounds, Optional.empty(), held, Set.copyOf(reached), unreached, terminations);
            }
        }

        static final Codec<Result> RESULTS = Codec.of(Result.class);

        Sample sample(Setting setting) {
            return sampler.read(setting.protocol(), setting.parameters().n())
                    .runs(runs)
                    .sampleFrom(first);
        }

        @Override
        public byte[] run(Setting setting) {
            Sample it = sample(setting);
            return it.failure().isPresent()
                    ? new byte[0]
                    : RESULTS.bytes(new Result(
                            it.n(),
                            it.runs(),
                            it.rounds(),
                            it.held(),
                            List.copyOf(it.reached()),
                            it.unreached(),
                            it.terminations()));
        }
    }
}
