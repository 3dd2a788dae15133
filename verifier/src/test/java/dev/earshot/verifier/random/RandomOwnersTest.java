package dev.earshot.verifier.random;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Violation;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.bytecode.Compilers;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.validation.Validator;
import dev.earshot.verifier.validation.WholeRunValidation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Validation draws states in which nothing is shared or immutable, so whole runs must show that the reader may assume
 * that. {@code -Dseeds.first} and {@code -Dseeds.count} choose other protocols.
 */
class RandomOwnersTest {
    @TempDir
    Path folder;

    @Tag("medium")
    @Test
    void what_is_read_changes_only_its_own_objects_and_agrees_with_the_code() throws Exception {
        assertSound(0, 25);
    }

    @Tag("heavy")
    @Test
    void so_do_many_more() throws Exception {
        assertSound(Long.getLong("seeds.first", 100), Integer.getInteger("seeds.count", 150));
    }

    @Tag("heavy")
    @Test
    void proofs_agree_with_explorations_and_runs() throws Exception {
        int count = Integer.getInteger("seeds.count", 24);
        FuzzingCampaign campaign = new FuzzingCampaign(new EnginesUnderTest(), folder)
                .run(OwnerSource::subject, Long.getLong("seeds.first", 0), count);

        assertThat(campaign.failures).isEmpty();
        assertThat(campaign.count(Verdict.Proved.class)).as("%s", campaign).isGreaterThan(count);
        assertThat(4 * campaign.count(Verdict.Refuted.class)).as("%s", campaign).isGreaterThan(count);
    }

    private void assertSound(long first, int count) throws Exception {
        List<GeneratedProtocol> subjects = LongStream.range(first, first + count)
                .mapToObj(OwnerSource::subject)
                .toList();
        List<Path> sources = new ArrayList<>();
        for (GeneratedProtocol subject : subjects) {
            sources.add(Files.writeString(folder.resolve(subject.name() + ".java"), subject.source()));
        }
        ClassLoader classes = Compilers.javac(sources, folder);
        List<FuzzingCampaign.Failure> failures = new ArrayList<>();
        int read = 0;
        int faulty = 0;
        for (GeneratedProtocol subject : subjects) {
            Protocol<?> protocol = Protocol.of(classes.loadClass(subject.name()), Map.of());
            try {
                Optional<RoundSystem> system = Reader.create().read(protocol).read();
                if (failsInARun(protocol, subject.seed())) {
                    faulty++;
                    assertThat(system.isEmpty())
                            .as("what fails in a run is refused")
                            .isTrue();
                } else if (system.isPresent()) {
                    read++;
                    Validator.validate(protocol, system.get(), subject.seed(), 20);
                    new WholeRunValidation<>(protocol, system.get(), List.of()).drawn(3, 8, subject.seed(), 1_000_000);
                }
            } catch (AssertionError | RuntimeException failure) {
                failures.add(new FuzzingCampaign.Failure(subject, List.of(failure.toString())));
            }
        }

        assertThat(failures).isEmpty();
        assertThat(2 * read).isGreaterThan(count);
        assertThat(20 * faulty).isGreaterThan(count);
    }

    private static boolean failsInARun(Protocol<?> protocol, long seed) {
        ExecutedRunEvidence evidence = new ExecutedRunEvidence();
        try {
            evidence.sample(protocol, 2, 3, 8, seed);
        } catch (ProtocolException shared) {
            return true;
        }
        return evidence.rounds().containsKey(Violation.DEFINEDNESS);
    }
}
