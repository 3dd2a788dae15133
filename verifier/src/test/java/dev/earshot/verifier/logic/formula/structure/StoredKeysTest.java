package dev.earshot.verifier.logic.formula.structure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** A structure collects the integer keys of its collections once. */
class StoredKeysTest {
    private static final Function LOG = Function.of("log", List.of(Sort.PID, Sort.INT), Sort.INT, Role.STATE);
    private static final List<Function> FUNCTIONS = List.of(
            LOG,
            Function.of("votes", List.of(Sort.PID, Sort.INT, Sort.PID, Sort.INT), Sort.INT, Role.STATE),
            Function.of("byPhase", List.of(Sort.INT, Sort.INT), Sort.INT, Role.STATE),
            Function.of("ts", List.of(Sort.PID), Sort.INT, Role.STATE));

    @Test
    void a_structure_that_is_made_from_another_has_its_own_keys() {
        Structure first = withEntry(Structure.of(1), 7).build();
        assertThat(first.storedIntegerKeys()).containsExactly(new Value.Int(7));

        Structure extended = withEntry(first.toBuilder(), 3).build();

        assertThat(extended.storedIntegerKeys()).containsExactly(new Value.Int(7), new Value.Int(3));
        assertThat(first.toBuilder().without(LOG).build().storedIntegerKeys()).isEmpty();
        assertThat(first.withoutFunctions().build().storedIntegerKeys()).isEmpty();
        assertThat(first.storedIntegerKeys()).containsExactly(new Value.Int(7));
    }

    @Test
    void a_builder_that_goes_on_does_not_change_the_keys_of_what_it_has_built() {
        Structure.Builder builder = withEntry(Structure.of(1), 7);
        Structure first = builder.build();

        withEntry(builder, 3);

        assertThat(first.storedIntegerKeys()).containsExactly(new Value.Int(7));
    }

    @Test
    void the_keys_are_those_of_the_tables_in_their_order() {
        for (long seed = 0; seed < 50; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            Structure structure = Structure.of(2).integers(0, 2).build();
            for (int step = 0; step < 10; step++) {
                structure = withRandomEntry(structure, random);

                assertThat(structure.storedIntegerKeys()).as("seed %d", seed).isEqualTo(keysOfTables(structure));
            }
        }
    }

    private static Structure.Builder withEntry(Structure.Builder builder, long key) {
        return builder.set(LOG, List.of(new Value.Process(0), new Value.Int(key)), new Value.Int(100));
    }

    private static Structure withRandomEntry(Structure structure, SplittableRandom random) {
        Function function = FUNCTIONS.get(random.nextInt(FUNCTIONS.size()));
        List<Value> arguments = function.parameters().stream()
                .<Value>map(sort ->
                        sort == Sort.PID ? new Value.Process(random.nextInt(2)) : new Value.Int(random.nextInt(-5, 10)))
                .toList();
        return structure.toBuilder()
                .set(function, arguments, new Value.Int(100))
                .build();
    }

    private static List<Value> keysOfTables(Structure structure) {
        return structure.functions().stream()
                .filter(function -> function.parameters().indexOf(Sort.INT) > 0)
                .flatMap(function -> structure.table(function).keySet().stream())
                .flatMap(List::stream)
                .filter(Value.Int.class::isInstance)
                .distinct()
                .toList();
    }
}
