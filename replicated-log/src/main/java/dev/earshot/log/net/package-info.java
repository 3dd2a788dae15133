/** The connections of members and clients, over TCP; docs/formats/log-wire.md has the format. */
@NullMarked
package dev.earshot.log.net;

import org.jspecify.annotations.NullMarked;
