/** How a member keeps the retries of its many instances from overloading the group. */
@NullMarked
package dev.earshot.runtime.recovery;

import org.jspecify.annotations.NullMarked;
