package dev.earshot.verifier.explore.independence;

import dev.earshot.specs.ProcessHost.Limits;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.BudgetedReader;
import dev.earshot.verifier.bytecode.Reading;
import dev.earshot.verifier.bytecode.interpretation.LogLevels;
import dev.earshot.verifier.logic.transition.DeepStack;
import dev.earshot.verifier.logic.transition.Definedness;
import dev.earshot.verifier.logic.transition.GoodRoundChain;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.Presence;
import dev.earshot.verifier.logic.transition.RoundRelation;
import dev.earshot.verifier.logic.transition.RoundSystem;
import java.lang.ref.SoftReference;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** What was read of the protocols in use, so that the searches of one verification do not each read the code again. */
@NullMarked
public final class TranslationCache {
    /** By the identity of the protocol. */
    private static final Map<Protocol<?>, SoftReference<Entry>> READ = Collections.synchronizedMap(new WeakHashMap<>());

    /**
     * @param unread the claims and terminations that were left out
     * @param servesAll whether it also answers those who would leave out other claims
     */
    private record Entry(CachedTranslation read, Set<String> unread, boolean servesAll) {}

    private TranslationCache() {}

    /** Takes over the system that the caller has read of the protocol, with all its claims; empty if it was refused. */
    public static void offer(Protocol<?> protocol, Optional<RoundSystem> read) {
        READ.put(protocol, new SoftReference<>(new Entry(new CachedTranslation(read, ""), Set.of(), true)));
    }

    /** Ends an offer. It was read for a proof, and so trusts that code fails wherever it is read to. */
    public static void withdraw(Protocol<?> protocol) {
        READ.remove(protocol);
    }

    /** The system as the code says it, or else the first refusal in one line. */
    record CachedTranslation(Optional<RoundSystem> system, String refusal) {
        /** Whether {@code output} and {@code enough} were read too. */
        boolean isWhole() {
            return system.isPresent()
                    && system.get().rounds().stream()
                            .allMatch(round ->
                                    round.isOutputRead() && round.waiting().isPresent());
        }

        /** Whether no run meets an overflow or a value that the logic lacks, after which unread code may run, and no log level can make code throw. */
        boolean isFaithful(int n, Map<String, Integer> parameters) {
            return doubtful(n, parameters).isEmpty()
                    || withoutNeedlessNullTests().doubtful(n, parameters).isEmpty();
        }

        private Optional<Definedness> doubtful(int n, Map<String, Integer> parameters) {
            RoundSystem read = system.orElseThrow();
            return DeepStack.call(() -> {
                PhaseLinearityAnalysis magnitudes = new PhaseLinearityAnalysis(read, n, parameters, false);
                magnitudes.boundByRounds();
                IntervalAnalysis certainty = new IntervalAnalysis(
                        magnitudes, Limits.ROUNDS / read.rounds().size());
                return Stream.concat(
                                ofProcesses(),
                                Stream.concat(
                                                named(),
                                                read.terminations().stream().flatMap(CachedTranslation::parts))
                                        .flatMap(claim -> claim.at().stream().map(at -> at.defined())))
                        .flatMap(method -> Stream.concat(
                                certainty.doubtful(method).stream(),
                                method.stream().filter(each -> each.what().endsWith(LogLevels.AT_ANY))))
                        .findFirst();
            });
        }

        private Stream<List<Definedness>> ofProcesses() {
            RoundSystem read = system.orElseThrow();
            return Stream.concat(
                    Stream.of(read.initial().defined()),
                    read.rounds().stream()
                            .flatMap(round ->
                                    Stream.of(round.defined(), round.waiting().orElse(List.of()))));
        }

        private Stream<GuidedClaim> named() {
            RoundSystem read = system.orElseThrow();
            return Stream.of(read.claims(), read.assumptions(), read.constraints())
                    .flatMap(List::stream);
        }

        private static Stream<GuidedClaim> parts(GoodRoundChain good) {
            return Stream.concat(
                    good.start().stream(),
                    good.links().stream()
                            .flatMap(link -> Stream.concat(link.conditions().stream(), Stream.of(link.reached()))));
        }

        /** Whether a result may depend on an order of iteration. */
        boolean picks() {
            return system.orElseThrow().rounds().stream().anyMatch(RoundRelation::chooses) || mayMissFailure();
        }

        /** Whether a loop may end before the element at which it would throw. The relation does not show its order. */
        boolean mayMissFailure() {
            return ofProcesses()
                    .flatMap(List::stream)
                    .anyMatch(each -> each.kind() == Definedness.Kind.DEFINED && !each.exact());
        }

        /** The claims, assumptions and terminations that have such a loop, by name. */
        Set<String> partialClaims() {
            RoundSystem read = system.orElseThrow();
            Set<String> names = new HashSet<>();
            named().filter(CachedTranslation::isPartial).forEach(claim -> names.add(claim.name()));
            for (GoodRoundChain good : read.terminations()) {
                if (parts(good).anyMatch(CachedTranslation::isPartial)) {
                    names.add(good.name());
                }
            }
            return names;
        }

        private static boolean isPartial(GuidedClaim claim) {
            return claim.at().stream()
                    .flatMap(at -> at.defined().stream())
                    .anyMatch(each -> each.kind() == Definedness.Kind.DEFINED && !each.exact());
        }

        /** This translation without the null tests of fields that are never null. */
        CachedTranslation withoutNeedlessNullTests() {
            return new CachedTranslation(
                    system.map(read -> DeepStack.call(() -> Presence.use(read, Set.of()))), refusal);
        }
    }

    /** The translation with all claims. */
    static CachedTranslation of(Protocol<?> protocol, Runnable checkpoint) {
        return without(Set.of(), protocol, checkpoint);
    }

    /** A translation that has at least the claims and terminations with these names. */
    static CachedTranslation of(Protocol<?> protocol, Set<String> claims, Runnable checkpoint) {
        Set<String> unread = new HashSet<>();
        protocol.spec().claims().forEach(claim -> unread.add(claim.name()));
        protocol.spec().terminations().forEach(phases -> unread.add(phases.name()));
        unread.removeAll(claims);
        return without(unread, protocol, checkpoint);
    }

    private static <P extends RoundProcess<?, ?>> CachedTranslation without(
            Set<String> unread, Protocol<P> protocol, Runnable checkpoint) {
        SoftReference<Entry> reference = READ.get(protocol);
        Entry known = reference == null ? null : reference.get();
        if (known != null && (known.servesAll() || known.unread().equals(unread))) {
            return known.read();
        }

        Reading reading = BudgetedReader.of(
                unread.isEmpty()
                        ? protocol
                        : protocol.withClaims(spec -> spec.include(protocol.spec(), name -> !unread.contains(name))),
                protocol.telling().mightHappen() ? protocol.telling().claimNames() : Set.of(),
                checkpoint);
        CachedTranslation read = new CachedTranslation(
                reading.read(),
                reading.refusals().stream()
                        .flatMap(each -> each.toString().lines())
                        .findFirst()
                        .orElse(""));
        READ.put(
                protocol,
                new SoftReference<>(new Entry(
                        read, unread, unread.isEmpty() && read.system().isPresent())));
        return read;
    }
}
