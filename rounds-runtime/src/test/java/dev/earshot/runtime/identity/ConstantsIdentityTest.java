package dev.earshot.runtime.identity;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.runtime.codec.ByteWriter;
import dev.earshot.runtime.codec.Codec;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Members that were constructed with different arguments. */
class ConstantsIdentityTest {
    private static final Identity PATIENT = of(() -> new Waiting(5_000));
    private static final Identity MORE_PATIENT = of(() -> new Waiting(6_000));

    static class Waiting extends DecidingProcess<Integer, Integer> {
        final int patience;
        int waited;

        Waiting(int patience) {
            this.patience = patience;
        }

        @Override
        protected void init(Integer input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Round<Integer>() {
                @Override
                public void send(Outbox<Integer> out) {}

                @Override
                public void update(Mailbox<Integer> in) {
                    if (++waited > patience) {
                        decide(0);
                    }
                }
            });
        }
    }

    @RoundProcess.Revision(value = 0, compareBehaviour = false)
    static final class Uncompared extends Waiting {
        Uncompared(int patience) {
            super(patience);
        }
    }

    private static Identity of(Supplier<Waiting> maker) {
        return Identity.of("g", 3, 1, Protocol.of(maker), Integer.class);
    }

    private static Identity edited(Identity identity, Consumer<Map<String, String>> edit) {
        Map<String, String> entries = new LinkedHashMap<>(identity.entries());
        edit.accept(entries);
        Codec<String> text = Codec.of(String.class);
        ByteWriter out = new ByteWriter();
        out.writeNumber(entries.size());
        entries.forEach((key, value) -> {
            text.write(key, out);
            text.write(value, out);
        });
        return Identity.read(out.take());
    }

    @Test
    void a_constant_is_compared_even_if_no_fixed_run_depends_on_it() {
        assertThat(PATIENT.entries().get("behaviour-1"))
                .isNotNull()
                .isEqualTo(MORE_PATIENT.entries().get("behaviour-1"));
        assertThat(PATIENT.difference(of(() -> new Waiting(5_000)))).isEmpty();
        assertThat(PATIENT.difference(Identity.read(MORE_PATIENT.bytes())))
                .contains("a new process has `patience = 5000; initially waited = 0` here and `patience = 6000;"
                        + " initially waited = 0` there; construct the algorithm with the same arguments. If the two are"
                        + " safe in one group, declare @RoundProcess.Revision(value = 1, compatibleFrom = 0) on the newer"
                        + " one. If not, declare @RoundProcess.Revision(1) and start a new group");
        assertThat(PATIENT.difference(StoredForms.withoutInstructions(MORE_PATIENT)))
                .contains("the constants are `patience = 5000` here and `patience = 6000` there; construct the"
                        + " algorithm with the same arguments or, if the two are safe in one group, declare"
                        + " @RoundProcess.Revision(value = 1, compatibleFrom = 0) on the newer one");
    }

    @Test
    void a_member_or_journal_of_a_release_without_the_entry_still_fits() {
        Identity earlier =
                edited(StoredForms.withoutInstructions(MORE_PATIENT), entries -> entries.remove("constants"));

        assertThat(PATIENT.difference(earlier)).isEmpty();
        assertThat(earlier.difference(PATIENT)).isEmpty();
        assertThat(PATIENT.text()).isEqualTo(MORE_PATIENT.text());
    }

    @Test
    void without_instructions_other_class_files_may_rename_a_constant() {
        Identity renamed = edited(
                StoredForms.withoutInstructions(PATIENT),
                entries -> entries.putAll(Map.of("classes", "0", "constants", "limit = 5000")));

        assertThat(PATIENT.difference(renamed)).isEmpty();
    }

    @Test
    void a_constant_is_compared_even_if_behaviour_is_not() {
        assertThat(of(() -> new Uncompared(1)).difference(of(() -> new Uncompared(2))))
                .isPresent();
    }

    static final class Leasing<T> extends Waiting {
        final T lease;

        Leasing(T lease) {
            super(5_000);
            this.lease = lease;
        }
    }

    @Test
    void an_atom_is_compared_by_its_value_in_an_entry_of_its_own() {
        Identity hour = of(() -> new Leasing<>(Duration.ofHours(1)));
        Identity day = of(() -> new Leasing<>(Duration.ofDays(1)));

        assertThat(hour.entries())
                .containsEntry("fields-1", "patience = 5000; initially waited = 0; lease = a Duration")
                .containsEntry("fields-2", "patience = 5000; initially waited = 0; lease = PT1H");
        assertThat(PATIENT.entries()).doesNotContainKey("fields-2");
        assertThat(hour.difference(day).orElseThrow()).contains("PT1H", "PT24H");
        assertThat(hour.differenceForReader(day)).isEmpty();
        assertThat(hour.difference(edited(hour, entries -> entries.remove("fields-2"))))
                .isEmpty();
    }

    /** An application with an algorithm as an inner class. */
    static final class Application {
        final String member;
        final int limit;
        final IntPredicate isRare;

        Application(String member, int limit, IntPredicate isRare) {
            this.isRare = isRare;
            this.member = member;
            this.limit = limit;
        }

        Identity identity() {
            return Identity.of("g", 3, 1, Protocol.of(() -> new Limited(), spec -> {}), Integer.class);
        }

        final class Limited extends Waiting {
            Limited() {
                super(0);
            }

            @Override
            protected void init(Integer input) {
                waited = input == limit || isRare.test(input) ? 1 : 0;
            }
        }
    }

    @SuppressWarnings("UnnecessaryLambda") // the lambda is what is tested
    private interface Rare {
        static IntPredicate test() {
            return input -> input == 100_003;
        }
    }

    @SuppressWarnings("UnnecessaryLambda") // the lambda is what is tested
    private interface Rarer {
        static IntPredicate test() {
            return input -> input == 100_004;
        }
    }

    @Test
    void of_the_object_around_an_algorithm_only_the_fields_count_that_it_reads() {
        Identity first = new Application("p0", 100_001, Rare.test()).identity();

        assertThat(first.difference(new Application("p1", 100_001, Rare.test()).identity()))
                .isEmpty();
        assertThat(first.difference(new Application("p0", 100_002, Rare.test()).identity())
                        .orElseThrow())
                .contains("Application.this.limit = 100002");
        assertThat(first.difference(new Application("p0", 100_001, Rarer.test()).identity())
                        .orElseThrow())
                .contains("first in a lambda of Rare;");
    }
}
