package dev.earshot.verifier.explore.independence;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidMap;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProcessHost.Coordinators;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.SequenceDriver;
import dev.earshot.specs.SequenceSpecBuilder;
import dev.earshot.specs.Spec;
import dev.earshot.specs.engine.parts.SequenceSide;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.heardof.Topology;
import dev.earshot.specs.heardof.ValueFaults;
import java.util.Set;
import java.util.function.Predicate;

/** What is known of the methods of the model that authors call. Anything unlisted counts as unknown. */
final class Known {
    /** What a call can make code depend on. */
    enum Use {
        /** Only the content of its arguments. */
        NOTHING,
        /** The number of the round. */
        ROUND_NUMBER,
        /** Which process this is, or another. */
        PROCESS,
        /** Which of the messages that qualify comes first. */
        PICK,
        /** A coin. */
        COIN,
        /** Which process coordinates. */
        COORDINATOR,
        /** The number of a process, or how processes or messages print. */
        NUMBER_OF_PROCESS,
        /** The number of distinct values; by an equality that is not transitive it depends on which process is first. */
        COUNTS_VALUES,
        /** The order or equality that messages state of themselves. */
        OWN_ORDER,
        /** It changes an object, which only the code that made it may notice. */
        CHANGES,
        /** Not known. */
        ANYTHING
    }

    private Known() {}

    /** What a call of a method that this class of the model declares uses. */
    static Use ofModel(Class<?> owner, String name, String descriptor) {
        if (owner == RoundProcess.class) {
            return switch (name) {
                case "round", "phase" -> Use.ROUND_NUMBER;
                case "position", "inTurn", "left", "right" -> Use.NUMBER_OF_PROCESS;
                case "id" -> Use.PROCESS;
                case "rotating" -> Use.COORDINATOR;
                case "coin" -> Use.COIN;
                case "<init>", "n", "init", "rounds", "openingRounds", "output" -> Use.NOTHING;
                default -> Use.ANYTHING;
            };
        }
        if (owner == SequenceDriver.class || owner.getPackageName().equals(SequenceSide.class.getPackageName())) {
            // they only pass calls on to the parts, whose methods are all looked at
            return name.equals("handedOver") ? Use.ROUND_NUMBER : Use.NOTHING;
        }
        if (owner == Mailbox.class) {
            return switch (name) {
                case "commonCoin",
                        "size",
                        "isEmpty",
                        "isMajority",
                        "isComplete",
                        "where",
                        "count",
                        "exists",
                        "forAll" -> Use.NOTHING;
                case "min", "max", "smallest", "smallestMostOften", "countOf" -> Use.OWN_ORDER;
                case "any", "maxBy", "maxByLong" -> Use.PICK;
                case "has", "from", "iterator", "stream" -> Use.PROCESS;
                case "senders", "union", "intersection" -> Use.NUMBER_OF_PROCESS;
                default -> Use.ANYTHING;
            };
        }
        if (owner == Pid.class) {
            return name.equals("equals") ? Use.PROCESS : Use.NUMBER_OF_PROCESS;
        }
        if (owner == PidSet.class) {
            return Use.NUMBER_OF_PROCESS;
        }
        if (owner == PidMap.class) {
            return Set.of("of", "get", "with", "where", "equals").contains(name) ? Use.NUMBER_OF_PROCESS : Use.ANYTHING;
        }
        if (owner == Outbox.class) {
            return name.equals("broadcast") ? Use.NOTHING : Use.PROCESS;
        }
        // the name of a lambda holds that of its method
        if (owner == Coordinators.class
                || owner == Topology.class
                || owner == ValueFaults.class && name.contains("onlyFirstLie")) {
            return Use.NUMBER_OF_PROCESS;
        }
        if (owner.getSimpleName().equals("Global") && name.equals("distinct")
                || owner == Consensus.class && name.contains("atMost")) {
            return Use.COUNTS_VALUES;
        }
        if (owner.getSimpleName().equals("Global")) {
            return descriptor.startsWith("(Ldev/earshot/specs/Pid;)") ? Use.PROCESS : Use.NOTHING;
        }
        boolean stating = owner.getNestHost() == Spec.class
                || owner == SequenceSpecBuilder.class
                || owner == GoodPhases.class
                || owner == Consensus.class
                || owner.getPackageName().equals(PerRound.class.getPackageName())
                || owner == Round.class
                || owner == ProtocolException.class;
        return stating || owner.isInterface() && !name.equals("none") ? Use.NOTHING : Use.ANYTHING;
    }

    /**
     * Whether a lambda of the model looks at processes only through the terms that it captured. That is "values are inputs" of
     * {@link Consensus#claim}; the other claims of that class read the output.
     */
    static boolean callsOnlyWhatItCaptured(String owner, String method) {
        return owner.equals(Consensus.class.getName().replace('.', '/')) && method.startsWith("lambda$claim$");
    }

    /** Whether identity coincides with equality of content for this type, or it is a process type. */
    static boolean isComparedByIdentity(String internalName, Predicate<String> isEnum) {
        return internalName.equals("dev/earshot/specs/Pid")
                || internalName.equals("java/lang/Class")
                || isEnum.test(internalName);
    }
}
