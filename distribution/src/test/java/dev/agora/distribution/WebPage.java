package dev.agora.distribution;

import com.google.gson.JsonObject;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.CDPSession;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.ViewportSize;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The web interface of one node in Debian's Chromium, and all that goes wrong in it. Confined to the test's thread. */
public final class WebPage implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final String RULES = "/axe.min.js";
    /** What somebody who cannot see or point would stumble over, by the rules of axe. */
    private static final String FINDINGS = """
            async () => (await axe.run()).violations
              .filter(found => found.impact === 'serious' || found.impact === 'critical')
              .map(found => found.id + ': ' + found.nodes.map(node => node.html).join(' '))""";

    /** Looks once a frame for the text; then tells how long the page is there and the size of all that was loaded. */
    private static final String SEEN = """
            async text => {
              while (!document.body.innerText.includes(text)) await new Promise(requestAnimationFrame);
              const now = performance.now();
              const loaded = [...performance.getEntriesByType('navigation'), ...performance.getEntriesByType('resource')];
              return [now, loaded.reduce((sum, each) => sum + each.transferSize, 0)];
            }""";

    private final Playwright playwright;
    private final Browser browser;
    private final Page page;
    private final List<String> faults = new ArrayList<>();

    private WebPage(Playwright playwright, Browser browser, String site) {
        this.playwright = playwright;
        this.browser = browser;
        this.page = browser.newPage();
        page.setDefaultTimeout((double) LIMIT.toMillis());
        page.onPageError(faults::add);
        page.onConsoleMessage(message -> {
            if (message.type().equals("error")) {
                faults.add(message.text());
            }
        });
        page.onRequest(request -> {
            if (!request.url().startsWith(site)) {
                faults.add("a request to " + request.url());
            }
        });
    }

    /** Opens a link that {@code agora ui} printed. */
    public static WebPage open(String link) throws IOException {
        String program =
                Tool.run(Path.of("src/test/scripts/chromium").toAbsolutePath().toString());
        Playwright playwright = Playwright.create(
                new Playwright.CreateOptions().setEnv(Map.of("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1")));
        Browser browser = playwright
                .chromium()
                .launch(new BrowserType.LaunchOptions()
                        .setExecutablePath(Path.of(program.lines().toList().getLast()))
                        .setArgs(List.of("--disable-gpu", "--disable-quic", "--no-first-run")));
        URI address = URI.create(link);
        WebPage opened = new WebPage(playwright, browser, address.resolve("/").toString());
        opened.page.navigate(link);
        return opened;
    }

    /** Milliseconds from the request to the frame that showed the text, and bytes loaded. */
    public record Load(double millis, double bytes) {}

    /** Loads the page anew, nothing of it from a cache, and waits for {@code text}. */
    public Load reload(String text) {
        CDPSession session = page.context().newCDPSession(page);
        JsonObject without = new JsonObject();
        without.addProperty("cacheDisabled", true);
        session.send("Network.setCacheDisabled", without);
        page.reload();
        Object seen = page.evaluate(SEEN, text);
        session.detach();
        if (!(seen instanceof List<?> numbers)) {
            throw new IllegalStateException("the browser measured " + seen);
        }
        List<Double> load =
                numbers.stream().map(number -> ((Number) number).doubleValue()).toList();
        return new Load(load.get(0), load.get(1));
    }

    /** Waits until an element fits a selector, or none does; the browser looks once a frame. */
    public void awaitAtOnce(String selector, boolean isThere) {
        page.waitForFunction(
                "([selector, isThere]) => (document.querySelector(selector) !== null) === isThere",
                List.of(selector, isThere));
    }

    /** Opens another link of the same site. */
    void follow(String link) {
        page.navigate(link);
    }

    /** Whether an element fits a selector now. */
    boolean has(String selector) {
        return page.locator(selector).count() > 0;
    }

    /** Follows a link of the navigation and waits for that page. */
    void go(String name) {
        Locator link = page.getByRole(
                AriaRole.LINK, new Page.GetByRoleOptions().setName(name).setExact(true));
        link.click();
        // The page before it stays for a moment, with a heading of its own.
        page.waitForCondition(() -> link.getAttribute("aria-current") != null && has("main h1"));
    }

    /** Opens the page of events, answers its first request for the stream with none, and waits until it has one. */
    void goToEventsWithoutAStream() {
        page.route(
                "**/events",
                route -> route.fulfill(new Route.FulfillOptions().setStatus(204)),
                new Page.RouteOptions().setTimes(1));
        page.waitForResponse(
                response -> response.url().endsWith("/events") && response.status() == 200, () -> go("Events"));
    }

    /** Answers the next request of the session as a proxy would that has a page of its own. */
    void failNextOfSession() {
        page.route(
                "**/session",
                route -> route.fulfill(new Route.FulfillOptions().setBody("<p>Back soon")),
                new Page.RouteOptions().setTimes(1));
    }

    /** What all fields hold. */
    String values() {
        return String.valueOf(
                page.evaluate("[...document.querySelectorAll('input, textarea')].map(field => field.value)"));
    }

    /** Waits until a text shows. */
    void awaitText(String text) {
        page.getByText(text)
                .filter(new Locator.FilterOptions().setVisible(true))
                .first()
                .waitFor();
    }

    void fill(String label, String value) {
        page.getByLabel(label).first().fill(value);
    }

    void select(String name, String option) {
        page.getByRole(AriaRole.COMBOBOX, new Page.GetByRoleOptions().setName(name))
                .selectOption(option);
    }

    /** Presses a key where the focus is, such as {@code Control+k}. */
    void key(String key) {
        page.keyboard().press(key);
    }

    /** Submits the form that has the focus twice, faster than any answer. */
    void submitTwice() {
        page.evaluate("() => { const { form } = document.activeElement; form.requestSubmit(); form.requestSubmit(); }");
    }

    /** Submits the form that has the focus, and types on before any answer. Returns what the page says meanwhile. */
    String submitAndType(String text) {
        return String.valueOf(page.evaluate(
                "text => { const field = document.activeElement; field.form.requestSubmit(); field.value = text; return document.body.innerText; }",
                text));
    }

    /** Whether an element can still be seen from the end of the page. */
    boolean staysInView(String selector) {
        return Boolean.TRUE.equals(
                page.locator(selector)
                        .first()
                        .evaluate(
                                "box => { scrollTo(0, document.body.scrollHeight); return scrollY > 0 && box.getBoundingClientRect().top >= 0; }"));
    }

    /** Ends the session, as its expiry does. */
    void forgetSession() {
        page.context().clearCookies();
    }

    /** Types where the focus is. */
    void type(String text) {
        page.keyboard().type(text);
    }

    /** Waits until an element that fits a selector shows. */
    void await(String selector) {
        page.locator(selector).first().waitFor();
    }

    void choose(String label) {
        page.getByRole(AriaRole.RADIO, new Page.GetByRoleOptions().setName(label))
                .first()
                .check(new Locator.CheckOptions().setForce(true));
    }

    void tick(String label) {
        page.getByLabel(label).check();
    }

    void click(String selector) {
        page.locator(selector).click();
    }

    void press(String button) {
        page.getByRole(
                        AriaRole.BUTTON,
                        new Page.GetByRoleOptions().setName(button).setExact(true))
                .first()
                .click();
    }

    /** What the rules of accessibility find in both themes. */
    List<String> barriers() throws IOException {
        try (InputStream rules = WebPage.class.getResourceAsStream(RULES)) {
            if (rules == null) {
                throw new IOException("the library axe-core has no " + RULES);
            }
            page.evaluate(new String(rules.readAllBytes(), StandardCharsets.UTF_8));
        }
        List<String> found = new ArrayList<>();
        for (ColorScheme scheme : List.of(ColorScheme.LIGHT, ColorScheme.DARK)) {
            page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(scheme));
            if (page.evaluate(FINDINGS) instanceof List<?> findings) {
                findings.forEach(finding -> found.add(scheme + " " + finding));
            }
        }
        return found;
    }

    /** Whether a phone shows the page without scrolling sideways, but for tables that are marked as regions to scroll. */
    boolean fitsAPhone() {
        ViewportSize before = page.viewportSize();
        page.setViewportSize(375, before.height);
        Object fits = page.evaluate(
                "[...document.querySelectorAll('html, nav, .wide:not([role=region])')].every(box => box.scrollWidth <= box.clientWidth)");
        page.setViewportSize(before.width, before.height);
        return Boolean.TRUE.equals(fits);
    }

    /** Errors of scripts, of the console, and requests to other hosts. */
    List<String> faults() {
        return List.copyOf(faults);
    }

    /** The same, and forgets them. */
    List<String> takeFaults() {
        List<String> taken = faults();
        faults.clear();
        return taken;
    }

    @Override
    public void close() {
        browser.close();
        playwright.close();
    }
}
