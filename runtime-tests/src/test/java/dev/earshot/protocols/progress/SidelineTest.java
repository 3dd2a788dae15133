package dev.earshot.protocols.progress;

import static dev.earshot.protocols.progress.SidelineWitness.ON;
import static dev.earshot.protocols.progress.SidelineWitness.group;
import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.experiments.Key;
import dev.earshot.experiments.Setting;
import dev.earshot.experiments.stall.FaultSchedule;
import dev.earshot.experiments.stall.Quirk;
import dev.earshot.experiments.stall.ScheduleOutcome;
import dev.earshot.experiments.stall.ScheduleOutcome.Kind;
import dev.earshot.experiments.stall.WorstScheduleSearch;
import dev.earshot.experiments.stall.WorstScheduleSearch.Found;
import dev.earshot.protocols.Catalog;
import dev.earshot.protocols.consensus.LastVoting;
import dev.earshot.runtime.sideline.ConsensusOnInputs;
import dev.earshot.specs.Consensus;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.StateClaim;
import dev.earshot.specs.lockstep.Protocol;
import java.util.EnumSet;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Under the rule {@code sideline}, one sick member does not set the pace of its group. */
@Tag("medium")
class SidelineTest {
    private static final PidSet NOBODY = PidSet.empty();
    private static final PidSet P0 = PidSet.of(Pid.of(0));

    /** How many searched schedules have sidelined somebody. */
    private int sidelining;

    @ParameterizedTest
    @EnumSource
    void the_group_does_well(SidelineWitness witness) {
        assertThat(witness.passesUnder(ON)).isTrue();
    }

    @ParameterizedTest
    @EnumSource(names = {"DISTANT_COORDINATOR", "DISTANT_VOTER", "SLOW_COORDINATOR", "DEAF_COORDINATOR", "CUT_LINK"})
    void and_not_without_the_rule(SidelineWitness witness) {
        assertThat(witness.passesUnder("0.8")).isFalse();
    }

    static Stream<Arguments> mutants() {
        return Stream.of(
                Arguments.of("core.SidelinedMembers", "coordinate", false, "DISTANT_COORDINATOR"),
                Arguments.of("core.SidelinedMembers", "areAllThatIsMissing", false, "DISTANT_VOTER"),
                Arguments.of("core.SidelinedMembers", "areAllThatWork", false, "DEAF_COORDINATOR"),
                Arguments.of("core.SidelinedMembers", "apply", true, "NEEDED_AGAIN"),
                Arguments.of("member.MemberSidelining", "onlyTells", false, "FOLLOWER_WITH_ONE_PEER"),
                Arguments.of("sideline.Complaints", "needsRelay", false, "CUT_LINK"),
                Arguments.of("sideline.LatenessDetector", "mayBeDraining", false, "BACKLOG_NEAR_THE_CAPACITY"),
                Arguments.of("recovery.FlowControl", "isCutOff", false, "SLOWER_MEMBER_AFTER_AN_OUTAGE"),
                Arguments.of("recovery.FlowControl", "isCutOff", true, "DISTANT_COORDINATOR_AFTER_AN_OUTAGE"),
                Arguments.of("sideline.Sidelining", "isGroupMixed", false, "FOLLOWER_WITH_OTHER_RULES"),
                Arguments.of("sideline.ConsensusOnInputs", "isClaimedBy", true, "COMMIT_WITH_A_DISTANT_VOTER"));
    }

    @ParameterizedTest
    @MethodSource("mutants")
    void nor_if_a_method_gives_a_constant(String type, String method, boolean value, String witness)
            throws ReflectiveOperationException {
        Class<?> mutated = new MutatedRuntime("dev.earshot.runtime." + type, method, value)
                .loadClass(SidelineWitness.class.getName());

        assertThat(mutated.getMethod("passes", String.class).invoke(null, witness))
                .isEqualTo(false);
    }

    @ParameterizedTest
    @CsvSource({
        "LastVoting, true",
        "Paxos, true",
        "OneThirdRule, true",
        "ShortLastVoting, true",
        "Ate, true",
        "UniformVoting, true",
        "CoordUniformVoting, true",
        "SimplifiedCoordUniformVoting, true",
        "ChandraToueg, true",
        "NewAlgorithm, true",
        "OneStepLastVoting, true",
        "OneStepPaxos, true",
        "Ute, true",
        "ViewChange, true",
        "MultiLastVoting, false",
        "ConsensusCommit, false",
        "TwoPhaseCommit, false",
        "ThreePhaseCommit, false",
        "NonBlockingCommit, false",
        "SetAgreement, false",
        "ApproximateAgreement, false"
    })
    void only_consensus_on_inputs_may_do_without_a_member(String algorithm, boolean may) {
        assertThat(ConsensusOnInputs.isClaimedBy(
                        Catalog.find(algorithm).orElseThrow().load(5, Map.of()), 5))
                .isEqualTo(may);
    }

    @Test
    void an_algorithm_that_may_need_its_first_phase_may_not() {
        Protocol<LastVoting<Integer>> oneBallot = Protocol.of(LastVoting<Integer>::new, spec -> {
            Consensus.claim(spec, p -> 0);
            spec.termination("the first phase decides")
                    .from("it begins", g -> g.phase() == 0)
                    .then()
                    .then()
                    .then()
                    .then("all have decided", Consensus.allDecided());
        });

        assertThat(ConsensusOnInputs.isClaimedBy(oneBallot, 5)).isFalse();
    }

    @Test
    void nor_may_one_whose_goal_is_no_decision() {
        assertThat(maySideline(g -> true, Consensus.allDecided())).isTrue();
        assertThat(maySideline(g -> true, Consensus.someDecided())).isFalse();
        assertThat(maySideline(g -> true, g -> g.forAll(p -> p.round() > 0))).isFalse();
    }

    @Test
    void nor_one_whose_good_rounds_can_only_come_at_first() {
        assertThat(maySideline(g -> g.phase() == 0, Consensus.allDecided())).isFalse();
        assertThat(maySideline(g -> g.forAll(p -> p.phase() < 2), Consensus.allDecided()))
                .isFalse();
    }

    private static boolean maySideline(
            StateClaim<LastVoting<Integer>> condition, StateClaim<LastVoting<Integer>> goal) {
        Protocol<LastVoting<Integer>> protocol = Protocol.of(LastVoting<Integer>::new, spec -> {
            Consensus.claim(spec, p -> 0);
            spec.termination("ends")
                    .when("good", condition)
                    .then()
                    .then()
                    .then()
                    .then("goal", goal);
        });
        return ConsensusOnInputs.isClaimedBy(protocol, 5);
    }

    @ParameterizedTest
    @CsvSource({"LastVoting, 2ms", "Paxos, 'uniform(1ms, 20ms)'", "OneThirdRule, 2ms", "OneThirdRule, 80ms"})
    void a_healthy_group_sends_no_further_message(String algorithm, String delay) {
        assertThat(furtherMessages(algorithm, delay, 20)).isZero();
    }

    @Test
    void on_a_slow_network_the_followers_measure_their_round_trips_only_at_first() {
        assertThat(furtherMessages("LastVoting", "40ms", 10))
                .isBetween(1L, 150L)
                .isEqualTo(furtherMessages("LastVoting", "40ms", 40));
    }

    private static long furtherMessages(String algorithm, String delay, int seconds) {
        SickGroup<?> with = group(ON, algorithm, 5, NOBODY, "delay: " + delay).load(30, seconds);
        SickGroup<?> without =
                group("0.8", algorithm, 5, NOBODY, "delay: " + delay).load(30, seconds);
        assertThat(with.sidelined(0)).isEqualTo(NOBODY);
        return with.messages() - without.messages();
    }

    @Test
    void a_member_counts_again_when_it_has_recovered() {
        SickGroup<?> group = group(
                        ON, "Paxos", 3, NOBODY, "delay: 2ms + p0 <-> all 300ms", "change-at: 10s", "later-delay: 2ms")
                .load(20, 20);

        assertThat(group.sidelined(9)).isEqualTo(P0);
        assertThat(group.sidelined(15)).isEqualTo(NOBODY);
        assertThat(group.drains(1)).as("p0 has all results too").isTrue();
    }

    @Test
    void a_member_that_was_suspected_counts_as_soon_as_it_is_back() {
        assertThat(group(ON, "Paxos", 5, NOBODY, "delay: 2ms", "partition: cut(p0 <-> all)@3s..9s")
                        .load(20, 15)
                        .sidelined(0))
                .isEqualTo(NOBODY);
    }

    @ParameterizedTest
    @CsvSource({"LastVoting, 3", "Paxos, 4"})
    void a_few_searched_schedules_stall_no_instance(String algorithm, int n) {
        search(algorithm, n, 10);
    }

    @Tag("heavy")
    @ParameterizedTest
    @CsvSource({"LastVoting, 3", "LastVoting, 5", "Paxos, 4", "OneThirdRule, 4", "ShortLastVoting, 5"})
    void nor_do_many(String algorithm, int n) {
        search(algorithm, n, 60);
    }

    @Tag("heavy")
    @Test
    void nor_does_an_outage_near_the_capacity() {
        Found found = Schedules.searchLoaded(Schedules.setting("LastVoting", 5, "rules: " + ON), 0, 30);

        assertThat(found.fate().kind()).as("under %s", found.worst().texts()).isEqualTo(Kind.DECIDED);
    }

    /** A single instance would end before anybody is sidelined, so instances keep arriving until after the last outage. */
    private void search(String algorithm, int n, int count) {
        Found found = new WorstScheduleSearch(
                        Schedules.all(Schedules.setting(algorithm, n), 40)
                                .widened(EnumSet.allOf(Quirk.Kind.class), false),
                        schedule -> fate(algorithm, schedule),
                        () -> false)
                .run(Long.getLong("seeds.first", 0), count, tried -> {});

        assertThat(found.fate().kind()).as("under %s", found.worst().texts()).isEqualTo(Kind.DECIDED);
        assertThat(sidelining).isGreaterThan(count / 4);
    }

    private ScheduleOutcome fate(String algorithm, FaultSchedule schedule) {
        if (schedule.stableAt() > 10e9) {
            return ScheduleOutcome.of(Kind.SKIPPED);
        }
        SickGroup<?> group = loaded(algorithm, ON, schedule);
        double end = group.now();
        if (!group.drains(120)) {
            // too many may have crashed
            return ScheduleOutcome.of(loaded(algorithm, "0.8", schedule).drains(120) ? Kind.STALLED : Kind.BLOCKED);
        }
        sidelining += group.sidelined(0).isEmpty() ? 0 : 1;
        return new ScheduleOutcome(Kind.DECIDED, (long) (1e9 * (group.now() - end)));
    }

    /** On top of the schedule, one member is distant. Which one changes with the outages. */
    private static SickGroup<?> loaded(String algorithm, String rules, FaultSchedule schedule) {
        Setting setting = Schedules.trial(Schedules.setting(algorithm, schedule.n(), "rules: " + rules))
                .setting(schedule);
        String distant = " + p" + schedule.outages().size() % 2 + " <-> all 400ms";
        PidSet unsteady = PidSet.all(schedule.n()).minus(schedule.steady());
        return SickGroup.of(setting.with(Map.of(Key.DELAY, setting.texts().get(Key.DELAY) + distant)), unsteady)
                .proposing(schedule.inputs())
                .load(15, schedule.stableAt() / 1e9 + 8);
    }
}
