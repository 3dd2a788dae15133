package dev.earshot.specs.engine.types;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.MonthDay;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Currency;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class AtomTest {
    @Test
    void a_mistyped_uuid_is_not_read_as_another() {
        for (String text : List.of("ffffffff-0000-4000-8000-00000000002", "ffffffff1-000-4000-8000-00000000002a")) {
            assertThatThrownBy(() -> Atom.IDENTIFIER.parse(text)).hasMessageContaining("is not a UUID");
        }
        assertThat(Atom.IDENTIFIER.parse("00000000-0000-0001-0000-00000000002A"))
                .isEqualTo(new UUID(1, 42));
    }

    @Test
    void each_atom_that_has_a_text_is_read_back_from_it() throws UnknownHostException {
        ZonedDateTime time = Instant.ofEpochSecond(1, 2).atZone(ZoneId.of("Europe/Paris"));
        List<Object> values = List.of(
                new UUID(1, 2),
                time.toInstant(),
                Duration.ofNanos(-1),
                Period.of(1, 2, 3),
                time.toLocalDate(),
                time.toLocalTime(),
                time.toLocalDateTime(),
                time.toOffsetDateTime().toOffsetTime(),
                time.toOffsetDateTime(),
                time,
                Year.of(-5),
                YearMonth.from(time),
                MonthDay.from(time),
                time.getZone(),
                time.getOffset(),
                new BigDecimal("1.50"),
                Currency.getInstance("EUR"),
                Locale.CANADA_FRENCH,
                Locale.ROOT,
                URI.create("a:b"),
                InetAddress.getLoopbackAddress(),
                InetAddress.getByAddress(new byte[16]),
                Path.of("a", "b"));

        Set<Atom> left = EnumSet.allOf(Atom.class);
        for (Object value : values) {
            Atom atom = Atom.of(value.getClass()).orElseThrow();
            left.remove(atom);
            assertThat(atom.parse(Atom.text(value))).isEqualTo(value).hasToString(value.toString());
        }

        assertThat(left).containsExactly(Atom.CLASS, Atom.ACTOR, Atom.CLASSIC_ACTOR);
        assertThatThrownBy(() -> Atom.LOCALE.parse(Atom.text(new Locale("en", "USA"))))
                .hasMessage("\"en_USA\" is not a Locale");
        assertThatThrownBy(() -> Atom.ACTOR.parse("a"))
                .hasMessage(
                        "a akka.actor.typed.ActorRef cannot be read from text; use a name or a number in its place");
    }
}
