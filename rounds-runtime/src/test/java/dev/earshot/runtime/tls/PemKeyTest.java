package dev.earshot.runtime.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.runtime.core.RefusedException;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.interfaces.ECPrivateKey;
import java.security.spec.ECGenParameterSpec;
import org.bouncycastle.asn1.sec.SECObjectIdentifiers;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.util.io.pem.PemObject;
import org.junit.jupiter.api.Test;

class PemKeyTest {
    private static final Path FILE = Path.of("tls.key");

    private static String pem(Object content) throws IOException {
        StringWriter text = new StringWriter();
        try (JcaPEMWriter writer = new JcaPEMWriter(text)) {
            writer.writeObject(content);
        }
        return text.toString();
    }

    private static PrivateKey read(String algorithm, String text) throws GeneralSecurityException {
        return KeyFactory.getInstance(algorithm).generatePrivate(PemKey.read(text, FILE));
    }

    @Test
    void reads_an_rsa_key_in_both_forms_however_its_lines_were_saved() throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(1024);
        PrivateKey key = generator.generateKeyPair().getPrivate();
        String pkcs1 = pem(key);
        assertThat(pkcs1).startsWith("-----BEGIN RSA PRIVATE KEY");

        for (String text : new String[] {pkcs1, pem(new PemObject("PRIVATE KEY", key.getEncoded()))}) {
            assertThat(read("RSA", text)).isEqualTo(key);
            assertThat(read("RSA", text.replace("\n", "\r\n"))).isEqualTo(key);
            assertThat(read("RSA", text.replace("\n", " "))).isEqualTo(key);
            assertThat(read("RSA", "Bag Attributes\n" + text.indent(4))).isEqualTo(key);
        }
    }

    @Test
    void reads_a_sec1_key_after_its_parameters() throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec("secp384r1"));
        ECPrivateKey key = (ECPrivateKey) generator.generateKeyPair().getPrivate();
        byte[] sec1 = new org.bouncycastle.asn1.sec.ECPrivateKey(384, key.getS(), SECObjectIdentifiers.secp384r1)
                .getEncoded();
        String text = pem(new PemObject("EC PARAMETERS", SECObjectIdentifiers.secp384r1.getEncoded()))
                + pem(new PemObject("EC PRIVATE KEY", sec1));

        assertThat(((ECPrivateKey) read("EC", text)).getS()).isEqualTo(key.getS());
    }

    @Test
    void says_why_it_cannot_use_a_file() {
        assertRefused("", "tls.key has no private key");
        assertRefused("-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----", "tls.key has no private key");
        assertRefused("-----BEGIN ENCRYPTED PRIVATE KEY-----\nAAAA\n-----END", "tls.key is encrypted");
        assertRefused("-----BEGIN RSA PRIVATE KEY-----\nProc-Type: 4,ENCRYPTED\n", "tls.key is encrypted");
        assertRefused("-----BEGIN EC PRIVATE KEY-----\nMHcCAQ\n-----END EC PRIVATE KEY-----", "tls.key is damaged");
        assertRefused("-----BEGIN PRIVATE KEY-----\n-----END PRIVATE KEY-----", "tls.key is damaged");
    }

    private static void assertRefused(String text, String message) {
        assertThatThrownBy(() -> PemKey.read(text, FILE))
                .isInstanceOf(RefusedException.class)
                .hasMessageContaining(message);
    }
}
