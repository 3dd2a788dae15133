package dev.earshot.verifier.language;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Global;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.Round;
import dev.earshot.specs.Specification;
import dev.earshot.specs.itf.ItfFile;
import dev.earshot.specs.itf.ItfWriter;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.verifier.ToyBudget;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Inputs that are records, and counts that are added up. */
class BallotsTest {
    private static final String NONE = "{\"tag\":\"None\",\"value\":\"u_OF_UNIT\"}";

    enum Vote {
        YES,
        NO,
        BLANK
    }

    record Ballot(Vote vote, PidSet friends) {}

    /** Decides its vote once it hears of its friends. */
    static final class Voter extends DecidingProcess<Ballot, Vote> {
        Vote vote;
        PidSet friends;

        @Override
        protected void init(Ballot input) {
            vote = input.vote();
            friends = input.friends();
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Tell());
        }

        final class Tell extends Round<Vote> {
            @Override
            public void send(Outbox<Vote> out) {
                out.broadcast(vote);
            }

            @Override
            public void update(Mailbox<Vote> in) {
                if (friends.isSubsetOf(in.senders())) {
                    decide(vote);
                }
            }
        }
    }

    private static int tally(Global<Voter> g, Vote vote) {
        return g.count(p -> p.vote == vote);
    }

    private static List<String> verdicts(Specification<Voter> claims) {
        return ToyBudget.verifier(50).verify(Protocol.of(Voter::new, claims)).claims().stream()
                .map(claim -> claim.verdict().strength() + " " + claim.name())
                .toList();
    }

    @Test
    void an_input_holds_no_null_in_proofs_and_is_refused_with_one_in_runs() {
        assertThat(verdicts(spec -> spec.invariant("own", g -> g.forAll(p -> !p.decided() || p.decided(p.vote)))))
                .contains("PROVED for all n own");
        assertThatThrownBy(() -> Protocol.of(Voter::new, spec -> {}).requireGiven(List.of(new Ballot(Vote.NO, null))))
                .hasMessage("the input of p0, Ballot[vote=NO, friends=null], holds null;"
                        + " the claims do not cover such runs, so use an Optional");
    }

    private static String written(Protocol<?> protocol, Object input) {
        Schedule schedule =
                new Schedule(protocol.type().getName(), Map.of(), List.of(input), List.of(), List.of(), List.of());
        return ItfWriter.write(protocol, schedule);
    }

    @Test
    void a_file_whose_input_is_or_holds_null_is_not_replayed() {
        Protocol<Voter> protocol = Protocol.of(Voter::new, spec -> {});
        String whole = written(protocol, new Ballot(Vote.NO, PidSet.empty()));
        String missing = whole.replaceFirst("\"inputs\": \\[.*\\]", "\"inputs\": [" + NONE + "]");
        String holding = whole.replaceFirst("\"vote\":\"NO\"", "\"vote\":" + NONE);

        assertThatThrownBy(() -> ItfFile.parse("run", missing).decode(protocol))
                .hasMessageContaining("the input of p0 is null");
        assertThatThrownBy(() -> ItfFile.parse("run", holding).decode(protocol)).hasMessageContaining("holds null");
    }

    record Lossy(Integer number) {
        Lossy {
            number = number == 1 ? null : number;
        }
    }

    static final class Losing extends DecidingProcess<Optional<Lossy>, Integer> {
        @Override
        protected void init(Optional<Lossy> input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Round<Boolean>() {
                @Override
                public void send(Outbox<Boolean> out) {}

                @Override
                public void update(Mailbox<Boolean> in) {}
            });
        }
    }

    @Test
    void no_input_is_made_up_in_which_a_constructor_leaves_a_null() {
        assertThat(Protocol.of(Losing::new, spec -> {}).inputs().domain(3))
                .containsExactly(Optional.empty(), Optional.of(new Lossy(0)), Optional.of(new Lossy(2)));
    }

    @Test
    void a_file_whose_option_holds_none_is_malformed() {
        Protocol<Losing> protocol = Protocol.of(Losing::new, spec -> {});
        String file = written(protocol, Optional.of(new Lossy(0))).replaceFirst("\\{\"number\":\\{[^}]*}}", NONE);

        assertThatThrownBy(() -> ItfFile.parse("run", file).decode(protocol))
                .hasMessageEndingWith("an option holds None, which is not a value");
    }

    @Tag("medium")
    @Test
    void the_counts_of_all_constants_add_up_to_n() {
        assertThat(verdicts(spec -> {
                    spec.property("three", g -> tally(g, Vote.YES) + tally(g, Vote.NO) + tally(g, Vote.BLANK) == g.n());
                    spec.property("two", g -> tally(g, Vote.YES) + tally(g, Vote.NO) == g.n());
                }))
                .contains("PROVED for all n three", "REFUTED n=1 two");
    }
}
