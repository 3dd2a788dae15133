package dev.earshot.verifier.bytecode.order;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.ProcessHost;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.engine.values.CompositeValues;
import dev.earshot.specs.engine.values.StableValueText;
import dev.earshot.specs.lockstep.CodeIdentity;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.RecordedCoins;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Runs copies of an algorithm on the same random schedules, and compares their states. Engines fix the order of stored
 * and sent collections, but not of those that code makes and iterates within one step.
 */
public final class HashOrderCheck {
    /** Two constants have the same order in all of so many copies about once in a thousand times. */
    private static final int COPIES_WITH_ENUMS = 12;

    private static final Pattern TABLES = Pattern.compile("java/util/(Hash)?(Set|Map)|java/util/stream/Collectors");

    private record Seen(String round, String what, String value) {}

    private HashOrderCheck() {}

    /** The copies could not be made or run. */
    public static final class Untested extends RuntimeException {
        private static final long serialVersionUID = 1;

        private Untested(Protocol<?> protocol, Throwable cause) {
            super(protocol.name() + " was not tested for dependence on hash order: " + cause.getMessage(), cause);
        }
    }

    /**
     * A message that names the first step that differs between the copies, if one does.
     *
     * @throws Untested as when inputs cannot be generated
     */
    public static Optional<String> dependence(Protocol<?> protocol) {
        List<Class<?>> classes = CodeIdentity.Used.by(protocol.type()).stream()
                .filter(type -> !type.getName().startsWith(Spec.class.getPackageName() + "."))
                .toList();
        if (classes.stream().noneMatch(HashOrderCheck::usesTables)) {
            return Optional.empty();
        }
        int copies = classes.stream().anyMatch(Class::isEnum) ? COPIES_WITH_ENUMS : 2;
        try {
            List<AllowedRun> runs = AllowedRun.drawn(protocol);
            List<Seen> first = List.of();
            for (int copy = 0; copy < copies; copy++) {
                List<Seen> seen = runs(
                        Protocol.of(
                                RehashedClassCopies.of(protocol.type(), classes, copy % 2 == 1), protocol.parameters()),
                        runs);
                first = copy == 0 ? seen : first;
                for (int i = 0; i < Math.min(first.size(), seen.size()); i++) {
                    if (!seen.get(i).equals(first.get(i))) {
                        return Optional.of(text(protocol, first.get(i)));
                    }
                }
            }
            return Optional.empty();
        } catch (ClassNotFoundException | LinkageError | ProtocolException | IllegalArgumentException e) {
            throw new Untested(protocol, e);
        }
    }

    private static String text(Protocol<?> protocol, Seen seen) {
        return "in " + protocol.name() + "." + seen.round + ", " + seen.what
                + " differs between JVMs, so a result would hold in this JVM only. The usual cause is iterating over Set.of, Set.copyOf, Map.of, Map.copyOf, or a hash table with enums in its keys. Sort the elements, or use a TreeSet, TreeMap or EnumMap.";
    }

    /** Reads the bytes as text, so that an algorithm without sets and maps does not pay for a parser. */
    private static boolean usesTables(Class<?> type) {
        try (InputStream in = type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
            return in != null
                    && TABLES.matcher(new String(in.readAllBytes(), StandardCharsets.ISO_8859_1))
                            .find();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static <P extends RoundProcess<?, ?>> List<Seen> runs(Protocol<P> protocol, List<AllowedRun> runs) {
        List<Seen> seen = new ArrayList<>();
        for (AllowedRun run : runs) {
            String outcome = "returns";
            try {
                run(protocol, run, seen);
            } catch (RuntimeException | AssertionError | StackOverflowError e) {
                // the engine reports a failure
                outcome = "throws";
            }
            seen.add(new Seen("rounds()", "whether a step throws", outcome));
        }
        return seen;
    }

    private static <P extends RoundProcess<?, ?>> void run(Protocol<P> protocol, AllowedRun run, List<Seen> seen) {
        List<Object> inputs = run.inputsOf(protocol);
        int n = inputs.size();
        RecordedCoins coins = RecordedCoins.seeded(run.seed());
        List<ProcessHost<P>> hosts = new ArrayList<>();
        for (int p = 0; p < n; p++) {
            hosts.add(protocol.host(n, Pid.of(p), ProcessHost.Coordinators.rotating(n), coins));
            hosts.get(p).init(inputs.get(p));
            observe(protocol, hosts.get(p), "init", seen);
        }
        for (int round = 0; round < run.rounds().size(); round++) {
            List<Outbox.Outgoing<Object>> sent = new ArrayList<>();
            for (int p = 0; p < n; p++) {
                sent.add(new Outbox.Outgoing<>(n));
                hosts.get(p).send(sent.get(p));
            }
            for (int p = 0; p < n; p++) {
                Mailbox.Incoming<Object> in = new Mailbox.Incoming<>(n);
                for (Pid q : run.rounds().get(round).of(Pid.of(p))) {
                    if (sent.get(q.index()).to(p) != null) {
                        in.put(q.index(), sent.get(q.index()).to(p));
                    }
                }
                hosts.get(p).update(in.mailbox());
                observe(protocol, hosts.get(p), protocol.roundName(round), seen);
            }
        }
    }

    private static <P extends RoundProcess<?, ?>> void observe(
            Protocol<P> protocol, ProcessHost<P> host, String round, List<Seen> seen) {
        Object[] values = protocol.fields().values(host.process());
        for (int f = 0; f < values.length; f++) {
            seen.add(new Seen(round, "field " + protocol.fields().names().get(f), shown(values[f])));
        }
        seen.add(new Seen(round, "the output", shown(host.output())));
    }

    /** The values of two copies have different classes, so they are compared as text. */
    private static String shown(@Nullable Object value) {
        return value != null && CompositeValues.isComposite(value)
                ? StableValueText.byParts(value, ",", HashOrderCheck::shown)
                : String.valueOf(value);
    }
}
