package dev.earshot.log.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.api.Test;

class FileDescriptorBudgetTest {
    private final FileDescriptorBudget descriptors = new FileDescriptorBudget(96);

    private int admitted(FileDescriptorBudget.Use use) {
        for (int count = 0; ; count++) {
            EmbeddedChannel channel = new EmbeddedChannel();
            if (!descriptors.take(channel, use)) {
                channel.finish();
                return count;
            }
        }
    }

    @Test
    void clients_leave_room_for_members_and_all_leave_room_for_the_store() {
        assertThat(admitted(FileDescriptorBudget.Use.OTHER_PORT)).isEqualTo(72);
        assertThat(admitted(FileDescriptorBudget.Use.CLIENT)).isEqualTo(8);
        assertThat(admitted(FileDescriptorBudget.Use.MEMBER)).isEqualTo(4);
    }
}
