package dev.earshot.verifier.junit;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.UncheckedClaims;
import dev.earshot.verifier.LivenessRequirements;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.report.ClosingSentence;
import dev.earshot.verifier.store.CacheFolder;
import dev.earshot.verifier.store.LemmaDirectory;
import dev.earshot.verifier.store.ProofStore;
import dev.earshot.verifier.verdict.parameters.SmallestParameters;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;

/**
 * Verifies protocols in tests.
 *
 * <pre>{@code
 * @TestFactory
 * Stream<DynamicTest> a_quorum_of_one_half_breaks_agreement() {
 *     return Earshot.obligations(HalfRule.class, Expectation.refuted("agreement"));
 * }
 * }</pre>
 *
 * <p>Where no verifier is given, one with the usual options is made. It
 * {@linkplain Verifier#inferring infers} missing invariants, unless the system property {@code earshot.noInfer} is
 * {@code true}. If the {@code enough} of a round can close it before it is good, a warning goes to {@code System.err};
 * it fails no test. So do the sentence that says what was proved, and the notes on what the verdicts rest on.
 *
 * <p>That verifier first {@linkplain Verifier#withLemmas tries the lemmas} in the folder {@code earshot-lemmas}, or in the
 * one that {@code earshot.lemmas} names. It writes them only if {@code earshot.saveLemmas} is {@code true}. If
 * {@code earshot.cache} names a folder, it keeps a {@link ProofStore} there. The value {@code user} names the
 * store of the command line and the build plugins.
 */
public final class Earshot {
    private Earshot() {}

    private static ProtocolVerifier usual() {
        ProofStore store = CacheFolder.store(System.getProperty("earshot.cache", ""), System.getenv());
        Path lemmas = Path.of(System.getProperty("earshot.lemmas", LemmaDirectory.USUAL));
        return new Verifier(Options.usual(), Progress.none(), Reader.create(), store)
                .withLemmas(lemmas, Boolean.getBoolean("earshot.saveLemmas"))
                .inferring(!Boolean.getBoolean("earshot.noInfer"))
                .diagnosing()::verify;
    }

    private static Report announced(Report report) {
        ClosingSentence.of(report).ifPresent(System.err::println);
        LivenessRequirements.warningsOf(report).forEach(warning -> System.err.println(warning.line()));
        report.details()
                .notes()
                .forAuthors()
                .forEach(note -> System.err.println("note: " + report.protocol() + ": " + note));
        return report;
    }

    /**
     * Verifies the protocol of a class. Its parameters get the smallest values that it allows, as on the command line;
     * the proof is for all values.
     *
     * @throws dev.earshot.specs.ProtocolException if the class is not a protocol
     */
    public static Verification verify(Class<?> type) {
        return verify(usual(), type);
    }

    /** Verifies the protocol whose processes the supplier creates. */
    public static <P extends RoundProcess<?, ?>> Verification verify(Supplier<P> maker) {
        return verify(usual(), maker);
    }

    /**
     * Verifies the protocol of a class, with the given verifier.
     *
     * @throws dev.earshot.specs.ProtocolException if the class is not a protocol
     */
    public static Verification verify(ProtocolVerifier verifier, Class<?> type) {
        Protocol<?> protocol =
                Protocol.of(type, SmallestParameters.of(type, Map.of()).orElse(Map.of()));
        UncheckedClaims.refuse(protocol);
        return Verification.of(announced(verifier.verify(protocol)), TraceFiles.ofClass(protocol));
    }

    /** Verifies the protocol whose processes the supplier creates, with the given verifier. */
    public static <P extends RoundProcess<?, ?>> Verification verify(ProtocolVerifier verifier, Supplier<P> maker) {
        Protocol<P> protocol = Protocol.of(maker);
        UncheckedClaims.refuse(protocol);
        return Verification.of(announced(verifier.verify(protocol)), TraceFiles.ofMaker(protocol));
    }

    /**
     * Verifies the protocol of a class, for a {@code @TestFactory}: a test for each claim and each of its obligations.
     * Every claim must be proved, or reached, except those that are expected to fail; for such a claim only the verdict
     * is tested.
     *
     * @throws IllegalArgumentException if an expectation names a claim that the protocol does not state, or two name
     *     the same claim
     */
    public static Stream<DynamicTest> obligations(Class<?> type, Expectation... expectations) {
        return verify(type).tests(expectations);
    }

    /** The same for the protocol whose processes the supplier creates. */
    public static <P extends RoundProcess<?, ?>> Stream<DynamicTest> obligations(
            Supplier<P> maker, Expectation... expectations) {
        return verify(maker).tests(expectations);
    }

    /** The same for a class, with the given verifier. */
    public static Stream<DynamicTest> obligations(
            ProtocolVerifier verifier, Class<?> type, Expectation... expectations) {
        return verify(verifier, type).tests(expectations);
    }

    /** The same for the protocol whose processes the supplier creates, with the given verifier. */
    public static <P extends RoundProcess<?, ?>> Stream<DynamicTest> obligations(
            ProtocolVerifier verifier, Supplier<P> maker, Expectation... expectations) {
        return verify(verifier, maker).tests(expectations);
    }
}
