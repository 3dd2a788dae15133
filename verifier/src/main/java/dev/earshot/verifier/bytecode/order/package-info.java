/** Tests whether runs depend on an order of iteration that differs between JVMs. */
@NullMarked
package dev.earshot.verifier.bytecode.order;

import org.jspecify.annotations.NullMarked;
