package dev.earshot.specs.lockstep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.HeardOfSets.Altered;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.Round;
import dev.earshot.specs.heardof.ValueFaults;
import dev.earshot.specs.itf.ItfFile;
import dev.earshot.specs.itf.ItfWriter;
import dev.earshot.specs.itf.MalformedFileException;
import dev.earshot.specs.itf.Recording;
import dev.earshot.specs.sampling.Sample;
import dev.earshot.specs.sampling.Sampler;
import dev.earshot.specs.sampling.Shrinker;
import dev.earshot.specs.toy.ToyAte;
import dev.earshot.specs.toy.ToyLastVoting;
import dev.earshot.specs.toy.ToyMisled;
import dev.earshot.specs.toy.ToyOneThirdRule;
import java.util.List;
import org.junit.jupiter.api.Test;

class AlteredTest {
    private static final Pid P0 = Pid.of(0);
    private static final Pid P1 = Pid.of(1);
    private static final Pid P2 = Pid.of(2);

    private final HeardOfSets all = HeardOfSets.complete(3);

    private static Protocol<ToyAte<Integer>> ate(int t, int e, int alpha) {
        return Protocol.of(() -> new ToyAte<Integer>(t, e, alpha));
    }

    private static HeardOfSets altered(HeardOfSets sets, Altered... messages) {
        return sets.altering(List.of(messages));
    }

    @Test
    void an_altered_message_is_received_in_place_of_the_one_sent_by_its_receiver_only() {
        Lockstep<ToyAte<Integer>> run = Lockstep.start(ate(3, 3, 1), List.of(0, 0, 1));

        run.step(altered(all, new Altered(P0, P1, 1)));

        assertThat(run.now().processes()).extracting(p -> p.x).containsExactly(1, 0, 0);
    }

    @Test
    void who_is_safely_heard_is_seen_by_conditions() {
        Lockstep<ToyAte<Integer>> run = Lockstep.start(ate(3, 3, 1), List.of(0, 0, 1));
        HeardOfSets sets = altered(all.with(P0, PidSet.of(P1, P2)), new Altered(P0, P1, 1));
        GlobalState<ToyAte<Integer>> state = run.now().hearing(sets);
        ToyAte<Integer> p0 = state.at(P0);

        assertThat(sets.safelyHeard(P0)).isEqualTo(PidSet.of(P2));
        assertThat(sets.safelyHeard(P1)).isEqualTo(PidSet.all(3));
        assertThat(state.heardCount(p0)).isEqualTo(2);
        assertThat(state.safelyHeardCount(p0)).isEqualTo(1);
        assertThat(state.safelyHeard(p0, state.at(P1))).isFalse();
        assertThat(state.safelyHeard(p0, state.at(P2))).isTrue();
    }

    @Test
    void a_condition_on_altered_messages_is_refused_where_no_assumption_allows_them() {
        Lockstep<ToyOneThirdRule<Integer>> run =
                Lockstep.start(Protocol.of(() -> new ToyOneThirdRule<Integer>()), List.of(0, 0, 1));
        GlobalState<ToyOneThirdRule<Integer>> state = run.now().hearing(all);

        assertThatThrownBy(() -> state.safelyHeardCount(state.at(P0)))
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("safelyHeard() and safelyHeardCount() need an assumption on how messages may be altered;"
                        + " assume a predicate of ValueFaults");
    }

    @Test
    void only_what_was_sent_can_be_altered_and_only_into_another_message_of_the_round() {
        Lockstep<ToyAte<Integer>> run = Lockstep.start(ate(3, 3, 1), List.of(0, 0, 1));

        assertThatThrownBy(() -> run.step(altered(all, new Altered(P0, P1, 0))))
                .isInstanceOf(Lockstep.Unalterable.class)
                .hasMessage(
                        "the message from p1 to p0 in round 1 of ToyAte cannot be altered into 0: that is what was sent");
        assertThatThrownBy(() -> run.step(altered(all, new Altered(P0, P1, new Object() {
                    @Override
                    public String toString() {
                        return "something";
                    }
                }))))
                .isInstanceOf(Lockstep.Unalterable.class)
                .hasMessageContaining("is not the type of the messages of Vote");

        Protocol<ToyLastVoting<Integer>> voting = Protocol.of(() -> new ToyLastVoting<Integer>());
        Lockstep<ToyLastVoting<Integer>> toOne = Lockstep.start(voting, List.of(0, 0, 1));
        assertThatThrownBy(() -> toOne.step(altered(all, new Altered(P1, P2, 1))))
                .isInstanceOf(Lockstep.Unalterable.class)
                .hasMessageEndingWith("none was sent, and messages cannot be forged");
        assertThatThrownBy(() -> toOne.step(altered(all, new Altered(P0, P2, new ToyLastVoting.Stamped<>(null, 0)))))
                .isInstanceOf(Lockstep.Unalterable.class)
                .hasMessageEndingWith("an altered message must not hold null");
    }

    @Test
    void what_is_not_heard_or_given_twice_cannot_be_altered() {
        assertThatThrownBy(() -> altered(HeardOfSets.silent(3), new Altered(P0, P1, 1)))
                .hasMessage("p0 does not hear of p1, so what it hears of it cannot be altered; the heard-of sets are"
                        + " [{}, {}, {}]");
        assertThatThrownBy(() -> altered(all, new Altered(P0, P1, 1), new Altered(P0, P1, 2)))
                .hasMessage("the message from p1 to p0 is altered twice, into 1 and 2");
    }

    @Test
    void a_file_keeps_what_altered_messages_say_and_replays() {
        Protocol<ToyAte<Integer>> protocol = ate(3, 3, 1);
        Schedule schedule = new Schedule(
                ToyAte.class.getName(),
                protocol.parameters(),
                List.of(0, 0, 1),
                List.of(),
                List.of(),
                List.of(altered(all, new Altered(P0, P1, 1)), all, altered(all, new Altered(P2, P0, 1))));
        Trace trace = Trace.execute(protocol, schedule);

        String text = ItfWriter.write(protocol, trace);
        Recording recording = ItfFile.parse("run", text).decode(protocol);

        assertThat(text)
                .contains("\"version\": 7,")
                .contains("{\"round\":2,\"receiver\":\"p2\",\"sender\":\"p0\",\"message\":{\"#bigint\":\"1\"}}");
        assertThat(recording.schedule()).isEqualTo(trace.schedule());
        assertThat(recording.firstDifference(Trace.execute(protocol, recording.schedule())))
                .isEmpty();
        assertThat(trace.table()).contains("heard {0,1,2} altered {p1: 1}  x=1");
        assertThatThrownBy(() -> ItfFile.parse("run", text.replace("\"receiver\":\"p2\"", "\"receiver\":\"p7\""))
                        .decode(protocol))
                .isInstanceOf(MalformedFileException.class);
    }

    @Test
    void a_random_run_alters_no_more_messages_than_the_assumption_allows_and_breaks_a_wrong_threshold() {
        Protocol<ToyAte<Integer>> wrong = ate(4, 5, 1);
        Sample sample = Sampler.of(wrong, 5).runs(20_000).sample();

        Trace failure = sample.failure().orElseThrow();
        Trace smallest = Shrinker.of(wrong).shrink(failure);

        for (Trace trace : List.of(failure, smallest)) {
            assertThat(trace.schedule().rounds()).allSatisfy(round -> {
                for (int p = 0; p < round.n(); p++) {
                    assertThat(round.of(Pid.of(p)).size()
                                    - round.safelyHeard(Pid.of(p)).size())
                            .isLessThanOrEqualTo(1);
                }
            });
            assertThat(trace.violation()).isPresent();
        }
        assertThat(smallest.schedule().rounds())
                .anyMatch(round -> !round.altered().isEmpty());
    }

    @Test
    void a_right_threshold_holds_in_random_runs_whose_messages_are_altered() {
        Sample sample = Sampler.of(ate(5, 5, 1), 5).runs(1_000).sample();

        assertThat(sample.failure()).isEmpty();
        assertThat(sample.terminations()).allMatch(it -> it.times() > 0);
        assertThat(sample.held()).containsOnlyKeys("agreement", "unanimity", "irrevocability");
    }

    static final class SendsNull extends DecidingProcess<Integer, Integer> {
        record Vote(Integer value) {}

        @Override
        protected void init(Integer input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Report());
        }

        final class Report extends Round<Vote> {
            @Override
            public void send(Outbox<Vote> out) {
                out.broadcast(new Vote(id().index() == 0 ? null : 1));
            }

            @Override
            public void update(Mailbox<Vote> in) {}
        }
    }

    @Test
    void sampling_says_that_a_message_must_not_contain_null_among_liars() {
        Protocol<SendsNull> protocol =
                Protocol.of(SendsNull::new, spec -> spec.assume(ValueFaults.atMostAltered(p -> 1)));

        assertThatThrownBy(() -> Sampler.of(protocol, 3).runs(100).sample())
                .isInstanceOf(ProtocolException.class)
                .hasMessageContaining("SendsNull.Report sends ")
                .hasMessageEndingWith("no message may contain null where messages can be altered; use an Optional");
    }

    @Test
    void a_random_run_alters_messages_into_what_others_send_even_if_it_is_no_input() {
        assertThat(Sampler.of(ToyMisled.protocol(), 2)
                        .values(2)
                        .runs(1_000)
                        .sample()
                        .failure())
                .isPresent();
    }
}
