package dev.earshot.log.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class LinearizabilityTest {
    private final History history = new History(() -> 0);

    @Test
    void a_read_of_an_overwritten_value_is_explained() {
        history.ok(history.invoke(0, Call.write("x", "1")), null);
        history.ok(history.invoke(0, Call.write("x", "2")), null);
        history.unknown(history.invoke(1, Call.write("x", "3")));
        history.ok(history.invoke(2, Call.read("x")), "1");

        assertThat(Linearizability.violation(history.operations())).contains("""
                no order of the operations on x gets past time 3. The furthest leaves the value 1, and these:
                * client 0: write x 2 [2, 3] -> null, which would rule out client 2: read x [6, 7] -> 1""");
    }

    @Test
    void an_unknown_call_may_take_effect_after_its_client_gave_up_but_only_once() {
        history.unknown(history.invoke(0, Call.increment("x", 1)));
        history.ok(history.invoke(1, Call.read("x")), null);
        history.ok(history.invoke(1, Call.read("x")), "1");
        assertThat(Linearizability.violation(history.operations())).isEmpty();

        history.ok(history.invoke(1, Call.read("x")), "2");
        assertThat(Linearizability.violation(history.operations())).isPresent();
    }

    @Test
    void a_failed_call_takes_no_effect() {
        history.fail(history.invoke(0, Call.append("x", "a")));
        history.ok(history.invoke(1, Call.read("x")), "a");

        assertThat(Linearizability.violation(history.operations())).isPresent();
    }

    @Test
    void many_unknown_calls_do_not_hide_a_lost_one() {
        for (int i = 0; i < 60; i++) {
            history.unknown(history.invoke(i, Call.append("list", i + ",")));
            history.unknown(history.invoke(i, Call.increment("sum", 1)));
            history.unknown(history.invoke(i, Call.write("cell", "v" + i)));
        }
        history.ok(history.invoke(0, Call.append("list", "x,")), "8");
        history.ok(history.invoke(0, Call.read("list")), "59,17,x,");
        history.ok(history.invoke(0, Call.increment("sum", 1)), "31");
        history.ok(history.invoke(0, Call.read("cell")), "v7");
        assertThat(Linearizability.violation(history.operations())).isEmpty();

        for (List<String> lost : List.of(List.of("list", "59,17,"), List.of("sum", "30"), List.of("cell", "v60"))) {
            List<Operation> longer = new ArrayList<>(history.operations());
            longer.add(new Operation(0, Call.read(lost.get(0)), 1000, 1001, Outcome.OK, lost.get(1)));
            assertThat(Linearizability.violation(longer)).as("%s", lost).isPresent();
        }
    }

    @Test
    void many_concurrent_writes_do_not_hide_a_stale_read() {
        for (int i = 0; i < 60; i++) {
            history.invoke(i, Call.write("x", "v" + i));
        }
        history.ok(history.invoke(60, Call.read("x")), "v7");
        for (int i = 0; i < 60; i++) {
            history.ok(i, null);
        }
        history.ok(history.invoke(60, Call.read("x")), "v3");
        assertThat(Linearizability.violation(history.operations())).isEmpty();

        history.ok(history.invoke(60, Call.read("x")), "v7");
        assertThat(Linearizability.violation(history.operations())).isPresent();
    }

    @Test
    void the_search_agrees_with_trying_all_orders() {
        compare(3_000);
    }

    @Test
    @Tag("heavy")
    void the_search_agrees_with_trying_all_orders_on_many_histories() {
        compare(200_000);
    }

    private static void compare(int seeds) {
        int linearizable = 0;
        for (int seed = 0; seed < seeds; seed++) {
            List<Operation> operations = random(new SplittableRandom(seed));
            boolean expected = someOrderFits(operations, Map.of());
            if (Linearizability.violation(operations).isEmpty() != expected) {
                throw new AssertionError("seed " + seed + ": linearizable is " + expected + " for " + operations);
            }
            linearizable += expected ? 1 : 0;
        }
        assertThat(linearizable).isBetween(seeds / 4, 3 * seeds / 4);
    }

    /** A sequential run whose intervals are widened, and some of whose results, times and outcomes are wrong. */
    private static List<Operation> random(SplittableRandom random) {
        List<Operation> operations = new ArrayList<>();
        Map<String, String> values = new HashMap<>();
        int[] kinds = List.of(new int[] {0, 1}, new int[] {1, 2, 3}, new int[] {1, 2, 3}, new int[] {0, 1, 2, 3, 4, 5})
                .get(random.nextInt(4));
        int digits = random.nextBoolean() ? 3 : 9;
        for (int i = random.nextInt(3, 9); i > 0; i--) {
            String key = random.nextInt(8) == 0 ? "y" : "x";
            String digit = Integer.toString(random.nextInt(digits));
            Call call = switch (kinds[random.nextInt(kinds.length)]) {
                case 0 -> Call.append(key, digit);
                case 2 -> Call.write(key, random.nextInt(4) == 0 ? null : digit);
                case 3 -> Call.compareAndSet(key, random.nextBoolean() ? values.get(key) : "1", digit);
                case 4 -> Call.increment(key, 1);
                default -> Call.read(key);
            };
            Call.Effect effect = call.on(random.nextInt(8) == 0 ? digit : values.get(key));
            Outcome outcome =
                    random.nextInt(3) > 0 ? Outcome.OK : random.nextInt(4) > 0 ? Outcome.UNKNOWN : Outcome.FAIL;
            if (outcome == Outcome.OK || random.nextBoolean()) {
                values.put(key, effect.value());
            }
            long at = 3L * (random.nextInt(8) == 0 ? random.nextInt(8) : operations.size());
            String result = outcome == Outcome.OK ? effect.result() : null;
            operations.add(new Operation(i, call, at - random.nextInt(6), at + random.nextInt(6), outcome, result));
        }
        return operations;
    }

    private static boolean someOrderFits(List<Operation> left, Map<String, String> values) {
        if (left.stream().noneMatch(operation -> operation.outcome() == Outcome.OK)) {
            return true;
        }
        for (Operation first : left) {
            Call.Effect effect = first.call().on(values.get(first.call().key()));
            if (first.outcome() == Outcome.FAIL
                    || (first.outcome() == Outcome.OK && !Objects.equals(effect.result(), first.result()))
                    || left.stream().anyMatch(o -> o.outcome() == Outcome.OK && o.completed() < first.invoked())) {
                continue;
            }
            List<Operation> rest = new ArrayList<>(left);
            rest.remove(first);
            Map<String, String> after = new HashMap<>(values);
            after.put(first.call().key(), effect.value());
            if (someOrderFits(rest, after)) {
                return true;
            }
        }
        return false;
    }
}
