package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.earshot.cli.PlantedClaim.Fate;
import dev.earshot.cli.PlantedClaim.Kind;
import dev.earshot.cli.PlantedClaim.Place;
import dev.earshot.specs.ProtocolException;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.junit.Earshot;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No command succeeds on a false claim, whatever its kind and wherever it is written, unless it names it as out of scope. */
class PlantedClaimsTest {
    private static final long SEED = Long.getLong("seeds.first", 1);

    private static final List<String> VERIFYING = List.of(
            "verify @ --cases 20",
            "verify @ --cases 20 --quick",
            "verify @ --cases 20 --claim planted",
            "verify @ --cases 20 --stability 2",
            "verify @ --cases 20 --format json",
            "verify @ --cases 20 --format junit",
            "verify @ --cases 20 --format sarif",
            "verify @ --cases 20 --format html",
            "verify @ --cases 20 --annotations --obligations");

    private static final String THRESHOLDS = "thresholds @";

    private static final List<String> VARYING = List.of(
            "explain @",
            "explain @ --weaken",
            "explain @ --guards",
            "explain @ --late",
            "infer @",
            "sweep @ -P k=1",
            "sweep @ -P k=1 --n 2");

    private static final List<String> SEARCHING = List.of(
            "sample @ -P k=1 --n 2 --rounds 200",
            "sample @ -P k=1 --n 2 --rounds 200 --format json",
            "explore @ -P k=1 --n 2",
            "explore @ -P k=1 --n 2 --needed",
            "explore @ -P k=1 --n 2 --format junit");

    /** These need not succeed on true claims either. */
    private static final List<String> PARTIAL = List.of(
            "explore @ -P k=1 --n 2 --no-reduction",
            "sample @ -P k=1 --n 2 --rounds 20 --length 1",
            "explore @ -P k=1 --n 2 --rounds 1",
            "explore @ -P k=1 --n 2 --inductive");

    private static final List<String> ENDLESS =
            List.of("explore @ -P k=1 --n 2 --again complete", "explore @ -P k=1 --n 2 --always complete");

    private static final List<String> RUNNING = List.of(
            "simulate @ -P k=1 --n 2",
            "simulate @ -P k=1 --n 2 --runs 3",
            "run @ -P k=1 --n 2",
            "replay @.json",
            "replay @.json --on akka",
            "experiment --set protocol=@(k=1) --set n=2 --set repetitions=2 --out @.out");

    /** All but those of verify, which differ little and cost most. */
    private static final List<String> MODES = Stream.of(VARYING, SEARCHING, PARTIAL, ENDLESS, RUNNING)
            .flatMap(List::stream)
            .toList();

    private static final PlantedClaim CORRECT = new PlantedClaim(Kind.FIRST_OF_TWO_AFTERS, Place.NESTED, true);

    private final Random random = new Random(SEED);
    private final SoftAssertions softly = new SoftAssertions();

    @TempDir
    Path folder;

    @AfterEach
    void report() {
        softly.assertAll();
    }

    @Tag("medium")
    @Test
    void a_false_claim_in_any_place_fails_a_sample() throws IOException {
        for (PlantedClaim planted : compiled(Stream.of(Place.values()).map(this::anyKindIn))) {
            assertFails(planted, "sample @ -P k=1 --n 2 --rounds 200");
        }
    }

    @Test
    @Tag("slow")
    void every_mode_fails_on_some_false_claim_and_where_none_is_found() throws IOException {
        // the search for a state that no run reaches uses its whole budget
        Stream<PlantedClaim> quick = eachKind().filter(it -> it.kind() != Kind.REACHABLE);
        List<PlantedClaim> all = compiled(Stream.concat(Stream.of(anyKindIn(Place.DEEPER)), quick));
        for (String mode : Stream.concat(VERIFYING.stream(), MODES.stream()).toList()) {
            assertFails(all.get(0), mode);
            assertFails(any(all.subList(1, all.size())), mode);
        }
        assertFails(all.get(0), THRESHOLDS);
        assertFailsInJunit(all.get(0));
    }

    /** The place decides whether a claim is found and the kind how it is checked, so each meets each mode. */
    @Test
    @Tag("heavy")
    void every_mode_fails_on_every_kind_and_every_place() throws IOException {
        for (PlantedClaim planted : compiled(Stream.concat(
                eachKind(),
                Stream.of(Place.values())
                        .filter(place -> place.fate != Fate.CHECKED)
                        .map(this::anyKindIn)))) {
            MODES.forEach(mode -> assertFails(planted, mode));
            assertFails(planted, any(VERIFYING));
            assertFailsInJunit(planted);
        }
    }

    @Test
    @Tag("heavy")
    void every_kind_in_every_place_fails_some_mode() throws IOException {
        for (PlantedClaim planted : compiled(Stream.of(Kind.values())
                .flatMap(kind -> Stream.of(Place.values()).map(place -> new PlantedClaim(kind, place, false))))) {
            assertFails(planted, any(SEARCHING));
        }
    }

    @Test
    @Tag("heavy")
    void the_same_claims_pass_where_they_are_true() throws IOException {
        for (PlantedClaim planted : compiled(eachKind().map(it -> new PlantedClaim(it.kind(), it.place(), true)))) {
            assertPasses(planted, any(SEARCHING));
        }
        VARYING.forEach(mode -> assertPasses(CORRECT, mode));
        RUNNING.forEach(mode -> assertPasses(CORRECT, mode));
    }

    @Test
    @Tag("heavy")
    void thresholds_derives_no_condition_for_a_false_claim() throws IOException {
        compiled(eachKind()).forEach(planted -> assertFails(planted, THRESHOLDS));
        assertPasses(CORRECT, THRESHOLDS);
    }

    @Tag("heavy")
    @Test
    void a_verdict_names_its_rounds_in_every_format() throws IOException {
        PlantedClaim.compile(folder, List.of(CORRECT));
        for (String format : List.of("text", "text --obligations", "json", "junit", "sarif", "html")) {
            Ran ran = ask(CORRECT, "verify @ --cases 20 --format " + format);

            assertThat(ran.out()).contains("after A and C");
            assertThat(ran.exit()).isZero();
        }
    }

    @Test
    @Tag("slow")
    void merged_shards_do_not_pass_a_claim_that_no_run_came_to() throws IOException {
        PlantedClaim late = new PlantedClaim(Kind.AFTER_THE_DECISION, Place.NESTED, false);
        PlantedClaim.compile(folder, List.of(late));

        assertPasses(late, "simulate @ -P k=1 --n 2 --runs 2 --out study --shard 0/1");
        assertFails(late, "merge study");
    }

    @Test
    @Tag("slow")
    void the_workbench_shows_no_proof_where_no_claim_is_found() throws IOException {
        PlantedClaim deeper = anyKindIn(Place.DEEPER);
        PlantedClaim.compile(folder, List.of(deeper));

        try (ServedWorkbench served = new ServedWorkbench(folder, deeper.className(), "--classpath", "classes")) {
            served.post("verify", "branch=1");
            JsonNode outcome = served.status(
                            it -> !it.at("/verification/outcome").isEmpty())
                    .at("/verification/outcome");

            assertThat(outcome.at("/refusals/0").asText()).as("%s", outcome).startsWith("NOTHING CLAIMED");
            assertThat(outcome.get("claims")).isEmpty();
        }
    }

    /** Takes turns among the places that are checked, so that each occurs. */
    private Stream<PlantedClaim> eachKind() {
        List<Place> places = new ArrayList<>(List.of(Place.values()));
        places.removeIf(place -> place.fate != Fate.CHECKED);
        Collections.shuffle(places, random);
        List<PlantedClaim> all = new ArrayList<>();
        for (Kind kind : Kind.values()) {
            all.add(new PlantedClaim(kind, places.get(all.size() % places.size()), false));
        }
        return all.stream();
    }

    private PlantedClaim anyKindIn(Place place) {
        return new PlantedClaim(any(List.of(Kind.values())), place, false);
    }

    private <T> T any(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    /** Each with a run to replay. */
    private List<PlantedClaim> compiled(Stream<PlantedClaim> wanted) throws IOException {
        List<PlantedClaim> some = wanted.toList();
        PlantedClaim.compile(
                folder,
                Stream.concat(some.stream(), Stream.of(CORRECT)).distinct().toList());
        assertPasses(CORRECT, "simulate @ -P k=1 --n 2 --record @.json");
        String run = Files.readString(folder.resolve(CORRECT.className() + ".json"));
        for (PlantedClaim each : some) {
            Files.writeString(
                    folder.resolve(each.className() + ".json"), run.replace(CORRECT.className(), each.className()));
        }
        return some;
    }

    private Ran ask(PlantedClaim planted, String mode) {
        return Ran.in(folder, (mode.replace("@", planted.className()) + " --classpath classes").split(" "));
    }

    private void assertPasses(PlantedClaim planted, String mode) {
        Ran ran = ask(planted, mode);
        softly.assertThat(ran.exit())
                .as("seed %d, %s, %s:%n%s", SEED, planted, mode, ran.both())
                .isZero();
    }

    private void assertFails(PlantedClaim planted, String mode) {
        Ran ran = ask(planted, mode);
        String slip = planted.place().isItself() ? "Toy.specify" : "More";
        boolean isRight = switch (planted.place().fate) {
            case CHECKED ->
                isOutOfScope(planted.kind(), mode)
                        ? ran.exit() < 3 && ran.out().contains("  not checked")
                        : ran.exit() == 1 || ran.exit() == 2;
            case REFUSED ->
                (mode.startsWith("replay") && planted.place().isLoaded())
                        ? ran.exit() == 2 && ran.out().contains(slip)
                        : ran.exit() == 3 && ran.err().contains(slip);
            case NOT_FOUND ->
                ran.exit() == 3
                        && (mode.contains("--claim")
                                ? ran.err().contains("has no claim")
                                : ran.both().contains("NOTHING CLAIMED")
                                        && ran.both().contains(slip));
        };
        softly.assertThat(isRight)
                .as("seed %d, %s, %s: exit %d%n%s", SEED, planted, mode, ran.exit(), ran.both())
                .isTrue();
    }

    /** No given run shows that a state is unreachable. */
    private static boolean isOutOfScope(Kind kind, String mode) {
        return RUNNING.contains(mode) && kind == Kind.REACHABLE;
    }

    private void assertFailsInJunit(PlantedClaim planted) throws IOException {
        Verifier verifier = new Verifier(Options.usual().validating(20), Progress.none(), Reader.create());
        try (URLClassLoader loader = new URLClassLoader(
                new URL[] {folder.resolve("classes").toUri().toURL()},
                getClass().getClassLoader())) {
            softly.assertThatThrownBy(() -> {
                        for (DynamicTest test : Earshot.obligations(
                                        verifier::verify, loader.loadClass(planted.className()))
                                .toList()) {
                            test.getExecutable().execute();
                        }
                    })
                    .as("seed %d, %s", SEED, planted)
                    .isInstanceOf(
                            planted.place().fate == Fate.REFUSED ? ProtocolException.class : AssertionError.class);
        }
    }
}
