/** The laws that give a state one meaning in all engines, tested on generated protocols. */
package dev.earshot.protocols.state;
