package dev.earshot.verifier.prove.smt.library;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.util.Objects;
import java.util.Set;

/** Makes a folder whose files no other user but root can replace, so that they may be run. */
final class PrivateFolder {
    private static final Set<PosixFilePermission> OWNER_ONLY = PosixFilePermissions.fromString("rwx------");

    /** In a folder with this bit, such as /tmp, only its owner can rename a file. */
    private static final int STICKY = 1 << 9;

    private PrivateFolder() {}

    /**
     * Makes the folder if it is missing, and returns its path without links. On Windows it inherits its rights.
     *
     * @throws IOException if it cannot be written, or another user could change it or a folder above it
     */
    static Path create(Path folder) throws IOException {
        if (!folder.isAbsolute()) {
            throw new IOException(folder + " is relative, as for a user without a home");
        }
        if (!folder.getFileSystem().supportedFileAttributeViews().contains("unix")) {
            return Files.createDirectories(folder);
        }
        Path existing = folder;
        while (!Files.exists(existing)) {
            existing = Objects.requireNonNull(existing.getParent());
        }
        UserPrincipal user = currentUser(existing);
        // first, so that sudo leaves no folder of root in a user's home
        requireProtected(existing.toRealPath(), user);
        Path real = Files.createDirectories(folder, PosixFilePermissions.asFileAttribute(OWNER_ONLY))
                .toRealPath();
        requireProtected(real, user);
        if (!Files.getPosixFilePermissions(real).equals(OWNER_ONLY)) {
            throw new IOException(real + " is open to other users");
        }
        return real;
    }

    /** The owner of a new file, since a container's user may have no name. */
    private static UserPrincipal currentUser(Path folder) throws IOException {
        Path probe = Files.createTempFile(folder, ".earshot", "");
        try {
            return Files.getOwner(probe);
        } finally {
            Files.delete(probe);
        }
    }

    private static void requireProtected(Path real, UserPrincipal user) throws IOException {
        for (Path folder = real; folder != null; folder = folder.getParent()) {
            PosixFileAttributes attributes = Files.readAttributes(folder, PosixFileAttributes.class);
            boolean isOwnerTrusted =
                    attributes.owner().equals(user) || (int) Files.getAttribute(folder, "unix:uid") == 0;
            boolean isSticky = ((int) Files.getAttribute(folder, "unix:mode") & STICKY) != 0;
            if (!isOwnerTrusted || (isShared(attributes) && !isSticky)) {
                throw new IOException("another user can change " + folder);
            }
        }
    }

    private static boolean isShared(PosixFileAttributes folder) {
        // many systems give each user a group of the same name, and let it write
        boolean isOwnGroup = folder.group().getName().equals(folder.owner().getName());
        return folder.permissions().contains(PosixFilePermission.OTHERS_WRITE)
                || (folder.permissions().contains(PosixFilePermission.GROUP_WRITE) && !isOwnGroup);
    }
}
