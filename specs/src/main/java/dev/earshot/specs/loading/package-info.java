/** Which compiled classes are meant when a protocol is named. */
@NullMarked
package dev.earshot.specs.loading;

import org.jspecify.annotations.NullMarked;
