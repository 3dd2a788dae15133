/** What is under way between two members. */
@NullMarked
package dev.earshot.log.transit;

import org.jspecify.annotations.NullMarked;
