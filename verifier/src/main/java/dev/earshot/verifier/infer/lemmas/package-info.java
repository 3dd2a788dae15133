/** The files in which a project keeps inferred lemmas, as untrusted input: docs/formats/lemmas.md. */
@NullMarked
package dev.earshot.verifier.infer.lemmas;

import org.jspecify.annotations.NullMarked;
