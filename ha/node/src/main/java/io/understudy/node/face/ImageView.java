package io.understudy.node.face;

import io.understudy.text.EnglishInJson;
import io.understudy.text.Phrase;
import java.util.List;

/**
 * The image of a container service on each of its nodes.
 *
 * @param nodes the home node first
 * @param pull the latest pull; null if there was none since the nodes started
 */
public record ImageView(String instance, String service, List<NodeImage> nodes, ImagePull pull) {

    /**
     * The configured image on one node.
     *
     * @param image its name; null until the node has checked it
     * @param id null if the node does not have it
     */
    public record NodeImage(String node, String image, String id) {}

    /**
     * A pull on all nodes of the service.
     *
     * @param id what all of them got; null unless it is done
     * @param problem null unless it has failed
     */
    public record ImagePull(
            String image, PullState state, String id, @EnglishInJson Phrase problem) {}

    /** How far a pull is. */
    public enum PullState {
        RUNNING,
        DONE,
        FAILED
    }
}
