package dev.earshot.log.service.kv;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.log.StateMachine.Snapshot;
import dev.earshot.log.service.kv.KeyValueOperation.Kind;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Properties;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class KeyValueStoreTest {
    private static final List<KeyValueOperation> EVERY_KIND = List.of(
            operation(Kind.MSET, 0, "a", "1", "\0\377\r\n", "", "gone", "x"),
            new KeyValueOperation(Kind.SET, KeyValueOperation.NX | KeyValueOperation.GET, 5000, words("brief", "v")),
            new KeyValueOperation(Kind.SET, KeyValueOperation.XX, 0, words("none", "v")),
            operation(Kind.INCRBY, -43, "a"),
            operation(Kind.INCRBY, Long.MIN_VALUE, "a"),
            operation(Kind.INCRBY, 1, "brief"),
            operation(Kind.APPEND, 0, "brief", "w"),
            operation(Kind.DEL, 0, "gone", "none"),
            operation(Kind.GET, 0, "a"),
            operation(Kind.MGET, 0, "brief", "none"),
            operation(Kind.EXISTS, 0, "a", "a", "none"),
            operation(Kind.DBSIZE, 0),
            operation(Kind.TTL, 0, "brief"),
            operation(Kind.PTTL, 0, "brief"));

    private final KeyValueStore store = new KeyValueStore();

    static List<byte[]> words(String... words) {
        return Stream.of(words).map(word -> word.getBytes(ISO_8859_1)).toList();
    }

    static KeyValueOperation operation(Kind kind, long number, String... words) {
        return new KeyValueOperation(kind, 0, number, words(words));
    }

    static String text(List<RespReply> replies) {
        StringBuilder text = new StringBuilder();
        replies.forEach(reply -> reply.parts().forEach(part -> text.append(new String(part, ISO_8859_1))));
        return text.toString().replace("\r\n", " ").strip();
    }

    private String apply(KeyValueOperation... operations) {
        return text(KeyValueFormat.replies(store.apply(KeyValueFormat.command(List.of(operations)))));
    }

    static byte[] bytes(Snapshot snapshot) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        snapshot.writeTo(out);
        return out.toByteArray();
    }

    private static byte[] frozen(String name) throws IOException {
        return frozen(1, name);
    }

    static byte[] frozen(int version, String name) throws IOException {
        Properties all = new Properties();
        try (InputStream in = KeyValueStoreTest.class.getResourceAsStream("version-" + version + ".properties")) {
            all.load(in);
        }
        return HexFormat.of().parseHex(all.getProperty(name));
    }

    @Test
    void the_frozen_command_gives_the_frozen_answer_snapshot_and_digest() throws IOException {
        store.advance(1_000_000);

        byte[] answer = store.apply(frozen("command"));

        assertThat(text(KeyValueFormat.replies(answer)))
                .isEqualTo("+OK $-1 $-1 :-42 -ERR increment or decrement would overflow"
                        + " -ERR value is not an integer or out of range :2 :1 $3 -42 *2 $2 vw $-1 :2 :3 :5 :5000");
        assertThat(KeyValueFormat.command(EVERY_KIND)).isEqualTo(frozen("command"));
        assertThat(answer).isEqualTo(frozen("answer"));
        assertThat(bytes(store.snapshot())).isEqualTo(frozen("snapshot"));
        assertThat(HexFormat.of().toHexDigits(store.digest()))
                .isEqualTo(HexFormat.of().formatHex(frozen("digest")));
    }

    @Test
    void the_frozen_snapshot_replaces_the_state_with_its_time_and_deadlines() throws IOException {
        apply(operation(Kind.SET, 1, "old", "x"));

        store.restore(new ByteArrayInputStream(frozen("snapshot")));

        assertThat(apply(operation(Kind.MGET, 0, "a", "\0\377\r\n", "old"), operation(Kind.PTTL, 0, "brief")))
                .isEqualTo("*3 $3 -42 $0  $-1 :5000");
        store.advance(1_005_001);
        assertThat(store.usage().keys()).isEqualTo(2);
    }

    @Test
    void a_later_version_is_refused_and_other_bytes_change_nothing() throws IOException {
        byte[] command = KeyValueFormat.command(List.of(operation(Kind.SET, 0, "a", "1")));
        for (int length = 0; length < command.length; length++) {
            assertThat(store.apply(Arrays.copyOf(command, length))).isEmpty();
        }
        assertThat(store.apply("hello".getBytes(ISO_8859_1))).isEmpty();
        assertThat(apply(operation(Kind.SET, 0, "a", "1"), operation(Kind.SET, 0, "no value")))
                .isEmpty();
        assertThat(store.usage().keys()).isZero();

        command[2] = 3;
        assertThatThrownBy(() -> store.apply(command))
                .hasMessage(
                        "a command of the key-value store has version 3, and this Earshot reads versions 1 to 2; upgrade this member");
        assertThatThrownBy(() -> store.restore(new ByteArrayInputStream(new byte[] {3})))
                .hasMessageStartingWith("a snapshot of the key-value store has version 3");
        byte[] cut = Arrays.copyOf(frozen("snapshot"), frozen("snapshot").length - 1);
        assertThatThrownBy(() -> store.restore(new ByteArrayInputStream(cut))).isInstanceOf(IOException.class);
    }

    @Test
    void a_snapshot_is_not_changed_by_later_commands_and_the_digest_is_that_of_the_state() throws IOException {
        SplittableRandom random = new SplittableRandom(1);
        Snapshot earlier = store.snapshot();
        byte[] then = bytes(earlier);
        for (int step = 1; step <= 2000; step++) {
            String key = "k" + random.nextInt(60);
            store.advance(step);
            apply(
                    switch (random.nextInt(4)) {
                        case 0 -> operation(Kind.SET, random.nextInt(100), key, "" + step);
                        case 1 -> operation(Kind.APPEND, 0, key, "7");
                        case 2 -> operation(Kind.INCRBY, step, key);
                        default -> operation(Kind.DEL, 0, key);
                    });
            if (step % 500 == 0) {
                assertThat(bytes(earlier)).isEqualTo(then);
                earlier = store.snapshot();
                then = bytes(earlier);
                KeyValueStore other = new KeyValueStore();
                other.restore(new ByteArrayInputStream(then));
                assertThat(other.digest()).isEqualTo(store.digest());
                assertThat(other.usage()).isEqualTo(store.usage());
                assertThat(bytes(other.snapshot())).isEqualTo(then);
            }
        }
    }

    @Test
    void the_digest_depends_on_key_value_and_deadline() {
        Stream<Long> digests = Stream.of(
                        operation(Kind.SET, 0, "a", "b"),
                        operation(Kind.SET, 0, "b", "a"),
                        operation(Kind.SET, 0, "b", "b"),
                        operation(Kind.SET, 0, "a", "a"),
                        operation(Kind.SET, 9, "a", "a"))
                .map(set -> {
                    apply(operation(Kind.DEL, 0, "a", "b"), set);
                    return store.digest();
                });

        assertThat(digests).doesNotHaveDuplicates();
    }

    @Test
    void only_the_time_in_the_log_ends_a_key() {
        KeyValueOperation get = operation(Kind.GET, 0, "a");
        apply(operation(Kind.SET, 100, "a", "1"), operation(Kind.INCRBY, 1, "a"), operation(Kind.APPEND, 0, "a", "0"));
        apply(operation(Kind.SET, 50, "b", "1"), operation(Kind.SET, 0, "b", "2"));

        assertThat(text(store.read(List.of(get, operation(Kind.PTTL, 0, "a")), 70)))
                .isEqualTo("$2 20 :30");
        assertThat(text(store.read(List.of(operation(Kind.GET, 0, "b"), get), 101)))
                .isEqualTo("$1 2");
        assertThat(store.read(List.of(operation(Kind.DBSIZE, 0)), 101)).isEmpty();
        store.advance(100);
        assertThat(apply(get)).isEqualTo("$2 20");
        store.advance(101);
        assertThat(apply(get, operation(Kind.DBSIZE, 0))).isEqualTo("$-1 :1");
    }

    @Test
    void values_and_answers_are_bounded() {
        String half = "x".repeat(1 << 19);
        KeyValueOperation append = operation(Kind.APPEND, 0, "a", half);
        KeyValueOperation count = operation(Kind.INCRBY, 1, "n");
        KeyValueOperation get = operation(Kind.GET, 0, "a");

        assertThat(apply(append, append, operation(Kind.APPEND, 0, "a", "x")))
                .isEqualTo(":524288 :1048576 -ERR string exceeds maximum allowed size (1 MiB)");
        assertThat(apply(count, get, count)).isEqualTo(":1");
        assertThat(store.read(List.of(get, get), 0)).hasSize(1);
        assertThat(apply(new KeyValueOperation(Kind.SET, KeyValueOperation.GET, 0, words("a", "")), count))
                .endsWith("xxx");
    }

    @Test
    void only_commands_that_read_a_large_value_reserve_room_for_it() {
        apply(operation(Kind.MSET, 0, "page", "x".repeat(600_000), "small", "1"));
        KeyValueOperation small = operation(Kind.GET, 0, "small");
        List<KeyValueOperation> large = List.of(KeyValueFormat.transaction(List.of(operation(Kind.GET, 0, "page"))));

        assertThat(store.answerBytes(List.of(small, KeyValueFormat.transaction(List.of(small)))))
                .isLessThan(10_000);
        assertThat(store.answerBytes(large)).isGreaterThanOrEqualTo(600_000);
        apply(operation(Kind.MSET, 0, "page", "", "other", "x".repeat(600_000)));
        assertThat(store.answerBytes(large)).isLessThan(10_000);
    }

    @Test
    void prolonging_adds_to_times_to_live_and_to_nothing_else() {
        List<KeyValueOperation> writes = List.of(
                operation(Kind.SET, 1000, "a", "v"),
                operation(Kind.SET, 0, "b", "v"),
                new KeyValueOperation(Kind.SET, KeyValueOperation.AT, 3000, words("c", "v")),
                KeyValueFormat.transaction(List.of(operation(Kind.INCRBY, 5, "d"), operation(Kind.EXPIRE, 2000, "d"))));
        byte[] later = {'K', 'V', 9, 0};

        store.apply(store.prolong(KeyValueFormat.command(writes), 70));

        assertThat(Stream.of("a", "b", "c", "d").map(key -> apply(operation(Kind.PTTL, 0, key))))
                .containsExactly(":1070", ":-1", ":3000", ":2070");
        assertThat(apply(operation(Kind.GET, 0, "d"))).isEqualTo("$1 5");
        assertThat(store.prolong(later, 70)).isSameAs(later);
    }
}
