package io.understudy.devices.view;

import java.util.List;

/**
 * Both servers authenticate.
 *
 * @param servers their addresses, in the order in which devices ask them
 * @param loginPort usually 1812
 * @param accountingPort usually 1813
 * @param secret that devices share with both servers; dots for one that is there
 * @param scheme the name of the scheme or server group on the devices
 * @param answerSeconds how long they wait for each answer
 * @param tries how often they ask
 * @param quietMinutes how long they leave a silent server alone
 */
public record LoginSettings(
        List<String> servers,
        Integer loginPort,
        Integer accountingPort,
        String secret,
        String scheme,
        Integer answerSeconds,
        Integer tries,
        Integer quietMinutes) {}
