package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.interactions.Actions;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.remote.Command;
import org.openqa.selenium.remote.CommandInfo;
import org.openqa.selenium.remote.HttpCommandExecutor;
import org.openqa.selenium.remote.RemoteWebDriver;
import org.openqa.selenium.remote.http.HttpClient;
import org.openqa.selenium.remote.http.HttpMethod;

/** A headless Chromium. Both programs come from PATH, so Selenium downloads nothing. Each action waits for the page. */
final class Browser implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final String DEV_TOOLS = "devTools";

    private final ChromeDriverService service;
    private final RemoteWebDriver driver;
    private final Path downloads;

    /** Skips the test if there is no browser, except in continuous integration. */
    Browser(Path folder) throws IOException {
        Optional<File> chromium = onPath("chromium", "chromium-browser", "google-chrome");
        Optional<File> chromedriver = onPath("chromedriver");
        String missing = "chromium and chromedriver are not on PATH; apt-get install chromium chromium-driver";
        assumeTrue(System.getenv("CI") != null || (chromium.isPresent() && chromedriver.isPresent()), missing);
        downloads = Files.createDirectories(folder.resolve("downloads"));
        ChromeOptions options = new ChromeOptions()
                .setBinary(chromium.orElseThrow(() -> new AssertionError(missing)))
                .addArguments(
                        "--headless",
                        "--disable-gpu",
                        "--disable-quic",
                        "--no-first-run",
                        "--disable-background-networking",
                        "--disable-component-update",
                        "--disable-sync",
                        "--disable-dev-shm-usage",
                        "--window-size=1440,1000")
                .setExperimentalOption(
                        "prefs",
                        Map.of(
                                "download.default_directory",
                                downloads.toString(),
                                "profile.default_content_setting_values.automatic_downloads",
                                1));
        options.setCapability("goog:loggingPrefs", Map.of("browser", "SEVERE"));
        if (System.getProperty("user.name").equals("root")) {
            options.addArguments("--no-sandbox");
        }
        service = new ChromeDriverService.Builder()
                .usingDriverExecutable(chromedriver.orElseThrow(() -> new AssertionError(missing)))
                .usingAnyFreePort()
                .withTimeout(PATIENCE)
                .withLogOutput(OutputStream.nullOutputStream())
                .build();
        service.start();
        try {
            CommandInfo devTools = new CommandInfo("/session/:sessionId/goog/cdp/execute", HttpMethod.POST);
            HttpClient http = HttpClient.Factory.createDefault().createClient(service.getUrl());
            driver = new RemoteWebDriver(
                    new HttpCommandExecutor(http, Map.of(DEV_TOOLS, devTools), service.getUrl()), options);
        } catch (RuntimeException e) {
            service.stop();
            throw e;
        }
        driver.manage().timeouts().implicitlyWait(PATIENCE);
    }

    private static Optional<File> onPath(String... names) {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .flatMap(folder -> Stream.of(names).map(name -> new File(folder, name)))
                .filter(file -> file.isFile() && file.canExecute())
                .findFirst();
    }

    /** Goes to the address, and forgets what the last page has logged. */
    void open(String address) {
        driver.get("about:blank");
        errors();
        driver.get(address);
    }

    /** Lays pages out for a screen of this width, which may be narrower than a window can be; 0 is that of the window. */
    void resize(int width) throws IOException {
        Map<String, Object> screen = Map.of("width", width, "height", 0, "deviceScaleFactor", 0, "mobile", false);
        driver.getCommandExecutor()
                .execute(new Command(
                        driver.getSessionId(),
                        DEV_TOOLS,
                        Map.of("cmd", "Emulation.setDeviceMetricsOverride", "params", screen)));
        assertThat(width == 0 || script("return innerWidth").equals((long) width))
                .isTrue();
    }

    /** A line for each table or block of code below this element that is clipped, and for each illegible diagram. */
    List<String> clipped(String selector) throws IOException {
        String check = Files.readString(Repository.root().resolve("cli/src/test/resources/pages/clipped.js"));
        Object lines = driver.executeScript(check + "return clipped(document.querySelector(arguments[0]))", selector);
        return ((List<?>) Objects.requireNonNull(lines))
                .stream().map(String::valueOf).toList();
    }

    /** The element, once it is there; a selector that begins with a slash is XPath. */
    WebElement find(String selector) {
        return driver.findElement(selector.startsWith("/") ? By.xpath(selector) : By.cssSelector(selector));
    }

    String text(String selector) {
        return find(selector).getText();
    }

    void idle() {
        find("#page[aria-busy=false]");
    }

    void click(String selector) {
        find(selector).click();
        idle();
    }

    void press(String button) {
        click("//button[normalize-space()='" + button + "']");
    }

    /** Clicks the buttons before the server can answer the first, as a user does while the code is slow. */
    void pressAtOnce(String... buttons) {
        driver.executeScript("""
                const all = [...document.querySelectorAll('button')];
                for (const text of arguments) all.find((button) => button.textContent === text).click();
                """, (Object[]) buttons);
        idle();
    }

    /** Clicks as the second click of a double click does. */
    void pressAgain(String button) {
        driver.executeScript(
                "arguments[0].dispatchEvent(new MouseEvent('click', { bubbles: true, detail: 2 }))",
                find("//button[normalize-space()='" + button + "']"));
        idle();
    }

    void choose(String label, String option) {
        click("//select[@aria-label='" + label + "']/option[.='" + option + "']");
    }

    void type(String label, String text) {
        find("input[aria-label='" + label + "']").sendKeys(Keys.chord(Keys.CONTROL, "a"), text, Keys.ENTER);
        idle();
    }

    /** Sends keys to whatever has the focus. */
    void keys(CharSequence... keys) {
        for (CharSequence key : keys) {
            new Actions(driver).sendKeys(key).perform();
            idle();
        }
    }

    WebElement focused() {
        return driver.switchTo().activeElement();
    }

    Object script(String code) {
        return driver.executeScript(code);
    }

    /** The file that the button saves, once it is complete. */
    Path saved(String button, String name) throws IOException, InterruptedException {
        Path file = downloads.resolve(name);
        try (var changes = downloads.getFileSystem().newWatchService()) {
            downloads.register(changes, StandardWatchEventKinds.ENTRY_CREATE, StandardWatchEventKinds.ENTRY_MODIFY);
            press(button);
            assertThat(text("#note")).startsWith("saved as " + name);
            // the browser may reserve the name with an empty file, and renames the complete one
            while (file.toFile().length() == 0) {
                var key = changes.take();
                key.pollEvents();
                key.reset();
            }
        }
        return file;
    }

    /** Script errors, violations of the policy and failed requests since the last call. */
    List<String> errors() {
        return driver.manage().logs().get("browser").getAll().stream()
                .map(LogEntry::getMessage)
                .toList();
    }

    @Override
    public void close() {
        try {
            driver.quit();
        } finally {
            service.stop();
        }
    }
}
