package io.understudy.web.house;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;

/** Classes of the product, without tests: neither this module's nor those of another one's jar. */
final class MainCode implements ImportOption {

    private final ImportOption withoutTests = new DoNotIncludeTests();

    @Override
    public boolean includes(Location location) {
        return withoutTests.includes(location)
                && !location.contains("-tests.jar")
                && !location.contains("/testsupport/");
    }
}
