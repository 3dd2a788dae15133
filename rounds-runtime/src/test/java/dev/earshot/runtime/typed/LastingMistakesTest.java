package dev.earshot.runtime.typed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import dev.earshot.runtime.core.ProcessFailure;
import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.toy.ToyLastVoting;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class LastingMistakesTest {
    record Link(java.net.URI target) {}

    /** Sends its input a hundred times over. */
    static final class Verbose extends DecidingProcess<String, String> {
        String word = "";

        @Override
        protected void init(String input) {
            word = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Say());
        }

        final class Say extends Round<String> {
            @Override
            public void send(Outbox<String> out) {
                out.broadcast(word.repeat(100));
            }

            @Override
            public void update(Mailbox<String> in) {
                if (in.isMajority()) {
                    decide(word);
                }
            }
        }

        /** They hold as long as there is one proposal. */
        static final class Claims implements Specification<Verbose> {
            @Override
            public void specify(Spec<Verbose> spec) {
                Consensus.claim(spec, p -> p.word);
            }
        }
    }

    @Test
    void create_refuses_a_type_that_cannot_be_sent() {
        assertThatThrownBy(() -> MemberBehavior.of(ToyLastVoting<String>::new)
                        .values(Link.class)
                        .create("links", 3, 0))
                .isInstanceOf(ProtocolException.class)
                .hasMessageContainingAll("java.net.URI", "target", "cannot be written as bytes");
    }

    @Test
    void a_message_that_is_too_large_fails_its_instance_and_no_other() {
        ActorTestKit kit = Members.kit("");
        try {
            var builder = MemberBehavior.of(Verbose::new).sharingProposals();
            var member = kit.spawn(builder.create("words", 2, 0));
            kit.spawn(builder.create("words", 2, 1));
            var ended = MemberBehavior.decisionsFrom(member, 1).run(kit.system());

            var large = Members.propose(kit, member, 1, "x".repeat(1300));
            var fitting = Members.propose(kit, member, 2, "x".repeat(1200));

            assertThatThrownBy(large::join)
                    .cause()
                    .isInstanceOf(ProcessFailure.class)
                    .hasMessageMatching(
                            "p0 of Verbose in round 1 cannot send a message: it has 2600.. bytes, and the limit is 249000;"
                                    + " let the round send less, such as hashes or keys");
            assertThat(fitting.join()).hasSize(1200);
            assertThatThrownBy(ended.toCompletableFuture()::join)
                    .cause()
                    .hasMessage(
                            "the stream has a gap from instance 1 to 1: p0 of the group 'words' has forgotten or never"
                                    + " learned their results; get them from another member, or go on from 2");
        } finally {
            kit.shutdownTestKit();
        }
    }
}
