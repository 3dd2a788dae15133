package dev.earshot.verifier.store;

import dev.earshot.verifier.formula.Sequent;
import dev.earshot.verifier.formula.Sequent.Labelled;
import dev.earshot.verifier.formula.fingerprint.Fingerprint;
import dev.earshot.verifier.obligation.Obligation;
import dev.earshot.verifier.smt.Settings;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Obligations that were proved before, in a folder: a file for each. Only proofs are stored, so failed obligations are
 * tried again.
 *
 * <p>The name of a file is a hash of everything on which the proof depends: what the obligation and its premises say,
 * the solver's version, the settings, and the class files of the prover, so that a changed prover trusts no earlier
 * one. A file that is damaged, or cannot be read or written, counts as missing. The folder may be deleted at any time.
 */
public final class ProofStore {
    private static final String FORMAT = "earshot-proof/2";
    private static final Pattern PROOF = Pattern.compile(FORMAT + "\neffort ([0-9]{1,18})\n");

    private final Optional<Path> folder;
    private final Optional<String> prover;

    private ProofStore(Optional<Path> folder) {
        this.folder = folder;
        this.prover = folder.flatMap(it -> ProverCode.fingerprint());
    }

    /** Proofs are kept in the folder, which is made when it is needed. */
    public static ProofStore in(Path folder) {
        return new ProofStore(Optional.of(folder));
    }

    /** Nothing is kept. */
    public static ProofStore none() {
        return new ProofStore(Optional.empty());
    }

    /** The place of the obligation's proof; empty if nothing is kept. */
    public Optional<Path> place(Obligation obligation, Settings settings) {
        return folder.flatMap(it -> prover.map(code -> it.resolve(name(obligation, settings, code))));
    }

    private static String name(Obligation obligation, Settings settings, String code) {
        Fingerprint fingerprint = new Fingerprint();
        StringBuilder text = new StringBuilder();
        for (String line : List.of(FORMAT, code, settings.toString())) {
            text.append(line).append('\n');
        }
        text.append(obligation.kind()).append('\n');
        for (Sequent sequent : obligation.alternatives()) {
            text.append("alternative ")
                    .append(KeptText.hex(fingerprint.of(sequent)))
                    .append('\n');
        }
        for (Labelled premise : obligation.consistent()) {
            text.append("consistent ")
                    .append(KeptText.hex(fingerprint.of(premise.formula())))
                    .append('\n');
        }
        return KeptText.hash(text.toString());
    }

    /** The effort of the proof that is kept at the place, if one is. */
    public static OptionalLong effort(Path place) {
        Matcher proof = PROOF.matcher(KeptText.read(place).orElse(""));
        return proof.matches() ? OptionalLong.of(Long.parseLong(proof.group(1))) : OptionalLong.empty();
    }

    /** Keeps a proof. */
    public static void keep(Path place, long effort) {
        KeptText.keep(place, FORMAT + "\neffort " + effort + "\n");
    }
}
