package dev.earshot.cli.stored;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.runtime.core.RefusedException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Flips bits in, truncates and deletes each file that it finds in a folder. Each trial gives all the data, or an error. */
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class StoredFilesTest {
    private static final int BLOCK = 4096;

    private interface Change {
        void apply(Path file) throws IOException;
    }

    private record Harm(String name, Change change) {}

    @TempDir
    Path folder;

    @Tag("medium")
    @ParameterizedTest
    @EnumSource
    void harm_to_any_file_gives_all_the_data_or_an_error(StoredFolder stored) throws IOException {
        tryAll(stored, 1, 4);
    }

    @Tag("heavy")
    @ParameterizedTest
    @EnumSource
    void so_it_does_in_many_more_places(StoredFolder stored) throws IOException {
        tryAll(stored, 2, 50);
    }

    private void tryAll(StoredFolder stored, long seed, int flips) throws IOException {
        Path sound = Files.createDirectory(folder.resolve("sound"));
        stored.write(sound);
        List<Path> files = files(stored.in(sound));
        assertThat(stored.expectedFiles())
                .allSatisfy(name -> assertThat(files)
                        .anyMatch(file -> file.getFileName().toString().startsWith(name)));
        assertThat(givesAll(stored, copy(sound), "no harm")).isTrue();

        SplittableRandom random = new SplittableRandom(seed);
        int errors = 0;
        for (Path file : files) {
            for (Harm harm : harms(Files.readAllBytes(file), random, flips)) {
                Path home = copy(sound);
                harm.change().apply(home.resolve(sound.relativize(file)));
                errors += givesAll(stored, home, sound.relativize(file) + " " + harm.name()) ? 0 : 1;
            }
        }
        assertThat(errors).isPositive();
    }

    private static List<Harm> harms(byte[] content, SplittableRandom random, int flips) {
        List<Harm> harms = new ArrayList<>(List.of(new Harm("is deleted", Files::delete)));
        int size = content.length;
        if (size == 0) {
            return harms;
        }
        Stream.of(0, size - 1, (size - 1) / BLOCK * BLOCK, random.nextInt(size))
                .distinct()
                .forEach(rest -> harms.add(new Harm(
                        "is cut to " + rest + " bytes", file -> Files.write(file, Arrays.copyOf(content, rest)))));
        harms.add(flip(content, 0));
        harms.add(flip(content, 8L * size - 1));
        for (int i = 0; i < flips; i++) {
            harms.add(flip(content, 8L * offsetOfData(content, random) + random.nextInt(8)));
        }
        return harms;
    }

    /** Padding and the filling of the values take most of the bytes, so it prefers a byte that differs from the one before. */
    private static int offsetOfData(byte[] content, SplittableRandom random) {
        return random.ints(10_000, 0, content.length)
                .filter(at -> at == 0 || content[at] != content[at - 1])
                .findFirst()
                .orElse(0);
    }

    private static Harm flip(byte[] content, long bit) {
        return new Harm("has bit " + bit + " flipped", file -> {
            byte[] flipped = content.clone();
            flipped[(int) (bit / 8)] ^= (byte) (1 << (bit % 8));
            Files.write(file, flipped);
        });
    }

    /** The only other outcome is an error that names the files, in which case the check does not call them sound. */
    private static boolean givesAll(StoredFolder stored, Path home, String trial) {
        boolean isCalledSound = stored.isCalledSound(home);
        try {
            assertThat(stored.read(home).equals(stored.data()))
                    .as("all data when %s", trial)
                    .isTrue();
            return true;
        } catch (RuntimeException e) {
            List<Throwable> causes = Stream.<Throwable>iterate(e, Objects::nonNull, Throwable::getCause)
                    .toList();
            assertThat(causes)
                    .as("the error when %s", trial)
                    .filteredOn(it -> it instanceof RefusedException || it instanceof UncheckedIOException)
                    .anyMatch(it -> it.getMessage().contains(home.toString())
                            || it.getMessage().contains(" is damaged: "));
            assertThat(isCalledSound).as("sound when %s, although %s", trial, e).isFalse();
            return false;
        }
    }

    /** The copy replaces the last one. */
    private Path copy(Path sound) throws IOException {
        Path home = folder.resolve("trial");
        if (Files.exists(home)) {
            for (Path path :
                    walk(home).stream().sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        }
        for (Path path : walk(sound)) {
            Files.copy(path, home.resolve(sound.relativize(path)));
        }
        return home;
    }

    private static List<Path> files(Path root) throws IOException {
        return walk(root).stream().filter(Files::isRegularFile).toList();
    }

    private static List<Path> walk(Path root) throws IOException {
        try (Stream<Path> paths = Files.walk(root)) {
            return paths.sorted().toList();
        }
    }
}
