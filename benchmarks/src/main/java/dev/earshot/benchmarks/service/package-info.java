/** The key-value service beside etcd, both as three processes with outside clients. */
@NullMarked
package dev.earshot.benchmarks.service;

import org.jspecify.annotations.NullMarked;
