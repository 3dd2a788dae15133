package dev.earshot.runtime.tls;

import java.net.Socket;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.Consumer;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/** Trusts a peer that the authority vouches for, if the certificate also has one of the expected names. */
final class NamedTrust extends X509ExtendedTrustManager {
    private final X509ExtendedTrustManager authority;
    private final List<String> expected;
    private final Consumer<String> refused;

    private interface Check {
        void run() throws CertificateException;
    }

    NamedTrust(X509ExtendedTrustManager authority, List<String> expected, Consumer<String> refused) {
        this.authority = authority;
        this.expected = expected;
        this.refused = refused;
    }

    private boolean isExpected(String name) {
        return expected.contains(name) || expected.contains(name.substring(0, name.lastIndexOf('/') + 1) + "*");
    }

    private void check(X509Certificate[] chain, Check vouched) throws CertificateException {
        try {
            vouched.run();
            if (expected.isEmpty()) {
                throw new CertificateException(
                        "its holder is at an address that the file here does not have; give all members the same file");
            }
            if (Credentials.names(chain[0]).stream().noneMatch(this::isExpected)) {
                throw new CertificateException(
                        "it names " + Credentials.names(chain[0]) + " and not " + String.join(" or ", expected));
            }
        } catch (CertificateException e) {
            String why = e.getCause() instanceof CertPathBuilderException
                    ? "it was issued by another authority"
                    : e.getMessage();
            refused.accept("of " + chain[0].getSubjectX500Principal().getName() + ": " + why);
            throw new CertificateException("its certificate is refused: " + why, e);
        }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        check(chain, () -> authority.checkClientTrusted(chain, type, socket));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        check(chain, () -> authority.checkServerTrusted(chain, type, socket));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        check(chain, () -> authority.checkClientTrusted(chain, type, engine));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        check(chain, () -> authority.checkServerTrusted(chain, type, engine));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        throw new CertificateException("there is no connection");
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        throw new CertificateException("there is no connection");
    }

    /** Names no issuer: a stranger learns nothing and still presents its certificate, which is then counted. */
    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }
}
