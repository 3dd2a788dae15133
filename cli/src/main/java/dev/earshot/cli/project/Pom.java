package dev.earshot.cli.project;

import java.io.IOException;
import java.io.StringReader;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import org.jspecify.annotations.NullMarked;
import org.w3c.dom.Element;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/** What one {@code pom.xml} says itself, without its parents. Paths are XPath expressions from {@code <project>}. */
@NullMarked
record Pom(Element project) {
    /** @param text one character for each byte of the file */
    static Pom parse(String text) throws SAXException {
        // Maven accepts a byte order mark and the entities of HTML
        String plain = text.substring(Math.max(0, text.indexOf('<')))
                .replaceAll("&\\w+;|<!DOCTYPE[^>\\[]*(\\[[^\\]]*]\\s*)?>", "");
        try {
            DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultInstance();
            factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
            DocumentBuilder parser = factory.newDocumentBuilder();
            // the default also prints each error
            parser.setErrorHandler(new DefaultHandler());
            return new Pom(
                    parser.parse(new InputSource(new StringReader(plain))).getDocumentElement());
        } catch (ParserConfigurationException | IOException e) {
            throw new AssertionError("the JDK's parser cannot read a string", e);
        }
    }

    boolean has(String path) {
        return text("boolean(" + path + ")").equals("true");
    }

    /** The text of an element, or of the property that it names; empty if there is none. */
    String value(String path) {
        String text = text(path);
        return text.matches("\\$\\{[\\w.-]+}")
                ? text("properties/*[name()='" + text.substring(2, text.length() - 1) + "']")
                : text;
    }

    private String text(String path) {
        try {
            return XPathFactory.newDefaultInstance()
                    .newXPath()
                    .evaluate(path, project)
                    .strip();
        } catch (XPathExpressionException e) {
            throw new AssertionError("no XPath: " + path, e);
        }
    }
}
