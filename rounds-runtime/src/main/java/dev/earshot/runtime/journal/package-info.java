/** What a process has promised, kept on a disk. */
@Api
package dev.earshot.runtime.journal;

import dev.earshot.specs.api.Api;
