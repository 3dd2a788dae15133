/** Who proposes to a group on other machines, and is no member of it. */
package dev.earshot.runtime.client;
