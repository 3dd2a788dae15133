package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** SARIF and annotations name files that exist, from the root of the repository. */
class RepositoryPathsTest {
    private static final String BASE = """
        package base;

        import dev.earshot.specs.*;
        import java.util.List;

        public class Vote extends DecidingProcess<Integer, Integer> {
            Integer x;

            protected void init(Integer input) { x = input; }
            protected List<Round<?>> rounds() { return List.of(new Tell()); }

            final class Tell extends Round<Integer> {
                public void send(Outbox<Integer> out) {}
                public void update(Mailbox<Integer> in) { decide(x); }
            }

            static final class Claims implements Specification<Vote> {
                public void specify(Spec<Vote> spec) { spec.property("agreement", Consensus.agreement()); }
            }
        }
        """;

    private static final String HEIR = "package heir; public class Vote extends base.Vote {}";

    @TempDir
    Path root;

    private String written(String path, String text) throws IOException {
        Files.createDirectories(root.resolve(path).getParent());
        return Files.writeString(root.resolve(path), text).toString();
    }

    @Tag("medium")
    @ParameterizedTest
    @ValueSource(strings = {".git/HEAD", "pom.xml"})
    void inherited_claims_in_a_module_are_shown_in_their_own_file(String marker) throws IOException {
        written(marker, "");
        written("module/pom.xml", "");
        written("a/base/Vote.java", BASE);
        String base = written("module/src/base/Vote.java", BASE);
        String heir = written("module/src/heir/Vote.java", HEIR);
        assertThat(Javac.run(List.of("-d", root.resolve("module/classes").toString(), base, heir)))
                .isEmpty();

        Ran ran = Ran.in(
                root.resolve("module"),
                "verify heir.Vote --classpath classes --quick --cases 5 --format sarif --annotations".split(" "));

        JsonNode run = new ObjectMapper().readTree(ran.out()).at("/runs/0");
        JsonNode result = run.at("/results/0");
        assertThat(result.at("/locations/0/physicalLocation/artifactLocation/uri")
                        .asText())
                .isEqualTo("module/src/base/Vote.java");
        assertThat(result.at("/locations/0/physicalLocation/region/startLine").asInt())
                .isEqualTo(18);
        assertThat(result.findValuesAsText("uri"))
                .containsOnly("module/src/base/Vote.java", "module/src/heir/Vote.java");
        assertThat(result.at("/codeFlows").findValuesAsText("text"))
                .anyMatch(text -> text.contains("(at Consensus.java:"));
        assertThat(run.at("/invocations").findValuesAsText("text")).contains("Vote: heir.Vote from classes");
        assertThat(ran.err()).contains("::error file=module/src/base/Vote.java,line=18,");
    }
}
