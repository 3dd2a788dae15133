package dev.earshot.verifier.bytecode;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.verifier.Golden;
import dev.earshot.verifier.validation.Validator;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A reader that has one meaning wrong is found out by the validation, wherever it reads anything but what is right. */
@Tag("medium")
class ReaderMutationTest {
    private static final long SEED = 5;

    /** Few at first: most are found soon. */
    private static final int FEW = 100;

    /** Where the field is read it is asked whether it is 0 or greater than 3, and both are so of the other field then. */
    private static final String EQUAL = "getfield number read as x";

    private static final String RIGHT =
            ReaderMutants.right().reading().read().orElseThrow().print();

    private int refused;
    private int same;
    private final List<String> found = new ArrayList<>();
    private final List<String> missed = new ArrayList<>();

    private void examine(String name, ReaderMutants.Mutant mutant) {
        ReaderMutants.Misread wrong = mutant.read();
        if (wrong.reading().read().isEmpty()) {
            refused++;
        } else if (wrong.reading().read().get().print().equals(RIGHT)) {
            same++;
        } else {
            (isFound(wrong) ? found : missed).add(name);
        }
    }

    private static boolean isFound(ReaderMutants.Misread wrong) {
        Validator<?> validator = new Validator<>(
                wrong.protocol(),
                wrong.reading().read().orElseThrow(),
                wrong.reading().constants(),
                SEED);
        try {
            validator.runRandom(FEW);
            validator.runRandom(Validator.CASES - FEW);
            return false;
        } catch (AssertionError difference) {
            assertThat(difference).hasMessageContaining("differs from what the code does");
            return true;
        }
    }

    @Test
    void what_is_read_rightly_is_not_found_out() {
        ReaderMutants.Misread right = ReaderMutants.right();

        assertThat(right.reading().refusals()).isEmpty();
        Validator.validate(right.protocol(), right.reading().read().orElseThrow(), SEED, FEW);
    }

    @Test
    void readers_with_one_wrong_meaning_are_found_by_the_validation() {
        Map<String, ReaderMutants.Mutant> all = ReaderMutants.all();
        List<String> some = new ArrayList<>(all.keySet());
        Collections.shuffle(some, new Random(SEED));

        some.subList(0, 30).forEach(name -> examine(name, all.get(name)));

        assertThat(missed).as("seed " + SEED).isSubsetOf(EQUAL);
        assertThat(found).hasSizeGreaterThan(10);
    }

    @Tag("heavy")
    @Test
    void all_readers_with_one_wrong_meaning_are_found_by_the_validation() {
        ReaderMutants.all().forEach(this::examine);

        assertThat(missed).as("seed " + SEED).isSubsetOf(EQUAL);
        Golden.assertSame(
                "validation/reader-mutants.txt",
                found.size() + " of " + (found.size() + missed.size())
                        + " readers with one wrong meaning are found; " + refused
                        + " more refuse, and " + same + " read the same\n");
    }
}
