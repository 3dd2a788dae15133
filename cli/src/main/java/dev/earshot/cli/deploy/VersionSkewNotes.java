package dev.earshot.cli.deploy;

import dev.earshot.runtime.codec.MalformedException;
import dev.earshot.runtime.identity.Identity;
import dev.earshot.runtime.wire.Greeting;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Says how the members of a group differ in what they run, as they do during an upgrade. */
@NullMarked
final class VersionSkewNotes {
    private VersionSkewNotes() {}

    /** Compares each member that has greeted with the first one whose identity can be read. */
    static List<String> of(List<Optional<Greeting>> greetings) {
        List<String> notes = new ArrayList<>();
        int first = -1;
        for (int p = 0; p < greetings.size(); p++) {
            if (greetings.get(p).isEmpty()) {
                continue;
            }
            Greeting greeting = greetings.get(p).orElseThrow();
            try {
                Identity identity = greeting.identity();
                first = first < 0 ? p : first;
                Greeting reference = greetings.get(first).orElseThrow();
                String who = "p" + p;
                String other = "p" + first;
                if (!release(greeting).equals(release(reference))) {
                    notes.add(who + " runs " + release(greeting) + ", and " + other + " runs " + release(reference));
                }
                Identity base = reference.identity();
                base.difference(identity)
                        .map(it -> who + " (there) does not fit " + other + " (here): " + it)
                        .or(() -> base.note(identity).map(it -> "compared with " + other + ", " + who + " " + it))
                        .ifPresent(notes::add);
            } catch (MalformedException e) {
                notes.add("p" + p + " does not say what it runs: " + e.getMessage());
            }
        }
        return notes.stream().map(note -> note.replaceAll("\\p{Cntrl}", "?")).toList();
    }

    private static String release(Greeting greeting) {
        return greeting.release().map(it -> "Earshot " + it).orElse("an earlier Earshot") + " with wire "
                + greeting.wire();
    }
}
