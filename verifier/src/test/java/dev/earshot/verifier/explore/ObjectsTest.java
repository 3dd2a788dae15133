package dev.earshot.verifier.explore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.specs.Global;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.StateClaim;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.explore.answer.ClaimResult;
import dev.earshot.verifier.explore.answer.Exploration;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** What objects hold, what they inherit, and that they are the same objects elsewhere, is looked at. */
class ObjectsTest {
    static final class SendsList extends Adversary<List<Integer>> {
        @Override
        List<Integer> say() {
            return new ArrayList<>(List.of(x));
        }

        @Override
        void hear(Mailbox<List<Integer>> in) {
            in.forEach(message -> got = message.set(0, 7));
        }
    }

    static final class Bag extends ArrayList<Integer> {
        private static final long serialVersionUID = 1L;

        Bag(int number) {
            add(number);
        }
    }

    static final class SendsBag extends Adversary<Bag> {
        @Override
        Bag say() {
            return new Bag(x);
        }

        @Override
        void hear(Mailbox<Bag> in) {
            got = in.exists(bag -> bag.get(0) == 1) ? 1 : got;
        }
    }

    /** Holds itself. */
    static final class Ring {
        final Ring next = this;

        @Override
        public boolean equals(Object other) {
            return other instanceof Ring;
        }

        @Override
        public int hashCode() {
            return 1;
        }
    }

    static final class SendsRing extends Adversary<Ring> {
        @Override
        Ring say() {
            return new Ring();
        }

        @Override
        void hear(Mailbox<Ring> in) {
            got = in.size();
        }
    }

    enum Lamp {
        ONLY;

        private boolean lit;
    }

    static final class SendsLamp extends Adversary<Lamp> {
        @Override
        Lamp say() {
            return Lamp.ONLY;
        }

        @Override
        void hear(Mailbox<Lamp> in) {
            got = Lamp.ONLY.lit ? 1 : 0;
        }
    }

    static final class KeepsAnything<T> extends Adversaries.OfNumbers {
        private T kept;

        @Override
        @SuppressWarnings("unchecked")
        void hear(Mailbox<Integer> in) {
            kept = kept == null ? (T) new ArrayList<>(List.of(0)) : kept;
            ((List<Integer>) kept).add(1);
        }
    }

    static Stream<Arguments> changing() {
        return Stream.of(Arguments.of(Protocol.of(SendsLamp::new), Lamp.class, "has a field that is not final"));
    }

    @ParameterizedTest
    @MethodSource("changing")
    void what_can_change_is_no_message_and_no_part_of_a_state(Protocol<?> protocol, Class<?> type, String obstacle) {
        assertThatThrownBy(() ->
                        Explorer.explore(protocol, ExplorationOptions.of(2).withRounds(2)))
                .isInstanceOf(ProtocolException.class)
                .hasMessage("a value of " + type.getName() + " in a state or a message " + obstacle
                        + ", so states cannot be compared by value; use primitives, boxed numbers, enums, strings,"
                        + " Pid, PidSet, Optional, and records, arrays and collections of these");
    }

    @Test
    void neither_is_a_collection_of_the_author_or_an_object_inside_itself() {
        assertThatThrownBy(() -> Protocol.of(SendsBag::new))
                .isInstanceOf(ProtocolException.class)
                .hasMessageStartingWith("the messages of " + SendsBag.class.getName() + ".Exchange: "
                        + Bag.class.getName() + " could be shared between processes");
        assertThatThrownBy(() -> Explorer.explore(Protocol.of(SendsRing::new), ExplorationOptions.of(2)))
                .isInstanceOf(ProtocolException.class)
                .hasMessageStartingWith("a message of " + SendsRing.class.getName() + " holds a Ring inside itself");
    }

    @Test
    void a_mutable_value_is_copied_if_its_type_is_declared_and_refused_otherwise() {
        ExplorationOptions options = ExplorationOptions.of(2).withRounds(2);

        Protocol<SendsList> overwriting = Protocol.of(
                SendsList::new,
                spec -> spec.invariant("nobody sees what another wrote", g -> g.forAll(p -> p.got != 7)));

        assertThat(Explorer.explore(overwriting, options))
                .isInstanceOfAny(Exploration.Holds.class, Exploration.NotRefuted.class);
        assertThatThrownBy(() -> Explorer.explore(Protocol.of(KeepsAnything::new), options))
                .hasMessageStartingWith("field kept of " + KeepsAnything.class.getName()
                        + ": a value of java.util.ArrayList could be shared between processes or states");
    }

    /** Can be changed by reflection only. */
    static final class Box {
        private final Integer number;

        Box(Integer number) {
            this.number = number;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Box box && box.number.equals(number);
        }

        @Override
        public int hashCode() {
            return number;
        }
    }

    static final class ChangesMessages extends Adversary<Box> {
        @Override
        Box say() {
            return new Box(x);
        }

        @Override
        void hear(Mailbox<Box> in) {
            in.forEach(box -> {
                try {
                    Field field = Box.class.getDeclaredField("number");
                    field.setAccessible(true);
                    field.set(box, 7);
                } catch (ReflectiveOperationException e) {
                    throw new AssertionError(e);
                }
            });
        }
    }

    @Test
    void an_update_that_changes_what_it_received_is_refused() {
        assertThatThrownBy(() -> Explorer.explore(Protocol.of(ChangesMessages::new), ExplorationOptions.of(2)))
                .isInstanceOf(ProtocolException.class)
                .hasMessage("ChangesMessages.Exchange.update changed what it received, a " + Box.class.getName()
                        + " that others receive too, so its runs cannot be explored; change a copy");
    }

    interface Numbered {
        int round();
    }

    /** Asks for the number of the round by a name of its own. */
    static final class AsksByInterface extends Adversaries.OfNumbers implements Numbered {
        @Override
        void hear(Mailbox<Integer> in) {
            Numbered numbered = this;
            got = numbered.round() == 5 ? 1 : 0;
        }
    }

    @Test
    void a_method_of_the_model_is_known_by_whatever_name_it_is_called() {
        Protocol<AsksByInterface> protocol =
                Protocol.of(AsksByInterface::new, spec -> spec.property("nobody gets 1", g -> g.none(p -> p.got == 1)));

        assertThat(outcome(protocol, ExplorationOptions.of(2).withRounds(8))).isEqualTo(ClaimResult.Outcome.REFUTED);
    }

    /** A class of whose methods those that it inherits are the claim. */
    static class FirstIsLeast {
        public boolean holds(Global<Adversaries.ExactMessage> g) {
            return g.at(Pid.of(0)).x <= g.at(Pid.of(g.n() - 1)).x;
        }
    }

    @SuppressWarnings("serial")
    static final class Inherits extends FirstIsLeast implements StateClaim<Adversaries.ExactMessage> {}

    /** Writes what is not its own. */
    @SuppressWarnings("serial")
    static final class Writes implements StateClaim<Adversaries.ExactMessage> {
        @Override
        public boolean holds(Global<Adversaries.ExactMessage> g) {
            return g.forAll(p -> write(p, p.x));
        }

        private static boolean write(Adversaries.ExactMessage p, int x) {
            p.x = x;
            return true;
        }
    }

    @Test
    void what_a_claim_inherits_is_looked_at_like_what_it_does() {
        assertThat(outcome(
                        Protocol.of(
                                Adversaries.ExactMessage::new,
                                spec -> spec.property("the first is least", new Inherits())),
                        ExplorationOptions.of(2)))
                .isEqualTo(ClaimResult.Outcome.REFUTED);
        assertThat(outcome(
                        Protocol.of(Adversaries.ExactMessage::new, spec -> spec.property("writes", new Writes())),
                        ExplorationOptions.of(2)))
                .isEqualTo(ClaimResult.Outcome.NOT_REFUTED);
    }

    interface Counts {
        int next();
    }

    /** Counts how often it is asked, over all runs. */
    enum Counting implements Counts {
        ONLY;

        private int asked;

        @Override
        public int next() {
            return asked++;
        }
    }

    static final class AsksItsInput extends RoundProcess<Counting, Integer> {
        boolean many;

        @Override
        protected void init(Counting input) {
            Counts counts = input;
            many = counts.next() > 1_000_003;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Quiet());
        }

        @Override
        protected Optional<Integer> output() {
            return Optional.empty();
        }

        final class Quiet extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {}

            @Override
            public void update(Mailbox<Integer> in) {}
        }
    }

    @Test
    void nothing_holds_where_inputs_can_change() {
        Protocol<AsksItsInput> protocol =
                Protocol.of(AsksItsInput::new, spec -> spec.property("never many", g -> g.none(p -> p.many)));

        assertThat(outcome(protocol, ExplorationOptions.of(2))).isEqualTo(ClaimResult.Outcome.NOT_REFUTED);
    }

    private static ClaimResult.Outcome outcome(Protocol<?> protocol, ExplorationOptions options) {
        return Explorer.explore(protocol, options).summary().claims().get(0).outcome();
    }

    static final class Store {
        static final Store ONLY = new Store();

        private int asked;
    }

    static final class Remembers extends Adversaries.OfNumbers {
        @Override
        void hear(Mailbox<Integer> in) {
            got = Store.ONLY.asked++ / 3 == 2 ? 1 : 0;
        }
    }

    @Test
    void code_that_does_not_do_the_same_again_is_refused_wherever_that_shows() {
        Protocol<Remembers> protocol =
                Protocol.of(Remembers::new, spec -> spec.property("nobody gets 1", g -> g.none(p -> p.got == 1)));

        Store.ONLY.asked = 0;
        assertThatThrownBy(() ->
                        Explorer.explore(protocol, ExplorationOptions.of(3).withRounds(3)))
                .isInstanceOf(ProtocolException.class)
                .hasMessageMatching(
                        ".*again, so the runs of Remembers cannot be explored: field asked of "
                                + Store.class.getName().replace("$", "\\$")
                                + " is not final and no part of the state; keep all that it depends on in fields of the process");
    }

    @Test
    void an_equality_that_is_identity_is_a_doubt() {
        Protocol<Impurities.AsksIdentity> protocol = Protocol.of(
                Impurities.AsksIdentity::new, spec -> spec.property("nobody gets 1", g -> g.none(p -> p.got == 1)));

        assertThat(outcome(protocol, ExplorationOptions.of(2))).isEqualTo(ClaimResult.Outcome.NOT_REFUTED);
    }
}
