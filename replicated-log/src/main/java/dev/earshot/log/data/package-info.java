/** The values that slots decide, and the membership that follows from them. */
@NullMarked
package dev.earshot.log.data;

import org.jspecify.annotations.NullMarked;
