package dev.earshot.runtime.journal;

import dev.earshot.runtime.journal.ResultTree.ResultKey;
import dev.earshot.runtime.storage.DamagedFileException;
import dev.earshot.shaded.h2.mvstore.Cursor;
import dev.earshot.shaded.h2.mvstore.DataUtils;
import dev.earshot.shaded.h2.mvstore.MVMap;
import dev.earshot.shaded.h2.mvstore.Page;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.jspecify.annotations.NullMarked;

/**
 * Reads all results of an archive of format 5, in which only the values have checksums.
 *
 * <p>The file is the MVStore alone. A value ends with a CRC32C of the salt, the group, the instance and the result; the
 * first three are big-endian integers of 32, 32 and 64 bits. The checkpoint has the salt in place of the archive's name.
 *
 * <p>The rest of the tree is checked against itself. The walk follows no key, so a wrong one cannot hide a result. Each
 * result must then be found by its key, at the rank that the counts in the nodes give it.
 */
@NullMarked
final class Format5Archive {
    private final ResultTree tree;
    private final int salt;
    private final Cursor<ResultKey, byte[]> cursor;
    private long rank;

    /** Checks that the tree is the one of the journal's checkpoint, which names the salt and the commits. */
    Format5Archive(ResultTree tree, int salt, int commits) throws IOException {
        this.tree = tree;
        this.salt = salt;
        require(asDamage(tree::commits) == commits, "it lacks results that the journal relies on");
        require(asDamage(() -> tree.access(Format5Archive::hasLatestRoot)), "its tree has lost its root");
        cursor = asDamage(() -> tree.access(it -> it.cursor(null)));
    }

    /** The next result in the order of the keys, or none after the last. */
    Optional<Map.Entry<ResultKey, byte[]>> next() throws IOException {
        return asDamage(this::step);
    }

    private Optional<Map.Entry<ResultKey, byte[]>> step() throws IOException {
        if (!tree.access(any -> cursor.hasNext())) {
            require(tree.access(MVMap::sizeAsLong) == rank, "its tree lacks results that it has counted");
            return Optional.empty();
        }
        ResultKey key = cursor.next();
        byte[] stored = cursor.getValue();
        byte[] value = withoutChecksum(stored);
        if (ByteBuffer.wrap(stored).getInt(value.length) != checksum(key, value)) {
            throw new DamagedFileException("the result of instance " + key.instance() + " fails its checksum");
        }
        require(tree.access(it -> it.getKeyIndex(key)) == rank++, "its tree hides a result");
        return Optional.of(Map.entry(key, value));
    }

    static byte[] withoutChecksum(byte[] stored) {
        return Arrays.copyOf(stored, stored.length - Integer.BYTES);
    }

    private int checksum(ResultKey key, byte[] value) {
        CRC32C sum = new CRC32C();
        sum.update(ByteBuffer.allocate(2 * Integer.BYTES + Long.BYTES)
                .putInt(salt)
                .putInt(key.group())
                .putLong(key.instance())
                .array());
        sum.update(value);
        return (int) sum.getValue();
    }

    /**
     * MVStore takes a map whose name or root it does not find for an empty one, and any page for a root. So each root
     * in its layout must belong to a map. And the root must be in use, and not below the root that its chunk begins with.
     */
    private static boolean hasLatestRoot(MVMap<ResultKey, byte[]> map) {
        Map<String, String> layout = map.getStore().getLayoutMap();
        MVMap<String, String> names = map.getStore().getMetaMap();
        String known = "chunk\\.[0-9a-f]+|meta\\.id|root\\.(%x|%x)".formatted(map.getId(), names.getId());
        if (map.getStore().hasUnsavedChanges() || !layout.keySet().stream().allMatch(it -> it.matches(known))) {
            return false;
        }
        Page<ResultKey, byte[]> root = map.getRootPage();
        if (!layout.containsKey("root.%x".formatted(map.getId()))) {
            return true;
        }
        String chunk = layout.getOrDefault("chunk.%x".formatted(DataUtils.getPageChunkId(root.getPos())), "");
        BitSet removed =
                BitSet.valueOf(HexFormat.of().parseHex(DataUtils.parseMap(chunk).getOrDefault("occupancy", "")));
        return !map.isEmpty() && !removed.get(root.pageNo) && (root.pageNo == 0 || removed.get(0));
    }

    private static void require(boolean holds, String otherwise) throws DamagedFileException {
        if (!holds) {
            throw new DamagedFileException(otherwise);
        }
    }

    private interface Reading<T> {
        T get() throws IOException;
    }

    /** Without checksums, damage can show as any exception. A failure of the disk is an {@link IOException}, and passes. */
    private static <T> T asDamage(Reading<T> reading) throws IOException {
        try {
            return reading.get();
        } catch (RuntimeException | AssertionError e) {
            IOException damage = new DamagedFileException("its tree is malformed");
            damage.initCause(e);
            throw damage;
        }
    }
}
