package dev.earshot.cli.options;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A change that is not noticed leaves the verdict on the old code standing. */
class ClassPathSnapshotTest {
    @TempDir
    Path folder;

    private Path write(String name, String content) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, content);
    }

    private Path jar(String name, String classPath) throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().put(Attributes.Name.CLASS_PATH, classPath);
        Path jar = folder.resolve(name);
        new JarOutputStream(Files.newOutputStream(jar), manifest).close();
        return jar;
    }

    private void assertNoticed(Path place, String file) throws IOException {
        ClassPathSnapshot before = ClassPathSnapshot.in(List.of(place));
        assertThat(ClassPathSnapshot.in(List.of(place))).isEqualTo(before);

        write(file, "compiled again");

        assertThat(ClassPathSnapshot.in(List.of(place))).isNotEqualTo(before);
    }

    @Test
    void what_manifests_add_to_the_class_path_is_watched_even_in_a_circle() throws IOException {
        write("helpers/A.class", "old");
        jar("library.jar", "helpers/ app.jar");

        assertNoticed(jar("app.jar", "library.jar"), "helpers/A.class");
    }

    @Test
    void so_is_a_jar_that_a_build_has_deleted_for_the_moment() throws IOException {
        assertNoticed(jar("app.jar", "library.jar"), "library.jar");
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void a_package_behind_a_link_is_watched_even_beside_a_circle_of_links() throws IOException {
        Path classes = Files.createDirectory(folder.resolve("classes"));
        Files.createSymbolicLink(classes.resolve("circle"), classes);
        Files.createSymbolicLink(
                classes.resolve("own"), write("elsewhere/A.class", "old").getParent());

        assertNoticed(classes, "elsewhere/A.class");
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void a_file_that_is_replaced_by_one_of_the_same_time_and_size_has_changed() throws IOException {
        Path file = write("classes/A.class", "old");
        Path other = Files.setLastModifiedTime(write("A.class", "new"), Files.getLastModifiedTime(file));
        ClassPathSnapshot before = ClassPathSnapshot.in(List.of(file.getParent()));

        Files.move(other, file, StandardCopyOption.REPLACE_EXISTING);

        assertThat(ClassPathSnapshot.in(List.of(file.getParent()))).isNotEqualTo(before);
    }

    @Test
    void other_files_in_a_folder_are_not_watched() throws IOException {
        Path classes = write("classes/A.class", "old").getParent();
        ClassPathSnapshot before = ClassPathSnapshot.in(List.of(classes));

        write("classes/notes.txt", "new");

        assertThat(ClassPathSnapshot.in(List.of(classes))).isEqualTo(before);
    }
}
