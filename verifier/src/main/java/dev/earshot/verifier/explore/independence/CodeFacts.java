package dev.earshot.verifier.explore.independence;

import dev.earshot.specs.IntTerm;
import dev.earshot.specs.Pid;
import dev.earshot.specs.ProcessHost;
import dev.earshot.specs.ProcessHost.Coins;
import dev.earshot.specs.ProcessHost.Coordinators;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.engine.loading.RoundFieldComparison;
import dev.earshot.specs.engine.output.Loggers;
import dev.earshot.specs.engine.parts.SequencePart;
import dev.earshot.specs.lockstep.Content;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.ProtocolStructure;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;

/**
 * What the code of an algorithm cannot do, because nothing it could run does it. Read from the instructions of all
 * methods that could run. Code that cannot be read, or that calls unknown methods, is assumed to do anything.
 *
 * @param readsRoundNumber whether a process may ask for {@code round()} or {@code phase()}
 * @param tellsProcessesApart whether anything may name a process, or look at messages in the order of their senders
 * @param namesProcesses whether anything may name a process by its number, rather than as itself, as a coordinator, or
 *     by the order of senders
 * @param tellsSendersApart whether the processes may do so, claims and assumptions aside: if not, an update depends on
 *     the contents of messages, and on how often each was received
 * @param onlyPicks whether nothing tells processes apart but {@code any} and {@code maxBy}, with conditions and keys
 *     that depend on the content of a message alone
 * @param senders what anything may learn of the senders of messages
 * @param claimsChange whether a claim may have side effects, so that its result for one process can depend on its
 *     evaluation for another
 * @param doubt why the code is not shown to be deterministic; empty if it is
 */
public record CodeFacts(
        boolean readsRoundNumber,
        boolean tellsProcessesApart,
        boolean namesProcesses,
        boolean tellsSendersApart,
        boolean onlyPicks,
        SenderUse senders,
        boolean claimsChange,
        Optional<String> doubt) {
    static final String OUTPUT = "()Ljava/util/Optional;";

    /** Keeps the doubt about determinism, and otherwise assumes that the code may do anything. */
    public CodeFacts withoutTheRest() {
        return new CodeFacts(true, true, true, true, false, SenderUse.NAMES, true, doubt);
    }

    /**
     * The facts about an algorithm and these functional objects: claims, assumptions, conditions.
     *
     * @param claims lambdas, or objects that lead to lambdas
     * @param inputs what processes start with: the same objects in all processes and runs
     */
    public static <P extends RoundProcess<?, ?>> CodeFacts of(Protocol<P> protocol, List<?> claims, List<?> inputs) {
        Reach processes = ofProcesses(protocol, inputs);
        Reach everything = everything(protocol, claims, inputs);
        boolean anything = everything.uses().contains(Known.Use.ANYTHING);
        return new CodeFacts(
                anything
                        || everything.uses().contains(Known.Use.ROUND_NUMBER)
                        || protocol.roundOrder().opening() > 0,
                tellsApart(everything),
                anything || everything.uses().contains(Known.Use.NUMBER_OF_PROCESS),
                tellsApart(processes),
                picks(everything) && !tellsApartOtherwise(everything) && !everything.tossesWhenGiven(),
                senderUse(everything),
                // the claims of a part look at states through a view, which hides what they have looked at
                anything
                        || everything.changesByOthers()
                        || ProtocolStructure.whole(protocol).isSequence(),
                Optional.ofNullable(everything.doubt()));
    }

    /**
     * Whether a number read from a process is shown to be a constant: it depends only on n and on final fields, such as
     * parameters.
     */
    public static <P extends RoundProcess<?, ?>> boolean isConstant(Protocol<P> protocol, IntTerm<P> number) {
        Reach reach = new Reach(new Classes(protocol.type()));
        ProtocolStructure.whole(protocol).all().skip(1).forEach(part -> reach.use(part.type()));
        reach.objects().of(number, "a number", Reach.Because.OF_CLAIM);
        reach.finish();
        return reach.doubt() == null
                && EnumSet.of(Known.Use.NOTHING).containsAll(reach.uses())
                && reach.fieldsRead().stream()
                        .noneMatch(name -> isStateField(protocol.type(), name)
                                || protocol.fields().fields().stream()
                                        .anyMatch(it -> it.getName().equals(name)));
    }

    /** Whether one of these claims may ask for a number of distinct values. */
    public static boolean countsValues(Protocol<?> protocol, List<?> claims) {
        Reach reach = new Reach(new Classes(protocol.type()));
        reach.use(protocol.type());
        claims.forEach(claim -> reach.objects().of(claim, "a claim", Reach.Because.OF_CLAIM));
        reach.finish();
        return reach.uses().contains(Known.Use.COUNTS_VALUES);
    }

    static <P extends RoundProcess<?, ?>> Reach everything(Protocol<P> protocol, List<?> claims, List<?> inputs) {
        Reach everything = new Reach(new Classes(protocol.type()));
        begin(everything, protocol, inputs);
        everything.call("output", OUTPUT, Reach.Because.OF_CLAIM);
        claims.forEach(claim -> everything.objects().of(claim, "a claim", Reach.Because.OF_CLAIM));
        everything.finish();
        if (everything.mutatingClaim() != null && protocol.fields().isMutable()) {
            everything.doubt(
                    everything.mutatingClaim() + " is called by a claim and may change a collection of the state");
        }
        return everything;
    }

    /**
     * Drops the doubt if the verifier reads all the code. It follows each value, and refuses what is not a function of the
     * state, the messages and an order of iteration.
     *
     * @param claims those of the specification that these facts are of
     * @param checkpoint runs often while the code is read
     */
    public <P extends RoundProcess<?, ?>> CodeFacts vouchedFor(
            Protocol<P> protocol, int n, List<?> claims, List<?> inputs, Runnable checkpoint) {
        if (doubt.isEmpty()) {
            return this;
        }
        // the reader knows one process, and no input
        Reach unread = new Reach(new Classes(protocol.type()));
        requireSameConstants(unread, process(protocol).process(), protocol);
        inputs.forEach(input -> unread.objects().owned(input, "an input"));
        unread.finish();
        TranslationCache.CachedTranslation read = TranslationCache.of(protocol, checkpoint);
        if (unread.doubt() != null || !read.isWhole() || !read.isFaithful(n, protocol.parameters())) {
            return this;
        }
        return new CodeFacts(
                readsRoundNumber,
                tellsProcessesApart,
                namesProcesses,
                tellsSendersApart,
                onlyPicks,
                senders,
                claimsChange,
                read.picks()
                        ? everything(protocol, claims, inputs).iteration().doubt()
                        : ShortCircuitingClaims.iteration(protocol, read, inputs)
                                .flatMap(IterationOrderAnalysis::doubt));
    }

    /** Whether a process may store a sum in a field. */
    public static <P extends RoundProcess<?, ?>> boolean increments(Protocol<P> protocol) {
        return ofProcesses(protocol, List.of()).increments();
    }

    /** What {@code init} and the rounds use. */
    static <P extends RoundProcess<?, ?>> Reach ofProcesses(Protocol<P> protocol, List<?> inputs) {
        Reach reach = new Reach(new Classes(protocol.type()));
        begin(reach, protocol, inputs);
        reach.finish();
        return reach;
    }

    private static boolean isStateField(Class<?> process, String name) {
        for (Class<?> c = process; c != RoundProcess.class; c = c.getSuperclass()) {
            for (Field field : c.getDeclaredFields()) {
                if (field.getName().equals(name) && !Modifier.isFinal(field.getModifiers())) {
                    return true;
                }
            }
        }
        return false;
    }

    /** What output() uses, whoever calls it. */
    static <P extends RoundProcess<?, ?>> Reach ofOutput(Protocol<P> protocol) {
        Reach reach = new Reach(new Classes(protocol.type()));
        reach.use(protocol.type());
        reach.objects().ofProcess(process(protocol).process(), protocol.fields().fields());
        reach.call("output", OUTPUT, Reach.Because.OF_CLAIM);
        reach.finish();
        return reach;
    }

    static <P extends RoundProcess<?, ?>> ProcessHost<P> process(Protocol<P> protocol) {
        return protocol.host(1, Pid.of(0), Coordinators.rotating(1), Coins.none());
    }

    private static SenderUse senderUse(Reach reach) {
        if (reach.uses().contains(Known.Use.ANYTHING)
                || reach.uses().contains(Known.Use.NUMBER_OF_PROCESS)
                || reach.iteration().byHashCodes().isPresent()) {
            return SenderUse.NAMES;
        }
        return reach.usesOwnOrder() || reach.tossesWhenGiven() ? SenderUse.ORDER : SenderUse.CHOICES;
    }

    private static boolean tellsApart(Reach reach) {
        return picks(reach) || tellsApartOtherwise(reach);
    }

    private static boolean picks(Reach reach) {
        return reach.uses().contains(Known.Use.PICK);
    }

    private static boolean tellsApartOtherwise(Reach reach) {
        return reach.uses().contains(Known.Use.ANYTHING)
                || reach.uses().contains(Known.Use.PROCESS)
                || reach.uses().contains(Known.Use.COORDINATOR)
                || reach.uses().contains(Known.Use.NUMBER_OF_PROCESS)
                || reach.usesOwnOrder();
    }

    private static <P extends RoundProcess<?, ?>> void begin(Reach reach, Protocol<P> protocol, List<?> inputs) {
        ProcessHost<P> host = process(protocol);
        reach.use(protocol.type());
        reach.objects().ofProcess(host.process(), protocol.fields().fields());
        for (SequencePart part : ProtocolStructure.whole(protocol).all().toList()) {
            for (Class<?> c = part.type(); c != RoundProcess.class; c = c.getSuperclass()) {
                reach.construct(c);
            }
            if (part.isSequence()) {
                reach.call("output", OUTPUT, Reach.Because.OF_PROCESS);
            }
        }
        requireSameConstants(reach, host.process(), protocol);
        inputs.forEach(input -> reach.objects().owned(input, "an input"));
        reach.call("init", "(Ljava/lang/Object;)V", Reach.Because.OF_PROCESS);
        reach.call("openingRounds", "()Ljava/util/List;", Reach.Because.OF_PROCESS);
        reach.call("rounds", "()Ljava/util/List;", Reach.Because.OF_PROCESS);
        for (int i = 0; i < protocol.rounds().size(); i++) {
            reach.use(host.roundAt(i).getClass());
            reach.objects().of(host.roundAt(i), "a round", Reach.Because.OF_PROCESS);
        }
        reach.call("send", "(Ldev/earshot/specs/Outbox;)V", Reach.Because.OF_PROCESS);
        reach.call("update", "(Ldev/earshot/specs/Mailbox;)V", Reach.Because.OF_PROCESS);
        reach.call("enough", "(Ldev/earshot/specs/Mailbox;)Z", Reach.Because.OF_PROCESS);
    }

    /** Processes that differ from the first by what they were made with are not alike. */
    private static <P extends RoundProcess<?, ?>> void requireSameConstants(
            Reach reach, P process, Protocol<P> protocol) {
        P next = protocol.make();
        ProtocolStructure.whole(protocol)
                .all()
                .forEach(part -> requireSameFields(reach, part.in(process), part.in(next)));
    }

    private static void requireSameFields(Reach reach, Object process, Object next) {
        for (Class<?> c = process.getClass(); c != RoundProcess.class; c = c.getSuperclass()) {
            for (Field field : c.getDeclaredFields()) {
                int modifiers = field.getModifiers();
                if (Modifier.isFinal(modifiers)
                        && !Modifier.isStatic(modifiers)
                        && !field.isSynthetic()
                        && !Loggers.isField(field)) {
                    try {
                        field.setAccessible(true);
                        if (!new RoundFieldComparison(process, next, Content::same)
                                        .areAlike(field.get(process), field.get(next))
                                && !Content.same(field.get(process), field.get(next))) {
                            reach.doubt("final field " + field.getName() + " of " + c.getName()
                                    + " differs between processes");
                        }
                    } catch (ReflectiveOperationException | RuntimeException e) {
                        reach.doubt("final field " + field.getName() + " of " + c.getName()
                                + " cannot be compared between processes");
                    }
                }
            }
        }
    }
}
