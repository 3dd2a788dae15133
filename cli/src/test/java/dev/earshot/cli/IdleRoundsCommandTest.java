package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A round that waits on a perfect network is named, with its {@code enough}. */
class IdleRoundsCommandTest {
    private static final String DICTATOR = """
            import dev.earshot.specs.*;
            import java.util.List;

            public final class Dictator extends DecidingProcess<Integer, Integer> {
                @Override protected void init(Integer input) {}
                @Override protected List<Round<?>> rounds() { return List.of(new Announce()); }

                final class Announce extends Round<Boolean> {
                    @Override public void send(Outbox<Boolean> out) { if (id() == rotating(0)) out.broadcast(true); }
                    @Override public void update(Mailbox<Boolean> in) { if (!in.isEmpty()) decide(7); }
                    %s
                }

                static final class Claims implements Specification<Dictator> {
                    @Override public void specify(Spec<Dictator> spec) {
                        spec.invariant("seven", g -> g.forAll(p -> !p.decided() || p.decision() == 7));
                        spec.property("agreement", Consensus.agreement());
                    }
                }
            }
            """;

    private static final String MAJORITY =
            "@Override public boolean enough(Mailbox<Boolean> in) { return in.isMajority(); }";

    private static final String WAITS = "round Announce waits although no message is lost: with n=3 and inputs 0,1,2,"
            + " p0 is sent 1 message in round 1, and enough() stays false; ";

    private static final String ADVICE = "unless it is meant to wait, let enough() return true once no more can come";

    @TempDir
    Path folder;

    private void write(String enough) throws IOException {
        Files.writeString(folder.resolve("Dictator.java"), DICTATOR.formatted(enough));
    }

    private static List<String> notes(Ran ran) {
        assertThat(ran.exit()).as(ran.both()).isZero();
        return ran.out()
                .lines()
                .map(String::strip)
                .filter(line -> line.contains("although no message is lost"))
                .toList();
    }

    private Ran study(String rules) {
        return Study.in(
                        folder,
                        "protocol=Dictator.java,LastVoting",
                        "n=3",
                        "repetitions=2",
                        "rules=" + rules,
                        "warm-up=none")
                .run("--out", rules);
    }

    @Tag("medium")
    @Test
    void verify_and_experiment_name_an_own_enough() throws IOException {
        write(MAJORITY);

        assertThat(notes(Ran.onToy(folder, "verify", "Dictator.java")))
                .containsExactly("note: Dictator.java:11: " + WAITS + ADVICE);
        assertThat(notes(study("default"))).containsExactly("note: in Dictator, " + WAITS + ADVICE);
    }

    @Tag("medium")
    @Test
    void an_inherited_enough_is_named_only_by_a_study_whose_rules_let_it_wait() throws IOException {
        write("");

        assertThat(notes(Ran.onToy(folder, "verify", "Dictator.java"))).isEmpty();
        assertThat(notes(study("default"))).isEmpty();
        assertThat(notes(study("plain")))
                .containsExactly("note: in Dictator, " + WAITS + "override enough(), or switch on null messages with"
                        + " the rule silence");
    }
}
