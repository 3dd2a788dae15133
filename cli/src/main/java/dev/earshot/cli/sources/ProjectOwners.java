package dev.earshot.cli.sources;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.util.List;
import java.util.Optional;

/**
 * Whose projects a search may find above a folder: the user's, and those of the folder's owner. The second is for a project
 * that is mounted into a container.
 */
final class ProjectOwners {
    private ProjectOwners() {}

    /** The first of the paths that belongs to somebody else, if the search began in {@code start}. */
    static Optional<Path> foreign(List<Path> paths, Path start) {
        Optional<UserPrincipal> ofStart = owner(start);
        return paths.stream()
                .filter(path -> {
                    // anybody can make a link to a file of the user's
                    Optional<UserPrincipal> owner =
                            Files.isDirectory(path) ? owner(path) : owner(path, LinkOption.NOFOLLOW_LINKS);
                    return !owner.equals(ofStart) && !(owner.isPresent() && owner.equals(user()));
                })
                .findFirst();
    }

    private static Optional<UserPrincipal> owner(Path path, LinkOption... options) {
        try {
            return Optional.of(Files.getOwner(path, options));
        } catch (IOException | UnsupportedOperationException e) {
            return Optional.empty();
        }
    }

    /** The owner of a new file, since a user need not have a name. */
    private static Optional<UserPrincipal> user() {
        try {
            Path probe = Files.createTempFile("earshot-owner-", "");
            Optional<UserPrincipal> user = owner(probe);
            Files.delete(probe);
            return user;
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
