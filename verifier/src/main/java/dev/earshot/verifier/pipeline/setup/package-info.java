/** What each step of the pipeline is given: the settings, the mode and the services of its verification. */
@NullMarked
package dev.earshot.verifier.pipeline.setup;

import org.jspecify.annotations.NullMarked;
