package dev.earshot.verifier.random;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.bytecode.Compilers;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.validation.Validator;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Random loops, streams and scalars are read as they run, or refused. {@code -Dseeds.first} and {@code -Dseeds.count} choose others. */
class RandomFoldsTest {
    @TempDir
    Path folder;

    @Tag("medium")
    @Test
    void readings_agree_with_the_code() throws Exception {
        assertValid(FoldSource::subject, 0, 25);
    }

    @Tag("heavy")
    @Test
    void so_do_many_more() throws Exception {
        assertValid(FoldSource::subject, Long.getLong("seeds.first", 100), Integer.getInteger("seeds.count", 300));
    }

    @Tag("heavy")
    @Test
    void proofs_agree_with_explorations_and_runs() throws Exception {
        assertEnginesAgree(FoldSource::subject);
    }

    @Tag("medium")
    @Test
    void readings_of_scalars_agree_with_the_code() throws Exception {
        assertValid(ScalarSource::subject, Long.getLong("seeds.first", 0), Integer.getInteger("seeds.count", 30));
    }

    @Tag("heavy")
    @Test
    void proofs_on_scalars_agree_with_explorations_and_runs() throws Exception {
        assertEnginesAgree(ScalarSource::subject);
    }

    private void assertEnginesAgree(LongFunction<GeneratedProtocol> source) throws Exception {
        int count = Integer.getInteger("seeds.count", 20);
        FuzzingCampaign campaign =
                new FuzzingCampaign(new EnginesUnderTest(), folder).run(source, Long.getLong("seeds.first", 0), count);

        assertThat(campaign.failures).isEmpty();
        assertThat(campaign.count(Verdict.Proved.class)).as("%s", campaign).isGreaterThan(count);
        assertThat(2 * campaign.count(Verdict.Refuted.class)).as("%s", campaign).isGreaterThan(count);
    }

    private void assertValid(LongFunction<GeneratedProtocol> source, long first, int count) throws Exception {
        List<GeneratedProtocol> subjects =
                LongStream.range(first, first + count).mapToObj(source).toList();
        List<Path> sources = new ArrayList<>();
        for (GeneratedProtocol subject : subjects) {
            sources.add(Files.writeString(folder.resolve(subject.name() + ".java"), subject.source()));
        }
        ClassLoader classes = Compilers.javac(sources, folder);
        List<String> failures = new ArrayList<>();
        int read = 0;
        for (GeneratedProtocol subject : subjects) {
            Protocol<?> protocol = Protocol.of(classes.loadClass(subject.name()), Map.of());
            try {
                Optional<RoundSystem> system = Reader.create().read(protocol).read();
                system.ifPresent(it -> Validator.validate(protocol, it, subject.seed(), 80));
                read += system.isPresent() ? 1 : 0;
            } catch (AssertionError | RuntimeException failure) {
                failures.add(new FuzzingCampaign.Failure(subject, List.of(failure.toString())).toString());
            }
        }

        assertThat(failures).isEmpty();
        assertThat(4 * read).isGreaterThan(3 * count);
    }
}
