package dev.earshot.cli.releases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.runtime.codec.ByteWriter;
import dev.earshot.runtime.codec.Codec;
import dev.earshot.runtime.identity.Identity;
import dev.earshot.runtime.journal.FileDisk;
import dev.earshot.runtime.journal.JournalFile;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JournalCommandTest {
    @TempDir
    Path folder;

    private CommandResult journal(Object... arguments) {
        return CommandResult.in(
                folder,
                Stream.concat(Stream.of("journal"), Stream.of(arguments)).toArray());
    }

    private void change(String path, Consumer<ByteBuffer> edit) throws IOException {
        byte[] bytes = Files.readAllBytes(folder.resolve(path));
        edit.accept(ByteBuffer.wrap(bytes));
        Files.write(folder.resolve(path), bytes);
    }

    @Test
    void it_shows_owner_position_incarnations_and_instances() throws IOException {
        FrozenGroup.REBORN.unpack(2, folder);

        CommandResult answer = journal("reborn/p1");

        // another compiler adds a note on the class files
        assertThat(answer.out().replaceAll("  note .*\n", "")).isEqualTo("""
                reborn/p1/journal: sound
                  format       2, written by Earshot 0.2.0
                  owner        p1 of 'reborn' (n=3, LastVoting<Integer>)
                  position     12 syncs
                  bytes        36864 of 49152 in use
                  incarnation  9415da39574ee107, floor 0
                  peer p0      fb94418ca915205f, last seen at sync 8 in start 1
                  peer p2      0fe99576e4c4a5e7, last seen at sync 4 in start 1, after 1 retired incarnation
                  group 0      instances up to 4, 2 live, 2 results of ended ones
                    1          result 10
                    3          result 10
                    2          in round 4: x=10 ts=1 vote=- commit=false ready=false decision=-
                    4          in round 4: x=10 ts=1 vote=- commit=false ready=false decision=-
                RESULT journals=1 sound=1 misfit=0 stale=0 damaged=0 unreadable=0 torn=0
                """);
        assertThat(answer.exit()).isZero();
        assertThat(journal("reborn/p2/journal").out()).contains(", floor 2\n");
    }

    @Test
    void it_takes_the_folder_of_all_members_beside_a_running_one_and_writes_nothing() throws IOException {
        Path all = Files.move(FrozenGroup.TORN.unpack(1, folder), folder.resolve("journal"));
        byte[] before = Files.readAllBytes(all.resolve("p1/journal"));
        try (FileDisk running = new FileDisk(all.resolve("p0"))) {
            running.read();

            for (String place : List.of("journal", ".")) {
                CommandResult answer = journal(place);

                assertThat(answer.out())
                        .contains("torn tail    at offset 14848; a start drops the incomplete write\n")
                        .endsWith("RESULT journals=3 sound=3 misfit=0 stale=0 damaged=0 unreadable=0 torn=1\n");
                assertThat(answer.exit()).isZero();
            }
        }
        assertThat(all.resolve("p1").toFile().list()).containsExactly("journal");
        assertThat(all.resolve("p1/journal")).hasBinaryContent(before);
    }

    @Test
    void states_need_the_classes_and_in_format_2_rounds_do_not() throws IOException {
        for (int format = 1; format <= 2; format++) {
            FrozenGroup.RECORDS.unpack(format, folder);

            CommandResult without = journal("records/p0");
            CommandResult with = journal("records/p0", "--protocol", Auction.class.getName(), "--all");

            assertThat(without.out()).contains("needs the class Auction").contains(" sound=1 ");
            assertThat(without.out().contains("    3          in round 2\n")).isEqualTo(format == 2);
            assertThat(with.out())
                    .contains("in round 2: best=Bid[bidder=björn, cents=101] stage=SECOND_CALL lead=Outbid[by=p1,"
                            + " before=Optional[Bid[bidder=ann, cents=100]]] decision=-\n");
        }
    }

    /** Has the name of the algorithm that wrote a journal, and another state. */
    public static final class LastVoting<V> extends DecidingProcess<V, V> {
        V x;

        @Override
        protected void init(V input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Round<V>() {
                @Override
                public void send(Outbox<V> out) {
                    out.broadcast(x);
                }

                @Override
                public void update(Mailbox<V> in) {}
            });
        }
    }

    @Test
    void other_classes_and_a_later_format_are_no_damage() throws IOException {
        for (int format = 1; format <= 2; format++) {
            FrozenGroup.VOTES.unpack(format, folder);

            CommandResult answer = journal("votes/p0", "--protocol", LastVoting.class.getName());

            assertThat(answer.exit()).isEqualTo(2);
            assertThat(answer.out())
                    .contains("votes/p0/journal: misfit\n", "has the right checksums, but", "keep the journal")
                    .doesNotContain("is damaged", "move it");
        }
        change("votes/p1/journal", bytes -> {
            CRC32C sum = new CRC32C();
            sum.update(bytes.put(24, (byte) 7).slice(4, 508));
            bytes.putInt(0, (int) sum.getValue());
        });

        CommandResult later = journal("votes");

        assertThat(later.exit()).isEqualTo(2);
        assertThat(later.out()).contains("has format 7, written by Earshot 0.2.0", " sound=2 misfit=1 ");
    }

    @Test
    void a_journal_of_other_instructions_does_not_fit_and_is_shown_all_the_same() throws IOException {
        Map<String, String> entries = new HashMap<>(FrozenGroup.VOTES.identity().entries());
        entries.put("instructions-1", "0123456789abcdef");
        ByteWriter stored = new ByteWriter();
        stored.writeNumber(entries.size());
        entries.forEach((key, value) -> {
            Codec.of(String.class).write(key, stored);
            Codec.of(String.class).write(value, stored);
        });
        Identity other = Identity.read(stored.take());
        try (FileDisk disk = new FileDisk(FrozenGroup.VOTES.unpack(2, folder).resolve("p0"))) {
            JournalFile<?> file = FrozenGroup.VOTES.open(0, disk, other);
            file.of(0).result(900, 3, 424_242);
            file.keep();
        }

        CommandResult answer = journal("votes/p0", "--all");

        assertThat(answer.exit()).isEqualTo(2);
        assertThat(answer.out()).contains("misfit\n", "the algorithm has other instructions here and there", "424242");
    }

    @Test
    void damage_has_its_offset_and_what_precedes_it_is_shown() throws IOException {
        for (int format = 1; format <= 2; format++) {
            FrozenGroup.VOTES.unpack(format, folder);
            change("votes/p2/journal", bytes -> bytes.put(9000, (byte) ~bytes.get(9000)));

            CommandResult answer = journal("votes", "--format", "json");

            assertThat(answer.exit()).isEqualTo(3);
            assertThat(answer.out()).contains("\"damage\" : 8704", "\"process\" : \"p2\"", "\"damaged\" : 1");
            assertThat(answer.err())
                    .isEqualTo("error: the journal votes/p2/journal is damaged at offset 8704: the checksum of a"
                            + " sector is wrong; move it away, and the process joins as a new one; do not put an"
                            + " older copy in its place\n");
        }
    }

    @Test
    void a_value_forges_no_line_and_a_journal_that_went_back_is_stale() throws IOException {
        Path own = FrozenGroup.TORN.unpack(2, folder).resolve("p0");
        try (FileDisk disk = new FileDisk(own)) {
            JournalFile<?> file = FrozenGroup.TORN.open(0, disk);
            file.of(0).result(9, 3, "a\nRESULT \033[2J");
            file.of(0).ended(9);
            // incarnation 1, floor 0, no peers, nothing barred; why it went back; no starts
            ByteWriter note = new ByteWriter();
            List.of(1, 0, 0, 0).forEach(note::writeNumber);
            Codec.of(String.class).write("p1 has seen more", note);
            note.writeNumber(0);
            file.note(note.take());
            file.keep();
        }

        CommandResult answer = journal("torn/p0");

        assertThat(answer.out()).contains("torn/p0/journal: stale\n", "result a?RESULT ?[2J\n");
        assertThat(answer.err()).startsWith("error: the journal torn/p0/journal went back: p1 has seen more; start");
        assertThat(answer.exit()).isEqualTo(3);
    }

    @Test
    void what_is_no_whole_journal_gets_an_error() throws IOException {
        byte[] sound = Files.readAllBytes(FrozenGroup.REBORN.unpack(2, folder).resolve("p0/journal"));
        Files.write(Files.createDirectory(folder.resolve("empty")).resolve("journal"), new byte[0]);
        Files.write(folder.resolve("cut"), Arrays.copyOf(sound, 5000));
        Files.writeString(folder.resolve("text"), "name = demo\n".repeat(100));
        Files.createDirectory(folder.resolve("nothing"));
        Files.createSymbolicLink(
                Files.createDirectories(folder.resolve("link/p0")).resolve("journal"), Path.of("gone"));
        try (RandomAccessFile huge = new RandomAccessFile(folder.resolve("huge").toFile(), "rw")) {
            huge.write(sound);
            huge.setLength(3L << 30);
        }

        assertThat(Stream.of("empty", "cut", "text", "huge", "link", "nothing", "absent")
                        .map(this::journal)
                        .map(it -> it.exit() + " " + it.err().split(";")[0]))
                .containsExactly(
                        "3 error: the journal empty/journal is damaged at offset 0: its beginning is missing",
                        "3 error: the journal cut is damaged at offset 5000: it had " + sound.length
                                + " bytes and has 5000",
                        "3 error: 'text' is not a journal",
                        "3 error: the journal huge is damaged at offset " + sound.length + ": it had " + sound.length
                                + " bytes and has 3221225472",
                        "3 error: the journal link/p0/journal cannot be read: it is not a regular file\n",
                        "3 error: 'nothing' holds no journal: neither a file journal nor p0/journal, p1/journal, …",
                        "3 error: 'absent' does not exist");
    }
}
