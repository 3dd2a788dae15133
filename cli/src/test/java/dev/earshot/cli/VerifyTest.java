package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.earshot.cli.verify.Decided;
import dev.earshot.verifier.report.Format;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VerifyTest {
    private static final String HASTY = """
        package mine;

        import dev.earshot.specs.*;
        import java.util.List;
        import java.util.Optional;

        public final class Hasty extends RoundProcess<Integer, Integer> {
            int x;
            boolean decided;

            @Override protected void init(Integer input) { x = input; }
            @Override protected List<Round<?>> rounds() { return List.of(new Vote()); }
            @Override protected Optional<Integer> output() { return decided ? Optional.of(x) : Optional.empty(); }

            final class Vote extends Round<Integer> {
                @Override public void send(Outbox<Integer> out) { out.broadcast(x); }
                @Override public void update(Mailbox<Integer> in) {
                    decided = true;
                }
            }

            static final class Claims implements Specification<Hasty> {
                @Override public void specify(Spec<Hasty> spec) {
                    spec.step("irrevocability", Consensus.irrevocability());
                    spec.property("agreement", Consensus.agreement());
                }
            }
        }
        """;

    @TempDir
    Path folder;

    private Ran earshot(String command, String... args) {
        List<String> all = new ArrayList<>(List.of(command));
        all.addAll(Arrays.asList(args));
        return Ran.in(folder, all.toArray(String[]::new));
    }

    /** Verifies Hasty, with a part of its source replaced. */
    private Ran hasty(String part, String instead, String... args) throws IOException {
        Javac.compiled(folder, "mine.Hasty", HASTY.replace(part, instead));
        List<String> all = new ArrayList<>(List.of("mine.Hasty", "--classpath", "classes", "--cases", "5"));
        all.addAll(Arrays.asList(args));
        return earshot("verify", all.toArray(String[]::new));
    }

    private static String timeless(String text) {
        return text.replaceAll("[0-9.]+ (ms|s)\\b", "<time>")
                .replaceAll("[0-9,]+ rlimit *", "<effort> ")
                .replaceAll("effort=[1-9][0-9]*", "effort=<effort>");
    }

    /** The lines of the catalogue's sources change; its relations should not. */
    private static String placeless(String text) {
        return text.replaceAll("java:[0-9]+", "java:LINE").replaceAll("(?m)(java:LINE|java) +", "$1 ");
    }

    private List<String> kept(String name) throws IOException {
        try (Stream<Path> files = Files.list(folder.resolve(name))) {
            return files.map(file -> file.getFileName().toString())
                    .filter(file -> !file.equals(Decided.FILE))
                    .sorted()
                    .toList();
        }
    }

    @Tag("medium")
    @Test
    void a_protocol_that_is_right_is_proved_and_the_second_time_from_the_cache() {
        Ran first = earshot("verify", "TwoPhaseCommit", "--cases", "20", "--format", "html", "--out", "report");
        Ran next = earshot("verify", "twophasecommit", "--cases", "20");

        assertThat(first.out())
                .startsWith("TwoPhaseCommit   ")
                .contains("\nRESULT proved=9 ")
                .contains(" cached=0 ");
        assertThat(folder.resolve("report/earshot.html")).content().startsWith("<!DOCTYPE html>");
        assertThat(first.exit()).isZero();
        Golden.compare("verify-proved.txt", placeless(timeless(next.both())));
        assertThat(next.exit()).isZero();
    }

    @Test
    void a_claim_that_is_false_is_refuted_by_a_run_that_replays() throws IOException {
        Ran ran = hasty("", "", "--no-cache");

        Golden.compare("verify-refuted.txt", timeless(ran.both()));
        assertThat(ran.exit()).isEqualTo(1);
        assertThat(kept("target/earshot")).containsExactly("verify-Hasty-agreement.itf.json");
        assertThat(folder.resolve("target/caches")).doesNotExist();

        Ran replayed = earshot("replay", "target/earshot/verify-Hasty-agreement.itf.json", "--classpath", "classes");
        assertThat(replayed.out())
                .startsWith("REFUTED  Hasty.agreement   n=2, 1 round, executed\n")
                .endsWith("RESULT held=0 refuted=1 not_inductive=0 rounds=1 same=true\n");
        assertThat(replayed.exit()).isEqualTo(1);
    }

    @Tag("medium")
    @Test
    void a_step_that_may_be_unreachable_is_not_inductive_also_when_it_is_replayed() throws IOException {
        String claim = "spec.property(\"agreement\", Consensus.agreement());";
        Ran ran = hasty(claim, "spec.property(\"n: 1, 2 or 3\", g -> g.n() < 4 || g.phase() < 900);", "--no-infer");

        assertThat(ran.out())
                .contains("NOT INDUCTIVE  Hasty.n: 1, 2 or 3   n=4, 0 rounds, executed\n")
                .contains(
                        "\n  replay:  ./earshot replay target/earshot/verify-Hasty-n-1-2-or-3.itf.json --classpath classes\n");
        assertThat(ran.exit()).isEqualTo(2);

        Ran replayed = earshot("replay", "target/earshot/verify-Hasty-n-1-2-or-3.itf.json", "--classpath", "classes");
        assertThat(replayed.out())
                .startsWith("NOT INDUCTIVE  Hasty.n: 1, 2 or 3   n=4, 0 rounds, executed\n"
                        + "  the first state may be unreachable\n")
                .endsWith("RESULT held=0 refuted=0 not_inductive=1 rounds=0 same=true\n");
        assertThat(replayed.exit()).isEqualTo(2);
    }

    @Tag("medium")
    @Test
    void a_report_in_a_format_is_all_of_stdout_or_a_file_beside_the_text() throws IOException {
        Ran printed = hasty("", "", "--format", "json", "--annotations");
        JsonNode json = new ObjectMapper().readTree(printed.out());
        assertThat(json.at("/format").textValue()).isEqualTo("earshot-report/1");
        assertThat(json.at("/exit").intValue()).isEqualTo(printed.exit()).isEqualTo(1);
        assertThat(json.at("/reports/0/claims/1/where/file").textValue()).isEqualTo("src/mine/Hasty.java");
        assertThat(json.at("/reports/0/claims/1/replay").textValue()).startsWith("./earshot replay ");
        assertThat(printed.err())
                .startsWith("::error file=src/mine/Hasty.java,line=25,title=Hasty.agreement%3A REFUTED n=2::REFUTED");

        for (Format format : Format.values()) {
            String name = format.name().toLowerCase(Locale.ROOT);
            Ran written = hasty("", "", "--format", name, "--out", "out/" + name, "--annotations");
            assertThat(kept("out/" + name))
                    .containsExactlyInAnyOrder("verify-Hasty-agreement.itf.json", format.fileName());
            assertThat(written.out())
                    .contains("\n::error file=src/mine/Hasty.java,line=25,")
                    .contains("\nRESULT ");
            assertThat(written.err()).isEmpty();
            assertThat(written.exit()).isEqualTo(1);
        }
    }

    @Test
    void a_value_for_consensus_that_is_null_after_init_is_one_error() throws IOException {
        String source = HASTY.replace("int x;", "int x; Integer adopted;")
                .replace("decided = true;", "adopted = x;")
                .replace("spec.step(\"irrevocability\", Consensus.irrevocability());", "")
                .replace(
                        "spec.property(\"agreement\", Consensus.agreement());",
                        "Consensus.claim(spec, p -> p.adopted);");
        Javac.compiled(folder, "mine.Hasty", source);

        Ran ran = earshot("verify", "mine.Hasty", "--classpath", "classes");

        assertThat(ran.out()).isEmpty();
        assertThat(ran.err())
                .endsWith("error: in a run with n=1, claim \"values are inputs\" at Hasty.java:25 threw"
                        + " NullPointerException at the start of round 1: the value given to Consensus is null after"
                        + " init; name a field that holds the input after init\n");
        assertThat(ran.exit()).isEqualTo(3);
    }

    @Test
    void a_verbose_report_does_not_repeat_the_refusal_that_precedes_it() throws IOException {
        Ran ran = hasty("decided = true;", "x = (int) Math.sqrt(x);", "--verbose");

        assertThat(ran.out()).startsWith("Hasty.java:18: error: ").containsOnlyOnce("in Hasty.Vote.update");
    }

    @Test
    void code_that_cannot_be_read_is_refused_with_its_line() throws IOException {
        Ran ran = hasty("decided = true;", "x = (int) Math.sqrt(x);");

        Golden.compare("verify-refused.txt", timeless(ran.both()));
        assertThat(ran.exit()).isEqualTo(3);

        Ran shown = earshot("show", "mine.Hasty", "--classpath", "classes");
        assertThat(shown.out()).contains("Hasty.java:18").endsWith("RESULT obligations=0 refused=1\n");
        assertThat(shown.exit()).isEqualTo(3);
    }

    @Test
    void a_protocol_that_claims_nothing_is_no_success() throws IOException {
        Ran ran = hasty(HASTY.substring(HASTY.indexOf("    static final class Claims")), "}\n");

        assertThat(Golden.hashless(timeless(ran.both()))).isEqualTo("""
            Hasty   0 obligations, <time>, classes <hash>

            NOTHING CLAIMED  Hasty has no claims, so nothing was verified; give mine.Hasty a nested Specification

            note: no claim mentions the output; use Consensus.claim, or p.output() in a claim

            FAILED  Hasty has no claims
            RESULT proved=0 refuted=0 unknown=0 given=0 not_inductive=0 vacuous=0 reached=0 refused=0 claims=0 protocols=1 obligations=0 cached=0 effort=0
            """);
        assertThat(ran.exit()).isEqualTo(3);
    }

    @Test
    void what_is_wrong_with_the_options_is_said_before_anything_is_verified() throws IOException {
        Files.writeString(folder.resolve("taken"), "a file");

        refused("no algorithm is given; name one that earshot list prints, or say --all");
        refused(
                "unknown algorithm 'LastVotin'; did you mean LastVoting or MultiLastVoting or"
                        + " ShortLastVoting? See earshot list, or name a .java file, or a class on --classpath",
                "OneThirdRule",
                "LastVotin");
        refused(
                "-P f=1 is for one algorithm, but 2 are given; verify the one with parameters on its own",
                "FloodMin",
                "OneThirdRule",
                "-P",
                "f=1");
        refused("FloodMin has no parameter T; it has f", "FloodMin", "-P", "T=1");
        refused(
                "invalid value for option '--format': 'xml' is not a format; expected text, json, junit, sarif or html;"
                        + " see earshot verify --help",
                "--all",
                "--format",
                "xml");
        refused(
                "invalid value for option '--solver-seed': '-1' is not a seed of the solver, a whole number from 0 on;"
                        + " see earshot verify --help",
                "--all",
                "--solver-seed",
                "-1");
        refused(
                "output cannot be written to 'taken': a file is in the way of a folder;"
                        + " name another folder with --out",
                "OneThirdRule",
                "--out",
                "taken");
    }

    private void refused(String message, String... args) {
        Ran ran = earshot("verify", args);

        assertThat(ran.both()).isEqualTo("error: " + message + "\n");
        assertThat(ran.exit()).isEqualTo(3);
    }

    @Tag("medium")
    @Test
    void people_read_the_words_of_an_obligation_and_programs_its_identifier() {
        String words = "\"values are inputs\" after round Vote";
        String identifier = "Vote keeps: values are inputs";

        assertThat(earshot("verify", "OneThirdRule", "--cases", "10", "--obligations")
                        .both())
                .contains(words)
                .doesNotContain(identifier);
        assertThat(earshot("verify", "OneThirdRule", "--cases", "10", "--format", "json")
                        .out())
                .contains(identifier);
        assertThat(earshot("show", "OneThirdRule", "--format", "json").out()).contains(identifier);
    }

    @Tag("medium")
    @Test
    void what_is_read_and_what_is_to_be_proved_is_shown() {
        Golden.compare("show.txt", placeless(earshot("show", "OneThirdRule").both()));
    }

    @Tag("medium")
    @Test
    void lemmas_are_saved_on_request_and_a_cached_summary_outlives_no_change() throws IOException {
        String agreement = "Consensus.agreement()";
        String early = "g -> g.round() > 0 || g.none(p -> p.decided)";
        Path file = folder.resolve("earshot-lemmas/mine.Hasty.lemmas");

        Ran first = hasty(agreement, early);
        Ran unchanged = hasty(agreement, early);

        assertThat(file).doesNotExist();
        assertThat(unchanged.out()).containsPattern(" obligations, [0.]+ m?s, ").endsWith(" effort=0\n");
        assertThat(timeless(unchanged.out())).startsWith(timeless(first.out()).replaceFirst("(?s)cached=.*", ""));
        assertThat(hasty(agreement, early, "--no-infer").exit()).isEqualTo(2);
        assertThat(hasty(agreement, early, "--save-lemmas").exit()).isZero();
        assertThat(file).content().startsWith("earshot-lemmas 1\n").contains("\nalways ");
        assertThat(hasty(agreement, early).out()).doesNotContain("lemma file");
        Files.writeString(file, Files.readString(file) + "always (");
        assertThat(hasty(agreement, early).out()).contains("the line ends too early");
        assertThat(hasty(agreement, early.replace("> 0", "> 1")).exit()).isEqualTo(1);
        assertThat(hasty(agreement, early, "--save-lemmas", "--quick").err())
                .isEqualTo("error: --save-lemmas cannot be combined with --quick, --no-infer or --claim\n");
    }

    private static final String CLAIMS = HASTY.substring(HASTY.indexOf("spec.step("), HASTY.lastIndexOf(';') + 1);

    @Tag("medium")
    @Test
    void reachable_claims_alone_get_a_closing_sentence_that_proves_nothing() throws IOException {
        Ran ran = hasty(CLAIMS, "spec.reachable(\"one decides\", g -> g.exists(p -> p.decided));");

        assertThat(ran.out())
                .contains("\nREACHED  Hasty: \"one decides\"; no property or invariant was verified\nRESULT ");
        assertThat(ran.exit()).isZero();
    }

    @Tag("medium")
    @Test
    void a_false_claim_that_is_not_selected_does_not_stop_inference() throws IOException {
        Javac.compiled(
                folder,
                "mine.Hasty",
                HASTY.replace("decided = true;", "if (in.isComplete()) { x = in.min(); decided = true; }")
                        .replace(CLAIMS, CLAIMS + "spec.property(\"never\", g -> g.none(p -> p.decided));"));

        Ran ran = earshot("verify", "mine.Hasty", "--classpath", "classes", "--cases", "5", "--claim", "agreement");

        assertThat(ran.out()).contains(" inferred)", "\nPROVED  Hasty for all n: agreement, irrevocability\n");
        assertThat(ran.exit()).isZero();
    }
}
