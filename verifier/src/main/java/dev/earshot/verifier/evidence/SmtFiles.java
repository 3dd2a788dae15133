package dev.earshot.verifier.evidence;

import dev.earshot.verifier.pipeline.setup.ProofArchive;
import dev.earshot.verifier.prove.smt.script.ClauseDerivation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The scripts of the proofs as files, one for each obligation, with a shell script that gives them to a solver. */
final class SmtFiles {
    /** The name of the shell script. */
    static final String RUNNER = "check.sh";

    private static final String RUN = """
            #!/bin/sh
            # Gives each file to a solver, which must answer unsat to every (check-sat) in it.
            # Usage: sh check.sh [SOLVER [OPTION]...], as in: sh check.sh z3. The default is cvc5.
            [ $# -gt 0 ] || set -- cvc5
            confirmed=0
            failed=0
            for file in "$(dirname "$0")"/*.smt2; do
              scripts=$(grep -c '^(check-sat)' "$file")
              if answers=$("$@" "$file" 2>&1) && [ "$(echo "$answers" | tr -d '\\r')" = "$(sed -n 's/^(check-sat).*/unsat/p' "$file")" ]; then
                confirmed=$((confirmed + scripts))
              else
                failed=$((failed + 1))
                echo "NOT CONFIRMED: $file: $(echo "$answers" | grep -v '^unsat' | head -n 1)"
              fi
            done
            echo "$confirmed of COUNT scripts are unsat"
            [ "$failed" -eq 0 ] && [ "$confirmed" -eq COUNT ]
            """;

    private final Map<String, String> files = new LinkedHashMap<>();
    private final List<String> gaps = new ArrayList<>();
    private int scripts;

    SmtFiles(List<ProofArchive.Proof> proofs) {
        for (ProofArchive.Proof proof : proofs) {
            List<String> texts = proof.evidence().scripts();
            if (!texts.isEmpty()) {
                scripts += texts.size();
                files.put(
                        String.format(
                                Locale.ROOT, "%03d-%s.smt2", files.size() + 1, Evidence.fileName(proof.obligation())),
                        String.join("(reset)\n", texts));
            }
            noteGaps(proof);
        }
        if (scripts > 0) {
            files.put(RUNNER, RUN.replace("COUNT", Integer.toString(scripts)));
        }
    }

    private void noteGaps(ProofArchive.Proof proof) {
        if (proof.evidence().parts().stream().anyMatch(it -> it.quantified())) {
            gaps.add(proof.obligation() + ": a script keeps its quantifiers, so a solver may answer unknown");
        }
        proof.evidence().derivations().stream()
                .filter(it -> !(it instanceof ClauseDerivation.Steps))
                .forEach(it -> gaps.add(proof.obligation() + ": the kernel has not derived the clause " + it.origin()));
    }

    Map<String, String> files() {
        return files;
    }

    int scripts() {
        return scripts;
    }

    /** Where the scripts show less than they should. */
    List<String> gaps() {
        return gaps;
    }
}
