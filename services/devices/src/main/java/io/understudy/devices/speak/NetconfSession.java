package io.understudy.devices.speak;

import io.understudy.devices.push.DeviceAccess;
import io.understudy.devices.push.PushTrouble.Cause;
import java.io.IOException;
import java.io.OutputStream;
import java.io.StringReader;
import java.util.HashSet;
import java.util.Set;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.apache.sshd.client.channel.ChannelSubsystem;
import org.apache.sshd.client.session.ClientSession;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;

/**
 * A conversation by NETCONF (RFC 6241) over SSH. Each request blocks until the device has answered,
 * or has been silent for {@link DeviceAccess#silence}. For one thread.
 */
public final class NetconfSession implements AutoCloseable {

    private static final String BASE = "urn:ietf:params:xml:ns:netconf:base:1.0";

    /** Ends each message, as long as nobody offers the framing of base 1.1. */
    private static final String END = "]]>]]>";

    private static final int TAIL = 16;
    private static final long NANOS = 1_000_000;
    private static final long REMIND_MILLIS = 500;

    private final DeviceAccess device;
    private final ClientSession session;
    private final ChannelSubsystem channel;
    private final ShellOutput output;
    private final Set<String> capabilities = new HashSet<>();
    private final long endNanos;
    private OutputStream input;
    private int requests;

    private NetconfSession(
            DeviceAccess device, ClientSession session, ChannelSubsystem channel, long endNanos) {
        this.device = device;
        this.session = session;
        this.channel = channel;
        this.endNanos = endNanos;
        output = new ShellOutput(device.charset());
    }

    /**
     * Opens a session and hears what the device can do.
     *
     * @param endNanos when the visit is over, by {@link System#nanoTime}
     */
    public static NetconfSession open(SshDoor door, DeviceAccess device, long endNanos)
            throws DeviceTroubleException {
        ClientSession session = door.open(device);
        try {
            ChannelSubsystem channel = session.createSubsystemChannel("netconf");
            NetconfSession opened = new NetconfSession(device, session, channel, endNanos);
            channel.setOut(opened.output);
            channel.open().verify(device.silence());
            opened.input = channel.getInvertedIn();
            opened.greet();
            return opened;
        } catch (IOException e) {
            session.close(true);
            throw DeviceTroubleException.of(
                    Cause.NO_RIGHT,
                    device.name()
                            + " accepts the login but offers no NETCONF: enable it there,"
                            + " or configure the device by its shell",
                    "why",
                    String.valueOf(e.getMessage()));
        } catch (DeviceTroubleException | RuntimeException e) {
            session.close(true);
            throw e;
        }
    }

    private void greet() throws DeviceTroubleException {
        send(
                "<hello xmlns=\""
                        + BASE
                        + "\"><capabilities><capability>urn:ietf:params:netconf:base:1.0"
                        + "</capability></capabilities></hello>");
        NodeList offered = receive("hello").getElementsByTagNameNS("*", "capability");
        for (int i = 0; i < offered.getLength(); i++) {
            capabilities.add(offered.item(i).getTextContent().strip());
        }
    }

    /** Returns whether the device offers something whose name begins so. */
    public boolean offers(String capability) {
        return capabilities.stream().anyMatch(one -> one.startsWith(capability));
    }

    /**
     * Sends a request and returns the answer.
     *
     * @param what the request for people, without secrets
     * @throws DeviceTroubleException if the device answers with an error
     */
    public Document request(String what, String content) throws DeviceTroubleException {
        send("<rpc xmlns=\"" + BASE + "\" message-id=\"" + ++requests + "\">" + content + "</rpc>");
        if (requests == 1) {
            remindUntilHeard(what);
        }
        Document answer = receive(what);
        NodeList errors = answer.getElementsByTagNameNS("*", "rpc-error");
        for (int i = 0; i < errors.getLength(); i++) {
            Element error = (Element) errors.item(i);
            if (!"warning".equals(text(error, "error-severity"))) {
                throw refused(what, error);
            }
        }
        return answer;
    }

    private DeviceTroubleException refused(String what, Element error) {
        String tag = text(error, "error-tag");
        String said = (tag + " " + text(error, "error-message")).strip();
        if (tag.equals("lock-denied") || tag.equals("in-use")) {
            return DeviceTroubleException.of(
                    Cause.IN_USE,
                    device.name()
                            + " is locked by another user (session "
                            + text(error, "session-id")
                            + "): try again when that is over",
                    "who",
                    text(error, "session-id"));
        }
        if (tag.equals("access-denied")) {
            return DeviceTroubleException.of(
                    Cause.NO_RIGHT,
                    device.name()
                            + " does not allow this user to "
                            + what
                            + ": grant the permission, or enter another user",
                    "why",
                    said);
        }
        return DeviceTroubleException.of(
                Cause.COMMAND_REFUSED,
                device.name()
                        + " refuses to "
                        + what
                        + ": "
                        + DeviceTroubleException.shorten(said)
                        + ". See its own log for more.",
                "command",
                what,
                "answer",
                said);
    }

    /** Returns the text of the first element of that name below another; empty if there is none. */
    public static String text(Element below, String name) {
        NodeList found = below.getElementsByTagNameNS("*", name);
        return found.getLength() == 0 ? "" : found.item(0).getTextContent().strip();
    }

    /** Returns a text as it may stand between tags. */
    public static String escape(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }

    /**
     * A device with yuma's server that reads the hello and the first request at once leaves the
     * request lying until more comes. A line break between two messages means nothing.
     */
    private void remindUntilHeard(String what) throws DeviceTroubleException {
        long end = System.nanoTime() + device.silence().toNanos();
        try {
            while (!output.awaitMore(0, REMIND_MILLIS)) {
                long now = System.nanoTime();
                if (output.isEnded() || now - end >= 0 || now - endNanos >= 0) {
                    throw silent(what);
                }
                write("\n");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw silent(what);
        }
    }

    private void send(String message) throws DeviceTroubleException {
        write(message + END);
    }

    private void write(String text) throws DeviceTroubleException {
        try {
            input.write(DeviceShell.encode(device, text));
            input.flush();
        } catch (IOException e) {
            throw silent("closed");
        }
    }

    private Document receive(String what) throws DeviceTroubleException {
        int seen = 0;
        while (!output.end(TAIL).stripTrailing().endsWith(END)) {
            long left = (endNanos - System.nanoTime()) / NANOS;
            long wait = Math.min(left, device.silence().toMillis());
            try {
                if (wait <= 0 || !output.awaitMore(seen, wait) || output.isFull()) {
                    throw silent(what);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw silent(what);
            }
            seen = output.length();
        }
        String text = output.text().strip();
        if (output.isGarbled(text)) {
            throw ShellTroubles.otherEncoding(device);
        }
        output.clear();
        return parse(what, text.substring(0, text.length() - END.length()));
    }

    private Document parse(String what, String text) throws DeviceTroubleException {
        try {
            DocumentBuilderFactory factory = DocumentBuilderFactory.newInstance();
            factory.setNamespaceAware(true);
            // A device must not make this process read its files or ask other hosts.
            factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
            factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
            var builder = factory.newDocumentBuilder();
            builder.setErrorHandler(null);
            return builder.parse(new InputSource(new StringReader(text.strip())));
        } catch (SAXException | IOException e) {
            throw DeviceTroubleException.of(
                    Cause.BAD_ANSWER,
                    device.name()
                            + " answers with something that is not NETCONF: check the port,"
                            + " and the device's software",
                    "command",
                    what,
                    "why",
                    String.valueOf(e.getMessage()));
        } catch (ParserConfigurationException e) {
            throw new IllegalStateException("Java's own parser refuses to be careful", e);
        }
    }

    private DeviceTroubleException silent(String what) {
        if (output.isEnded()) {
            return DeviceTroubleException.of(
                    Cause.NOT_REACHED,
                    device.name() + " has closed the connection: see whether it still answers",
                    "address",
                    device.address() + ":" + device.port(),
                    "why",
                    "closed");
        }
        return DeviceTroubleException.of(
                Cause.HANGS,
                device.name()
                        + " does not answer by NETCONF ("
                        + what
                        + "): check its load and its log, then try again",
                "command",
                what,
                "seconds",
                String.valueOf(device.silence().toSeconds()));
    }

    /** Ends the session; what was not confirmed then goes back at once. */
    @Override
    public void close() {
        channel.close(true);
        session.close(true);
    }
}
