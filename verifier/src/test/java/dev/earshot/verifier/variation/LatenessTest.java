package dev.earshot.verifier.variation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.PidMap;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.StateClaim;
import dev.earshot.specs.heardof.ValueFaults;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.store.ProofStore;
import dev.earshot.verifier.variation.Lateness.OfRound;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class LatenessTest {
    /** Sends a flag that rises after the first phase, one that turns in each, and the phase; notes how its own message differs. */
    static class Echoing extends DecidingProcess<Void, Boolean> {
        record Flags(boolean risen, boolean turning, int phase) {}

        boolean risen;
        boolean turning;
        boolean isBehind;
        boolean isAhead;
        boolean hasTurned;
        boolean isOld;

        @Override
        protected void init(Void input) {}

        boolean speaks() {
            return true;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Echo());
        }

        final class Echo extends Round<Flags> {
            @Override
            public void send(Outbox<Flags> out) {
                if (speaks()) {
                    out.broadcast(new Flags(risen, turning, phase()));
                }
            }

            @Override
            public void update(Mailbox<Flags> in) {
                if (in.has(id())) {
                    Flags own = in.from(id());
                    isBehind = risen && !own.risen();
                    isAhead = own.risen() && !risen || own.phase() > phase();
                    hasTurned = own.turning() && !turning;
                    isOld = own.phase() < phase();
                }
                risen = true;
                turning = !turning;
            }
        }
    }

    static final class FallingSilent extends Echoing {
        @Override
        boolean speaks() {
            return !risen;
        }
    }

    /** Notes in the first round whether a message is late after the second was over. */
    static final class TwiceStamped extends DecidingProcess<Void, Boolean> {

        boolean isOver;
        boolean isAgain;

        @Override
        protected void init(Void input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new First(), new Second());
        }

        class First extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(phase());
            }

            @Override
            public void update(Mailbox<Integer> in) {
                isAgain = isOver && in.exists(stamp -> stamp != phase());
            }
        }

        final class Second extends First {
            @Override
            public void update(Mailbox<Integer> in) {
                isOver = true;
            }
        }
    }

    /** Notes in the first round how the stamps compare with the phase, and shows that in the second. */
    static final class Showing extends DecidingProcess<Void, Boolean> {
        boolean isOld;
        boolean isAhead;
        boolean showsOld;
        boolean showsAhead;

        @Override
        protected void init(Void input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Note(), new Show());
        }

        class Note extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(phase());
            }

            @Override
            public void update(Mailbox<Integer> in) {
                isOld = in.exists(stamp -> stamp < phase());
                isAhead = in.exists(stamp -> stamp > phase());
            }
        }

        final class Show extends Note {
            @Override
            public void update(Mailbox<Integer> in) {
                showsOld = isOld;
                showsAhead = isAhead;
            }
        }
    }

    /** Lattice agreement, with so many more than half for a decision. */
    static final class Joining extends DecidingProcess<Void, PidSet> {
        final int margin;
        PidSet known;

        Joining(int margin) {
            this.margin = margin;
        }

        @Override
        protected void init(Void input) {
            known = PidSet.of(id());
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Join());
        }

        final class Join extends Round<PidSet> {
            @Override
            public void send(Outbox<PidSet> out) {
                out.broadcast(known);
            }

            @Override
            public void update(Mailbox<PidSet> in) {
                if (!decided() && 2 * in.countOf(known) >= n() + margin) {
                    decide(known);
                }
                known = known.or(in.union(set -> set));
            }
        }
    }

    private static <P extends RoundProcess<?, ?>> List<OfRound> late(Supplier<P> maker, Specification<P> claims) {
        return new Lateness(ToyBudget.options(20), Reader.create(), InferenceSettings.OFF, ProofStore.none())
                .of(Protocol.of(maker, claims), Progress.none())
                .rounds();
    }

    private static <P extends RoundProcess<?, ?>> OfRound keeping(Supplier<P> maker, StateClaim<P> claim) {
        return late(maker, spec -> spec.invariant("it", claim)).get(0);
    }

    @Tag("medium")
    @Test
    void a_late_message_is_never_ahead_of_a_sender_that_only_grows() {
        assertThat(keeping(Echoing::new, g -> g.none(p -> p.isAhead)))
                .extracting(OfRound::round, OfRound::obstacle, OfRound::monotone)
                .containsExactly("Echo", Optional.empty(), List.of("risen only grows"));
    }

    @Tag("medium")
    @Test
    void what_holds_only_of_messages_in_time_is_not_proved() {
        List<StateClaim<Echoing>> claims =
                List.of(g -> g.none(p -> p.isBehind), g -> g.none(p -> p.hasTurned), g -> g.none(p -> p.isOld));

        assertThat(claims)
                .allSatisfy(claim -> assertThat(keeping(Echoing::new, claim).obstacle())
                        .contains("no proof of \"it\" after round Echo"));
    }

    @Test
    void a_sender_that_has_fallen_silent_may_still_be_heard() {
        assertThat(keeping(FallingSilent::new, g -> g.none(p -> p.isBehind)).obstacle())
                .contains("no proof of \"who has sent in Echo sends there ever after\"");
    }

    @Test
    void earlier_states_do_not_prove_an_invariant_of_the_first() {
        List<OfRound> found =
                late(Echoing::new, spec -> spec.invariant("it", (init, now) -> init.forAll(p -> p.risen)));

        assertThat(found.get(0).obstacle()).contains("no proof of \"it\" after init");
    }

    @Tag("medium")
    @Test
    void a_round_may_be_late_while_another_must_be_in_time() {
        List<OfRound> found = late(TwiceStamped::new, spec -> spec.invariant("it", g -> g.none(p -> p.isAgain)));

        assertThat(found)
                .extracting(OfRound::obstacle)
                .containsExactly(Optional.of("no proof of \"it\" after round First"), Optional.empty());
    }

    @Tag("medium")
    @Test
    void an_earlier_round_of_the_phase_is_late_also_in_the_proof_of_a_later_one() {
        assertThat(late(Showing::new, spec -> spec.invariant("it", g -> g.none(p -> p.showsAhead))))
                .extracting(OfRound::obstacle)
                .containsExactly(Optional.empty(), Optional.empty());
        assertThat(late(Showing::new, spec -> spec.invariant("it", g -> g.none(p -> p.showsOld))))
                .extracting(OfRound::obstacle)
                .containsExactly(Optional.of("no proof of \"it\" after round Show"), Optional.empty());
    }

    @Tag("medium")
    @Test
    void decisions_upon_late_majorities_are_comparable_and_those_upon_halves_are_not() {
        StateClaim<Joining> comparable = g -> g.forAll(p -> g.forAll(q -> !p.decided()
                || !q.decided()
                || p.decision().isSubsetOf(q.decision())
                || q.decision().isSubsetOf(p.decision())));

        assertThat(keeping(() -> new Joining(1), comparable).obstacle()).isEmpty();
        assertThat(keeping(() -> new Joining(0), comparable).obstacle())
                .contains("no proof of \"it\" after round Join");
    }

    @Test
    void nothing_is_assumed_of_heard_of_sets() {
        List<OfRound> found = late(Echoing::new, spec -> {
            spec.assume("nobody hears itself", g -> g.none(p -> g.heard(p, p)));
            spec.invariant("it", g -> g.none(p -> p.isOld));
        });

        assertThat(found.get(0).obstacle()).contains("no proof of \"it\" after round Echo");
    }

    @Test
    void no_proof_is_sought_that_would_say_nothing() {
        assertThat(late(Echoing::new, spec -> {}).get(0).obstacle())
                .contains("no invariant, property or step is claimed");
        assertThat(keeping(Echoing::new, g -> g.forAll(p -> g.alive(p) || p.risen))
                        .obstacle())
                .contains("\"it\" speaks of who is heard in time");
        List<OfRound> found = late(Echoing::new, spec -> {
            spec.constrain("no group", p -> p.n() < 1);
            spec.invariant("it", g -> g.none(p -> p.isOld));
        });
        assertThat(found.get(0).obstacle()).contains("no initial state was found that the constraints allow");
    }

    @Test
    void a_decision_may_have_been_made_before() {
        List<OfRound> found =
                late(() -> new Joining(1), spec -> spec.step("it", (before, after) -> before.none(p -> p.decided())));

        assertThat(found.get(0).obstacle()).contains("no proof of \"it\" in round Join");
    }

    abstract static class Flagged extends DecidingProcess<Boolean, Boolean> {
        private boolean flag;

        boolean isRaised() {
            return flag;
        }

        void raise() {
            flag = true;
        }
    }

    static final class TwiceFlagged extends Flagged {
        boolean flag;
        boolean hasBoth;

        @Override
        protected void init(Boolean input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Hear());
        }

        final class Hear extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {
                out.broadcast(true);
            }

            @Override
            public void update(Mailbox<Boolean> in) {
                if (flag && isRaised() && !in.isEmpty()) {
                    hasBoth = true;
                }
                if (in.has(id())) {
                    flag = true;
                } else {
                    raise();
                }
            }
        }
    }

    @Test
    void two_fields_of_one_name_are_not_taken_to_be_set_at_one_moment() {
        Protocol<TwiceFlagged> protocol = Protocol.of(
                TwiceFlagged::new,
                (Spec<TwiceFlagged> spec) -> spec.invariant("never both", g -> g.none(p -> p.hasBoth)));

        assertThat(new Lateness(ToyBudget.options(20), Reader.create(), InferenceSettings.OFF, ProofStore.none())
                        .of(protocol, Progress.none())
                        .rounds()
                        .get(0)
                        .obstacle())
                .hasValue("no proof of \"never both\" after round Hear");
    }

    static final class Falling extends DecidingProcess<Boolean, Boolean> {
        int x = 1;

        @Override
        protected void init(Boolean input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Hear(), new Stamp());
        }

        final class Hear extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(x);
            }

            @Override
            public void update(Mailbox<Integer> in) {}
        }

        final class Stamp extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(phase());
            }

            @Override
            public void update(Mailbox<Integer> in) {
                x = in.exists(stamp -> stamp < phase()) ? 0 : 1;
            }
        }
    }

    private static List<Lateness.OfRound> ofFalling(Specification<Falling> claims) {
        return new Lateness(ToyBudget.options(20), Reader.create(), InferenceSettings.OFF, ProofStore.none())
                .of(Protocol.of(Falling::new, claims), Progress.none())
                .rounds();
    }

    @Tag("medium")
    @Test
    void growth_that_another_late_round_ends_is_not_reported() {
        assertThat(ofFalling(spec -> spec.invariant("small", g -> g.forAll(p -> p.x <= 1))))
                .hasSize(2)
                .allSatisfy(round -> {
                    assertThat(round.obstacle()).isEmpty();
                    assertThat(round.monotone()).isEmpty();
                });
    }

    @Test
    void a_claim_that_throws_by_who_is_heard_speaks_of_that() {
        List<Lateness.OfRound> rounds = ofFalling(spec -> spec.step(
                "hears",
                (g, h) -> g.forAll(p -> {
                    if (!g.heard(p, p)) {
                        throw new IllegalStateException();
                    }
                    return true;
                })));

        assertThat(rounds.get(0).obstacle()).hasValue("\"hears\" speaks of who is heard in time");
    }

    @Tag("medium")
    @Test
    void a_proof_comes_with_counted_runs_and_with_the_notes() {
        Lateness.LateRounds found = new Lateness(
                        ToyBudget.options(20), Reader.create(), InferenceSettings.OFF, ProofStore.none())
                .of(
                        Protocol.of(
                                TwiceStamped::new,
                                (Spec<TwiceStamped> spec) -> spec.invariant("it", g -> g.none(p -> p.isAgain))),
                        Progress.none());

        assertThat(found.runs()).isEqualTo(600);
        assertThat(found.rounds().get(0).stale()).isZero();
        assertThat(found.rounds().get(1).stale()).isGreaterThan(5_000);
        assertThat(found.notes())
                .containsExactly(
                        "no claim mentions the output; use Consensus.claim, or p.output() in a claim",
                        "executed 600 random runs of 6 phases with late messages as well, n=2,3,4: none breaks what is proved");
    }

    @Tag("medium")
    @Test
    void what_was_never_executed_is_told() {
        Protocol<Echoing> huge = Protocol.of(Echoing::new, spec -> {
            spec.constrain("many", p -> p.n() > 10);
            spec.invariant("it", g -> g.none(p -> p.isAhead));
        });

        assertThat(new Lateness(ToyBudget.options(0), Reader.create(), InferenceSettings.OFF, ProofStore.none())
                        .of(huge, Progress.none())
                        .notes())
                .anyMatch(note -> note.contains("were not covered by translation validation"))
                .anyMatch(note -> note.startsWith("no run was executed beside the proofs"));
    }

    /** Executes runs as if it were proved that the first round may be late, and that it keeps this growth. */
    private static <P extends RoundProcess<?, ?>> void assertCaught(
            Supplier<P> maker, StateClaim<P> claim, String wronglyProved) {
        Protocol<P> protocol = Protocol.of(maker, (Spec<P> spec) -> spec.invariant("it", claim));
        RoundSystem system = Reader.create().read(protocol).orElseThrow();
        List<LateMessages.Monotone> growth = system.variables().stream()
                .flatMap(field -> field.functions().stream())
                .flatMap(LateMessages.Monotone::bothWays)
                .filter(each -> each.text().equals(wronglyProved))
                .toList();

        assertThatThrownBy(() -> new LateRuns<>(protocol, system, Set.of(0), growth, 1).execute(() -> false))
                .isInstanceOf(AssertionError.class)
                .hasMessageStartingWith(
                        "\"" + wronglyProved + "\" of " + protocol.name()
                                + " is proved with late messages, but an executed run breaks it; please report it with the run, which shows late messages as altered\n");
    }

    @Test
    void runs_catch_a_false_premise_on_earlier_states() {
        Protocol<Echoing> protocol =
                Protocol.of(Echoing::new, (Spec<Echoing> spec) -> spec.assume(ValueFaults.atMostAltered(p -> p.n())));
        RoundSystem system = Reader.create().readLate(protocol).orElseThrow();
        List<LateMessages.Monotone> untrue = LateMessages.Monotone.bothWays(system.variables().stream()
                        .flatMap(field -> field.functions().stream())
                        .filter(it -> it.name().equals("turning"))
                        .findFirst()
                        .orElseThrow())
                .limit(1)
                .toList();
        LateMessages messages = new LateMessages(system, system.rounds().get(0), untrue);
        LateRuns<Echoing> runs = new LateRuns<>(protocol, system, Set.of(0), List.of(), 1);
        runs.evaluate(messages, messages.premises());

        assertThatThrownBy(() -> runs.execute(() -> false))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("the premise")
                .hasMessageContaining("turning@sent");
    }

    static final class Startled extends Echoing {
        @Override
        boolean speaks() {
            if (isOld) {
                throw new IllegalStateException();
            }
            return true;
        }
    }

    @Test
    void runs_catch_each_kind_of_wrong_proof() {
        assertCaught(Echoing::new, g -> g.none(p -> p.isBehind), "it");
        assertCaught(Falling::new, g -> g.round() > 0, "it");
        assertCaught(Echoing::new, g -> true, "isOld only shrinks");
        assertCaught(FallingSilent::new, g -> true, "who has sent in Echo sends there ever after");
        assertCaught(Startled::new, g -> true, "every operation is defined");
    }

    /** Sends a map of records, in which its own entry is the phase; notes how its own message differs. */
    static final class MapEchoing extends DecidingProcess<Void, Boolean> {
        record Seen(Integer phase) {}

        final boolean sendsNull;
        boolean isAhead;
        boolean isOld;

        MapEchoing(boolean sendsNull) {
            this.sendsNull = sendsNull;
        }

        @Override
        protected void init(Void input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Echo());
        }

        final class Echo extends Round<PidMap<Seen>> {
            @Override
            public void send(Outbox<PidMap<Seen>> out) {
                Seen other = sendsNull ? new Seen(null) : new Seen(phase() + 1);
                out.broadcast(PidMap.of(n(), q -> q == id() ? new Seen(phase()) : other));
            }

            @Override
            public void update(Mailbox<PidMap<Seen>> in) {
                if (in.has(id())) {
                    isAhead = in.from(id()).get(id()).phase() > phase();
                    isOld = in.from(id()).get(id()).phase() < phase();
                }
            }
        }
    }

    @Tag("medium")
    @Test
    void a_late_map_is_one_that_was_sent_entry_by_entry() {
        assertThat(keeping(() -> new MapEchoing(false), g -> g.none(p -> p.isAhead))
                        .obstacle())
                .isEmpty();
        assertThat(keeping(() -> new MapEchoing(false), g -> g.none(p -> p.isOld))
                        .obstacle())
                .contains("no proof of \"it\" after round Echo");
        assertThat(keeping(() -> new MapEchoing(true), g -> g.none(p -> p.isAhead))
                        .obstacle()
                        .orElseThrow())
                .contains("holds no null");
    }

    @Test
    void a_map_from_a_liar_is_still_refused() {
        Protocol<MapEchoing> lied = Protocol.of(
                () -> new MapEchoing(false), (Spec<MapEchoing> spec) -> spec.assume(ValueFaults.atMostAltered(p -> 1)));

        assertThat(Reader.create().read(lied).refusals().toString())
                .contains("a PidMap in a message that may be altered");
    }
}
