package dev.earshot.log.repair;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.log.message.LogFrame;
import dev.earshot.log.slot.SlotProtocol;
import dev.earshot.log.store.DiskStore;
import dev.earshot.log.store.SimulatedVolume;
import dev.earshot.log.store.StoreRepairAdvice;
import dev.earshot.log.store.WalEntry;
import dev.earshot.runtime.identity.Identity;
import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** The stores of p0 and p1, which exchange heartbeats. */
class RollbackGuardTest {
    private static final Identity IDENTITY =
            Identity.of("log", 3, 1, SlotProtocol.standard().protocol(), String.class);

    private final SplittableRandom random = new SplittableRandom(1);

    private final class Member {
        final String name;
        final SimulatedVolume volume;
        final DiskStore store;
        final RollbackGuard guard;

        Member(String name, SimulatedVolume volume) {
            this.name = name;
            this.volume = volume;
            volume.crash();
            store = DiskStore.open(volume, name, IDENTITY, random::nextLong, Runnable::run, () -> {}, 1 << 20);
            guard = new RollbackGuard(store, peer -> {});
        }

        void vote() {
            store.append("a", new WalEntry.Voted(1, 1, new byte[0], List.of()));
            store.sync();
        }

        boolean isHeardBy(Member other) {
            return other.guard.admits(name, new LogFrame(store.disk(), 1, true, List.of(), 1, guard.stamp(other.name)));
        }

        boolean greets(Member other) {
            isHeardBy(other);
            other.isHeardBy(this);
            return isHeardBy(other);
        }
    }

    private final Member p0 = new Member("p0", new SimulatedVolume(1));
    private final Member p1 = new Member("p1", new SimulatedVolume(2));

    @Test
    void an_image_that_lacks_one_sync_is_refused_for_good_by_a_peer_that_has_crashed_since() {
        SimulatedVolume image = p1.volume.copy(true);
        p1.vote();
        p1.greets(p0);
        p0.vote();
        Member witness = new Member("p0", p0.volume);
        Member old = new Member("p1", image);
        old.vote();
        old.vote();
        String refusal =
                "the log store (simulated) was rolled back: p0 has seen writes of this member that it lacks, so it could vote twice; start the member with its latest folder; if there is none, "
                        + StoreRepairAdvice.REPLACE;

        assertThat(old.isHeardBy(witness)).isFalse();
        assertThatThrownBy(() -> witness.isHeardBy(old)).hasMessage(refusal);
        assertThatThrownBy(() -> new Member("p1", image)).hasMessage(refusal);
        assertThat(new Member("p1", p1.volume).greets(witness)).isTrue();
    }

    @Test
    void a_member_that_has_started_more_often_than_it_records_is_admitted() {
        p1.greets(p0);
        for (int i = 0; i < 300; i++) {
            new Member("p1", p1.volume).store.close();
        }

        assertThat(new Member("p1", p1.volume).greets(p0)).isTrue();
    }

    @Test
    void a_copy_awaits_those_who_are_a_majority_with_it_and_does_not_bar_the_original() {
        p1.greets(p0);
        Member copy = new Member("p1", p1.volume.copy(false));
        copy.greets(p0);

        assertThat(copy.guard.awaited("p1", List.of("p0", "p1", "p2"))).containsExactly("p2");
        assertThat(copy.guard.awaited("p1", List.of("p0", "p1"))).isEmpty();
        assertThat(new Member("p1", copy.volume).guard.isHeld()).isTrue();
        assertThat(p1.greets(p0)).isTrue();
    }

    @Test
    void neither_a_copy_nor_a_new_folder_vouches_for_a_copy() {
        p1.greets(p0);
        p0.greets(p1);
        p0.vote();
        Member copy = new Member("p1", p1.volume.copy(false));

        copy.greets(new Member("p0", p0.volume.copy(false)));
        copy.greets(new Member("p0", new SimulatedVolume(3)));

        assertThat(copy.guard.awaited("p1", List.of("p0", "p1"))).containsExactly("p0");
        assertThat(copy.guard.awaited("p1", List.of("p1"))).containsExactly("p1");
    }

    @Test
    void the_operator_vouches_for_one_copy_while_its_member_runs() throws IOException {
        p1.volume.create(".moved").close();
        Member moved = new Member("p1", p1.volume.copy(false));
        assertThat(moved.guard.tick(0, () -> false)).isFalse();

        moved.volume.create(".moved").close();

        assertThat(moved.guard.tick(1, () -> false)).isTrue();
        assertThat(new Member("p1", moved.volume).guard.isHeld()).isFalse();
        assertThat(new Member("p1", moved.volume.copy(false)).guard.isHeld()).isTrue();
    }
}
