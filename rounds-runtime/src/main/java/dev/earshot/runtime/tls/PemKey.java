package dev.earshot.runtime.tls;

import dev.earshot.runtime.core.RefusedException;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.jspecify.annotations.NullMarked;

/** Reads the first private key of a PEM file: PKCS#8, PKCS#1 (RSA) or SEC1 (EC). */
@NullMarked
final class PemKey {
    /** Lines may be indented or joined, as when a key has passed through YAML or a variable. */
    private static final Pattern BLOCK = Pattern.compile("-BEGIN ((?:RSA |EC |ENCRYPTED )?PRIVATE KEY)-++([^-]++)-");

    private PemKey() {}

    /**
     * @param file where the text is from
     * @throws RefusedException if the text has no key that can be used
     */
    static PKCS8EncodedKeySpec read(String text, Path file) {
        Matcher block = BLOCK.matcher(text);
        if (!block.find()) {
            throw new RefusedException(file + " has no private key in PEM (PKCS#8, PKCS#1 or SEC1);"
                    + " give the key's file, or convert it with openssl pkey");
        }
        String kind = block.group(1);
        // the header Proc-Type marks an encrypted key of the two older forms
        if (kind.startsWith("ENCRYPTED") || block.group(2).strip().equals("Proc")) {
            throw new RefusedException("the key " + file + " is encrypted; decrypt it with openssl pkey,"
                    + " or give a PKCS#12 store and its password");
        }
        String clean = "-----BEGIN " + kind + "-----\n" + block.group(2).replaceAll("[^A-Za-z0-9+/=]", "")
                + "\n-----END " + kind + "-----\n";
        try (PEMParser parser = new PEMParser(new StringReader(clean))) {
            Object found = parser.readObject();
            PrivateKeyInfo key = found instanceof PEMKeyPair pair ? pair.getPrivateKeyInfo() : (PrivateKeyInfo) found;
            return new PKCS8EncodedKeySpec(key.getEncoded());
        } catch (IOException | RuntimeException e) {
            throw new RefusedException(
                    "the key " + file + " is damaged: it is not a valid " + kind + "; copy it again");
        }
    }
}
