package dev.earshot.specs.lockstep;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.specs.Parameter;
import dev.earshot.specs.ProtocolException;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class ClassParametersTest {
    static class Thresholds extends StateFieldsTest.Plain<Integer> {
        int high;
        int low;
        int sum;
        int changing;

        Thresholds(int first, int second) {
            low = first;
            high = second;
            sum = first + second;
            changing = first;
        }

        void change() {
            changing++;
        }
    }

    static final class Inheriting extends Thresholds {
        Inheriting(int upper) {
            super(1, upper);
        }
    }

    static final class Computing extends StateFieldsTest.Plain<Integer> {
        final int quorum;

        Computing(int faults) {
            quorum = 2 * faults + 1;
        }
    }

    static final class WithDefault extends Thresholds {
        WithDefault() {
            this(2);
        }

        WithDefault(int upper) {
            super(1, upper);
        }
    }

    static final class Described extends StateFieldsTest.Plain<Integer> {
        @Parameter("the faults")
        int f;

        Described(int f) {
            this.f = f;
        }
    }

    static final class Reassigned extends StateFieldsTest.Plain<Integer> {
        @Parameter("the faults")
        int f;

        Reassigned(int f) {
            this.f = f;
        }

        void forget() {
            f = 0;
        }
    }

    @Test
    void the_int_arguments_are_the_parameters_and_are_named_after_the_fields_that_store_them() {
        Protocol<?> protocol = Protocol.of(Thresholds.class, Map.of("high", 3, "low", 2));

        assertThat(protocol.parameters()).containsExactly(entry("low", 2), entry("high", 3));
        assertThat(((Thresholds) protocol.make()).low).isEqualTo(2);
        assertThat(Protocol.parameterTexts(Inheriting.class)).containsOnlyKeys("high");
        assertThat(Protocol.parameterTexts(Computing.class)).containsOnlyKeys("faults");
        assertThat(Protocol.parameterTexts(WithDefault.class)).isEmpty();
    }

    @Test
    void a_field_is_state_only_if_something_else_than_a_constructor_assigns_it() {
        assertThat(Protocol.of(Thresholds.class, Map.of("high", 3, "low", 2))
                        .fields()
                        .names())
                .contains("changing")
                .doesNotContain("high", "low", "sum");
        assertThat(Protocol.of(() -> new Described(1)).fields().names()).doesNotContain("f");
    }

    @Test
    void other_values_and_other_claims_keep_the_parameters() {
        Protocol<?> other = Protocol.of(Computing.class, Map.of("faults", 1)).withParameters(Map.of("faults", 2));

        assertThat(other.withClaims(spec -> {}).parameters()).containsExactly(entry("faults", 2));
        assertThat(((Computing) other.make()).quorum).isEqualTo(5);
    }

    @Test
    void a_supplier_fixes_the_arguments_that_are_not_described() {
        assertThat(Protocol.of(() -> new Thresholds(2, 3)).parameters()).isEmpty();
        assertThat(Protocol.of(() -> new Described(1)).parameters()).containsExactly(entry("f", 1));
    }

    @Test
    void a_described_field_that_changes_is_refused() {
        assertThatThrownBy(() -> Protocol.of(Reassigned.class, Map.of("f", 1)))
                .isInstanceOf(ProtocolException.class)
                .hasMessage("parameter f of " + Reassigned.class.getName()
                        + " must be assigned by the constructor, and by nothing else; declare it final");
    }
}
