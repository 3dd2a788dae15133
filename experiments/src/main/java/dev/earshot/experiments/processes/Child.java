package dev.earshot.experiments.processes;

import dev.earshot.experiments.DrawnFaults;
import dev.earshot.experiments.Models;
import dev.earshot.experiments.Parameters;
import dev.earshot.experiments.Setting;
import dev.earshot.experiments.SettingText;
import dev.earshot.experiments.latency.DelayFileRules;
import dev.earshot.experiments.latency.TraceClock;
import dev.earshot.runtime.akka.cluster.GroupConfig;
import dev.earshot.runtime.codec.ByteReader;
import dev.earshot.runtime.codec.Codec;
import dev.earshot.runtime.core.Counters;
import dev.earshot.runtime.core.RunObserver;
import dev.earshot.runtime.faults.Faults;
import dev.earshot.runtime.faults.Incident;
import dev.earshot.runtime.faults.Operated;
import dev.earshot.runtime.model.MeasureRecipient;
import dev.earshot.runtime.model.MessageMeter;
import dev.earshot.runtime.node.Member;
import dev.earshot.runtime.node.Probe;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.engine.loading.ClassPathLoader;
import dev.earshot.specs.lockstep.Protocol;
import java.io.BufferedReader;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The JVM of one process. It reads the numbers of incidents from its standard input, and ends when that does. */
final class Child<P extends RoundProcess<?, ?>> implements Probe<P>, Operated {
    /** In the place of an incident: the network is as set from now on. */
    static final int BEGIN = -1;

    static final String ACKNOWLEDGED = "incident ";

    /** What all children of a group are to run. */
    record Order(SettingText setting, List<String> classPath, List<String> directories, long seed) {}

    static final Codec<Order> ORDERS = Codec.of(Order.class);

    private final Protocol<P> protocol;
    private final int self;
    private final long seed;
    private final Faults faults;
    /** Those drawn so far; the parent names them by their indices. */
    private final List<Incident> incidents = new ArrayList<>();

    private final MessageMeter meter = new MessageMeter(new MeasureRecipient() {});
    private final History<P> history;
    private final OutputStream file;
    private Member<?, ?> member;

    private Child(Protocol<P> protocol, int self, long seed, OutputStream file) {
        this.protocol = protocol;
        this.self = self;
        this.seed = seed;
        this.faults = Faults.seeded(seed).metered(meter);
        this.history = new History<>(protocol);
        this.file = file;
    }

    /** Takes the folder of the group, the index of the process, and the file for its history. */
    public static void main(String[] args) {
        try {
            Path folder = Path.of(args[0]);
            Order order = ORDERS.read(new ByteReader(Files.readAllBytes(folder.resolve("order"))));
            List<URL> places = new ArrayList<>();
            for (String place : order.classPath()) {
                places.add(URI.create(place).toURL());
            }
            ClassLoader classes =
                    new ClassPathLoader("--classpath", places.toArray(URL[]::new), Child.class.getClassLoader());
            classes.setDefaultAssertionStatus(true);
            List<Path> directories = order.directories().stream().map(Path::of).toList();
            Setting setting = order.setting().read(new Models(classes, directories, DelayFileRules.STORED_STUDY));
            new Child<>(setting.protocol(), Integer.parseInt(args[1]), order.seed(), new FileOutputStream(args[2]))
                    .run(setting.parameters(), GroupConfig.read(folder.resolve("group.conf")));
        } catch (Throwable thrown) {
            end(thrown);
        }
        Runtime.getRuntime().halt(0);
    }

    private static void end(Throwable reason) {
        System.err.println(reason);
        Runtime.getRuntime().halt(1);
    }

    private void run(Parameters parameters, GroupConfig config) throws IOException {
        DrawnFaults drawn = parameters.draw(seed);
        incidents.addAll(drawn.incidents());
        faults.clocks(drawn.clocks()).aligned(parameters.design().paired());
        BufferedReader lines = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.US_ASCII));
        // a process that comes back finds the network as it is by then
        while (lines.ready()) {
            happen(lines.readLine(), parameters, drawn);
        }
        member = Member.ofAny(protocol).policy(parameters.policy()).probe(this).join(config, "p" + self);
        member.stopped().whenComplete((nothing, reason) -> end(reason));
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            happen(line, parameters, drawn);
        }
    }

    private void happen(String line, Parameters parameters, DrawnFaults drawn) {
        String[] incidentAndTime = line.split(" ", -1);
        int incident = Integer.parseInt(incidentAndTime[0]);
        if (incident == BEGIN) {
            TraceClock.startAt(faults, Long.parseLong(incidentAndTime[1]));
            faults.network(parameters.network());
        } else {
            while (incidents.size() <= incident) {
                incidents.addAll(drawn.drawNext());
            }
            incidents.get(incident).on(this);
        }
        System.out.println(acknowledgement(incident));
    }

    static String acknowledgement(int incident) {
        return ACKNOWLEDGED + incident + " has happened";
    }

    /** The parent kills it. */
    @Override
    public void crash(int process) {}

    @Override
    public void restart(int process) {}

    @Override
    public void pause(int process, long nanos) {
        if (process == self && member != null) {
            member.pause(Duration.ofNanos(nanos));
        }
    }

    @Override
    public Faults faults() {
        return faults;
    }

    @Override
    public long seed() {
        return seed;
    }

    @Override
    public RunObserver<P> observer(long instance) {
        return history.observer(instance);
    }

    @Override
    public void flush(long posted, Counters.Counts counts) {
        try {
            history.write(Traffic.of(meter, counts), file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
