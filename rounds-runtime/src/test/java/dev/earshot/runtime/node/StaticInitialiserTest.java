package dev.earshot.runtime.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.runtime.akka.cluster.GroupConfig;
import dev.earshot.runtime.akka.cluster.Loopback;
import dev.earshot.runtime.identity.Identity;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.toy.ToyLastVoting;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Members that are started while their thread initialises a class. */
@Timeout(600)
class StaticInitialiserTest {
    private static GroupConfig group;

    static final class Application {
        static final Member<Integer, Integer> MEMBER = start(() -> new ToyLastVoting<Integer>());
        static final Identity IDENTITY = identity(() -> new ToyLastVoting<Integer>());
    }

    static final class NeededApplication {
        static final Member<Integer, Integer> MEMBER = start(Offsetting::new);
        static final Identity IDENTITY = Identity.of("g", 3, 1, Protocol.of(Offsetting::new), Integer.class);
        static final int OFFSET = Integer.parseInt("10");
    }

    /** While the member starts, it would read an offset of 0. */
    static final class Offsetting extends DecidingProcess<Integer, Integer> {
        int value = NeededApplication.OFFSET;

        @Override
        protected void init(Integer input) {
            value += input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Round<Integer>() {
                @Override
                public void send(Outbox<Integer> out) {}

                @Override
                public void update(Mailbox<Integer> in) {
                    decide(value);
                }
            });
        }
    }

    private static <P extends RoundProcess<Integer, Integer>> Member<Integer, Integer> start(Supplier<P> algorithm) {
        return Member.of(algorithm)
                .values(Integer.class)
                .notices(notice -> {})
                .firstStart(true)
                .join(group, "p0");
    }

    private static Identity identity(Supplier<ToyLastVoting<Integer>> algorithm) {
        return Identity.of("g", 3, 1, Protocol.of(algorithm), Integer.class);
    }

    @BeforeEach
    void write_the_group_file(@TempDir Path folder) throws IOException {
        group = GroupConfig.read(Loopback.write(folder, 1, ""));
    }

    @Tag("medium")
    @Test
    void a_supplier_of_the_initialised_class_gives_the_usual_behaviour_hash() {
        try (Member<Integer, Integer> member = Application.MEMBER) {
            assertThat(member.propose(1, 7).toCompletableFuture().join()).isEqualTo(7);
        }

        assertThat(Application.IDENTITY.entries())
                .containsKey("behaviour-1")
                .isEqualTo(identity(ToyLastVoting::new).entries());
    }

    @Tag("medium")
    @Test
    void an_algorithm_that_needs_the_initialised_class_is_not_run_before_its_fields_have_their_values() {
        try (Member<Integer, Integer> member = NeededApplication.MEMBER) {
            assertThat(member.propose(1, 7).toCompletableFuture().join()).isEqualTo(17);
        }

        assertThat(NeededApplication.IDENTITY.entries())
                .containsKey("instructions-1")
                .containsEntry(
                        "no-behaviour",
                        "its fixed runs do not end during the static initialiser of "
                                + NeededApplication.class.getName() + "; start the member outside it");
    }
}
