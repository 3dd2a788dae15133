package dev.earshot.protocols;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.bytecode.Reading;
import dev.earshot.verifier.validation.Validator;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class CatalogReadingTest {
    static List<Entry> entries() {
        return CatalogProofs.entries();
    }

    @Tag("medium")
    @ParameterizedTest
    @MethodSource("entries")
    void what_is_read_of_every_algorithm_is_what_its_code_does(Entry entry) {
        validate(entry, Validator.CASES / 25);
    }

    @Tag("heavy")
    @ParameterizedTest
    @MethodSource("entries")
    void what_is_read_is_what_the_code_does_in_many_cases(Entry entry) {
        validate(entry, Validator.CASES);
    }

    private static void validate(Entry entry, int cases) {
        Protocol<?> protocol = entry.load(4, Map.of());

        Reading reading = Reader.create().read(protocol);

        assertThat(reading.refusals()).isEmpty();
        Validator.validate(protocol, reading.read().orElseThrow(), 1, cases / 8);
        Validator.validate(protocol, reading.orElseThrow(), 1, cases / 2);
    }

    @Tag("medium")
    @Test
    void only_what_cannot_be_read_is_listed_without_a_proof() {
        assertThat(Catalog.entries())
                .filteredOn(entry -> entry.unproved().isPresent())
                .allSatisfy(entry -> assertThat(
                                Reader.create().read(entry.load(4, Map.of())).refusals())
                        .isNotEmpty())
                .extracting(Entry::name)
                .containsExactly("EIGByz", "DynamicMembership");
    }
}
