package dev.earshot.log.message;

import dev.earshot.log.data.SyncPoint;

/**
 * The part of a frame by which members notice a folder that was rolled back.
 *
 * @param own what the sender has synced; none while its folder is an unconfirmed copy
 * @param yours what the sender remembers of the addressee's store
 * @param checked the last {@code yours} of the addressee, which the sender has found in its store
 */
public record RollbackStamp(SyncPoint own, SyncPoint yours, SyncPoint checked) {}
