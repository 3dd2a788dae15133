/** The identities of the catalogue's algorithms, as members and journals compare them. */
package dev.earshot.protocols.identity;
