/** Mutual TLS, with certificates that name processes. */
package dev.earshot.runtime.tls;
