package dev.earshot.protocols.identity;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.protocols.Catalog;
import dev.earshot.protocols.Entry;
import dev.earshot.protocols.Golden;
import dev.earshot.runtime.identity.Identity;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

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

    private static void assertPinned(int n, Class<?> values) {
        String file = "identities/" + n + ".txt";
        List<String> pinned = new ArrayList<>(Golden.exists(file) ? Golden.lines(file) : List.of());
        for (Entry entry : Catalog.entries()) {
            Map<String, String> entries =
                    Identity.of("g", n, 1, entry.load(n, Map.of()), values).entries();
            String name = entry.name() + " revision " + entries.get("revision") + "\t";
            String line = name + PINNED.stream().map(entries::get).collect(Collectors.joining("\t"));
            if (Golden.isUpdated() && lines(pinned, name).findAny().isEmpty()) {
                pinned.add(line);
                Golden.write(file, String.join("\n", pinned) + "\n");
            }

            assertThat(entries).containsKey("behaviour-1");
            assertThat(lines(pinned, name)).containsExactly(line);
        }
    }

    private static Stream<String> lines(List<String> pinned, String name) {
        return pinned.stream().filter(line -> line.startsWith(name));
    }
}
