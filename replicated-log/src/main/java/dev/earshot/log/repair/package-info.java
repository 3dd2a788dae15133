/** How a running member notices the accidents of its folder or its group. */
@NullMarked
package dev.earshot.log.repair;

import org.jspecify.annotations.NullMarked;
