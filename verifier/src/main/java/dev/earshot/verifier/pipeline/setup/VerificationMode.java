package dev.earshot.verifier.pipeline.setup;

/** What a verification is for. {@link OptionalStep} says what each mode leaves out. */
public enum VerificationMode {
    /** It answers the user in full. */
    FULL,
    /** It only looks for mistakes, as {@code --quick} does. The options ask for it, also beside another mode. */
    QUICK,
    /** It decides the named claims, and takes all other invariants as given, as {@code --alone} does. */
    ALONE,
    /** It verifies a part of a sequence, which is never run by itself. */
    PART,
    /** It tries an edit of the specification for the advice. Only a proof is of use, so it ends at the gate. */
    TRIAL
}
