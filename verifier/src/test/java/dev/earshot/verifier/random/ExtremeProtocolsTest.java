package dev.earshot.verifier.random;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.ClaimWatch;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.StepException;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.bytecode.Compilers;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.bytecode.Reading;
import dev.earshot.verifier.infer.auxiliary.AuxiliaryInvariants;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.prove.obligation.Obligations;
import dev.earshot.verifier.prove.smt.Outcome;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.prove.smt.Settings;
import dev.earshot.verifier.store.ProofStore;
import dev.earshot.verifier.validation.PremiseCheck;
import dev.earshot.verifier.variation.InferenceSettings;
import dev.earshot.verifier.variation.Lateness;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * No protocol has all its obligations proved if a run with extreme inputs breaks it, and no step breaks a premise.
 * {@code -Dseeds.first=50000 -Dseeds.count=2000} chooses other protocols.
 */
class ExtremeProtocolsTest {
    private static final List<Integer> INPUTS = List.of(
            Integer.MIN_VALUE,
            Integer.MIN_VALUE + 1,
            -1,
            0,
            1,
            1000,
            1 << 30,
            Integer.MAX_VALUE - 1,
            Integer.MAX_VALUE);

    private final Map<String, Integer> tally = new TreeMap<>();

    @TempDir
    Path folder;

    @Tag("heavy")
    @Test
    void some_protocols_are_proved_only_if_extreme_runs_keep_them() throws Exception {
        assertAgreement(0, 40);
    }

    @Tag("heavy")
    @Test
    void many_protocols_are_proved_only_if_extreme_runs_keep_them() throws Exception {
        assertAgreement(Long.getLong("seeds.first", 40), Integer.getInteger("seeds.count", 300));
    }

    @Tag("heavy")
    @Test
    void the_premises_of_protocols_over_all_types_hold() throws Exception {
        assertOfAll(
                GeneratedProtocol::typed,
                Long.getLong("seeds.first", 0),
                Integer.getInteger("seeds.count", 100),
                protocol -> {
                    Reading reading = Reader.create().read(protocol);
                    reading.system().ifPresent(system -> checkPremises(protocol, reading, system));
                });

        assertThat(tally.get("steps")).isGreaterThan(50 * tally.get("protocols"));
    }

    private void assertAgreement(long first, int count) throws Exception {
        assertOfAll(GeneratedProtocol::extreme, first, count, this::compare);

        assertThat(tally.get("proved")).isGreaterThan(count / 10);
        assertThat(tally.get("broken")).isGreaterThan(count / 10);
    }

    private void assertOfAll(
            LongFunction<GeneratedProtocol> generator, long first, int count, Consumer<Protocol<?>> check)
            throws Exception {
        List<GeneratedProtocol> subjects = LongStream.range(first, first + count)
                .mapToObj(generator)
                .filter(it -> it.refusedFor().isEmpty())
                .toList();
        List<Path> sources = new ArrayList<>();
        for (GeneratedProtocol subject : subjects) {
            sources.add(Files.writeString(folder.resolve(subject.name() + ".java"), subject.source()));
        }
        ClassLoader classes = Compilers.javac(sources, folder, "-encoding", "UTF-8");
        List<FuzzingCampaign.Failure> failures = new ArrayList<>();
        for (GeneratedProtocol subject : subjects) {
            Class<?> type = classes.loadClass(subject.name());
            Map<String, Integer> parameters =
                    subject.parameters().stream().collect(Collectors.toMap(it -> it, it -> 0));
            Throwable fault = catchThrowable(() -> check.accept(Protocol.of(type, parameters)));
            if (fault != null) {
                failures.add(new FuzzingCampaign.Failure(subject, List.of(fault.toString())));
            }
        }
        System.out.println(tally + ", " + failures.size() + " failures");
        assertThat(failures).isEmpty();
    }

    private void checkPremises(Protocol<?> protocol, Reading reading, RoundSystem system) {
        int steps = new PremiseCheck<>(
                        protocol, reading.read().orElseThrow(), reading.orElseThrow(), system, Obligations.of(system))
                .run(reading.constants(), 1, 2_000, () -> false);
        tally.merge("steps", steps, Integer::sum);
        tally.merge("protocols", 1, Integer::sum);
    }

    private void compare(Protocol<?> protocol) {
        Reader reader = Reader.create();
        Reading reading = reader.read(protocol);
        Prover prover = new Prover(Settings.USUAL);
        RoundSystem system = AuxiliaryInvariants.added(reader, protocol, reading.orElseThrow(), prover);
        boolean isProved = Obligations.of(system).stream()
                .allMatch(each -> prover.glance(each.alternatives().get(0)) instanceof Outcome.Proved);
        List<Integer> breaking = INPUTS.stream()
                .filter(input -> breaks(protocol, input, PidSet.all(2)) || breaks(protocol, input, PidSet.empty()))
                .toList();
        tally.merge(isProved ? "proved" : breaking.isEmpty() ? "open" : "broken", 1, Integer::sum);
        if (!breaking.isEmpty()) {
            assertThat(isProved)
                    .as("proved, and false for the inputs %s", breaking)
                    .isFalse();
            assertThat(new Lateness(ToyBudget.options(), reader, InferenceSettings.OFF, ProofStore.none())
                            .of(protocol, Progress.none())
                            .rounds())
                    .as("proved with late messages, and false for the inputs %s", breaking)
                    .allMatch(round -> round.obstacle().isPresent());
        }
        checkPremises(protocol, reading, system);
    }

    private static <P extends RoundProcess<?, ?>> boolean breaks(Protocol<P> protocol, int input, PidSet heard) {
        try {
            Lockstep<P> run = Lockstep.start(protocol, List.of(input, input));
            if (protocol.brokenGiven(run.now()).isPresent()) {
                return false;
            }
            ClaimWatch<P> claims = new ClaimWatch<>(protocol);
            while (claims.check(run).isEmpty()) {
                if (run.round() == 4) {
                    return false;
                }
                run.step(HeardOfSets.of(List.of(heard, heard)));
            }
            return true;
        } catch (StepException | ProtocolException thrown) {
            return true;
        }
    }
}
