package dev.earshot.runtime.tls;

import dev.earshot.specs.api.Internal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.IPAddress;

/**
 * A certificate authority for tests. Its key is never written, so it can sign nothing once it is gone.
 *
 * @hidden
 */
@Internal
public final class TestAuthority {
    /** How long its own certificate is valid. */
    public static final Duration VALID = Duration.ofDays(90);

    private final SecureRandom random = new SecureRandom();
    private final Instant from = Instant.now().minus(Duration.ofDays(1));
    private final String group;
    private final X500Name name;
    private final KeyPair keys = newKeys();
    private final X509Certificate own;

    /** A new one, for the group with this name. */
    public TestAuthority(String group) {
        this.group = group;
        this.name = new X500Name("CN=Earshot test authority " + Long.toHexString(random.nextLong()));
        this.own = signed(name, keys, List.of(), VALID);
    }

    /**
     * Writes a new key and a certificate, and that of the authority unless its file is there.
     *
     * @param holder such as {@code p1}, or {@link Tls#CLIENT}
     * @param host the name or address under which it is reached
     * @param valid for how long from now
     * @throws IOException also if the file of the key or of the certificate is there
     */
    public void issue(KeyFiles files, String holder, Optional<String> host, Duration valid) throws IOException {
        List<GeneralName> names = new ArrayList<>();
        names.add(new GeneralName(GeneralName.uniformResourceIdentifier, Tls.name(group, holder)));
        host.ifPresent(it ->
                names.add(new GeneralName(IPAddress.isValid(it) ? GeneralName.iPAddress : GeneralName.dNSName, it)));
        KeyPair pair = newKeys();
        X509Certificate certificate = signed(new X500Name("CN=" + holder + " (for tests)"), pair, names, valid);
        try {
            if (!Files.exists(files.authority())) {
                write(files.authority(), pem("CERTIFICATE", own.getEncoded()), false);
            }
            if (files.key().isPresent()) {
                write(files.certificate(), pem("CERTIFICATE", certificate.getEncoded()), false);
                write(files.key().get(), pem("PRIVATE KEY", pair.getPrivate().getEncoded()), true);
                return;
            }
            char[] password = files.password().toCharArray();
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            store.setKeyEntry(holder, pair.getPrivate(), password, new X509Certificate[] {certificate});
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            store.store(bytes, password);
            write(files.certificate(), bytes.toByteArray(), true);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("a new certificate cannot be encoded", e);
        }
    }

    private static KeyPair newKeys() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(256);
            return generator.generateKeyPair();
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this JVM has no elliptic curves", e);
        }
    }

    private X509Certificate signed(X500Name subject, KeyPair pair, List<GeneralName> names, Duration valid) {
        try {
            X509v3CertificateBuilder builder = new JcaX509v3CertificateBuilder(
                    name,
                    new BigInteger(127, random),
                    Date.from(from),
                    Date.from(Instant.now().plus(valid)),
                    subject,
                    pair.getPublic());
            builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(pair == keys));
            if (!names.isEmpty()) {
                builder.addExtension(
                        Extension.subjectAlternativeName, false, new GeneralNames(names.toArray(GeneralName[]::new)));
            }
            return new JcaX509CertificateConverter()
                    .getCertificate(
                            builder.build(new JcaContentSignerBuilder("SHA256withECDSA").build(keys.getPrivate())));
        } catch (IOException | CertificateException | OperatorCreationException e) {
            throw new IllegalStateException("a certificate cannot be signed", e);
        }
    }

    private static byte[] pem(String kind, byte[] content) {
        return ("-----BEGIN " + kind + "-----\n"
                        + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content) + "\n-----END " + kind
                        + "-----\n")
                .getBytes(StandardCharsets.US_ASCII);
    }

    private static void write(Path file, byte[] content, boolean secret) throws IOException {
        Files.createDirectories(file.toAbsolutePath().getParent());
        if (secret && file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        } else {
            Files.createFile(file);
        }
        Files.write(file, content);
    }
}
