package dev.earshot.verifier.bytecode.library;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Each use of the library, with each type of elements, in each place, and stored and changed in each way, is refused or
 * else agrees with its code and runs.
 */
@NullMarked
class CrossTest {
    private static final long SEED = 51;
    private static final int SLICE = 20;

    private static List<LibraryUseProgram> withElements() {
        return LibraryUse.all().stream()
                .filter(use -> !use.home().equals("unread"))
                .flatMap(use -> SampleElementType.of(use).stream()
                        .map(element -> new LibraryUseProgram(
                                use, element, LibraryUseProgram.places(use).get(0))))
                .toList();
    }

    private static List<LibraryUseProgram> inPlaces() {
        return LibraryUse.all().stream()
                .flatMap(use -> LibraryUseProgram.places(use).stream()
                        .map(place -> new LibraryUseProgram(use, SampleElementType.INTEGER, place)))
                .toList();
    }

    /** A use that changes what it is given would empty a field, and then throw. */
    private static List<LibraryUseProgram> stored(LibraryUseProgram.Place place) {
        List<LibraryUseProgram> programs = new ArrayList<>();
        for (LibraryUse use : LibraryUse.all()) {
            if (use.home().isEmpty()
                    && use.givesCollection()
                    && LibraryUseProgram.takesCollection(use)
                    && !use.mentions("return")) {
                for (LibraryUseProgram.Source source : LibraryUseProgram.Source.values()) {
                    for (LibraryUseProgram.Store store : LibraryUseProgram.Store.values()) {
                        Stream.of(LibraryUseProgram.Change.values())
                                .filter(change -> source != LibraryUseProgram.Source.LOCAL
                                        || change != LibraryUseProgram.Change.SOURCE)
                                .forEach(change -> programs.add(new LibraryUseProgram(
                                        use, SampleElementType.INTEGER, place, source, store, change)));
                    }
                }
            }
        }
        return programs;
    }

    private static List<LibraryUseRunner.Outcome> assertSound(List<LibraryUseProgram> programs, Path directory)
            throws Exception {
        List<LibraryUseRunner.Outcome> outcomes = LibraryUseRunner.of(programs, directory);
        long read = outcomes.stream().filter(each -> each.refusals().isEmpty()).count();
        System.out.println(read + " of " + outcomes.size() + " programs are read");

        assertThat(LibraryUseRunner.faults(outcomes)).as("seed " + SEED).isEmpty();
        assertThat(read).isGreaterThan(outcomes.size() / 5);
        return outcomes;
    }

    @Tag("medium")
    @Test
    void a_slice_of_the_cross_is_refused_or_right(@TempDir Path directory) throws Exception {
        List<LibraryUseProgram> slice = new ArrayList<>();
        for (List<LibraryUseProgram> all : List.of(
                withElements(),
                inPlaces(),
                stored(LibraryUseProgram.Place.UPDATE),
                stored(LibraryUseProgram.Place.INIT))) {
            List<LibraryUseProgram> shuffled = new ArrayList<>(all);
            Collections.shuffle(shuffled, new Random(SEED));
            slice.addAll(shuffled.subList(0, SLICE));
        }

        assertSound(slice, directory);
    }

    @Tag("heavy")
    @Test
    void every_type_of_elements_is_refused_or_right(@TempDir Path directory) throws Exception {
        assertSound(withElements(), directory);
    }

    @Tag("heavy")
    @Test
    void every_place_is_refused_or_right(@TempDir Path directory) throws Exception {
        List<LibraryUseRunner.Outcome> outcomes = assertSound(inPlaces(), directory);

        assertThat(outcomes.stream()
                        .filter(each -> !each.program().use().home().equals("unread"))
                        .flatMap(each -> each.refusals().stream()))
                .as("a method that a round may call is not refused by name in a constant")
                .noneMatch(
                        refusal -> refusal.matches("\\w+[.]\\S+ is not supported in the initialiser of a constant.*"));
    }

    @Tag("heavy")
    @Test
    void every_way_to_store_and_change_in_update_is_refused_or_right(@TempDir Path directory) throws Exception {
        assertSound(stored(LibraryUseProgram.Place.UPDATE), directory);
    }

    @Tag("heavy")
    @Test
    void every_way_to_store_in_init_and_change_is_refused_or_right(@TempDir Path directory) throws Exception {
        assertSound(stored(LibraryUseProgram.Place.INIT), directory);
    }
}
