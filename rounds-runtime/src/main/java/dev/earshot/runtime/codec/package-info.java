/** Messages as bytes, by codecs that are derived from the declared types of an algorithm's rounds. */
@Api
package dev.earshot.runtime.codec;

import dev.earshot.specs.api.Api;
