/** What a process has promised, kept on a disk. */
package dev.earshot.runtime.journal;
