package dev.earshot.log;

import static dev.earshot.log.ConcatenatingMachine.bytes;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Callers and state machines that reuse their arrays, or whose snapshots read the present state. */
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class CarelessMachinesTest {
    @TempDir
    Path folder;

    /** Appends each letter from one buffer, before the log reads any of them. */
    private static List<String> answersTo(ReplicatedLog<?> log, String letters) {
        List<CompletableFuture<Result<byte[]>>> answers = new ArrayList<>();
        byte[] buffer = new byte[1];
        Runnable release = Logs.block(log);
        for (byte letter : bytes(letters)) {
            buffer[0] = letter;
            answers.add(log.append(buffer));
        }
        release.run();
        return answers.stream().map(it -> new String(it.join().value(), UTF_8)).toList();
    }

    @Test
    void commands_and_answers_are_what_their_arrays_held_at_the_time() {
        try (LocalGroup group = Logs.steady().local(1)) {
            ReplicatedLog<ConcatenatingMachine> log = group.host(0).open("a", new ConcatenatingMachine() {
                private final byte[] answer = new byte[1];

                @Override
                public byte[] apply(byte[] command) {
                    answer[0] = super.apply(command)[0];
                    return answer;
                }
            });

            assertThat(answersTo(log, "abc")).containsExactly("1", "2", "3");
            assertThat(Logs.text(log)).isEqualTo("abc");
        }
    }

    @Test
    void a_machine_that_overwrites_its_commands_leaves_those_of_the_log_alone() {
        byte[] kept = bytes("a");
        ConcatenatingMachine machine = new ConcatenatingMachine() {
            @Override
            public byte[] apply(byte[] command) {
                Arrays.fill(command, (byte) 0);
                return command;
            }
        };

        new ReplicatedLog.Machine(machine, () -> {}).apply(kept);

        assertThat(kept).isEqualTo(bytes("a"));
    }

    @Test
    void a_snapshot_that_reads_the_present_state_is_written_before_the_next_command() {
        LogHost.Builder builder = Logs.steady().directory(folder).snapshotBytes(1);
        List<Boolean> wereAtOnce = new CopyOnWriteArrayList<>();
        String letters = "abcdefghijklmnopqrstuvwxyz";
        try (LocalGroup group = builder.local(1)) {
            ReplicatedLog<ConcatenatingMachine> log = group.host(0).open("a", new ConcatenatingMachine() {
                @Override
                public Snapshot snapshot() {
                    Thread applying = Thread.currentThread();
                    String captured = text();
                    return out -> {
                        wereAtOnce.add(applying.equals(Thread.currentThread()) && captured.equals(text()));
                        out.write(bytes(text()));
                    };
                }
            });
            letters.chars().forEach(letter -> Logs.append(log, Character.toString(letter)));
            Logs.await(log, status -> status.snapshotSlot() > 0);
        }

        assertThat(wereAtOnce).containsOnly(true);
        try (LocalGroup group = builder.local(1)) {
            assertThat(Logs.text(group.open("a", ConcatenatingMachine::new).get(0)))
                    .isEqualTo(letters);
        }
    }

    @Test
    void a_snapshot_that_cannot_be_written_loses_nothing() {
        CompletableFuture<String> notice = new CompletableFuture<>();
        LogHost.Builder builder = Logs.steady()
                .directory(folder)
                .snapshotBytes(1)
                .notices(line -> {
                    if (line.contains("is not trimmed")) {
                        notice.complete(line);
                    }
                });
        try (LocalGroup group = builder.local(1)) {
            ReplicatedLog<ConcatenatingMachine> log = group.host(0).open("a", new ConcatenatingMachine() {
                @Override
                public Snapshot snapshot() {
                    return out -> {
                        out.write(bytes("half"));
                        throw new IOException("planted");
                    };
                }
            });
            Logs.append(log, "a");
            assertThat(notice.join()).endsWith("planted");
            Logs.append(log, "b");
        }

        try (LocalGroup group = builder.local(1)) {
            assertThat(Logs.text(group.open("a", ConcatenatingMachine::new).get(0)))
                    .isEqualTo("ab");
        }
    }
}
