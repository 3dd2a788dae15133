package dev.earshot.runtime.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.runtime.codec.AliasCodec;
import dev.earshot.runtime.codec.ByteReader;
import dev.earshot.runtime.codec.ByteWriter;
import dev.earshot.runtime.codec.MalformedException;
import dev.earshot.runtime.core.ProcessContext;
import dev.earshot.runtime.identity.Identity;
import dev.earshot.runtime.policy.RoundPolicy;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.Round;
import dev.earshot.specs.lockstep.Protocol;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;

/** A journal of format 3 is read with its aliases. The file is frozen, and so are the fields of the process. */
class FrozenAliasesTest {
    static final class Sharing extends DecidingProcess<Integer, Integer> {
        List<Integer> cells = List.of();
        Integer[] array = {1, 2};
        List<Integer> log = new ArrayList<>(List.of(3));
        List<Integer> shown = Collections.unmodifiableList(log);
        List<Integer> copy = new ArrayList<>(log);
        List<Integer> last = List.of(4, 5).stream().toList();

        @Override
        protected void init(Integer input) {
            cells = Arrays.asList(array);
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Idle());
        }

        final class Idle extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {}

            @Override
            public void update(Mailbox<Integer> in) {}
        }
    }

    private static final Protocol<Sharing> SHARING = Protocol.of(Sharing::new);
    private static final Identity OWNER = Identity.of("g", 3, 1, SHARING, Integer.class);

    static JournalFile<Sharing> open(Disk disk) {
        return open(disk, 100);
    }

    static JournalFile<Sharing> open(Disk disk, int results) {
        return new JournalFile<>(
                disk,
                OWNER,
                ProcessContext.of(SHARING, 3, Pid.of(1), RoundPolicy.timeout(Duration.ofSeconds(1))),
                JournalCodecs.of(SHARING, Integer.class),
                results,
                32 << 10);
    }

    @Test
    void a_change_shows_in_the_places_that_shared_the_object() throws IOException {
        MemoryDisk disk = new MemoryDisk();
        try (InputStream in = new GZIPInputStream(getClass().getResourceAsStream("/journal/format-3.gz"))) {
            byte[] file = in.readAllBytes();
            assertThat(file[24]).isEqualTo((byte) 3);
            disk.replace(file, file.length);
        }
        Sharing process = new Sharing();

        SHARING.fields()
                .restore(
                        process, open(disk).recovered(0).live().get(1L).states().get(0));
        process.array[0] = 7;
        process.log.add(8);

        assertThat(process.cells).containsExactly(7, 2);
        assertThat(process.shown).containsExactly(3, 8);
        assertThat(process.copy).containsExactly(3);
        assertThat(process.last.indexOf(null)).isNegative();
    }

    @Test
    void aliases_that_do_not_fit_the_fields_are_malformed() {
        Object[] fields = {new ArrayList<>(List.of(1)), new ArrayList<>(List.of(2))};

        for (List<Integer> numbers : List.of(List.of(1, 1, 0), List.of(1, 2, 0), List.of(1, 0, 0), List.of(2, 1))) {
            ByteWriter out = new ByteWriter();
            numbers.forEach(out::writeNumber);
            ByteReader in = new ByteReader(out.take());

            assertThatThrownBy(() -> AliasCodec.read(fields, in)).isInstanceOf(MalformedException.class);
        }
    }
}
