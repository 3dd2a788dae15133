@NullMarked
package dev.earshot.log.net;

import org.jspecify.annotations.NullMarked;
