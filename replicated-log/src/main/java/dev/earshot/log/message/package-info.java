/** What members say to each other. Any of it may be lost, repeated or overtaken. */
@NullMarked
package dev.earshot.log.message;

import org.jspecify.annotations.NullMarked;
