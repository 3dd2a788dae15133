package dev.earshot.log.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.log.slot.SlotProtocol;
import dev.earshot.runtime.identity.Identity;
import dev.earshot.specs.lockstep.Protocol;
import java.io.IOException;
import java.io.InputStream;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnJre;
import org.junit.jupiter.api.condition.JRE;

/** Stores and members refuse a protocol with another identity. If this fails, the folders of users would not open. */
class PinnedIdentityTest {
    @Test
    void the_default_protocol_has_the_identity_that_stores_hold() {
        Map<String, String> entries = new LinkedHashMap<>(
                Identity.of("log", 3, 1, SlotProtocol.standard().protocol(), String.class)
                        .entries());
        // these depend on the compiler, and are not compared
        entries.remove("classes");
        entries.remove("text");

        assertThat(entries.entrySet())
                .map(Object::toString)
                .containsExactly(
                        "group=log",
                        "n=3",
                        "groups=1",
                        "algorithm=SlotPaxos",
                        "values=String",
                        "parameters=",
                        "revision=0",
                        "compatible-from=0",
                        "state=first: Optional<String>; later: Optional<String>; proposal: Optional<String>;"
                                + " accepted: Optional<String>; ts: int; sure: boolean; decision: Optional<String>",
                        "messages=(value: Optional<String>, ts: Integer); String; Boolean; Boolean",
                        "input=(first: String, later: String)",
                        "result=String",
                        "rounds=Collect; Propose; Accept; Commit",
                        "behaviour-1=fde1c28a 31cb7cfe 7f2f7c59 bd883f49 bdb5eae9 60414220 e89cf714 2a87d457 96e7bea1"
                                + " fb173358 b14d0161 a775ad70 9552cde2 76d72157 527575fd ba4feae6 ceb44b3a 47d32cb4"
                                + " 0e0cf78c 8f6f30d6 0ddb270a aad43421 453cb38a 67eb2306",
                        "instructions-1=56bcbd10c3c6daa1",
                        "methods-1=SlotPaxos 39ae",
                        "fields-1=initially first = []; initially later = []; initially proposal = [];"
                                + " initially accepted = []; initially ts = 0; initially sure = false");
    }

    /**
     * Members know the default protocol by name, so that it does not matter which JDK built Earshot. If an edit can change
     * any step, give the protocol a {@code @Revision}. Pin another hash without one only after a pure refactoring.
     */
    @Test
    @EnabledOnJre(value = JRE.JAVA_17, disabledReason = "another javac gives other instructions")
    void the_default_protocol_has_its_pinned_instructions() throws ClassNotFoundException {
        Protocol<?> copy = Protocol.of(new CopyingLoader().loadClass(SlotPaxos.class.getName()), Map.of());

        assertThat(Identity.of("log", 3, 1, copy, String.class).entries())
                .containsEntry("instructions-1", "22c7b62ffdaf81f3");
    }

    /** Makes copies of the protocol's classes. They are not Earshot's, so their instructions count. */
    private static final class CopyingLoader extends ClassLoader {
        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (!name.startsWith(SlotPaxos.class.getName()) || findLoadedClass(name) != null) {
                return super.loadClass(name, resolve);
            }
            try (InputStream in = Objects.requireNonNull(getResourceAsStream(name.replace('.', '/') + ".class"))) {
                byte[] file = in.readAllBytes();
                return defineClass(name, file, 0, file.length);
            } catch (IOException e) {
                throw new ClassNotFoundException(name, e);
            }
        }
    }
}
