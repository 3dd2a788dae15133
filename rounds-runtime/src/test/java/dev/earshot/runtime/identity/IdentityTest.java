package dev.earshot.runtime.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.runtime.codec.Bytes;
import dev.earshot.runtime.codec.MalformedException;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidMap;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.Round;
import dev.earshot.specs.lockstep.CodeIdentity;
import dev.earshot.specs.lockstep.Protocol;
import java.math.BigInteger;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Test;

// versions of a type have the same name
@SuppressWarnings("SameNameButDifferent")
class IdentityTest {
    private static final String SAME_LAYOUT =
            "; use the same types in the same order, or start the changed algorithm as a new group";
    private static final String SAME_FILE = "; all members and clients need the group file that the group began with";
    private static final Identity ORIGINAL = of(Variants.Original.Vote.class);

    private static Identity of(Class<?> algorithm) {
        return of(algorithm, 4, Integer.class);
    }

    private static Identity of(Class<?> algorithm, int n, Class<?> values) {
        return Identity.of("g", n, 1, Protocol.of(algorithm, Map.of()), values);
    }

    /** As Earshot 0.9.0 made it, without instructions. */
    private static Identity earlier(Class<?> algorithm, int n, Class<?> values) {
        return StoredForms.withoutInstructions(of(algorithm, n, values));
    }

    /** Also checks that the verdict is the same from the other side, and after storing. */
    private static Optional<String> difference(Identity here, Identity there) {
        Optional<String> difference = here.difference(Identity.read(there.bytes()));
        assertThat(there.difference(here).isPresent()).isEqualTo(difference.isPresent());
        return difference;
    }

    private static String fingerprint(Class<?> type) {
        return CodeIdentity.of(type).substring(0, 16);
    }

    @Test
    void other_code_with_the_same_behaviour_is_refused_unless_a_side_has_no_instructions() {
        Identity rewritten = earlier(Variants.Rewritten.Vote.class, 4, Integer.class);

        assertThat(difference(ORIGINAL, of(Variants.Rewritten.Vote.class)).orElseThrow())
                .startsWith("the algorithm has other instructions here and there");
        assertThat(difference(ORIGINAL, rewritten)).isEmpty();
        assertThat(ORIGINAL.note(rewritten))
                .contains("has other class files (" + fingerprint(Variants.Rewritten.Vote.class) + ", not "
                        + fingerprint(Variants.Original.Vote.class) + "); shapes and behaviour are the same");
        assertThat(ORIGINAL.note(ORIGINAL)).isEmpty();
    }

    @Test
    void without_instructions_a_threshold_is_noticed_with_its_round_where_it_differs_at_this_n() {
        for (int n : new int[] {2, 4, 5, 16, 17, 200}) {
            assertThat(difference(
                            of(Variants.OtherThreshold.Vote.class, n, String.class),
                            earlier(Variants.Original.Vote.class, n, String.class)))
                    .as("n = %d", n)
                    .isEqualTo(Optional.of("the algorithm behaves differently here and there, first in round Decide;"
                                    + " use the same algorithm or, if the two are safe in one group, declare"
                                    + " @RoundProcess.Revision(value = 1, compatibleFrom = 0) on the newer one")
                            .filter(even -> n % 2 == 0));
        }
    }

    @Test
    void without_instructions_another_initial_state_is_noticed() {
        assertThat(difference(earlier(Variants.OtherStart.Vote.class, 4, Integer.class), ORIGINAL)
                        .orElseThrow())
                .startsWith("the algorithm behaves differently here and there, first in init;");
    }

    @Test
    void a_field_of_a_base_class_is_named() {
        assertThat(difference(of(Variants.OtherBase.Vote.class), ORIGINAL))
                .contains("field 1 of the state is `ts: int` here and `x: Integer` there" + SAME_LAYOUT);
    }

    @Test
    void no_revision_allows_swapped_or_retyped_fields_and_one_allows_a_renamed_field() {
        Identity counters = of(Variants.Counters.Vote.class);

        assertThat(difference(of(Variants.Swapped.Vote.class), counters))
                .contains("field 1 of the state is `b: int` here and `a: int` there" + SAME_LAYOUT);
        assertThat(difference(of(Variants.Retyped.Vote.class), counters))
                .contains("field 2 of the state is `b: Integer` here and `b: int` there" + SAME_LAYOUT);
        assertThat(difference(of(Variants.Renamed.Vote.class), counters))
                .contains("field 2 of the state is `c: int` here and `b: int` there; if only the name changed, declare"
                        + " @RoundProcess.Revision(value = 1, compatibleFrom = 0) on the newer one");
        assertThat(difference(of(Variants.RenamedAndRevised.Vote.class), counters))
                .isEmpty();
    }

    interface Before {
        enum Side {
            HEADS,
            TAILS
        }

        sealed interface Value permits Some, None {}

        record Some(Side side, Optional<Value> rest) implements Value {}

        record None() implements Value {}
    }

    interface OtherConstants {
        enum Side {
            TAILS,
            HEADS
        }

        sealed interface Value permits Some, None {}

        record Some(Side side, Optional<Value> rest) implements Value {}

        record None() implements Value {}
    }

    interface OtherCases {
        sealed interface Value permits None, Some {}

        record Some(Before.Side side, Optional<Value> rest) implements Value {}

        record None() implements Value {}
    }

    @Test
    void the_order_of_constants_and_of_cases_in_a_value_type_is_part_of_its_shape() {
        Identity before = of(Variants.Echo.class, 4, Before.Value.class);
        String shape = "`x: Optional<[Some: (side: {HEADS:, TAILS:}, rest: Optional<#1>) | None: ()]>`";

        assertThat(difference(of(Variants.Echo.class, 4, OtherConstants.Value.class), before))
                .contains("field 1 of the state is " + shape.replace("HEADS:, TAILS:", "TAILS:, HEADS:") + " here and "
                        + shape + " there" + SAME_LAYOUT
                        + "; without a permits clause, the compiler chooses the order of sealed cases");
        assertThat(difference(of(Variants.Echo.class, 4, OtherCases.Value.class), before)
                        .orElseThrow())
                .startsWith("field 1 of the state is `x: Optional<[None: () | Some: (");
    }

    interface Ledger {
        sealed interface Entry permits Deposit, Withdrawal {}

        record Deposit(int cents) implements Entry {}

        record Withdrawal(int cents) implements Entry {}
    }

    interface OtherLedger {
        sealed interface Entry permits Withdrawal, Deposit {}

        record Deposit(int cents) implements Entry {}

        record Withdrawal(int cents) implements Entry {}
    }

    static final class Holding extends DecidingProcess<Ledger.Entry, Boolean> {
        @Override
        protected void init(Ledger.Entry input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Round<Boolean>() {
                @Override
                public void send(Outbox<Boolean> out) {}

                @Override
                public void update(Mailbox<Boolean> in) {}
            });
        }
    }

    private static Identity recompiled(Identity identity, Class<?> type) {
        return Identity.ofText(identity.text().replace(fingerprint(type), "0123456789abcdef"));
    }

    @Test
    void similar_sealed_cases_need_the_same_class_files_where_the_other_side_has_no_shapes() {
        Identity before = of(Variants.Echo.class, 4, Ledger.Entry.class);
        Identity reordered = of(Variants.Echo.class, 4, OtherLedger.Entry.class);
        Identity unlike = of(Variants.Echo.class, 4, Before.Value.class);
        Identity holding = of(Holding.class);
        Identity old = Identity.ofText(before.text());

        assertThat(difference(reordered, old).orElseThrow())
                .startsWith("the class files are `")
                .endsWith("so the cases of the sealed type Entry may have another order, which an earlier Earshot does"
                        + " not record; use the class files that the group began with until all members are upgraded");
        assertThat(difference(holding, recompiled(holding, Holding.class))).isPresent();
        assertThat(difference(before, old)).isEmpty();
        assertThat(difference(unlike, recompiled(unlike, Before.Value.class))).isEmpty();
        assertThat(difference(before, recompiled(before, Variants.Echo.class))).isEmpty();
        assertThat(difference(StoredForms.with(reordered, "revision", "1"), old))
                .isEmpty();
        assertThat(difference(StoredForms.with(before, "classes", "a+b").after(before), old))
                .isEmpty();
    }

    @Test
    void the_shapes_of_messages_inputs_and_results_are_compared_too() {
        assertThat(difference(with("messages", "Integer; Long"), ORIGINAL))
                .contains("the message of round 2 is `Long` here and `Integer` there" + SAME_LAYOUT);
        assertThat(difference(with("messages", "Integer"), ORIGINAL))
                .contains("the message of round 2 is absent here and `Integer` there" + SAME_LAYOUT);
        assertThat(difference(with("input", "Long"), ORIGINAL))
                .contains("an input is `Long` here and `Integer` there" + SAME_LAYOUT);
        assertThat(difference(with("result", "Long"), ORIGINAL))
                .contains("a result is `Long` here and `Integer` there" + SAME_LAYOUT);
    }

    @Test
    void revisions_work_together_only_as_far_back_as_the_later_one_says() {
        Identity fixed = of(Variants.Fixed.Vote.class);
        Identity again = of(Variants.FixedAgain.Vote.class);

        assertThat(difference(fixed, ORIGINAL)).isEmpty();
        assertThat(fixed.note(ORIGINAL))
                .contains("has revision 0 of the algorithm, not 1; they are declared compatible");
        assertThat(difference(again, fixed)).isEmpty();
        assertThat(difference(again, ORIGINAL))
                .contains("the algorithm's revision is `2` here and `0` there, and the later one is not declared"
                        + " compatible from 0; use one revision, or start the later one as a new group");
        Identity incompatible = of(Variants.Incompatible.Vote.class);
        assertThat(difference(incompatible, ORIGINAL)).isPresent();
        assertThat(difference(incompatible, fixed).orElseThrow()).contains("has other instructions");
        assertThatThrownBy(() -> of(Variants.FromTheFuture.Vote.class))
                .isInstanceOf(ProtocolException.class)
                .hasMessage(Variants.FromTheFuture.Vote.class.getName()
                        + " has @RoundProcess.Revision(value = 1, compatibleFrom"
                        + " = 2); revisions are counted from 0, and compatibleFrom names an earlier one");
    }

    @Test
    void an_owner_text_must_match_in_all_but_its_fingerprints() {
        Identity mine = Identity.of(
                "g", 3, 2, Protocol.of(Variants.WithParameters.class, Map.of("q", 2, "f", -1)), Bytes.class);
        String other = "'g' (n=3, groups=2, WithParameters<Bytes 0123456789abcdef> {f=-1, q=2}, fingerprint "
                + "fedcba9876543210)";

        assertThat(mine.text())
                .isEqualTo(other.replace("0123456789abcdef", fingerprint(Bytes.class))
                        .replace("fedcba9876543210", fingerprint(Variants.WithParameters.class)));
        assertThat(mine).hasToString("'g' (n=3, groups=2, WithParameters<Bytes> {f=-1, q=2})");
        assertThat(difference(mine, Identity.ofText(other))).isEmpty();
        assertThat(mine.note(Identity.ofText(other)).orElseThrow())
                .endsWith("only names and parameters could be compared");
        String[][] edits = {
            {"'g'", "'h'", "the group's name is `g` here and `h` there"},
            {"n=3", "n=5", "n is `3` here and `5` there"},
            {", groups=2", "", "the number of groups is `2` here and `1` there"},
            {"WithParameters", "Paxos", "the algorithm is `WithParameters` here and `Paxos` there"},
            {"Bytes 0123456789abcdef", "String", "the value type is `Bytes` here and `String` there"},
            {"q=2", "q=3", "the parameters are `f=-1, q=2` here and `f=-1, q=3` there"}
        };
        for (String[] edit : edits) {
            assertThat(difference(mine, Identity.ofText(other.replace(edit[0], edit[1]))))
                    .contains(edit[2] + SAME_FILE);
        }
    }

    @Test
    void a_successor_keeps_the_text_that_old_members_expect_until_a_revision_excludes_them() {
        Identity old = Identity.ofText("'g' (n=4, Vote<Integer>, fingerprint 0123456789abcdef)");
        Identity again = of(Variants.FixedAgain.Vote.class);

        Identity migrated = Identity.read(ORIGINAL.after(old).bytes());
        Identity fixed = of(Variants.Fixed.Vote.class).after(migrated);

        assertThat(migrated.isComplete()).isTrue();
        assertThat(migrated.text()).isEqualTo(old.text());
        assertThat(fixed.text()).isEqualTo(old.text());
        assertThat(again.after(fixed).text()).isEqualTo(again.text());
        assertThatThrownBy(() -> again.after(old)).isInstanceOf(IllegalArgumentException.class);
    }

    private static Identity with(String key, String value) {
        return StoredForms.with(ORIGINAL, key, value);
    }

    @Test
    void entries_of_a_later_release_are_kept_and_not_compared() {
        Identity later = with("behaviour-2", "anything");

        assertThat(difference(ORIGINAL, later)).isEmpty();
        assertThat(Identity.read(later.bytes()).entries()).containsEntry("behaviour-2", "anything");
    }

    @Test
    void bad_stored_forms_are_malformed_and_foreign_text_stays_on_one_short_line() {
        byte[] whole = ORIGINAL.bytes();
        for (int length = 0; length < whole.length; length += 7) {
            byte[] cut = Arrays.copyOf(whole, length);
            assertThatThrownBy(() -> Identity.read(cut)).isInstanceOf(MalformedException.class);
        }
        assertThatThrownBy(() -> with("n", null)).hasMessage("its identity has no entry 'n'");
        assertThatThrownBy(() -> with("revision", "new"))
                .hasMessage("its identity has the revision 'new', which is not a number");
        assertThatThrownBy(() -> Identity.read(new byte[Identity.LARGEST + 1]))
                .hasMessage("its identity has 65537 bytes, and 65536 are allowed");
        assertThatThrownBy(() -> Identity.ofText("a\nworker")).hasMessage("it names no group and algorithm: a?worker");
        assertThat(difference(ORIGINAL, with("group", "\u001b[2J".repeat(1000))).orElseThrow())
                .doesNotContain("\u001b")
                .hasSizeLessThan(400);
    }

    record Everything(
            byte a,
            short b,
            char c,
            long d,
            BigInteger e,
            float f,
            double g,
            String h,
            Pid i,
            PidSet j,
            PidMap<Boolean> k,
            Before.Value l,
            Bytes m) {}

    /** The pinned hashes cover the kinds of values that the catalogue lacks. They must never change. */
    @Test
    void inputs_of_every_kind_are_made_and_hashed_as_ever() {
        assertThat(of(Variants.Echo.class, 3, Everything.class).entries().get("behaviour-1"))
                .startsWith("04de1763 4335f568 70a9ecdf 179c8886");
        assertThat(of(Variants.Listing.class, 3, Integer.class).entries().get("behaviour-1"))
                .startsWith("9634cc4e ae2f00d6 b5fefc01 e7517821");
    }

    record Key(String text) implements Comparable<Key> {
        Key {
            text = UUID.fromString(text).toString();
        }

        @Override
        public int compareTo(Key other) {
            return text.compareTo(other.text);
        }
    }

    @Test
    void numbers_stand_in_for_a_value_type_that_refuses_all_that_is_made_up() {
        assertThat(of(Variants.Original.Vote.class, 4, Key.class).entries())
                .containsEntry("behaviour-1", ORIGINAL.entries().get("behaviour-1"));
    }

    record Positive(int number) {
        Positive {
            if (number <= 0) {
                throw new AssertionError(number);
            }
        }
    }

    @Test
    void an_assertion_in_a_value_type_does_not_make_the_identity_depend_on_a_flag_of_the_jvm() {
        assertThat(of(Variants.Echo.class, 4, Positive.class).entries())
                .containsEntry("no-behaviour", "an assertion fails in its fixed runs, so they depend on -ea");
    }

    private static Identity asking(IntPredicate oracle) {
        Variants.ORACLE.set(oracle);
        return of(Variants.Asking.class);
    }

    @Test
    void the_same_instructions_with_another_behaviour_differ() {
        assertThat(difference(asking(count -> count > 2), asking(count -> count > 3)))
                .contains("the algorithm behaves differently here and there, first in round Decide, although its"
                        + " instructions are the same; give it the same constants and settings or, if it depends on something"
                        + " like hash order, declare @RoundProcess.Revision(value = 0, compareBehaviour = false)");
    }

    @Test
    void behaviour_that_cannot_be_repeated_is_not_compared() {
        AtomicInteger calls = new AtomicInteger();
        Identity erratic = asking(count -> calls.incrementAndGet() < 50);
        Identity asserting = asking(count -> {
            throw new AssertionError();
        });

        assertThat(erratic.entries()).containsEntry("no-behaviour", "it is not deterministic");
        assertThat(asserting.entries())
                .containsEntry("no-behaviour", "an assertion fails in its fixed runs, so they depend on -ea");
        assertThat(difference(erratic, asking(count -> true))).isEmpty();
    }

    @Test
    void an_author_can_keep_the_algorithm_from_being_run() {
        AtomicInteger calls = new AtomicInteger();
        Variants.ORACLE.set(count -> calls.incrementAndGet() > 0);

        assertThat(of(Variants.NotRun.class).entries()).containsEntry("no-behaviour", "its @Revision says so");
        assertThat(calls).hasValue(0);
    }

    @Test
    void code_that_hangs_does_not_keep_a_member_from_starting() {
        try {
            assertThat(BehaviourHash.of(Protocol.of(Variants.Hanging.class, Map.of()), 4, Integer.class, Duration.ZERO))
                    .isEqualTo(Map.entry("no-behaviour", "its fixed runs take more than 0 s"));
        } finally {
            Variants.RELEASE.complete(0);
        }
    }
}
