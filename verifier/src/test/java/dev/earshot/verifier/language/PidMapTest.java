package dev.earshot.verifier.language;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.PidMap;
import dev.earshot.specs.Spec;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.Reader;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class PidMapTest {
    private final Protocol<Echo> echo = Protocol.of(Echo::new, (Spec<Echo> spec) -> {
        spec.invariant("what is kept was sent", g -> g.forAll(p -> g.none(q -> p.isMisledBy(q))));
        spec.invariant(
                        "all that is heard is kept",
                        g -> g.forAll(p -> p.told.where(v -> v.isPresent()).size() == p.heard))
                .after(Echo.Keep.class);
        spec.property(
                "one entry changes",
                g -> g.forAll(p -> g.forAll(q -> p.told.with(p.id(), Optional.empty())
                        .get(q.id())
                        .equals(p.id() == q.id() ? Optional.empty() : p.told.get(q.id())))));
        spec.property("false: all keep the same", g -> g.forAll(p -> g.forAll(q -> p.told.equals(q.told))));
        spec.property(
                "false: hearing is mutual",
                g -> g.forAll(p -> g.forAll(
                        q -> p.told.get(q.id()).isEmpty() == q.told.get(p.id()).isEmpty())));
    });

    @Tag("medium")
    @Test
    void maps_are_read_entry_by_entry() {
        Verdicts.areAsNamed(echo, 2);
    }

    @Test
    void a_map_for_another_number_of_processes_is_refused() {
        Protocol<Echo> two = echo.withClaims(spec -> spec.property(
                "small", g -> PidMap.of(2, q -> 0).where(v -> v > 0).isEmpty()));

        assertThat(Reader.create().read(two).refusals().toString())
                .contains("PidMap.of(k, …) is supported only with k = n(), one value for each process");
    }
}
