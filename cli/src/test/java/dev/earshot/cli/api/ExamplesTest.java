package dev.earshot.cli.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.javadsl.Behaviors;
import akka.pattern.StatusReply;
import com.typesafe.config.ConfigFactory;
import dev.earshot.log.LocalGroup;
import dev.earshot.log.LogAdmin;
import dev.earshot.log.LogClient;
import dev.earshot.log.LogHost;
import dev.earshot.log.Read;
import dev.earshot.log.ReplicatedLog;
import dev.earshot.log.Result;
import dev.earshot.log.StateMachine;
import dev.earshot.log.typed.LogBehavior;
import dev.earshot.protocols.Catalog;
import dev.earshot.protocols.consensus.LastVoting;
import dev.earshot.protocols.consensus.OneThirdRule;
import dev.earshot.runtime.akka.Decisions;
import dev.earshot.runtime.akka.Group;
import dev.earshot.runtime.akka.Replay;
import dev.earshot.runtime.akka.cluster.GroupConfig;
import dev.earshot.runtime.akka.cluster.Loopback;
import dev.earshot.runtime.client.Client;
import dev.earshot.runtime.faults.Delay;
import dev.earshot.runtime.faults.Faults;
import dev.earshot.runtime.monitor.RunFacts;
import dev.earshot.runtime.node.Decision;
import dev.earshot.runtime.node.Member;
import dev.earshot.runtime.node.ReadQuorum;
import dev.earshot.runtime.policy.Closing;
import dev.earshot.runtime.policy.RoundPolicy;
import dev.earshot.runtime.policy.Synchroniser;
import dev.earshot.runtime.policy.TimeoutPolicy;
import dev.earshot.runtime.sim.Episode;
import dev.earshot.runtime.sim.Simulation;
import dev.earshot.runtime.typed.MemberBehavior;
import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.itf.ItfFile;
import dev.earshot.specs.itf.ItfWriter;
import dev.earshot.specs.itf.Recording;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Scenario;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.sampling.Sample;
import dev.earshot.specs.sampling.Sampler;
import dev.earshot.specs.toy.ToyPriceVote;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.explore.Explorer;
import dev.earshot.verifier.explore.answer.Exploration;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import dev.earshot.verifier.junit.Algorithms;
import dev.earshot.verifier.junit.Earshot;
import dev.earshot.verifier.junit.Expectation;
import dev.earshot.verifier.report.Format;
import dev.earshot.verifier.report.Reports;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Every example in the Javadoc of the API is compiled and run: in this file, or in an example of the manual. */
class ExamplesTest {
    private static final Pattern EXAMPLE = Pattern.compile("(?s)<pre>\\{@code\\n(.*?)\\* }</pre>");
    private static final List<String> COMPILED = Stream.of(
                    "cli/src/test/java/dev/earshot/cli/api/ExamplesTest.java",
                    "docs/examples/BallotVote.java",
                    "docs/examples/sequences/Auction.java")
            .map(file -> compact(MainSourceFile.read(MainSourceFile.ROOT.resolve(file))))
            .toList();

    @TempDir
    Path folder;

    @Test
    void every_example_in_javadoc_stands_in_a_compiled_file() {
        assertThat(MainSourceFile.api())
                .allSatisfy(source -> assertThat(uncompiled(source.text()))
                        .as("examples of %s", source.name())
                        .isEmpty());
    }

    @Test
    void a_planted_example_with_another_method_is_found() {
        String javadoc = MainSourceFile.read(
                MainSourceFile.ROOT.resolve("specs/src/main/java/dev/earshot/specs/sampling/Sampler.java"));

        assertThat(uncompiled(javadoc.replace("10_000).seed(", "10_000).seeded(")))
                .hasSize(1);
    }

    @Test
    void an_excepted_claim_leaves_telling_on() {
        Protocol<ToyPriceVote> protocol = ToyPriceVote.claiming(spec -> {
            spec.invariant("a decision is held", g -> g.forAll(p -> !p.decided() || p.decided(p.x)));
            spec.allowTelling("a decision is held");
        });

        assertThat(protocol.telling().isOn()).isTrue();
    }

    @Test
    void the_packages_where_users_start_have_an_example() {
        assertThat(MainSourceFile.api().stream()
                        .filter(source -> source.name().endsWith("/package-info"))
                        .filter(source -> EXAMPLE.matcher(source.text()).find())
                        .map(source -> source.folder().substring("dev/earshot/".length())))
                .contains("specs", "specs/heardof", "specs/lockstep", "protocols")
                .contains("runtime/akka", "runtime/node", "runtime/sim", "runtime/policy", "runtime/faults")
                .contains("verifier", "verifier/junit", "verifier/explore", "verifier/report");
    }

    private static List<String> uncompiled(String source) {
        return EXAMPLE.matcher(source)
                .results()
                .map(example -> example.group(1).replaceAll("(?m)^ *\\*", ""))
                .filter(example -> COMPILED.stream()
                        .noneMatch(file ->
                                Stream.of(example.split("// \\.{3}")).allMatch(part -> file.contains(compact(part)))))
                .toList();
    }

    private static String compact(String code) {
        return code.replaceAll("\\s|@Override", "");
    }

    public static final class HalfRule extends DecidingProcess<Integer, Integer> {
        Integer x;

        @Override
        protected void init(Integer input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Vote());
        }

        final class Vote extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(x);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                if (2 * in.countOf(x) >= n()) {
                    decide(x);
                }
            }
        }

        static final class Claims implements Specification<HalfRule> {
            @Override
            public void specify(Spec<HalfRule> spec) {
                // false: two halves can decide different values
                spec.property("agreement", Consensus.agreement());
            }
        }
    }

    @Test
    void good_rounds_come_several_times() {
        Protocol<HalfRule> protocol = Protocol.of(HalfRule::new, spec -> {
            spec.termination("all decide")
                    .when(PerRound.uniformMoreThan(2, 3))
                    .then("all have decided", Consensus.allDecided())
                    .times(2);
        });

        assertThat(protocol.spec().terminations().get(0).links()).hasSize(2);
    }

    @Test
    void good_rounds_tolerate_crashes() {
        Protocol<HalfRule> protocol = Protocol.of(HalfRule::new, spec -> {
            spec.termination("all decide")
                    .when(PerRound.uniformMoreThan(2, 3))
                    .then("all have decided", Consensus.allDecided())
                    .times(2)
                    .tolerates("fewer than n/3");
        });

        assertThat(protocol.spec().crashClaims()).hasSize(1);
    }

    @Test
    void a_good_round_gets_its_claim_later() {
        Protocol<HalfRule> protocol = Protocol.of(HalfRule::new, spec -> {
            spec.termination("ends").when(PerRound.complete()).then().then("all have decided", Consensus.allDecided());
            spec.afterGoodRound("ends", 1, "one value", g -> g.forAll(p -> g.forAll(q -> p.x.equals(q.x))));
        });

        assertThat(protocol.spec().terminations().get(0).links().get(0).reached())
                .isEqualTo("one value");
    }

    @Tag("medium")
    @Test
    void a_verifier_needs_no_lemma_file() {
        Protocol<HalfRule> protocol = Protocol.of(HalfRule::new);

        Report report =
                new Verifier().withLemmas(Path.of("earshot-lemmas"), false).verify(protocol);

        assertThat(report.exitCode()).isEqualTo(1);
    }

    @Tag("medium")
    @Test
    void an_algorithm_is_named_as_broken() {
        Algorithms all = Algorithms.beside(HalfRule.class).broken(HalfRule.class, Expectation.refuted("agreement"));

        assertThatThrownBy(() -> all.except(HalfRule.class, "again")).hasMessageContaining("is named twice");
    }

    @Test
    void a_specification_assumes_predicates_and_names_good_rounds() {
        Protocol<HalfRule> protocol = Protocol.of(HalfRule::new, spec -> {
            spec.assume(PerRound.noSplit());
            spec.termination("all decide")
                    .when(PerRound.uniformMoreThan(2, 3))
                    .then("all have decided", Consensus.allDecided());
            spec.termination("all decide in two steps")
                    .when(PerRound.uniformMoreThan(2, 3))
                    .then("all hold one value", g -> g.forAll(p -> g.forAll(q -> p.x.equals(q.x))))
                    .when(PerRound.uniformMoreThan(2, 3))
                    .then("all have decided", Consensus.allDecided());
        });

        assertThat(protocol.spec().assumptions()).hasSize(1);
    }

    @Test
    void an_algorithm_of_the_catalogue_is_found_by_name_and_sampled() {
        Protocol<?> byClass = Protocol.of(OneThirdRule<Integer>::new);
        Protocol<?> byName = Catalog.find("OneThirdRule").orElseThrow().load(4, Map.of());
        Protocol<HalfRule> protocol = Protocol.of(HalfRule::new);
        Sample sample = Sampler.of(protocol, 4).runs(10_000).seed(7).sample();

        assertThat(byName.name()).isEqualTo(byClass.name());
        assertThat(sample.failure()).isPresent();
    }

    @Test
    void a_scenario_is_scripted() {
        Scenario.of(OneThirdRule<Integer>::new)
                .inputs(3, 1, 2)
                .round(Scenario.heard(0, 1, 2), Scenario.heard(1), Scenario.heard())
                .assertNoOutput(0)
                .roundsWithoutLoss(2)
                .assertOutput(0, 1);
    }

    @Test
    void rounds_are_executed_in_lock_step() {
        Lockstep<?> run = Lockstep.start(Protocol.of(OneThirdRule<Integer>::new), List.of(3, 1, 2));
        run.step(HeardOfSets.complete(3));
        run.step(HeardOfSets.complete(3));
        Optional<?> decision = run.output(Pid.of(0)); // 1

        assertThat(decision).isEqualTo(Optional.of(1));
    }

    @Test
    void a_counterexample_is_explored_written_and_replayed() throws IOException, ClassNotFoundException {
        Exploration exploration = Explorer.explore(Protocol.of(HalfRule::new), ExplorationOptions.of(2));
        boolean isRefuted = exploration instanceof Exploration.Refuted;
        Path path = folder.resolve("run.itf.json");
        ItfWriter.write(Protocol.of(HalfRule::new), counterexample(), path);
        ItfFile file = ItfFile.read(path);
        Protocol<?> protocol = Protocol.of(Class.forName(file.protocol()), file.parameters());
        Recording recording = file.decode(protocol);
        Optional<String> difference = recording.firstDifference(Trace.execute(protocol, recording.schedule()));

        assertThat(isRefuted).isTrue();
        assertThat(difference).isEmpty();
    }

    @Test
    void a_group_with_faults_is_simulated() {
        RoundPolicy policy = RoundPolicy.of(TimeoutPolicy.backoff(Duration.ofMillis(20), 2, Duration.ofSeconds(1)))
                .withClosing(Closing.ALL);
        Faults faults = Faults.seeded(7).loss(0.1).delay(Delay.uniform(Duration.ofMillis(1), Duration.ofMillis(9)));
        Protocol<LastVoting<Integer>> protocol = Protocol.of(LastVoting<Integer>::new);
        Simulation<LastVoting<Integer>> simulation = new Simulation<>(protocol, 3, policy, faults, 0);
        Episode<LastVoting<Integer>> episode = Episode.start(simulation, protocol, 1, List.of(3, 1, 2));
        while (!episode.isOver() && simulation.advance(Duration.ofMinutes(1).toNanos())) {
            // one event at a time
        }
        episode.finish();
        Optional<Episode.Result> result = episode.result(0);
        RunFacts facts = RunFacts.of(protocol, episode.record());
        boolean isCovered = facts.keptAssumptions();

        assertThat(result).isPresent();
        assertThat(isCovered).isTrue();
    }

    @Test
    @Tag("heavy")
    void a_group_decides_and_replays_on_akka() throws InterruptedException {
        try (Group<String, String> group =
                Group.of(3, () -> new LastVoting<String>()).start()) {
            Decisions<String> decisions =
                    group.propose(List.of("a", "b", "c")).toCompletableFuture().join();
            System.out.println(decisions.value());
        }
        Protocol<HalfRule> protocol = Protocol.of(HalfRule::new);
        Schedule schedule = counterexample().schedule();
        Replay replay = Replay.of(protocol, schedule, Duration.ofSeconds(30));
        replay.difference().ifPresent(System.out::println);

        assertThat(replay.difference()).isEmpty();
    }

    @Test
    @Tag("heavy")
    void a_member_decides_and_a_client_proposes() throws IOException, InterruptedException {
        Path file = Loopback.write(folder, 1, "");
        GroupConfig group = GroupConfig.read(file);
        try (Member<String, String> member = Member.of(LastVoting<String>::new)
                .values(String.class)
                .firstStart(true)
                .join(group, "p0")) {
            String decided = member.propose(1, "a").toCompletableFuture().join();
            System.out.println(decided);
        }
        var builder = Member.of(LastVoting<String>::new).values(String.class).readQuorum(ReadQuorum.ALL);
        try (Member<String, String> member = builder.join(group, "p0")) {
            assertThat(member.propose(1, "b").toCompletableFuture().join()).isEqualTo("a");
            List<String> inputs = List.of("c");
            Client.Settings settings =
                    new Client.Settings(String.class, PidSet.all(group.n()), 0, Duration.ofSeconds(1), false);
            try (Client client = Client.connect(group, Protocol.of(LastVoting<String>::new), settings)) {
                Decisions<Object> decisions = client.propose(client.next(), inputs)
                        .toCompletableFuture()
                        .join();
                System.out.println(decisions.value());
            }
        }
    }

    private static final class Counter implements StateMachine {
        long sum;

        @Override
        public byte[] apply(byte[] command) {
            sum += command[0];
            return command;
        }

        @Override
        public Snapshot snapshot() {
            long captured = sum;
            return out -> new DataOutputStream(out).writeLong(captured);
        }

        @Override
        public void restore(InputStream in) throws IOException {
            sum = new DataInputStream(in).readLong();
        }
    }

    @Test
    @Tag("heavy")
    void a_log_runs_in_one_jvm_and_as_a_member() throws IOException {
        try (LocalGroup group = LocalGroup.of(3)) {
            List<ReplicatedLog<Counter>> logs = group.open("counter", Counter::new);
            logs.get(1).append(new byte[] {5}).join();
            long sum = logs.get(2)
                    .read(Read.LINEARIZABLE, counter -> counter.sum)
                    .join()
                    .value();
            System.out.println(sum);
        }
        Path file = Loopback.write(folder, 1, "");
        LogHost host = LogHost.builder().firstStart(true).join(GroupConfig.read(file), "p0");
        ReplicatedLog<Counter> log = host.open("counter", new Counter());

        try (host) {
            assertThat(log.append(new byte[] {5}).join().index()).isEqualTo(1);
            try (LogClient client = LogClient.connect(GroupConfig.read(file), "counter")) {
                byte[] answer = client.append(new byte[] {3}).join().value();
                System.out.println(answer[0]);
            }
            log.append(new byte[] {2}).join();
            long total =
                    log.read(Read.LINEARIZABLE, counter -> counter.sum).join().value();
            Path backup = folder.resolve("counter.backup");
            LogAdmin.backup(log, backup);
            boolean isSound = LogAdmin.check(backup).isSound();

            assertThat(total).isEqualTo(10);
            assertThat(isSound).isTrue();
        }
    }

    @Test
    @Tag("heavy")
    void a_member_and_a_log_answer_as_actors() {
        ActorTestKit kit = ActorTestKit.create(
                ConfigFactory.parseString(
                        "earshot.member.journal = none, akka.actor.testkit.typed { default-timeout = 2m, system-shutdown-default = 2m }"));
        try (LocalGroup group = LocalGroup.of(1)) {
            ReplicatedLog<Counter> log = group.open("counter", Counter::new).get(0);
            var decisions = kit.<StatusReply<Decision<String>>>createTestProbe();
            var answers = kit.<StatusReply<Result<byte[]>>>createTestProbe();
            var replyTo = decisions.ref();
            var answerTo = answers.ref();
            int n = 1;
            int process = 0;

            kit.spawn(Behaviors.setup(context -> {
                var behavior = MemberBehavior.of(LastVoting<String>::new)
                        .values(String.class)
                        .sharingProposals()
                        .create("orders", n, process);
                var member = context.spawn(behavior, "orders", MemberBehavior.props());
                member.tell(new MemberBehavior.Propose<>(1, "tea", replyTo));
                var counter = context.spawn(LogBehavior.create(log), "counter", LogBehavior.props());
                counter.tell(new LogBehavior.Append<>(new byte[] {5}, answerTo));
                return Behaviors.empty();
            }));

            assertThat(decisions
                            .receiveMessage(Duration.ofMinutes(2))
                            .getValue()
                            .value())
                    .isEqualTo("tea");
            assertThat(answers.receiveMessage(Duration.ofMinutes(2)).getValue().index())
                    .isEqualTo(1);
        } finally {
            kit.shutdownTestKit();
        }
    }

    @Test
    void a_synchroniser_closes_rounds() {
        TimeoutPolicy timeouts = TimeoutPolicy.backoff(Duration.ofMillis(20), 2, Duration.ofSeconds(1));
        Synchroniser patient = progress -> () -> progress.hasEnough() || progress.hasTimedOut();
        RoundPolicy policy = RoundPolicy.of(timeouts).withSynchroniser(context -> patient);
        var protocol = Protocol.of(LastVoting<Integer>::new);
        var simulation = new Simulation<>(protocol, 3, policy, Faults.seeded(7), 0);

        var episode = Episode.start(simulation, protocol, 1, List.of(3, 1, 2));
        while (!episode.isOver() && simulation.advance(Duration.ofMinutes(1).toNanos())) {
            // one event at a time
        }

        assertThat(episode.result(0)).isPresent();
    }

    @Test
    @Tag("heavy")
    void a_protocol_is_verified_and_its_report_is_written() throws IOException {
        Report report = new Verifier().verify(Protocol.of(HalfRule::new));
        for (Report.ClaimReport claim : report.claims()) {
            System.out.println(claim.name() + ": " + claim.verdict().strength());
        }
        Reports.of(List.of(report)).write(Format.HTML, folder.resolve("report.html"));
        Earshot.verify(OneThirdRule.class).assertProved();
        Earshot.verify(HalfRule.class).assertRefuted("agreement");

        assertThat(folder.resolve("report.html")).isNotEmptyFile();
    }

    @Tag("heavy")
    @TestFactory
    Stream<DynamicTest> a_quorum_of_one_half_breaks_agreement() {
        return Earshot.obligations(HalfRule.class, Expectation.refuted("agreement"));
    }

    private static Trace counterexample() {
        return Sampler.of(Protocol.of(HalfRule::new), 2).sample().failure().orElseThrow();
    }
}
