package io.understudy.presence.bench;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/**
 * A client's stream word by word, for what libraries do not let a test choose. It acknowledges
 * nothing by itself.
 */
public final class BareStream implements AutoCloseable {

    private static final String HEADER =
            "<stream:stream xmlns='jabber:client' xmlns:stream='http://etherx.jabber.org/streams' version='1.0' to='"
                    + ChatSite.DOMAIN
                    + "'%s>";
    private static final String SASL = "xmlns='urn:ietf:params:xml:ns:xmpp-sasl'";
    private static final String ANSWER = "<success|<challenge.*?</challenge>|<failure.*?</failure>";
    private static final int PATIENCE_MILLIS = 30_000;

    private final String header;
    private final Socket plain;
    private final StringBuilder heard = new StringBuilder();
    private Socket socket;
    private Reader reader;
    private int read;
    private int counted;
    private int textsRead;

    /** Connects and begins TLS. */
    public BareStream(ChatSite site, String address, int port) throws Exception {
        this(site, address, port, "");
    }

    /** Does the same with more attributes in the stream header; SASL2 needs {@code from}. */
    public BareStream(ChatSite site, String address, int port, String attributes) throws Exception {
        header = HEADER.formatted(attributes);
        plain = new Socket(address, port);
        plain.setSoTimeout(PATIENCE_MILLIS);
        use(plain);
        ask(header, "</stream:features>");
        ask("<starttls xmlns='urn:ietf:params:xml:ns:xmpp-tls'/>", "<proceed [^>]*>");
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, new TrustManager[] {site.trust()}, null);
        use(tls.getSocketFactory().createSocket(plain, ChatSite.DOMAIN, port, true));
        ask(header, "</stream:features>");
    }

    private void use(Socket next) throws IOException {
        socket = next;
        reader = new InputStreamReader(next.getInputStream(), StandardCharsets.UTF_8);
    }

    /** Logs in by SCRAM, or by PLAIN if only that is offered; returns whether it succeeded. */
    public boolean authenticate(String name, String password) throws IOException {
        return authenticate("", name, password);
    }

    /** Does the same with an authorization identity, unless that is empty. */
    public boolean authenticate(String identity, String name, String password) throws IOException {
        String answer;
        if (heard().contains(">SCRAM-SHA-1<")) {
            ScramClient scram = new ScramClient(identity, name, password);
            answer = auth("SCRAM-SHA-1", scram.first());
            if (answer.startsWith("<challenge")) {
                answer =
                        ask("<response " + SASL + ">" + scram.last(answer) + "</response>", ANSWER);
            }
        } else {
            answer = authenticatePlain(identity, name, password);
        }
        if (!answer.startsWith("<success")) {
            return false;
        }
        ask(header, "</stream:features>");
        return true;
    }

    /** Tries PLAIN, whether or not it is offered, and returns the server's answer. */
    public String authenticatePlain(String identity, String name, String password)
            throws IOException {
        byte[] message =
                String.join("\0", identity, name, password).getBytes(StandardCharsets.UTF_8);
        return auth("PLAIN", Base64.getEncoder().encodeToString(message));
    }

    private String auth(String mechanism, String message) throws IOException {
        return ask("<auth %s mechanism='%s'>%s</auth>".formatted(SASL, mechanism, message), ANSWER);
    }

    /** Opens a session with acknowledgements; returns the name by which its stream is resumed. */
    public String open() throws IOException {
        return open("");
    }

    /** Does the same with a chosen resource. */
    public String open(String resource) throws IOException {
        bind(resource);
        String enabled = ask("<enable xmlns='urn:xmpp:sm:3' resume='true'/>", "<enabled [^>]*>");
        counted = read;
        return enabled.replaceAll(".* id='([^']*)'.*", "$1");
    }

    /** Opens a session without acknowledgements; the server chooses an empty resource. */
    public void bind(String resource) throws IOException {
        ask(
                "<iq type='set' id='b'><bind xmlns='urn:ietf:params:xml:ns:xmpp-bind'>"
                        + (resource.isEmpty() ? "" : "<resource>" + resource + "</resource>")
                        + "</bind></iq>",
                "</iq>");
    }

    /** Sends a message, and waits until it is acknowledged. */
    public void message(String to, String id, String text) throws IOException {
        ask(
                "<message type='chat' id='%s' to='%s@%s'><body>%s</body></message><r xmlns='urn:xmpp:sm:3'/>"
                        .formatted(id, to, ChatSite.DOMAIN, text),
                "<a [^>]*>");
    }

    /** Returns the text of the next message, which may have come before what was awaited last. */
    public String nextText() throws IOException {
        int before = read;
        read = textsRead;
        String text = await("<body>.*?</body>").replaceAll("</?body>", "");
        textsRead = read;
        read = Math.max(read, before);
        return text;
    }

    /** Returns how many stanzas it has read of its session. */
    public long handled() {
        return Pattern.compile("<(message|presence|iq)[ >/]")
                .matcher(heard.substring(counted, read))
                .results()
                .count();
    }

    /** Returns all that it has read. */
    public String heard() {
        return heard.substring(0, read);
    }

    public void say(String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Says something, and reads on as {@link #await} does. */
    public String ask(String text, String pattern) throws IOException {
        say(text);
        return await(pattern);
    }

    /** Reads until something fits the pattern, and returns that. */
    public String await(String pattern) throws IOException {
        Pattern wanted = Pattern.compile(pattern);
        char[] buffer = new char[8192];
        while (true) {
            Matcher found = wanted.matcher(heard);
            if (found.find(read)) {
                read = found.end();
                return found.group();
            }
            try {
                int count = reader.read(buffer);
                if (count < 0) {
                    throw new EOFException();
                }
                heard.append(buffer, 0, count);
            } catch (IOException e) {
                throw new IOException("no " + pattern + " in: " + heard.substring(read), e);
            }
        }
    }

    /** Breaks the connection without a word. */
    @Override
    public void close() throws IOException {
        plain.close();
    }
}
