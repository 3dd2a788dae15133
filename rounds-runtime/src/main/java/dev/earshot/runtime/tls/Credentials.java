package dev.earshot.runtime.tls;

import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.text.TextFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateFactory;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.X509Certificate;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.bouncycastle.asn1.x509.KeyPurposeId;

/**
 * The content of key files, checked: a key that fits a valid certificate with the right name, from a trusted authority.
 */
record Credentials(KeyManager[] keys, X509ExtendedTrustManager trust) {
    static final int MAX_BYTES = 4 << 20;

    /** The first byte of a certificate that is not text. */
    private static final byte DER_SEQUENCE = 0x30;

    private static final char[] NO_PASSWORD = {};

    /** @throws RefusedException if they are not such */
    static Credentials read(KeyFiles files, String name) {
        try {
            KeyStore.PrivateKeyEntry entry = files.key().isPresent() ? pem(files) : store(files);
            X509Certificate[] chain = (X509Certificate[]) entry.getCertificateChain();
            X509ExtendedTrustManager trust = trust(files.authority());
            check(files, chain, trust, name);
            if (!fits(entry.getPrivateKey(), chain[0])) {
                throw new RefusedException("the key " + files.key().orElse(files.certificate())
                        + " does not match the certificate " + files + "; give a matching key and certificate");
            }
            KeyStore store = emptyStore();
            store.setKeyEntry("own", entry.getPrivateKey(), NO_PASSWORD, chain);
            KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keys.init(store, NO_PASSWORD);
            return new Credentials(keys.getKeyManagers(), trust);
        } catch (StackOverflowError e) {
            throw new RefusedException(
                    "the certificate " + files + " or its authority is nested too deep to be a certificate;"
                            + " give PEM files, or a PKCS#12 store and its password");
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            throw new RefusedException("the certificate " + files + " or its key cannot be used: " + e.getMessage()
                    + "; give PEM files, or a PKCS#12 store and its password");
        }
    }

    static byte[] content(Path file) {
        try {
            if (Files.size(file) > MAX_BYTES || !Files.isRegularFile(file)) {
                throw new RefusedException(file + " is not a regular file of at most " + (MAX_BYTES >> 20)
                        + " MiB, which is the limit for keys and certificates; they are read for each connection");
            }
            return Files.readAllBytes(file);
        } catch (IOException e) {
            throw new RefusedException(
                    "the file " + file + " cannot be read, which TLS needs; for tests, earshot certificates makes it");
        }
    }

    /** The content, in UTF-8 without a byte order mark if it is text. */
    private static byte[] decoded(Path file) {
        byte[] bytes = content(file);
        return bytes.length == 0 || bytes[0] == DER_SEQUENCE
                ? bytes
                : TextFile.read(file, MAX_BYTES).getBytes(StandardCharsets.UTF_8);
    }

    private static void check(KeyFiles files, X509Certificate[] chain, X509ExtendedTrustManager trust, String name)
            throws CertificateException {
        try {
            chain[0].checkValidity();
            trust.checkClientTrusted(chain, "UNKNOWN");
        } catch (CertificateExpiredException | CertificateNotYetValidException e) {
            throw new RefusedException("the certificate " + files + " is valid from "
                    + chain[0].getNotBefore().toInstant() + " to "
                    + chain[0].getNotAfter().toInstant() + ", and not now; renew it, or set the clock");
        } catch (CertificateException e) {
            List<String> uses = chain[0].getExtendedKeyUsage();
            if (uses != null && !uses.contains(KeyPurposeId.id_kp_clientAuth.getId())) {
                throw new RefusedException("the certificate " + files + " lacks the extended key usage clientAuth;"
                        + " a client needs that, and a member needs it beside serverAuth");
            }
            throw new RefusedException("the certificate " + files + " was not issued for TLS clients by the authority "
                    + files.authority() + "; use the files of this group");
        }
        if (!names(chain[0]).contains(name)) {
            throw new RefusedException("the certificate " + files + " names " + names(chain[0]) + " and not " + name
                    + "; give one with that URI as a subject alternative name");
        }
    }

    /** The URIs among its subject alternative names. */
    static List<String> names(X509Certificate certificate) throws CertificateException {
        int uri = 6;
        Collection<List<?>> all = certificate.getSubjectAlternativeNames();
        return all == null
                ? List.of()
                : all.stream()
                        .filter(name -> name.get(0).equals(uri))
                        .map(name -> (String) name.get(1))
                        .toList();
    }

    private static boolean fits(PrivateKey key, X509Certificate certificate) throws GeneralSecurityException {
        Signature signature = Signature.getInstance(
                switch (key.getAlgorithm()) {
                    case "EC" -> "SHA256withECDSA";
                    case "RSA" -> "SHA256withRSA";
                    default -> key.getAlgorithm();
                });
        signature.initSign(key);
        signature.update(certificate.getEncoded());
        byte[] signed = signature.sign();
        signature.initVerify(certificate.getPublicKey());
        signature.update(certificate.getEncoded());
        return signature.verify(signed);
    }

    private static Certificate[] certificates(Path file) {
        try {
            Certificate[] all = CertificateFactory.getInstance("X.509")
                    .generateCertificates(new ByteArrayInputStream(decoded(file)))
                    .toArray(new Certificate[0]);
            if (all.length == 0) {
                throw new CertificateException("it is empty");
            }
            return all;
        } catch (CertificateException e) {
            throw new RefusedException(file + " has no certificates: " + e.getMessage() + "; give a PEM file");
        }
    }

    private static KeyStore.PrivateKeyEntry pem(KeyFiles files) throws GeneralSecurityException {
        Certificate[] chain = certificates(files.certificate());
        Path file = files.key().orElseThrow();
        PKCS8EncodedKeySpec key = PemKey.read(new String(decoded(file), StandardCharsets.US_ASCII), file);
        String algorithm = chain[0].getPublicKey().getAlgorithm();
        try {
            return new KeyStore.PrivateKeyEntry(
                    KeyFactory.getInstance(algorithm).generatePrivate(key), chain);
        } catch (InvalidKeySpecException e) {
            throw new RefusedException("the key " + file + " is not of type " + algorithm + ", which the certificate "
                    + files + " needs; give a matching key and certificate");
        }
    }

    private static KeyStore.PrivateKeyEntry store(KeyFiles files) throws GeneralSecurityException, IOException {
        char[] password = files.password().toCharArray();
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(new ByteArrayInputStream(content(files.certificate())), password);
        for (String alias : Collections.list(store.aliases())) {
            if (store.getKey(alias, password) instanceof PrivateKey key) {
                return new KeyStore.PrivateKeyEntry(key, store.getCertificateChain(alias));
            }
        }
        throw new KeyStoreException("the store has no private key");
    }

    private static X509ExtendedTrustManager trust(Path authority) throws GeneralSecurityException, IOException {
        KeyStore store = emptyStore();
        for (Certificate each : certificates(authority)) {
            store.setCertificateEntry("authority " + store.size(), each);
        }
        TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
        factory.init(store);
        return (X509ExtendedTrustManager) factory.getTrustManagers()[0];
    }

    /** It stays in memory, so its type is the one that derives no keys from passwords. */
    private static KeyStore emptyStore() throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        return store;
    }
}
