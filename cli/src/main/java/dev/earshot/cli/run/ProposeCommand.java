package dev.earshot.cli.run;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import dev.earshot.cli.console.Words;
import dev.earshot.cli.options.GroupFileOptions;
import dev.earshot.cli.options.InputTexts;
import dev.earshot.cli.options.OptionValues;
import dev.earshot.cli.options.Question;
import dev.earshot.cli.report.Answer;
import dev.earshot.runtime.akka.Decisions;
import dev.earshot.runtime.akka.cluster.GroupConfig;
import dev.earshot.runtime.client.Client;
import dev.earshot.runtime.client.Contact;
import dev.earshot.runtime.notation.NamedValues;
import dev.earshot.runtime.wire.Endpoint;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.lockstep.Content;
import dev.earshot.specs.lockstep.Protocol;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Proposes to a group that is running. */
@picocli.CommandLine.Command(
        name = "propose",
        description = {
            "Propose instances to a group on several machines, and show what it decides.",
            "Inputs for a member that is not reached go through one that is."
        })
public final class ProposeCommand extends Question {
    private static final Duration PATIENCE = Duration.ofSeconds(2);

    @Mixin
    GroupFileOptions file;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "ALGORITHM",
            description = "The algorithm (default: that of the file).")
    String protocol;

    @Option(
            names = "--inputs",
            paramLabel = "VALUES",
            description = "The inputs of p0, p1, …, as in 3,1,2 (default: different ones).")
    String inputs;

    @Option(
            names = "--instances",
            paramLabel = "COUNT",
            defaultValue = "1",
            converter = OptionValues.Positive.class,
            description = "How many instances to propose, with the same inputs (default: 1).")
    int instances;

    @Option(
            names = "--in-flight",
            paramLabel = "COUNT",
            defaultValue = "64",
            converter = OptionValues.Positive.class,
            description = "How many may be undecided at the same time (default: 64).")
    int inFlight;

    @Option(
            names = "--from",
            paramLabel = "INSTANCE",
            description =
                    "The number of the first one; a decided one gives its result again (default: the next unused).")
    Long from;

    @Option(
            names = "--group",
            paramLabel = "INDEX",
            description = "In which group, if the file has several (default: 0).")
    int index;

    @Option(names = "--through", paramLabel = "PROCESS", description = "Talk to this member only (default: to all).")
    String through;

    @Option(
            names = "--limit",
            paramLabel = "LIMIT",
            defaultValue = "30s",
            description = "When to give up waiting (default: 30s).")
    String limit;

    @Override
    protected boolean canBeCutShort() {
        return true;
    }

    @Override
    protected Answer answer(Console console) throws InterruptedException {
        GroupConfig group = file.read(console);
        Protocol<?> algorithm = file.protocol(console, group, protocol);
        List<Object> values = InputTexts.parse(inputs, algorithm, group.n());
        Duration longest = limit();
        PidSet members = through == null ? PidSet.all(group.n()) : PidSet.of(Pid.of(group.indexOf(through)));
        try (Client client = Client.connect(
                group,
                algorithm,
                new Client.Settings(Integer.class, members, index, PATIENCE, file.insecure.allowed))) {
            Contact.refuseMisfit(client.contacts());
            reportTroubles(console, group, client, members);
            Comparing results =
                    new Comparing(client, algorithm.spec().agreesOnOutput(), from == null ? client.next() : from);
            long first = results.next;
            InstanceCounts tally = new InstanceCounts();
            long start = console.clock().getAsLong();
            new Proposer(
                            results::propose,
                            values,
                            instances,
                            Math.min(inFlight, group.mostInstances()),
                            longest,
                            () -> isInterrupted() || results.different != null)
                    .run(tally, console);
            results.over = true;
            tally.unwatched("a client checks no claims; " + results.summary());
            RunAnswer<?> ran = new RunAnswer<>(
                    algorithm,
                    values,
                    instances,
                    tally,
                    console.clock().getAsLong() - start,
                    "in '" + group.name() + "', from number " + first,
                    List.of(),
                    Optional.empty());
            if (results.different != null) {
                return ran.disagreed(results.different);
            }
            return tally.failure()
                    .map(RunCommand::ofAlgorithm)
                    .map(failure -> ran.undefined(failure, arguments -> file.command(console, group, arguments)))
                    .orElseGet(() -> ran.unrefuted(Optional.empty(), Optional.empty()));
        } catch (IllegalArgumentException e) {
            throw new InputException(e.getMessage(), e);
        }
    }

    private Duration limit() {
        try {
            return NamedValues.span(limit);
        } catch (IllegalArgumentException e) {
            throw new InputException("--limit: " + e.getMessage(), e);
        }
    }

    private static void reportTroubles(Console console, GroupConfig group, Client client, PidSet members) {
        List<String> troubles = new ArrayList<>();
        for (Pid p : members) {
            Contact contact = client.contacts().get(p.index());
            Endpoint where = group.members().get(p.index());
            if (contact.status().isEmpty()) {
                troubles.add(
                        contact.misfit()
                                ? contact.trouble()
                                : p + " at " + where.host() + ":" + where.clientPort() + " does not answer: "
                                        + contact.trouble());
            } else if (!contact.status().get().admitted()) {
                console.err().println(p + " is new, and waits until all others are up");
            }
        }
        if (troubles.size() == members.size()) {
            throw new InputException(String.join("; ", troubles) + "; start the members with earshot node");
        }
        troubles.forEach(console.err()::println);
    }

    /** Numbers the instances, and compares what the members tell of each. */
    private static final class Comparing {
        final Client client;
        final boolean agreement;
        final AtomicInteger compared = new AtomicInteger();
        final AtomicInteger forgotten = new AtomicInteger();
        final Map<Integer, Integer> silent = new ConcurrentSkipListMap<>();
        long next;
        volatile boolean over;
        volatile Decisions<Object> different;

        Comparing(Client client, boolean agreement, long first) {
            this.client = client;
            this.agreement = agreement;
            this.next = first;
        }

        CompletionStage<Decisions<Object>> propose(List<Object> values) {
            return client.propose(next++, values).thenApply(this::compare);
        }

        /** An instance that is cancelled counts as undecided. */
        private Decisions<Object> compare(Decisions<Object> decisions) {
            List<Decisions.Outcome<Object>> outcomes = decisions.outcomes();
            if (over || outcomes.stream().allMatch(Decisions.Outcome.none()::equals)) {
                forgotten.addAndGet(over ? 0 : 1);
                throw new CancellationException();
            }
            IntStream.range(0, outcomes.size())
                    .filter(p -> outcomes.get(p).value().isEmpty())
                    .forEach(p -> silent.merge(p, 1, Integer::sum));
            List<Object> told = outcomes.stream()
                    .flatMap(outcome -> outcome.value().stream())
                    .toList();
            if (agreement && told.size() > 1) {
                compared.incrementAndGet();
                if (told.stream().anyMatch(value -> Content.differ(value, told.get(0)))) {
                    different = decisions;
                }
            }
            return decisions;
        }

        String summary() {
            return (compared.get() == 0
                            ? "it compared no results"
                            : "several members reported the same result in " + Words.count(compared.get(), "instance"))
                    + silent.entrySet().stream()
                            .map(it -> "; p" + it.getKey() + " reported no result in "
                                    + Words.count(it.getValue(), "instance"))
                            .collect(Collectors.joining())
                    + (forgotten.get() == 0
                            ? ""
                            : "; no member that answered remembers a result of "
                                    + Words.count(forgotten.get(), "instance"));
        }
    }
}
