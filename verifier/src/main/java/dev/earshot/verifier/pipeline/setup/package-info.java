/** What a verifier was made with, as each step of the pipeline sees it. */
@NullMarked
package dev.earshot.verifier.pipeline.setup;

import org.jspecify.annotations.NullMarked;
