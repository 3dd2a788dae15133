package dev.earshot.log.processes;

import dev.earshot.log.LogHost;
import dev.earshot.log.Read;
import dev.earshot.log.ReplicatedLog;
import dev.earshot.log.replay.EventFile;
import dev.earshot.log.replay.Recording;
import dev.earshot.log.simulation.Algorithm;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Three members in child JVMs, with a proxy for each ordered pair of them and one in front of each for the clients.
 *
 * <p>Founders must be given the same addresses, so the log is founded in this JVM, on the ports that the clients' proxies
 * then take. From there on a member reaches the founders at the addresses of its own settings, whatever the log and their
 * hellos say, and those are its own proxies.
 */
final class Cluster implements Closeable {
    /** For whatever has to happen in the end. */
    static final Duration PATIENCE = Duration.ofMinutes(3);

    private record Link(Child from, Child to) {}

    final List<Child> children = new ArrayList<>();

    /** For clients. */
    final Map<String, String> addresses = new TreeMap<>();

    private final Algorithm algorithm;
    private final Map<Link, Proxy.Valve> valves = new HashMap<>();
    private final Map<Child, List<String>> others = new HashMap<>();
    private final List<Proxy> proxies = new ArrayList<>();
    private final Thread killer = new Thread(() -> children.forEach(Child::kill));

    Cluster(Algorithm algorithm, Path home, Path notices) {
        this.algorithm = algorithm;
        for (int p = 0; p < 3; p++) {
            children.add(new Child("p" + p, algorithm, home, notices));
        }
        Runtime.getRuntime().addShutdownHook(killer);
    }

    void open() throws IOException, InterruptedException {
        Map<Child, Integer> ports = new HashMap<>();
        for (Child child : children) {
            ports.put(child, FreePorts.next());
            addresses.put(child.name, FreePorts.address(ports.get(child)));
        }
        found();
        for (Child child : children) {
            proxies.add(new Proxy(ports.get(child), child::port, new Proxy.Valve(), new Proxy.Valve()));
        }
        for (Child from : children) {
            others.put(from, new ArrayList<>());
            for (Child to : others(from)) {
                Proxy proxy = new Proxy(0, to::port, valve(from, to), valve(to, from));
                proxies.add(proxy);
                others.get(from).add(to.name + "=" + proxy.address());
            }
        }
        start(children);
    }

    private void found() throws IOException {
        List<LogHost> hosts = new ArrayList<>();
        List<EventFile> files = new ArrayList<>();
        try {
            for (Child child : children) {
                EventFile events = new EventFile(child.nextEvents(), algorithm.protocol());
                files.add(events);
                hosts.add(MemberMain.builder(algorithm, child.folder, events)
                        .notices(line -> {})
                        .firstStart(true)
                        .join(addresses, child.name));
            }
            List<ReplicatedLog<Registers>> logs = hosts.stream()
                    .map(host -> host.open(MemberMain.LOG, new Registers()))
                    .toList();
            logs.forEach(log -> log.read(Read.LINEARIZABLE, Registers::line).join());
        } finally {
            hosts.forEach(LogHost::close);
            for (EventFile file : files) {
                file.close();
            }
        }
    }

    List<Child> others(Child child) {
        return children.stream().filter(other -> !other.equals(child)).toList();
    }

    Child named(String name) {
        return children.get(Integer.parseInt(name.substring(1)));
    }

    void start(List<Child> some) throws IOException, InterruptedException {
        for (Child child : some) {
            child.start(others.get(child));
        }
        for (Child child : some) {
            child.awaitPort();
        }
    }

    void kill(List<Child> some) {
        some.forEach(Child::kill);
        some.forEach(Child::awaitEnd);
    }

    private Proxy.Valve valve(Child from, Child to) {
        return valves.computeIfAbsent(new Link(from, to), link -> new Proxy.Valve());
    }

    void cut(Child from, Child to) {
        valve(from, to).shut(true);
    }

    void mend() {
        valves.values().forEach(valve -> valve.shut(false));
    }

    /** Replays the slots of all starts in lock-step. */
    Map<Recording.Count, Long> replay() throws IOException {
        Recording recording = new Recording();
        for (Child child : children) {
            for (Path file : child.events) {
                EventFile.read(file, algorithm.protocol(), recording.observer(child.name));
            }
        }
        Map<Recording.Count, Long> counts = new EnumMap<>(Recording.Count.class);
        recording.replay(algorithm.protocol(), counts);
        return counts;
    }

    @Override
    public void close() throws IOException {
        kill(children);
        Runtime.getRuntime().removeShutdownHook(killer);
        mend();
        for (Proxy proxy : proxies) {
            proxy.close();
        }
    }
}
