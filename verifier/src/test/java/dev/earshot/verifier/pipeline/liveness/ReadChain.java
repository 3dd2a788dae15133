package dev.earshot.verifier.pipeline.liveness;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.LivenessRequirements;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.bytecode.ClosingRule;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.logic.transition.GoodRoundChain;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.refute.Counterexamples;
import dev.earshot.verifier.refute.Instances;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The only termination claim of an algorithm, read so that its good rounds can be checked without a verification. */
@NullMarked
final class ReadChain {
    final List<ClosingRule> rules = new ArrayList<>();
    final Prover prover = new Prover(LivenessCheck.limited(ToyBudget.options().proving()));
    final RoundSystem system;
    final GoodRoundChain chain;
    private final Protocol<?> protocol;

    ReadChain(Protocol<?> protocol) {
        this.protocol = protocol;
        this.system = Reader.create()
                .readWithRules(protocol, rules::add, output -> {})
                .orElseThrow();
        this.chain = system.terminations().get(0);
    }

    /** What is reported if the proofs of the good rounds up to this one have used earlier rounds. */
    LivenessRequirements examined(int lastComposed) {
        LivenessCheck check = new LivenessCheck(system, rules, protocol.spec().synchrony());
        Counterexamples<?> real = new Counterexamples<>(Instances.of(protocol).loader(), system);
        return check.described(chain, check.examine(chain, lastComposed, prover, real), protocol.name());
    }
}
