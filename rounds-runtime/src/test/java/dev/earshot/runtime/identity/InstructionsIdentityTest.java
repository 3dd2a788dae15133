package dev.earshot.runtime.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.specs.ProtocolException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.assertj.core.api.SoftAssertions;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which edits of a source need a revision, and which do not. */
class InstructionsIdentityTest {
    private static final String REVISION = "/*revision*/";
    private static final String MEMBERS = "/*members*/";
    private static final String NOT_RUN = "@RoundProcess.Revision(value = 0, compareBehaviour = false)";

    /** A text, its replacement, and what the error says. */
    private static final String[][] NOTICED = {
        {"100_001", "7", "first in Auction.BANNED;"},
        {"100_004", "7", "first in Auction.STEPS;"},
        {"100_005", "7", "first in Auction.<clinit>;"},
        {"100_006", "7", "first in Auction.rounds;"},
        {"100_007", "7", "first in Bid.update;"},
        {"100_008", "7", "first in Bid.update;"},
        {"100_009", "7", "first in Base.bonus;"},
        {"100_010", "7", "first in Flat.fee;"},
        {"100_011", "7", "first in Offer.worth;"},
        {"100_012", "7", "first in Price.compareTo;"},
        {"100_013", "7", "first in Coupon.<init>;"},
        {"100_014", "7", "first in Bid.update;"},
        {"100_015", "7", "first in Limits.table;"},
        {"100_016", "7", "first in Limits.clamp;"},
        {"100_017", "7", "reserve = 7;"},
        {"100_018", "7", "initially credit = 7;"},
        {"100_019", "7", "first in Limits.IS_ODD;"},
        {"100_020", "7", "rule = Flat[amount=7]"},
        {"100_021", "7", "first in Limits.order;"},
        {"\"tax\"", "\"fee\"", "first in Bid.update;"},
        {" euros", " cents", "first in Bid.update;"},
        {"0.25", "0.26", "first in Bid.update;"},
        {"i += 1000", "i += 1001", "first in Bid.update;"},
        {"case SELL", "case HOLD", "first in Bid.update;"},
        {"ArithmeticException", "IllegalStateException", "first in Bid.update;"},
        {"compare(sum, rare)", "compare(rare, sum)", "first in Bid.update;"},
        {"> floor", ">= floor", "first in Auction$1.update;"},
        {"decide(in.min().cents())", "coin()", "first in Auction$1.update;"},
        {MEMBERS, "@Override int bonus() { return 7; }", "first in Auction.bonus;"}
    };

    /** Texts, each followed by its replacement. */
    private static final String[][] IGNORED = {
        {MEMBERS, "// a comment\n\n\n"},
        {
            "if (rare > unusual) {",
            "recordValue(\"rare\", () -> rare / 3.0); recordEvent(\"none\", () -> in.isEmpty()); if (rare > unusual) {"
        },
        {"rare", "few", "floor", "least", "offer ->", "o ->", "offer.worth", "o.worth"},
        {"/*round*/", "@Override public boolean enough(Mailbox<Offer> in) { return in.count(o -> true) > 1; }"},
        {"/*limits*/", "static final List<Integer> FOR_CLAIMS = List.of(1, 2); static int unused() { return 3; }"},
        {"/*main*/", "static final long STARTED = System.nanoTime() / 2; Runnable other = () -> {};"},
        {MEMBERS, """
            static void claims(Spec<Auction> spec) {
                assert spec != null;
                spec.invariant("solvent", g -> g.forAll(p -> p.isSolvent()));
                spec.invariant("anonymous", g -> new Object() { boolean holds() { return true; } }.holds());
            }
            private boolean isSolvent() {
                return switch (side) { case HOLD -> true; case SELL -> credit > 0; case BUY -> credit > 1; };
            }
            """},
        {MEMBERS, """
            static final StateClaim<Auction> SOLVENT = g -> g.forAll(p -> p.credit > 0);
            static final Specification<Auction> CLAIMS = claims("solvent");
            static Specification<Auction> claims(String name) { return spec -> spec.invariant(name, SOLVENT); }
            """},
        {
            "/*interfaces*/",
            "implements Specification<Auction>",
            MEMBERS,
            "@Override public void specify(Spec<Auction> spec) { spec.property(\"a\", Consensus.agreement()); }"
        },
        {MEMBERS, """
            static final class Claims implements Specification<Auction> {
                @Override public void specify(Spec<Auction> spec) {
                    spec.invariant("protected", g -> g.forAll(p -> p.output().isEmpty()));
                    spec.invariant("a", g -> g.forAll(p -> switch (p.side) { case SELL -> true; default -> false; }));
                }
            }
            """},
        // so many constants that the others need wide indices, and all jumps move
        {"/*round*/", "static Object[] unused() { return new Object[] {" + manyTexts() + "}; }"}
    };

    @TempDir
    Path folder;

    private static String manyTexts() {
        StringBuilder texts = new StringBuilder();
        for (int i = 0; i < 300; i++) {
            texts.append("\"text ").append(i).append("\", ");
        }
        return texts.toString();
    }

    @Test
    @Tag("medium")
    void an_edit_of_any_code_or_argument_that_a_process_uses_is_noticed_and_named_without_running_it()
            throws Exception {
        List<String> sources = new ArrayList<>(List.of(Auctions.edited(REVISION, NOT_RUN)));
        for (String[] edit : NOTICED) {
            sources.add(Auctions.edited(REVISION, NOT_RUN, edit[0], edit[1]));
        }

        List<Identity> all = Auctions.identities(folder, sources);

        SoftAssertions.assertSoftly(softly -> {
            for (int i = 0; i < NOTICED.length; i++) {
                softly.assertThat(all.get(i + 1).difference(all.get(0)).orElse(""))
                        .as(NOTICED[i][0])
                        .contains(NOTICED[i][2]);
                softly.assertThat(all.get(0).difference(all.get(i + 1))).isPresent();
                softly.assertThat(all.get(i + 1).differenceForReader(all.get(0)))
                        .isEmpty();
            }
        });
    }

    @Test
    @Tag("medium")
    void a_condition_that_a_round_takes_from_the_enclosing_object_counts() throws Exception {
        String source = """
                package auction;
                import dev.earshot.specs.*;
                import java.util.*;
                final class Main implements java.util.function.Supplier<RoundProcess<Integer, Integer>> {
                    final Condition<Integer> isHigh = bid -> bid > 100_001;
                    @Override public RoundProcess<Integer, Integer> get() { return new Auction(); }
                    final class Auction extends RoundProcess<Integer, Integer> {
                        int bid;
                        @Override protected void init(Integer input) { bid = input; }
                        @Override protected Optional<Integer> output() { return Optional.empty(); }
                        @Override protected List<Round<?>> rounds() { return List.of(new Count()); }
                        final class Count extends Round<Integer> {
                            @Override public void send(Outbox<Integer> out) { out.broadcast(bid); }
                            @Override public void update(Mailbox<Integer> in) { bid = in.count(isHigh); }
                        }
                    }
                }
                """;
        List<Identity> all = Auctions.identities(folder, List.of(source, source.replace("100_001", "100_002")));

        assertThat(all.get(1).difference(all.get(0)).orElse("")).contains("other instructions");
    }

    @Test
    @Tag("medium")
    void a_measure_at_the_end_of_a_branch_does_not_count() throws Exception {
        String branches =
                "if (rare == 5) { if (credit > 3) { credit--; } %s } else { credit++; } if (rare > unusual) {";
        List<String> sources = List.of(
                Auctions.edited("if (rare > unusual) {", branches.formatted("")),
                Auctions.edited("if (rare > unusual) {", branches.formatted("recordValue(\"heard\", () -> rare);")));

        List<Identity> all = Auctions.identities(folder, sources);

        assertThat(all.get(1).difference(all.get(0))).isEmpty();
    }

    @Test
    @Tag("medium")
    void comments_names_claims_enough_packages_and_options_of_the_compiler_do_not_count() throws Exception {
        List<String> sources = new ArrayList<>(List.of(Auctions.edited()));
        for (String[] edits : IGNORED) {
            sources.add(Auctions.edited(edits));
        }

        List<Identity> all = new ArrayList<>(Auctions.identities(folder.resolve("usual"), sources));
        all.addAll(Auctions.identities(folder.resolve("debug"), sources.subList(0, 1), "-g", "-parameters"));
        all.addAll(Auctions.identities(folder.resolve("bare"), sources.subList(0, 1), "-g:none"));

        SoftAssertions.assertSoftly(softly -> {
            for (int i = 1; i < all.size(); i++) {
                softly.assertThat(all.get(i).difference(all.get(0)))
                        .as("version %d", i)
                        .isEmpty();
                softly.assertThat(all.get(i).note(all.get(0))).isEmpty();
            }
        });
    }

    @Test
    @Tag("medium")
    void other_instructions_need_another_revision_and_a_compatible_one_can_be_rolled_back() throws Exception {
        String compatible = "@RoundProcess.Revision(value = 1, compatibleFrom = 0)";
        List<Identity> all = Auctions.identities(
                folder,
                List.of(
                        Auctions.edited(),
                        Auctions.edited("100_016", "7"),
                        Auctions.edited("100_016", "7", "100_017", "7", REVISION, compatible),
                        Auctions.edited("100_016", "8", "100_017", "7", REVISION, compatible)));
        Identity first = all.get(0);

        assertThat(all.get(1).entries().get("behaviour-1"))
                .isNotNull()
                .isEqualTo(first.entries().get("behaviour-1"));
        assertThat(all.get(1).difference(first))
                .contains("the algorithm has other instructions here and there, first in Limits.clamp; use the same"
                        + " build. If the two are safe in one group, as after a refactoring or with another compiler,"
                        + " declare @RoundProcess.Revision(value = 1, compatibleFrom = 0) on the newer one. If not,"
                        + " declare @RoundProcess.Revision(1) and start a new group");
        assertThat(first.after(all.get(2).after(first))).isEqualTo(first);
        assertThat(all.get(3).difference(all.get(2)).orElseThrow()).contains("(value = 2, compatibleFrom = 1)");

        Identity earlier = StoredForms.withoutInstructions(first);
        assertThat(all.get(1).difference(earlier)).isEmpty();
        assertThat(all.get(1).difference(first.after(earlier))).isPresent();
    }

    @Test
    @Tag("medium")
    void a_class_without_a_file_is_refused_unless_a_revision_is_declared() throws Exception {
        String declared = "@RoundProcess.Revision(0)";
        Auctions.compile(
                folder,
                List.of(
                        Auctions.edited(),
                        Auctions.edited(REVISION, declared),
                        Auctions.edited(REVISION, declared),
                        Auctions.edited(REVISION, declared, "100_009", "7")));

        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {folder.toUri().toURL()}) {
                    @Override
                    public @Nullable URL findResource(String name) {
                        return name.endsWith("/Limits.class") ? null : super.findResource(name);
                    }
                }) {
            assertThatThrownBy(() -> Auctions.identity(loader, 0))
                    .isInstanceOf(ProtocolException.class)
                    .hasMessage("the instructions of auction0.Limits cannot be read, since its class loader has no"
                            + " resource auction0/Limits.class, so members with different code would not notice it;"
                            + " load the class from a jar or a folder, or declare @RoundProcess.Revision(0) on Auction"
                            + " and raise it with each edit");
            Identity revised = Auctions.identity(loader, 1);
            assertThat(revised.difference(Auctions.identity(loader, 2))).isEmpty();
            assertThat(revised.difference(Auctions.identity(loader, 3))).isPresent();
        }
    }

    /** If this fails, users' journals would not open. Never replace the two files. */
    @Test
    void the_frozen_class_files_have_the_frozen_identity() throws Exception {
        Path jar = Files.write(folder.resolve("auction.jar"), Auctions.resource("instructions-1.jar"));
        Identity frozen = Identity.read(Auctions.resource("instructions-1.identity"));

        try (URLClassLoader loader = new URLClassLoader(new URL[] {jar.toUri().toURL()})) {
            Identity today = Auctions.identity(loader, 0);

            assertThat(today.difference(frozen)).isEmpty();
            assertThat(frozen.entries()).containsKeys("instructions-1", "methods-1", "fields-1");
            assertThat(today.entries()).containsKeys("instructions-1", "methods-1", "fields-1");
        }
    }
}
