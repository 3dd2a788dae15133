package dev.earshot.cli.options;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.specs.Pid;
import dev.earshot.specs.PidMap;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.engine.types.ValueType;
import dev.earshot.specs.engine.values.ComparatorRegistry;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ValueTextTest {
    sealed interface Shape permits Plain, Pair {}

    enum Plain implements Shape {
        DOT,
        LINE
    }

    record Pair(int x, Optional<Shape> rest) implements Shape {
        Pair {
            if (x == 13) {
                throw new IllegalArgumentException();
            }
        }

        @Override
        public String toString() {
            return "not this";
        }
    }

    record All(
            boolean b,
            long l,
            BigInteger big,
            double d,
            char c,
            String s,
            Pid p,
            PidSet set,
            PidMap<Shape> map,
            List<Integer> list,
            Integer none) {}

    private static Object parsed(String text, Class<?> type) {
        return ValueText.parse(text, ValueType.of(type), 2, ComparatorRegistry.STANDARD, "it");
    }

    @Test
    void a_value_of_every_kind_is_read_back_from_its_text() {
        PidMap<Shape> map = PidMap.of(
                2, p -> p.index() == 0 ? Plain.LINE : new Pair(-1, Optional.of(new Pair(2, Optional.empty()))));
        All all = new All(
                true,
                Long.MIN_VALUE,
                BigInteger.TEN.pow(30),
                -1e-9,
                '"',
                " -, a\\\"]",
                Pid.of(1),
                PidSet.all(2),
                map,
                List.of(),
                null);

        assertThat(ValueText.of(map)).isEqualTo("[LINE, Pair[x=-1, rest=Pair[x=2, rest=-]]]");
        assertThat(parsed(ValueText.of(all), All.class)).isEqualTo(all);
    }

    @Test
    void names_of_components_and_quotation_marks_may_be_left_out() {
        assertThat(parsed(" Pair [ 1 , DOT ] ", Shape.class)).isEqualTo(new Pair(1, Optional.of(Plain.DOT)));
        assertThat(parsed("word", String.class)).isEqualTo("word");
        assertThat(parsed("{p1, 0}", PidSet.class)).isEqualTo(PidSet.all(2));
    }

    @Test
    void a_text_that_is_no_value_is_refused_with_what_was_expected() {
        refused("-", int.class, "expected an integer near character 1");
        refused("1 2", int.class, "expected the end near character 1");
        refused("3000000000", int.class, "3000000000 is too large for its type");
        refused("p2", Pid.class, "expected one of p0 to p1 near character 2");
        refused("{0", PidSet.class, "expected a comma or } near character 2");
        refused("\"open", String.class, "expected a closing quotation mark near character 5");
        refused("dot", Shape.class, "expected DOT or LINE or Pair near character 3");
        refused("Pair[13, -]", Shape.class, "the constructor of Pair refuses what it is given");
        refused("[1]", PidMap.class, "expected a value for each of 2 processes near character 3");
    }

    private static void refused(String text, Class<?> type, String why) {
        assertThatThrownBy(() -> parsed(text, type)).hasMessage("it cannot be '" + text + "': " + why);
    }
}
