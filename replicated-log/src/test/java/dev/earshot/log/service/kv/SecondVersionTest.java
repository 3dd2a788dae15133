package dev.earshot.log.service.kv;

import static dev.earshot.log.service.kv.KeyValueStoreTest.bytes;
import static dev.earshot.log.service.kv.KeyValueStoreTest.frozen;
import static dev.earshot.log.service.kv.KeyValueStoreTest.operation;
import static dev.earshot.log.service.kv.KeyValueStoreTest.text;
import static dev.earshot.log.service.kv.KeyValueStoreTest.words;
import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.log.service.kv.KeyValueOperation.Kind;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SecondVersionTest {
    private static final KeyValueOperation WATCH = operation(Kind.WATCH, 0, "a");
    private static final KeyValueOperation FLUSH = operation(Kind.FLUSHALL, 0);
    private static final List<KeyValueOperation> EVERY_KIND = List.of(
            WATCH,
            operation(Kind.STRLEN, 0, "a"),
            operation(Kind.KEYS, 0, "[a-b]*"),
            operation(Kind.SCAN, 0, "b*", "10"),
            flagged(Kind.SETIF, KeyValueOperation.IF_EQUAL | KeyValueOperation.KEEP_TTL, 0, "brief", "x", "vw"),
            flagged(Kind.SETIF, KeyValueOperation.IF_UNEQUAL, 0, "brief", "y", "x"),
            flagged(Kind.PTTL, KeyValueOperation.AT, 0, "brief"),
            flagged(Kind.DELIF, KeyValueOperation.IF_EQUAL, 0, "brief", "y"),
            flagged(Kind.EXPIRE, KeyValueOperation.IF_LATER, 10, "brief"),
            flagged(Kind.EXPIRE, KeyValueOperation.IF_EARLIER, 10, "brief"),
            operation(Kind.PERSIST, 0, "brief"),
            operation(Kind.GETEX, 70, "a"),
            transaction(operation(Kind.WATCH, 1, "a"), FLUSH),
            transaction(operation(Kind.WATCH, 1, "none"), operation(Kind.GETDEL, 0, "a"), FLUSH),
            operation(Kind.SKEW, 600_000),
            flagged(Kind.SET, KeyValueOperation.AT, 400_250, "dated", "v"),
            operation(Kind.PTTL, 0, "dated"),
            flagged(Kind.PTTL, KeyValueOperation.AT, 0, "dated"));

    private final KeyValueStore store = new KeyValueStore();

    private static KeyValueOperation flagged(Kind kind, int flags, long number, String... words) {
        return new KeyValueOperation(kind, flags, number, words(words));
    }

    private static KeyValueOperation transaction(KeyValueOperation... operations) {
        return KeyValueFormat.transaction(List.of(operations));
    }

    private String apply(KeyValueOperation... operations) {
        return text(KeyValueFormat.replies(store.apply(KeyValueFormat.command(List.of(operations)))));
    }

    private KeyValueOperation watching(String key) {
        return transaction(operation(Kind.WATCH, Long.parseLong(apply(WATCH).substring(1)), key));
    }

    private void fill(String prefix, int count) {
        apply(operation(
                Kind.MSET,
                0,
                IntStream.range(0, 2 * count).mapToObj(i -> prefix + i / 2).toArray(String[]::new)));
    }

    @Test
    void the_frozen_command_takes_the_snapshot_of_version_1_to_that_of_version_2() throws IOException {
        store.restore(new ByteArrayInputStream(frozen(1, "snapshot")));

        byte[] answer = store.apply(frozen(2, "command"));

        assertThat(text(KeyValueFormat.replies(answer)))
                .isEqualTo(":1 :3 *2 $5 brief $1 a *2 $1 0 *1 $5 brief +OK $-1 :1005000 :0 :0 :1 :1 $3 -42"
                        + " *-1 *2 $3 -42 +OK +OK +OK :250 :400250");
        assertThat(KeyValueFormat.command(EVERY_KIND)).isEqualTo(frozen(2, "command"));
        assertThat(answer).isEqualTo(frozen(2, "answer"));
        assertThat(bytes(store.snapshot())).isEqualTo(frozen(2, "snapshot"));
        store.restore(new ByteArrayInputStream(frozen(2, "snapshot")));
        assertThat(store.digest())
                .isEqualTo(ByteBuffer.wrap(frozen(2, "digest")).getLong());
    }

    @Test
    void a_command_of_version_1_means_what_it_did() throws IOException {
        byte[] newKind = KeyValueFormat.command(List.of(FLUSH));
        byte[] newFlag = KeyValueFormat.command(List.of(flagged(Kind.SET, KeyValueOperation.IF_EQUAL, 0, "a", "1")));
        newKind[2] = 1;
        newFlag[2] = 1;

        assertThat(text(KeyValueFormat.replies(store.apply(newFlag)))).isEqualTo("+OK");
        assertThat(store.apply(newKind)).isEmpty();
        assertThat(bytes(store.snapshot())).startsWith(1);
    }

    @Test
    void expiry_is_a_change_and_a_transaction_that_is_undone_is_none() {
        apply(operation(Kind.SET, 10, "a", "x".repeat(1 << 20)));
        KeyValueOperation present = watching("a");
        KeyValueOperation missing = watching("b");
        KeyValueStore.Usage before = store.usage();
        List<KeyValueOperation> costly = new ArrayList<>(
                List.of(operation(Kind.PERSIST, 0, "a"), FLUSH, operation(Kind.SET, 5, "b", "x".repeat(1 << 20))));
        costly.addAll(Collections.nCopies(1100, operation(Kind.EXPIRE, 5, "b")));

        assertThat(apply(KeyValueFormat.transaction(costly)))
                .isEqualTo("-EXECABORT Transaction discarded because it would hold up the log; split it");
        assertThat(store.usage()).isEqualTo(before);
        assertThat(apply(present, missing)).isEqualTo("*0 *0");
        store.advance(11);
        assertThat(apply(present, missing)).isEqualTo("*-1 *0");
    }

    @Test
    @Tag("medium")
    void a_deletion_that_is_forgotten_still_counts() {
        for (int others : new int[] {RecentDeletions.KEPT, RecentDeletions.KEPT + 1}) {
            KeyValueOperation watch = watching("a");
            apply(operation(Kind.SET, 0, "a", "1"), operation(Kind.DEL, 0, "a"));
            fill("k", others);
            apply(FLUSH);

            assertThat(apply(watch, watching("a"), operation(Kind.KEYS, 0, "*")))
                    .isEqualTo("*-1 *0 *0");
            assertThat(store.usage().bytes()).isZero();
        }
    }

    @Test
    @Tag("medium")
    void a_costly_pattern_gets_an_error_and_ends_its_command() {
        apply(operation(Kind.SET, 0, "a".repeat(500_000), ""));

        assertThat(apply(operation(Kind.KEYS, 0, "*" + "a".repeat(200_000) + "b"), FLUSH))
                .isEqualTo("-ERR listing these keys would hold up the log; use SCAN, with a simple pattern");
    }

    @Test
    void a_listing_is_encoded_in_small_parts_and_outlasts_its_keys() {
        fill("k", 500);
        RespReply listing = store.read(List.of(operation(Kind.KEYS, 0, "*")), 0).get(0);
        apply(FLUSH);

        assertThat(listing.parts()).allMatch(part -> part.length < 100);
        assertThat(listing.inResp3().size()).isEqualTo(listing.size());
        assertThat(listing.elements()).hasSize(500);
    }

    @Test
    void a_reply_in_resp3_shares_its_values() {
        byte[] likeNil = {'$', '-', '1', '\r', '\n'};
        RespReply reply = RespReply.array(
                        List.of(RespReply.bulk(likeNil), RespReply.NIL, RespReply.bulk(""), RespReply.NIL))
                .inResp3();

        assertThat(reply.parts()).anyMatch(part -> part == likeNil);
        assertThat(reply.elements()).extracting(RespReply::size).containsExactly(11L, 3L, 6L, 3L);
    }

    @Test
    void a_scan_finds_each_lasting_key_once_while_others_come() {
        fill("k", 500);
        List<String> found = new ArrayList<>();
        long cursor = 0;
        do {
            List<RespReply> page = store.read(List.of(operation(Kind.SCAN, cursor, "k*", "50")), 0)
                    .get(0)
                    .elements();
            cursor = Long.parseLong(text(page.subList(0, 1)).replaceAll(".* ", ""));
            assertThat(page.get(1).elements()).hasSizeLessThan(60).allSatisfy(key -> found.add(text(List.of(key))));
            fill("other" + cursor, 20);
        } while (cursor != 0);

        assertThat(found).hasSize(500).doesNotHaveDuplicates();
    }

    @Test
    @Tag("medium")
    void any_operations_get_the_same_answers_at_a_member_that_restores_snapshots() throws IOException {
        SplittableRandom random = new SplittableRandom(1);
        KeyValueStore other = new KeyValueStore();
        for (int step = 1; step <= 5000; step++) {
            byte[] command = KeyValueFormat.command(
                    List.of(random.nextBoolean() ? any(random) : transaction(any(random), any(random), any(random))));
            store.advance(step);
            other.advance(step);

            assertThat(other.apply(command)).as("step %d", step).isEqualTo(store.apply(command));
            if (step % 100 == 0) {
                other.restore(new ByteArrayInputStream(bytes(other.snapshot())));
            }
        }
        assertThat(bytes(other.snapshot())).isEqualTo(bytes(store.snapshot()));
    }

    /** Also with flags and numbers that no Redis client can send. "Aa" and "BB" share a bucket. */
    private static KeyValueOperation any(SplittableRandom random) {
        Kind kind = Kind.values()[random.nextInt(Kind.values().length)];
        List<String> words = new ArrayList<>();
        while (!kind.takes(words.size())) {
            words.add(List.of("Aa", "BB", "*", "1", "[").get(random.nextInt(5)));
        }
        return flagged(
                kind,
                random.nextBoolean() ? 0 : random.nextInt(256),
                random.nextLong() >> random.nextInt(64),
                words.toArray(String[]::new));
    }

    @Test
    void the_bound_on_values_falls_with_the_longest() {
        Keyspace keys = new Keyspace();
        keys.put("a", new byte[1000], Keyspace.NEVER);
        assertThat(keys.usage().longest()).isEqualTo(1024);
        keys.put("a", new byte[3], Keyspace.NEVER);
        assertThat(keys.usage().longest()).isEqualTo(4);
    }
}
