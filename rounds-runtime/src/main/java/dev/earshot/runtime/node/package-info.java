/**
 * One process of a group on a machine of its own, with a real clock, network and disk.
 *
 * <p>Each machine reads the same group file and joins as one {@link dev.earshot.runtime.node.Member}. All propose under
 * the same instance number:
 *
 * <pre>{@code
 * GroupConfig group = GroupConfig.read(file);
 * try (Member<String, String> member =
 *         Member.of(LastVoting<String>::new).values(String.class).firstStart(true).join(group, "p0")) {
 *     String decided = member.propose(1, "a").toCompletableFuture().join();
 *     System.out.println(decided);
 * }
 * }</pre>
 */
@Api
package dev.earshot.runtime.node;

import dev.earshot.specs.api.Api;
