package dev.earshot.runtime.typed;

import akka.actor.Address;
import akka.actor.AddressFromURIString;
import com.typesafe.config.Config;
import dev.earshot.runtime.codec.Codec;
import dev.earshot.runtime.codec.MessageCodec;
import dev.earshot.runtime.core.ProcessContext;
import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.journal.Disk;
import dev.earshot.runtime.journal.FileDisk;
import dev.earshot.runtime.journal.JournalCodecs;
import dev.earshot.runtime.journal.JournalFile;
import dev.earshot.runtime.member.ResultStore;
import dev.earshot.runtime.node.NodeSettings;
import dev.earshot.runtime.node.Probe;
import dev.earshot.runtime.node.ReadQuorum;
import dev.earshot.runtime.notation.Policies;
import dev.earshot.runtime.policy.RoundPolicy;
import dev.earshot.runtime.storage.Founding;
import dev.earshot.runtime.text.UnknownFormException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import scala.Option;

/** What a {@link MemberBehavior} was given. The configuration supplies a missing policy or disk. */
record MemberSetup<P extends RoundProcess<?, ?>>(
        String group,
        int n,
        int self,
        Protocol<P> protocol,
        Class<?> values,
        @Nullable RoundPolicy policy,
        @Nullable LongFunction<?> joining,
        boolean sharesInputs,
        @Nullable ReadQuorum readQuorum,
        @Nullable Supplier<? extends Disk> disk,
        @Nullable Boolean isFirstStart,
        @Nullable Probe<P> probe) {
    private static final int LARGEST = 1 << 24;

    String name() {
        return "p" + self + " of the group '" + group + "'";
    }

    /** Throws a {@code ProtocolException} if inputs, messages, results or stored states cannot be written as bytes. */
    void checkTypes(boolean hasJournal) {
        Codec.ofInputs(protocol, values);
        Codec.ofOutputs(protocol, values);
        MessageCodec.of(protocol, values);
        if (hasJournal) {
            JournalCodecs.of(protocol, values);
        }
    }

    boolean isFirstStart(Config config) {
        return isFirstStart != null ? isFirstStart : config.getBoolean("first-start");
    }

    NodeSettings settings(Config config) {
        RoundPolicy rounds = policy != null ? policy : configuredPolicy(config);
        ProcessContext.check(protocol, n, rounds);
        return new NodeSettings(
                self,
                Founding.NEVER,
                rounds,
                count(config, "most-instances"),
                config.getString("results").equals("all") ? ResultStore.ALL : count(config, "results"),
                NodeSettings.INTAKE,
                JournalFile.FILE_BYTES,
                joining,
                sharesInputs);
    }

    private static RoundPolicy configuredPolicy(Config config) {
        try {
            return RoundPolicy.of(Policies.timeout(config.getString("timeout")));
        } catch (IllegalArgumentException e) {
            throw bad(config, "timeout", UnknownFormException.explain(e, Policies.TIMEOUTS));
        }
    }

    boolean hasJournal(Config config) {
        return disk != null || !config.getString("journal").equals("none");
    }

    @Nullable
    Disk newDisk(Config config) {
        if (disk != null) {
            return Objects.requireNonNull(disk.get(), "the supplier of disks returned null");
        }
        String folder = config.getString("journal");
        if (folder.isBlank() || folder.matches("off|false|no")) {
            throw bad(config, "journal", "expected a folder, or none");
        }
        if (folder.equals("none")) {
            return null;
        }
        checkTypes(true);
        return new FileDisk(Path.of(folder, group, "p" + self));
    }

    /** The nodes to which members announce themselves. */
    static List<Address> nodes(Config config) {
        List<Address> nodes = new ArrayList<>();
        for (String node : config.getStringList("nodes")) {
            Option<Address> address = AddressFromURIString.unapply(node);
            if (address.isEmpty() || !address.get().hasGlobalScope()) {
                throw bad(
                        config, "nodes", "'" + node + "' is not an address, such as akka://application@10.0.0.1:25520");
            }
            nodes.add(address.get());
        }
        return nodes;
    }

    RefusedException takenBy(String holder) {
        return new RefusedException(name() + " runs already, as " + holder
                + "; give each actor a process of its own, or wait until that one has stopped");
    }

    static int count(Config config, String key) {
        int value = config.getInt(key);
        if (value < 1 || value > LARGEST) {
            throw bad(config, key, "expected a whole number from 1 to " + LARGEST);
        }
        return value;
    }

    private static RefusedException bad(Config config, String key, String why) {
        return new RefusedException(config.getValue(key).origin().description() + ": " + key + " is '"
                + config.getAnyRef(key) + "': " + why);
    }
}
