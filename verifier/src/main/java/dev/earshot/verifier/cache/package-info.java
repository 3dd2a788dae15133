/** Says where a user's caches are. */
@NullMarked
package dev.earshot.verifier.cache;

import org.jspecify.annotations.NullMarked;
