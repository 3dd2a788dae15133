/** The key-value store that the command {@code earshot log serve} runs. It has no Java API. */
@NullMarked
package dev.earshot.log.service;

import org.jspecify.annotations.NullMarked;
