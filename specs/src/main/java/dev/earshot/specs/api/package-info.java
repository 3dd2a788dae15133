/** The annotations that say which types of Earshot are its API. */
@Api
@NullMarked
package dev.earshot.specs.api;

import org.jspecify.annotations.NullMarked;
