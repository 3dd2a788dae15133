package dev.earshot.log.simulation;

import dev.earshot.log.backup.BackupDownload;
import dev.earshot.log.backup.BackupSender;
import dev.earshot.log.backup.RestoreBootstrap;
import dev.earshot.log.ports.ReadCallback;
import dev.earshot.log.session.RequestFailure;
import dev.earshot.log.store.SimulatedVolume;
import dev.earshot.log.store.StoreRebuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Ends a group, and makes the first folder of a new one with the code of {@code log restore} or {@code log recover}. */
final class Disaster {
    private static final long TIMEOUT = Scenario.TIMEOUT;

    /**
     * What a new group begins with.
     *
     * @param index the new log must have all commands up to this one
     */
    record Remains(String member, SimulatedVolume folder, long index) {}

    private final World world;
    private final LogOracle ledger;
    private final SortedMap<String, String> addresses = new TreeMap<>();

    Disaster(World world) {
        this.world = world;
        ledger = world.ledgers.get(0);
        world.machines.subList(0, world.scenario.founders()).forEach(it -> addresses.put(it.name, it.address()));
    }

    /** Takes a backup at this member, and restores it. It must have what was acknowledged before it began. */
    Remains restore(Member source, long acknowledged, long bound) throws IOException {
        Path file = Files.createTempFile("earshot-", ".backup");
        try (BackupSender sender = new BackupSender()) {
            long deadline = world.time.now() + bound;
            awaitRead(source, deadline);
            BackupDownload.save(ledger.log, file, false, request -> piece(source, sender, request, deadline));
            String member = addresses.firstKey();
            try (SimulatedVolume folder = new SimulatedVolume(world.random.nextLong())) {
                StoreRebuilder rebuilder = new StoreRebuilder(folder, member, Machine.IDENTITY, world.random::nextLong);
                rebuilder.restore(bootstrap(member, rebuilder).from(List.of(file)));
                return new Remains(member, folder, acknowledged);
            }
        } finally {
            Files.deleteIfExists(file);
        }
    }

    private void awaitRead(Member at, long deadline) {
        List<Long> indexes = new ArrayList<>();
        at.run(() -> at.replica(ledger).read(false, new ReadCallback() {
            @Override
            public void ready(long index) {
                indexes.add(index);
            }

            @Override
            public void failed(RequestFailure failure, String message) {
                world.violate(Check.LATENCY, "a backup fails at " + at + ": " + message, null);
            }
        }));
        while (indexes.isEmpty()) {
            pass(deadline);
        }
    }

    private byte[] piece(Member at, BackupSender sender, byte[] request, long deadline) {
        List<byte[]> answers = new ArrayList<>();
        do {
            pass(deadline);
            answers.clear();
            at.run(() -> answers.add(sender.answer(at.replica(ledger), request)));
        } while (answers.isEmpty() || answers.get(0).length == 0);
        return answers.get(0);
    }

    private void pass(long deadline) {
        world.check(world.time.now() < deadline, Check.LATENCY, () -> "a backup does not end");
        world.run(TIMEOUT / 50);
    }

    /** Lets all members crash, and recovers from one. It must have what it had applied a tick and two syncs before. */
    Remains recover(Machine survivor) throws IOException {
        Member member = survivor.member();
        long applied = member.replica(ledger).applied();
        world.run(world.scenario.settings().retry() + 3 * world.scenario.syncTime() + Scenario.MILLI);
        world.machines.forEach(Machine::crash);
        try (SimulatedVolume folder = survivor.volume()) {
            SimulatedVolume archive = new SimulatedVolume(world.random.nextLong());
            StoreRebuilder rebuilder =
                    new StoreRebuilder(folder, survivor.name, Machine.IDENTITY, world.random::nextLong);
            RestoreBootstrap logs = bootstrap(survivor.name, rebuilder);
            rebuilder.recover(
                    number -> archive, old -> logs.from(old, Map.of(ledger.log, new KeyValues(world, ledger, member))));
            return new Remains(survivor.name, folder, applied);
        }
    }

    private RestoreBootstrap bootstrap(String member, StoreRebuilder rebuilder) {
        return new RestoreBootstrap(
                world.protocol(member), addresses, member, rebuilder.disk(), world.random::nextLong);
    }
}
