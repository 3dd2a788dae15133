package dev.earshot.protocols.identity;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.protocols.Catalog;
import dev.earshot.protocols.Entry;
import dev.earshot.protocols.Golden;
import dev.earshot.runtime.identity.Identity;
import dev.earshot.specs.lockstep.Protocol;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnJre;
import org.junit.jupiter.api.condition.JRE;

/**
 * Users' journals hold these shapes and hashes, so a changed line locks journals. If the recipe or the library changed
 * it, take that change back. If an algorithm was meant to change, give it a {@code @Revision}. An update of the golden
 * files only adds the lines of new algorithms and revisions.
 */
class PinnedIdentitiesTest {
    private static final List<String> PINNED =
            List.of("values", "parameters", "state", "messages", "input", "result", "behaviour-1");

    @Test
    void the_catalogue_has_its_pinned_identities_among_three() {
        assertPinned(3, Integer.class);
    }

    @Test
    @Tag("heavy")
    void the_catalogue_has_its_pinned_identities_in_larger_groups() {
        assertPinned(7, String.class);
        assertPinned(100, Long.class);
    }

    /** Members know the catalogue by name, so that it does not matter which JDK built Earshot. */
    @Test
    @Tag("medium")
    void the_catalogue_is_known_by_name_and_by_its_fields() {
        for (Entry entry : Catalog.entries()) {
            Map<String, String> entries = Identity.of("g", 4, 1, entry.load(4, Map.of()), Integer.class)
                    .entries();

            assertPinned("identities/by-name.txt", entry, entries, List.of("instructions-1", "fields-1"));
        }
    }

    /**
     * So no member notices an edit of the catalogue, and this test does in its place. If the edit can change any step,
     * give the algorithm a {@code @Revision}. If it is a pure refactoring, delete the line and update the golden file.
     */
    @Test
    @Tag("medium")
    @EnabledOnJre(value = JRE.JAVA_17, disabledReason = "another javac gives other instructions")
    void the_catalogue_has_its_pinned_instructions() throws ClassNotFoundException {
        for (Entry entry : Catalog.entries()) {
            Protocol<?> copy = Protocol.of(InstructionEdit.copyOf(entry), entry.defaults(4));
            Map<String, String> entries =
                    Identity.of("g", 4, 1, copy, Integer.class).entries();

            assertPinned("identities/instructions.txt", entry, entries, List.of("instructions-1"));
        }
    }

    private static void assertPinned(int n, Class<?> values) {
        for (Entry entry : Catalog.entries()) {
            Map<String, String> entries =
                    Identity.of("g", n, 1, entry.load(n, Map.of()), values).entries();

            assertPinned("identities/" + n + ".txt", entry, entries, PINNED);
        }
    }

    private static void assertPinned(String file, Entry entry, Map<String, String> entries, List<String> keys) {
        List<String> pinned = new ArrayList<>(Golden.exists(file) ? Golden.lines(file) : List.of());
        String name = entry.name() + " revision " + entries.get("revision") + "\t";
        String line = name + keys.stream().map(entries::get).collect(Collectors.joining("\t"));
        if (Golden.isUpdated() && lines(pinned, name).findAny().isEmpty()) {
            pinned.add(line);
            Golden.write(file, String.join("\n", pinned) + "\n");
        }

        assertThat(entries).containsKeys(keys.toArray(String[]::new));
        assertThat(lines(pinned, name)).containsExactly(line);
    }

    private static Stream<String> lines(List<String> pinned, String name) {
        return pinned.stream().filter(line -> line.startsWith(name));
    }
}
