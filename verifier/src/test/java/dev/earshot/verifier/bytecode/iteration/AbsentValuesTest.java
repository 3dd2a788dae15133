package dev.earshot.verifier.bytecode.iteration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.explore.independence.CodeFacts;
import dev.earshot.verifier.explore.independence.Phases;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Where the code or the logic lacks a value that the other has, a verification still ends with the right verdict. */
@Tag("medium")
class AbsentValuesTest {

    private static Snippets compiled;

    @BeforeAll
    static void compile(@TempDir Path directory) throws IOException {
        compiled = new Snippets(directory, Snippets.load("absent"), AbsentValuesTest::process);
    }

    private static String process(String name, String body) {
        String[] parts = body.split("§");
        String faults = "spec.assume(dev.earshot.specs.heardof.ValueFaults.atMostAltered(p -> 1));";
        return """
            public static final class NAME extends RoundProcess<Integer, Integer> {
                record Sent(OptionalInt option) {}
                boolean bad; int x; %s
                Sent message() { return new Sent(x > 0 ? OptionalInt.of(1) : OptionalInt.empty()); }
                protected void init(Integer input) { x = input; }
                protected Optional<Integer> output() { return Optional.empty(); }
                protected List<Round<?>> rounds() { return List.of(new Step()); }
                final class Step extends Round<Sent> {
                    public void send(Outbox<Sent> out) { out.broadcast(message()); }
                    public void update(Mailbox<Sent> in) { %s }
                }
                static final class Claims implements Specification<NAME> {
                    public void specify(Spec<NAME> spec) { %s spec.invariant("good", g -> g.forAll(p -> %s)); }
                }
            }
            """.formatted(parts[0], parts[1], name.startsWith("Altered") ? faults : "", parts[2])
                .replace("NAME", name);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Threshold",
                "NullArray",
                "NullOption",
                "NullFlags",
                "AlteredEmpty",
                "LargestNull",
                "NullCollection"
            })
    void correct_code_is_proved(String name) throws ClassNotFoundException {
        assertThat(verdicts(name)).isNotEmpty().allMatch(Verdict.Proved.class::isInstance);
    }

    @Test
    void a_number_may_be_altered_into_an_empty_option() throws ClassNotFoundException {
        assertThat(verdicts("AlteredToEmpty")).last().isInstanceOf(Verdict.Refuted.class);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "NullInKey",
                "EmptyKey",
                "HiddenEmptyKey",
                "NoSuchPid",
                "NullInClaim",
                "UnusedCollector",
                "NullGroup",
                "SkippedEquals"
            })
    void a_value_that_the_logic_lacks_leaves_the_claim_open(String name) throws ClassNotFoundException {
        assertThat(verdicts(name))
                .anyMatch(Verdict.Unknown.class::isInstance)
                .noneMatch(Verdict.Proved.class::isInstance)
                .noneMatch(Verdict.Refuted.class::isInstance);
    }

    @ParameterizedTest
    @CsvSource({
        "Counted, CLOCKS",
        "SkippedFailure, ANYTHING",
        "SkippedNullTest, ANYTHING",
        "LeastNull, CLOCKS",
        "UnusedCollector, ANYTHING",
        "NullGroup, ANYTHING",
        "SkippedEquals, ANYTHING",
        "CertainFailure, ANYTHING"
    })
    void a_failure_that_the_code_skips_hides_no_use_of_the_phase(String name, Phases.Kind use)
            throws ClassNotFoundException {
        assertThat(Phases.of(compiled.protocol(name), 2, Set.of("good"), () -> {})
                        .kind())
                .isEqualTo(use);
    }

    @Test
    void a_verification_leaves_no_reading_that_trusts_a_failure() throws ClassNotFoundException {
        var protocol = compiled.protocol("CertainFailure");
        ToyBudget.verifier(20).inferring(false).verify(protocol);

        assertThat(Phases.of(protocol, 2, Set.of("good"), () -> {}).kind()).isEqualTo(Phases.Kind.ANYTHING);
    }

    @ParameterizedTest
    @CsvSource({"ClockAfterNull, false", "ClockAfterOverflow, false", "FastCounter, false", "SlowCounter, true"})
    void a_relation_shows_determinism_only_if_no_run_leaves_it(String name, boolean isShown)
            throws ClassNotFoundException {
        var protocol = compiled.protocol(name);
        CodeFacts seen = CodeFacts.of(protocol, List.of(), List.of());

        assertThat(seen.doubt()).isPresent();
        assertThat(seen.vouchedFor(protocol, 2, List.of(), List.of(), () -> {})
                        .doubt()
                        .isEmpty())
                .isEqualTo(isShown);
    }

    private static List<Verdict> verdicts(String name) throws ClassNotFoundException {
        return ToyBudget.verifier(20).inferring(false).verify(compiled.protocol(name)).claims().stream()
                .map(claim -> claim.verdict())
                .toList();
    }
}
