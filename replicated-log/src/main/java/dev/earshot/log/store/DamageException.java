package dev.earshot.log.store;

import dev.earshot.runtime.storage.DamagedFileException;
import dev.earshot.runtime.storage.StorageVolume;
import java.io.IOException;
import java.nio.file.NoSuchFileException;

/** Damage in the folder of a log, with advice. */
final class DamageException extends DamagedFileException {
    private static final long serialVersionUID = 1L;

    private final String what;

    DamageException(StorageVolume volume, String file, long offset, String how) {
        this(volume, file + " at offset " + offset + " " + how);
    }

    DamageException(StorageVolume volume, String what) {
        super("the log store " + volume + " is damaged: " + what + "; " + StoreRepairAdvice.REPLACE);
        this.what = what;
    }

    /** What is wrong with a file whose reading has failed, without advice. */
    static String describe(String file, IOException e) {
        if (e instanceof DamageException damage) {
            return damage.what;
        }
        return file + (e instanceof NoSuchFileException ? " is missing" : " cannot be read: " + e.getMessage());
    }
}
