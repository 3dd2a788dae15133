/** Sessions, which let a command be sent any number of times and applied once. */
@NullMarked
package dev.earshot.log.session;

import org.jspecify.annotations.NullMarked;
