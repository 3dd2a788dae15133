/** Keeps track of which instances a member runs, has ended, or has missed. */
@NullMarked
package dev.earshot.runtime.instances;

import org.jspecify.annotations.NullMarked;
