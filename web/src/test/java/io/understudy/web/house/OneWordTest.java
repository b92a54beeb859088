package io.understudy.web.house;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** One thing has one word in each language, whichever face speaks of it. */
class OneWordTest {

    private static final List<String> BUNDLES =
            List.of(
                    "ha/core/src/main/resources/io/understudy/core/text/messages_%s.properties",
                    "ha/core/src/main/resources/io/understudy/core/text/phrases_%s.properties",
                    "tools/cli/src/main/resources/io/understudy/cli/text/messages_%s.properties",
                    "web/src/main/resources/io/understudy/web/text/texts_%s.properties");

    /** By language: words that were once there beside the one after the arrow. */
    private static final Map<String, Map<String, String>> OTHERS =
            Map.of(
                    "zh_CN",
                    Map.of(
                            "故障切换", "故障转移",
                            "回切", "回退",
                            "投票者", "投票成员",
                            "见证者", "见证节点"),
                    "zh_TW",
                    Map.of(
                            "故障轉移", "容錯移轉",
                            "容錯回復", "切回",
                            "投票者", "投票成員",
                            "見證者", "見證節點"),
                    "ko",
                    Map.of("페일오버", "장애 조치", "투표 구성원", "투표자", "멤버", "구성원"),
                    "ja",
                    Map.of(
                            "フェイルオーバー", "フェールオーバー",
                            "フェイルバック", "フォールバック",
                            "投票者", "投票メンバー",
                            "証人", "ウィットネス"));

    @Test
    void noBundleHasAnotherWordForAThing() throws IOException {
        List<String> found = new ArrayList<>();
        for (Map.Entry<String, Map<String, String>> language : OTHERS.entrySet()) {
            for (String bundle : BUNDLES) {
                String name = language.getKey();
                boolean web = bundle.startsWith("web/");
                Path file = Path.of("..", bundle.formatted(web ? name.replace('_', '-') : name));
                for (String line : Files.readAllLines(file)) {
                    language.getValue().entrySet().stream()
                            .filter(word -> line.contains(word.getKey()))
                            .forEach(
                                    word ->
                                            found.add(
                                                    "%s: write %s in: %s"
                                                            .formatted(
                                                                    name, word.getValue(), line)));
                }
            }
        }
        assertEquals(List.of(), found);
    }
}
