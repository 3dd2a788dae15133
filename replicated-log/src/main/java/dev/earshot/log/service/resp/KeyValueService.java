package dev.earshot.log.service.resp;

import dev.earshot.log.LogInternals;
import dev.earshot.log.LogStatus;
import dev.earshot.log.Read;
import dev.earshot.log.ReplicatedLog;
import dev.earshot.log.service.kv.KeyValueStore;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * The store at one member, as its connections share it.
 *
 * @param store the state machine of the log
 * @param clock the time that the log would give a command now
 * @param skew how many milliseconds that is ahead of the members' clocks
 * @param isUpgraded whether all members read version 2 of the store's formats
 * @param isDurable whether the log is on disk
 * @param maxBytes above this size of the store, this member accepts no command that adds to it
 */
public record KeyValueService(
        ReplicatedLog<KeyValueStore> log,
        KeyValueStore store,
        Read reads,
        InstantSource clock,
        LongSupplier skew,
        BooleanSupplier isUpgraded,
        boolean isDurable,
        long maxBytes) {
    /** The version whose replies it gives. Clients choose their commands by it. */
    static final String REDIS_VERSION = "7.0.0";

    /** With the log's own clock. */
    public static KeyValueService of(
            ReplicatedLog<KeyValueStore> log, KeyValueStore store, Read reads, boolean isDurable, long maxBytes) {
        return new KeyValueService(
                log,
                store,
                reads,
                () -> Instant.ofEpochMilli(LogInternals.millis(log)),
                () -> LogInternals.skew(log),
                () -> LogInternals.level(log) >= 2,
                isDurable,
                maxBytes);
    }

    /** What CONFIG GET finds. */
    Map<String, String> configuration() {
        return Map.of("save", "", "appendonly", isDurable ? "yes" : "no", "databases", "1", "maxmemory", "" + maxBytes);
    }

    /** The text of INFO for these sections, which are in lower case. */
    String info(Collection<String> asked) {
        LogStatus status = log.status();
        KeyValueStore.Usage usage = store.usage();
        Map<String, List<String>> sections = new LinkedHashMap<>();
        sections.put(
                "Server",
                List.of(
                        "redis_version:" + REDIS_VERSION,
                        "server_name:earshot",
                        "redis_mode:standalone",
                        "process_id:" + ProcessHandle.current().pid()));
        sections.put("Memory", List.of("used_memory:" + usage.bytes(), "maxmemory:" + maxBytes));
        sections.put("Persistence", List.of("loading:0", "aof_enabled:" + (isDurable ? 1 : 0)));
        sections.put(
                "Replication",
                List.of(
                        // every member takes writes, which is what clients learn from the role
                        "role:master",
                        "member:" + status.member(),
                        "leader:" + status.leader().orElse(""),
                        "commit_index:" + status.commitIndex(),
                        "applied_index:" + status.appliedIndex(),
                        "lag:" + status.lag(),
                        "clock_skew_ms:" + usage.skew(),
                        "reads:" + reads.name().toLowerCase(Locale.ROOT)));
        sections.put(
                "Keyspace",
                usage.keys() == 0
                        ? List.of()
                        : List.of("db0:keys=" + usage.keys() + ",expires=" + usage.expiring() + ",avg_ttl=0"));
        boolean all = asked.isEmpty() || !Collections.disjoint(asked, List.of("all", "default", "everything"));
        StringJoiner text = new StringJoiner("\r\n");
        sections.forEach((name, lines) -> {
            if (all || asked.contains(name.toLowerCase(Locale.ROOT))) {
                text.add("# " + name);
                lines.forEach(text::add);
                text.add("");
            }
        });
        return text.toString();
    }
}
