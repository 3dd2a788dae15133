/** Which compiled classes are meant when a protocol is named: its own, and those that hold its claims. */
@NullMarked
package dev.earshot.specs.engine.loading;

import org.jspecify.annotations.NullMarked;
