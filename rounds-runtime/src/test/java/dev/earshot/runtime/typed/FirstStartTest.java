package dev.earshot.runtime.typed;

import static dev.earshot.runtime.typed.Members.await;
import static dev.earshot.runtime.typed.Members.failureOf;
import static dev.earshot.runtime.typed.Members.propose;
import static dev.earshot.runtime.typed.Members.status;
import static dev.earshot.runtime.typed.Members.voting;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.Behavior;
import dev.earshot.runtime.journal.FileDisk;
import dev.earshot.runtime.typed.MemberBehavior.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A lone member as an actor, over several runs of its application. */
@Tag("medium")
@DisabledOnOs(OS.WINDOWS)
@NullMarked
class FirstStartTest {
    private static final String FIRST_START = "earshot.member.first-start = on";

    private final Path folder;
    private ActorTestKit kit = Members.kit(FIRST_START);

    FirstStartTest(@TempDir Path folder) {
        this.folder = folder;
    }

    @AfterEach
    void stop() {
        kit.shutdownTestKit();
    }

    private void runAgain(String settings) {
        stop();
        kit = Members.kit(settings);
    }

    private Behavior<Command<String, String>> member() {
        return voting().disk(() -> new FileDisk(folder.resolve("p0"))).create("votes", 1, 0);
    }

    private void awaitQuestion(String text) {
        var member = kit.spawn(member());
        await(kit, () -> status(kit, member).peers().get(0).hint().contains(text));
        assertThat(status(kit, member).admitted()).isFalse();
    }

    @Test
    void a_first_start_outlasts_the_actor_and_is_refused_in_the_next_run() {
        var first = kit.spawn(member());
        propose(kit, first, 1, "a").join();
        kit.stop(first);
        assertThat(propose(kit, kit.spawn(member()), 1, "b").join()).isEqualTo("a");

        runAgain(FIRST_START);

        assertThat(failureOf(kit, member())).hasMessageStartingWith("p0 has run before");
    }

    @Test
    void without_it_an_empty_folder_founds_nothing() {
        runAgain("");

        awaitQuestion("start each member once with --first-start");
    }

    @Test
    void a_journal_from_just_before_the_stop_is_a_copy() throws IOException {
        Path journal = folder.resolve("p0/journal");
        var member = kit.spawn(member());
        propose(kit, member, 1, "a").join();
        Path backup = Files.copy(journal, folder.resolve("backup"));
        propose(kit, member, 2, "b").join();
        runAgain("");

        Files.copy(backup, journal, REPLACE_EXISTING);

        awaitQuestion("runs on a copy of its folder");
    }
}
