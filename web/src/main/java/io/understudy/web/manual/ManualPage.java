package io.understudy.web.manual;

import io.understudy.web.text.Texts;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.commonmark.Extension;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.ext.heading.anchor.HeadingAnchorExtension;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.Code;
import org.commonmark.node.HtmlBlock;
import org.commonmark.node.Image;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.node.Text;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;

/**
 * Renders a Markdown file as a page with GitHub's heading anchors. The page has no script or inline
 * style, and its links are relative, so it works below any path of a reverse proxy.
 */
final class ManualPage {

    private static final List<Extension> EXTENSIONS =
            List.of(TablesExtension.create(), HeadingAnchorExtension.create());
    private static final Parser PARSER = Parser.builder().extensions(EXTENSIONS).build();
    private static final HtmlRenderer HTML =
            HtmlRenderer.builder()
                    .extensions(EXTENSIONS)
                    .escapeHtml(true)
                    .attributeProviderFactory(context -> ManualPage::addAttributes)
                    .build();

    private static final String TEMPLATE =
            """
            <!doctype html>
            <html lang="en">
            <head>
              <meta charset="utf-8">
              <meta name="viewport" content="width=device-width, initial-scale=1">
              <meta name="color-scheme" content="light dark">
              <title>%2$s – %3$s</title>
              <link rel="icon" href="%1$s../page/icon.svg" type="image/svg+xml">
              <link rel="stylesheet" href="%1$s../page/page.css">
              <link rel="stylesheet" href="%1$s../page/manual.css">
            </head>
            <body>
              <header class="top">
                <a class="brand" href="%1$s../index.html"><img src="%1$s../page/icon.svg" alt="" width="28" height="28">Understudy</a>
                <nav class="tools"><a class="button" href="%1$sindex.html#manual">%3$s</a></nav>
              </header>
              <main class="manual">%4$s</main>
            </body>
            </html>
            """;

    private ManualPage() {}

    /** Returns the HTML of the page at {@code path}, whose Markdown starts with its title. */
    static String render(String path, String markdown) {
        String root = "../".repeat((int) path.chars().filter(c -> c == '/').count());
        Node document = PARSER.parse(markdown);
        document.accept(new Rewriter(URI.create(ManualPaths.sourceOf(path).orElseThrow()), root));
        String title = HTML.render(new Text(textOf(document.getFirstChild())));
        return TEMPLATE.formatted(
                root, title, Texts.of(Texts.FIRST).get("nav.manual"), HTML.render(document));
    }

    private static void addAttributes(Node node, String tag, Map<String, String> attributes) {
        if (tag.equals("table") || tag.equals("pre")) {
            // Lets the keyboard scroll it sideways.
            attributes.put("tabindex", "0");
        } else if (tag.equals("td")) {
            // On a phone, each cell is shown below its heading.
            attributes.put("data-label", textOf(headingOf(node)));
        }
    }

    private static Node headingOf(Node cell) {
        Node table = cell.getParent().getParent().getParent();
        Node heading = table.getFirstChild().getFirstChild().getFirstChild();
        for (Node before = cell.getPrevious(); before != null; before = before.getPrevious()) {
            heading = heading.getNext();
        }
        return heading;
    }

    private static String textOf(Node node) {
        if (node instanceof Text text) {
            return text.getLiteral();
        }
        if (node instanceof Code code) {
            return code.getLiteral();
        }
        return Stream.iterate(node.getFirstChild(), Objects::nonNull, Node::getNext)
                .map(ManualPage::textOf)
                .collect(Collectors.joining());
    }

    /** Points links and images at the served files, and drops comments. */
    private static final class Rewriter extends AbstractVisitor {
        private final URI source;
        private final String root;

        Rewriter(URI source, String root) {
            this.source = source;
            this.root = root;
        }

        @Override
        public void visit(HtmlBlock block) {
            if (block.getLiteral().startsWith("<!--")) {
                block.unlink();
            }
        }

        @Override
        public void visit(Image image) {
            served(source.resolve(image.getDestination())).ifPresent(image::setDestination);
        }

        @Override
        public void visit(Link link) {
            visitChildren(link);
            URI target = source.resolve(link.getDestination());
            if (!target.isAbsolute()) {
                served(target)
                        .ifPresentOrElse(
                                link::setDestination,
                                () -> replaceWithPath(link, target.getPath()));
            }
        }

        private Optional<String> served(URI target) {
            String anchor = target.getFragment() == null ? "" : "#" + target.getFragment();
            return ManualPaths.pathOf(target.getPath()).map(path -> root + path + anchor);
        }

        /** Source code is not bundled, so a link to it becomes its text and its path. */
        private static void replaceWithPath(Link link, String path) {
            if (path.contains(textOf(link))) {
                link.insertBefore(new Code(path));
            } else {
                while (link.getFirstChild() != null) {
                    link.insertBefore(link.getFirstChild());
                }
                List.of(new Text(" ("), new Code(path), new Text(")")).forEach(link::insertBefore);
            }
            link.unlink();
        }
    }
}
