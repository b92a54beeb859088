package io.understudy.devices.speak;

import io.understudy.devices.intent.HiddenWord;
import io.understudy.devices.push.DeviceAccess;
import io.understudy.devices.push.PushTrouble.Cause;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The troubles with the shell of one device, in words.
 *
 * @param secrets are left out of them
 * @param hidden patterns of the device's own secrets, which are left out too
 */
record ShellTroubles(DeviceAccess device, List<HiddenWord> secrets, List<Pattern> hidden) {

    private String hide(String words) {
        String shown = words;
        for (HiddenWord secret : secrets) {
            shown = secret.hideIn(shown);
        }
        for (Pattern pattern : hidden) {
            shown = pattern.matcher(shown).replaceAll(HiddenWord.SHOWN);
        }
        return DeviceTroubleException.shorten(shown);
    }

    static DeviceTroubleException otherEncoding(DeviceAccess device) {
        return DeviceTroubleException.of(
                Cause.OTHER_ENCODING,
                device.name()
                        + " uses text that is not in the encoding set for it: edit the device and"
                        + " choose its encoding, such as GB18030 for GBK");
    }

    DeviceTroubleException noShell(String why) {
        return DeviceTroubleException.of(
                Cause.NO_RIGHT,
                device.name()
                        + " accepts the login but opens no shell ("
                        + hide(why)
                        + "): allow terminal lines for it on the device",
                "why",
                hide(why));
    }

    DeviceTroubleException noPrompt(String last) {
        return DeviceTroubleException.of(
                Cause.BAD_ANSWER,
                device.name()
                        + " shows no stable prompt; its last output is '"
                        + hide(last)
                        + "'. Log in manually to see what it waits for.",
                "command",
                "",
                "why",
                hide(last));
    }

    DeviceTroubleException otherPrompt(String shown) {
        return DeviceTroubleException.of(
                Cause.OTHER_KIND,
                device.name()
                        + " has the prompt '"
                        + hide(shown)
                        + "', which no "
                        + device.kind()
                        + " has: correct its kind, or clear the kind to have it detected",
                "kind",
                device.kind(),
                "found",
                hide(shown));
    }

    DeviceTroubleException notAllowed(String command, String answer) {
        return DeviceTroubleException.of(
                Cause.NO_RIGHT,
                device.name()
                        + " does not allow '"
                        + hide(command)
                        + "' to this user ("
                        + hide(answer)
                        + "): grant the permission, or enter another user",
                "why",
                hide(answer));
    }

    DeviceTroubleException refused(String command, String answer) {
        return DeviceTroubleException.of(
                Cause.COMMAND_REFUSED,
                device.name()
                        + " refuses '"
                        + hide(command)
                        + "': "
                        + hide(answer)
                        + ". If its software spells the command otherwise, add a template for it.",
                "command",
                hide(command),
                "answer",
                hide(answer));
    }

    DeviceTroubleException wrongPassword(String command) {
        return DeviceTroubleException.of(
                Cause.NO_RIGHT,
                device.name()
                        + " refuses the password for '"
                        + command
                        + "': enter the one that the device has",
                "why",
                command);
    }

    DeviceTroubleException hangs(String command, long seconds) {
        return DeviceTroubleException.of(
                Cause.HANGS,
                device.name()
                        + " did not return to its prompt within "
                        + seconds
                        + " seconds after '"
                        + hide(command)
                        + "': run the command on the device to see what it waits for, then try again",
                "command",
                hide(command),
                "seconds",
                String.valueOf(seconds));
    }

    DeviceTroubleException asks(String command, String question) {
        return DeviceTroubleException.of(
                Cause.QUESTION,
                device.name()
                        + " asks '"
                        + hide(question)
                        + "' after '"
                        + hide(command)
                        + "': add the answer under 'answers' in a template for it (devices.templates)",
                "question",
                hide(question));
    }

    DeviceTroubleException asksAtLogin(String question) {
        return DeviceTroubleException.of(
                Cause.QUESTION,
                device.name()
                        + " asks '"
                        + hide(question)
                        + "' at the login: turn the question off on the device, or add the answer"
                        + " under 'answers' in a template for it (devices.templates)",
                "question",
                hide(question));
    }

    DeviceTroubleException passwordExpired(String question) {
        return DeviceTroubleException.of(
                Cause.QUESTION,
                device.name()
                        + " requires a new password for this user ('"
                        + hide(question)
                        + "'): log in to the device, change it, and enter the new one here",
                "question",
                hide(question));
    }

    DeviceTroubleException tooMuch(String command) {
        return DeviceTroubleException.of(
                Cause.BAD_ANSWER,
                device.name() + " prints more than a configuration can have: see what it prints",
                "command",
                hide(command),
                "why",
                "too long");
    }

    DeviceTroubleException tooLate(long seconds) {
        return DeviceTroubleException.of(
                Cause.TOO_LONG,
                device.name() + " took longer than a device may: try it when it is less busy",
                "seconds",
                String.valueOf(seconds));
    }

    DeviceTroubleException cut() {
        return DeviceTroubleException.of(
                Cause.NOT_REACHED,
                device.name()
                        + " has closed the connection: see whether it still answers, and compare it"
                        + " again",
                "address",
                device.address() + ":" + device.port(),
                "why",
                "closed");
    }
}
