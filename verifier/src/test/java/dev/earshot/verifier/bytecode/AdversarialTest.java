package dev.earshot.verifier.bytecode;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Golden;
import dev.earshot.verifier.bytecode.adversarial.Circumstances;
import dev.earshot.verifier.bytecode.adversarial.Constructions;
import dev.earshot.verifier.bytecode.adversarial.Dispatch;
import dev.earshot.verifier.bytecode.adversarial.Elsewhere;
import dev.earshot.verifier.bytecode.adversarial.Equalities;
import dev.earshot.verifier.bytecode.adversarial.Functions;
import dev.earshot.verifier.bytecode.adversarial.Gathered;
import dev.earshot.verifier.bytecode.adversarial.Iterated;
import dev.earshot.verifier.bytecode.adversarial.Listed;
import dev.earshot.verifier.bytecode.adversarial.Numbers;
import dev.earshot.verifier.bytecode.classes.Refusal;
import dev.earshot.verifier.validation.Validator;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each of these was once read as something that the virtual machine does not do, or could have been. */
class AdversarialTest {
    private static final long SEED = 11;
    private static final List<Class<?>> FAMILIES = List.of(
            Dispatch.class,
            Functions.class,
            Numbers.class,
            Equalities.class,
            Constructions.class,
            Elsewhere.class,
            Circumstances.class,
            Gathered.class,
            Iterated.class,
            Listed.class);

    /** All of them. */
    static List<Protocol<?>> protocols() {
        List<Protocol<?>> protocols = new ArrayList<>();
        for (Class<?> family : FAMILIES) {
            Arrays.stream(family.getClasses())
                    .sorted((a, b) -> a.getName().compareTo(b.getName()))
                    .map(type -> Protocol.of(type, parameters(type)))
                    .forEach(protocols::add);
        }
        return protocols;
    }

    private static Map<String, Integer> parameters(Class<?> type) {
        return Protocol.parameterTexts(type).keySet().stream().collect(Collectors.toMap(name -> name, name -> 1));
    }

    static Stream<Protocol<?>> read() {
        return protocols().stream().filter(protocol -> refusals(protocol).isEmpty());
    }

    private static List<Refusal> refusals(Protocol<?> protocol) {
        return Reader.create().read(protocol).refusals();
    }

    @Tag("medium")
    @ParameterizedTest
    @MethodSource("read")
    void what_is_read_is_what_the_virtual_machine_does(Protocol<?> protocol) {
        assertValid(protocol, 30);
    }

    @Tag("heavy")
    @ParameterizedTest
    @MethodSource("read")
    void so_it_is_in_many_cases(Protocol<?> protocol) {
        assertValid(protocol, 200);
    }

    private void assertValid(Protocol<?> protocol, int cases) {
        Reading reading = Reader.create().read(protocol);

        Validator.validate(protocol, reading.read().orElseThrow(), SEED, cases);
        Validator.validate(protocol, reading.orElseThrow(), SEED, cases);
    }

    @Tag("medium")
    @ParameterizedTest
    @MethodSource("read")
    void a_run_refutes_what_a_hasty_reader_would_prove(Protocol<?> protocol) {
        assertThat(xAfterOneRound(protocol)).isNotEqualTo(0);
    }

    private static <P extends RoundProcess<?, ?>> Object xAfterOneRound(Protocol<P> protocol) {
        Lockstep<P> run = Lockstep.start(protocol, List.of(7, 7));
        run.step(HeardOfSets.complete(2));
        return run.values()[0][protocol.fields().names().indexOf("x")];
    }

    @Tag("medium")
    @Test
    void what_is_not_read_is_refused_with_its_reason() {
        String text = protocols().stream()
                .flatMap(protocol -> refusals(protocol).stream())
                .map(Refusal::toString)
                .collect(Collectors.joining("\n"));

        Golden.assertSame("refusals/Adversarial.txt", text);
    }
}
