package io.understudy.alerts.config;

import java.net.URI;
import java.util.Locale;
import java.util.stream.Stream;

/** The request and response format of a webhook. */
public enum WebhookFormat {
    /** Chosen by the host of the URL. */
    AUTO,
    /** Understudy's own JSON, whose {@code text} Slack and Mattermost display. */
    GENERIC,
    /** A DingTalk custom robot. */
    DINGTALK("dingtalk.com", "dingtalk.io"),
    /** A WeCom group robot. */
    WECOM("qyapi.weixin.qq.com"),
    /** A Feishu or Lark custom bot. */
    FEISHU("feishu.cn", "larksuite.com", "larkoffice.com"),
    /** A Microsoft Teams workflow or incoming webhook. */
    TEAMS("webhook.office.com", "environment.api.powerplatform.com"),
    /** The PagerDuty Events API v2. */
    PAGERDUTY("events.pagerduty.com", "events.eu.pagerduty.com");

    /** Hosts of Logic Apps and of older Teams workflows. */
    private static final String AMBIGUOUS = "logic.azure.com logic.azure.us logic.azure.cn";

    private final String domains;

    WebhookFormat(String... domains) {
        this.domains = String.join(" ", domains);
    }

    /** Returns the format for a valid URL; never {@link #AUTO}. */
    public WebhookFormat resolve(String url) {
        if (this != AUTO) {
            return this;
        }
        for (WebhookFormat format : values()) {
            if (isIn(format.domains, url)) {
                return format;
            }
        }
        return GENERIC;
    }

    /** Returns whether the format must be chosen, because the host of a valid URL does not tell. */
    boolean isAmbiguous(String url) {
        return this == AUTO && isIn(AMBIGUOUS, url);
    }

    private static boolean isIn(String domains, String url) {
        String host = "." + URI.create(url).getHost().toLowerCase(Locale.ROOT);
        return Stream.of(domains.split(" ")).anyMatch(domain -> host.endsWith("." + domain));
    }
}
