package dev.earshot.specs.engine.types;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class StringLikeTypeTest {
    @Test
    void a_mistyped_uuid_is_not_read_as_another() {
        for (String text : List.of("ffffffff-0000-4000-8000-00000000002", "ffffffff1-000-4000-8000-00000000002a")) {
            assertThatThrownBy(() -> StringLikeType.IDENTIFIER.parse(text)).hasMessageContaining("is not a UUID");
        }
        assertThat(StringLikeType.IDENTIFIER.parse("00000000-0000-0001-0000-00000000002A"))
                .isEqualTo(new UUID(1, 42));
    }
}
