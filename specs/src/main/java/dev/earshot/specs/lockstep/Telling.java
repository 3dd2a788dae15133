package dev.earshot.specs.lockstep;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.TellingStatement;
import dev.earshot.specs.api.Internal;
import dev.earshot.specs.engine.parts.SequencePart;
import dev.earshot.specs.engine.parts.SequenceSide;
import dev.earshot.specs.sequence.Sequence;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Whether a process of an algorithm may take the result of another for its own. Every engine and the verifier ask here.
 *
 * <p>Results are told only if all of this holds:
 *
 * <ol>
 *   <li>The author has neither forbidden it, nor allowed outputs to change.
 *   <li>Outputs are claimed to agree, and to be irrevocable.
 *   <li>No message is altered. A liar could forge a result, and a told process leaves those who need its messages.
 *   <li>The author has allowed it. Or else the result is the decision of a {@link DecidingProcess}, and
 *       {@link TellingProbe} finds no claim that a told result breaks. An {@code output()} of the author's may have
 *       conditions and fields, which a told result would bypass unseen by any claim.
 * </ol>
 *
 * <p>The probe only chooses a default, and is not trusted: where results {@linkplain #mayHappen may be told}, every
 * engine judges the claims on {@link ToldResults} too.
 *
 * @param <P> the processes
 * @hidden
 */
@Internal
@NullMarked
public final class Telling<P extends RoundProcess<?, ?>> {
    /**
     * A claim that is false in some run once a process has been told the result.
     *
     * @param example that run, in words
     */
    public record Harm(String claim, String example) {}

    private record Probed(Optional<Harm> harm) {}

    private final Protocol<P> protocol;
    private final Supplier<Optional<Protocol<P>>> shipped;
    private final Spec<P> spec;
    private final boolean isPossible;
    private final boolean isStated;

    /** Null until it is needed, which it is not in most runs. */
    private volatile @Nullable Probed probed;

    /** Made on first use; a race only makes it twice. */
    private volatile @Nullable ToldResults<P> results;

    /**
     * Call this once the specification is complete.
     *
     * @param shipped gives the protocol with the specification of its class, unless that cannot be run
     */
    Telling(Protocol<P> protocol, Supplier<Optional<Protocol<P>>> shipped) {
        this.protocol = protocol;
        this.shipped = shipped;
        this.spec = protocol.spec();
        refuseAgreementOnChangingOutputs();
        this.isStated = spec.telling().isPresent() || spec.allowsChangingOutputs();
        boolean isMeant = isStated ? !isForbidden() : !hasOwnOutput();
        this.isPossible = isMeant && spec.agreesOnOutput() && !isAmongLiars();
    }

    /** {@code allowTelling} claims agreement too. */
    private void refuseAgreementOnChangingOutputs() {
        if (spec.allowsChangingOutputs() && !spec.agreements().isEmpty()) {
            throw new ProtocolException(protocol.name() + " states allowChangingOutputs(), and claims \""
                    + spec.agreements().get(0) + "\", which says that all results are equal; remove one of the two."
                    + " Of present outputs, claim g -> g.distinct(p -> p.output()) <= 1");
        }
    }

    /** Whether results are told. The first call may run the probe. */
    public boolean isOn() {
        return isPossible && (isStated || harm().isEmpty());
    }

    /**
     * Whether the claims must hold of told results. They must also if only the class itself tells, with its own
     * specification: these claims may be those of a test, which no engine sees.
     */
    public boolean mayHappen() {
        return isOn() || shipped.get().filter(it -> it.telling().isOn()).isPresent();
    }

    /** False if it is known without a probe that {@link #mayHappen} is false. */
    public boolean mightHappen() {
        return isPossible || shipped.get().filter(it -> it.telling().isPossible).isPresent();
    }

    /** Judges the claims on told results, whether or not results are told. */
    public ToldResults<P> results() {
        ToldResults<P> known = results;
        if (known == null) {
            known = new ToldResults<>(protocol);
            results = known;
        }
        return known;
    }

    /** The process, or the part of it, whose {@code output()} is the result. A sequence may leave that to its second part. */
    public SequencePart holder() {
        SequencePart holder = protocol.whole;
        while (declaringOutput(holder.type()) == Sequence.class) {
            holder = holder.part(SequenceSide.SECOND);
        }
        return holder;
    }

    /** Whether the author has written the {@code output()} that gives the result. */
    public boolean hasOwnOutput() {
        return !DecidingProcess.class.isAssignableFrom(holder().type());
    }

    /** The class whose {@code output()} runs in a process of this one. */
    static Class<?> declaringOutput(Class<?> type) {
        boolean declares = Stream.of(type.getDeclaredMethods())
                .anyMatch(method -> method.getName().equals("output") && method.getParameterCount() == 0);
        return declares ? type : declaringOutput(type.getSuperclass());
    }

    /** Whether results are told unless the probe finds harm. */
    public boolean isPossible() {
        return isPossible;
    }

    /** Whether the author has allowed or forbidden telling. */
    public boolean isStated() {
        return isStated;
    }

    /** Whether the author has forbidden telling. */
    public boolean isForbidden() {
        return spec.allowsChangingOutputs()
                || spec.telling().filter(it -> !it.isAllowed()).isPresent();
    }

    /** Whether liars rule telling out, whatever the author has stated. */
    public boolean isAmongLiars() {
        return protocol.isAltered();
    }

    /** Whether these claims allow for liars, while the class itself expects none and believes whatever it is told. */
    public boolean mayBeForged() {
        return isAmongLiars() && mayHappen();
    }

    /** The names of the claims that the author makes of computed results only. */
    public List<String> excepted() {
        return spec.telling().map(TellingStatement::excepted).orElse(List.of());
    }

    /** The claims that must hold of told results. The goal of a termination must, wherever it holds of computed ones. */
    public List<Claim<P>> claims() {
        List<String> excepted = excepted();
        return Stream.concat(
                        spec.claims().stream()
                                .filter(claim -> claim.kind() != Claim.Kind.REACHABLE)
                                .filter(claim -> !excepted.contains(claim.name())),
                        spec.terminations().stream()
                                .filter(phases -> !excepted.contains(phases.name()))
                                .map(this::goal))
                .toList();
    }

    /** The names of the {@link #claims}. */
    public Set<String> claimNames() {
        return claims().stream().map(Claim::name).collect(Collectors.toSet());
    }

    private Claim<P> goal(GoodPhases<P> phases) {
        int last = phases.links().size() - 1;
        GoodPhases.Link<P> link = phases.links().get(last);
        Class<?> round = protocol.rounds().get(protocol.roundOrder().inPhases(last));
        return new Claim.OfState<>(Claim.Kind.PROPERTY, phases.name(), List.of(round), link.claim(), link.where());
    }

    /** A run in which a told result breaks a claim, in words. */
    public static String example(Map<String, Integer> parameters, List<Object> inputs, Violation violation) {
        String values = parameters.entrySet().stream()
                .map(it -> it.getKey() + " = " + it.getValue() + " and ")
                .collect(Collectors.joining());
        return "with " + values + "the inputs "
                + inputs.stream().map(StateFields::show).collect(Collectors.joining(",")) + " it is "
                + violation.falsePart();
    }

    /** What the probe finds. It is the same for all groups and all values of the parameters, as a verdict is. */
    public Optional<Harm> harm() {
        Probed known = probed;
        if (known == null) {
            synchronized (this) {
                known = probed;
                if (known == null) {
                    known = new Probed(TellingProbe.harm(protocol));
                    probed = known;
                }
            }
        }
        return known.harm();
    }
}
