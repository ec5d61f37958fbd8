package io.github.dqlite4j.sample;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import io.github.dqlite4j.testing.Awaiting;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A headless Chromium, driven by the DevTools protocol.
 */
final class Browser implements AutoCloseable {

	private static final List<String> PROGRAMS = List.of("chromium", "chromium-browser", "google-chrome");

	private final JsonMapper json = new JsonMapper();

	private final BlockingQueue<JsonNode> messages = new LinkedBlockingQueue<>();

	private final BlockingQueue<String> questions = new LinkedBlockingQueue<>();

	private final Process process;

	private final WebSocket socket;

	private int lastId;

	Browser(Path program) throws IOException, InterruptedException {
		Path profile = Files.createTempDirectory(Path.of("target"), "chromium").toAbsolutePath();
		List<String> command = new ArrayList<>(List.of(program.toString(), "--headless=new", "--disable-gpu",
				"--no-first-run", "--disable-background-networking", "--disable-component-update", "--disable-sync",
				"--disable-quic", "--lang=en-US", "--remote-debugging-port=0", "--user-data-dir=" + profile,
				"about:blank"));
		if (System.getProperty("user.name").equals("root")) {
			// Chromium does not start as root otherwise
			command.add("--no-sandbox");
		}
		this.process = new ProcessBuilder(command).redirectOutput(ProcessBuilder.Redirect.DISCARD)
			.redirectError(ProcessBuilder.Redirect.DISCARD)
			.start();
		Path port = profile.resolve("DevToolsActivePort");
		Awaiting.until("Chromium has started", () -> Files.exists(port) && Files.readAllLines(port).size() == 2);
		HttpClient client = HttpClient.newHttpClient();
		URI newPage = URI.create("http://127.0.0.1:" + Files.readAllLines(port).get(0) + "/json/new");
		JsonNode page = this.json.readTree(
				client
					.send(HttpRequest.newBuilder(newPage).method("PUT", HttpRequest.BodyPublishers.noBody()).build(),
							BodyHandlers.ofString())
					.body());
		this.socket = client.newWebSocketBuilder()
			.buildAsync(URI.create(page.get("webSocketDebuggerUrl").asString()), new Listener())
			.join();
		send("Page.addScriptToEvaluateOnNewDocument",
				Map.of("source", "window.realConfirm = confirm; window.confirm = () => true"));
		send("Page.enable", Map.of());
	}

	/**
	 * Return the program if it is installed.
	 */
	static Optional<Path> program() {
		return Stream.of(System.getenv("PATH").split(File.pathSeparator))
			.flatMap((directory) -> PROGRAMS.stream().map((name) -> Path.of(directory, name)))
			.filter(Files::isExecutable)
			.findFirst();
	}

	/**
	 * Send a command and return its result.
	 */
	JsonNode send(String method, Map<String, ?> parameters) {
		int id = ++this.lastId;
		this.socket
			.sendText(this.json.writeValueAsString(Map.of("id", id, "method", method, "params", parameters)), true)
			.join();
		try {
			JsonNode message;
			do {
				message = this.messages.poll(Awaiting.DEADLINE.toSeconds(), TimeUnit.SECONDS);
				assertThat(message).as("Answer to %s", method).isNotNull();
			}
			while (message.path("id").asInt(0) != id);
			assertThat(message.path("error").isMissingNode()).as("%s: %s", method, message).isTrue();
			return message.get("result");
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IllegalStateException(ex);
		}
	}

	/**
	 * Evaluate a JavaScript expression.
	 */
	JsonNode evaluate(String expression) {
		JsonNode answer = send("Runtime.evaluate", Map.of("expression", expression, "returnByValue", true));
		assertThat(answer.has("exceptionDetails")).as("%s: %s", expression, answer).isFalse();
		return answer.get("result").path("value");
	}

	void awaitTrue(String expression) {
		Awaiting.untilAsserted(expression,
				() -> assertThat(evaluate(expression).asBoolean(false))
					.as(() -> "notice: " + evaluate("document.getElementById('notice')?.textContent"))
					.isTrue());
	}

	String textOf(String selector) {
		return evaluate("document.querySelector('" + selector + "')?.textContent ?? ''").asString();
	}

	String valueOf(String selector) {
		return evaluate("document.querySelector('" + selector + "')?.value ?? ''").asString();
	}

	void awaitText(String selector, String text) {
		Awaiting.untilAsserted(selector,
				() -> assertThat(textOf(selector)).as(() -> "notice: " + textOf("#notice")).contains(text));
	}

	/**
	 * Load the sample's page, and wait for its data.
	 */
	void open(String url) {
		// the former page must not be taken for the new one
		evaluate("document.getElementById('teams')?.remove()");
		send("Page.navigate", Map.of("url", url));
		awaitTrue("document.getElementById('teams')?.ariaBusy === 'false'");
	}

	void choose(String selector, Object value) {
		awaitTrue("[...document.querySelector('" + selector + "').options].some((each) => each.value === '" + value
				+ "')");
		evaluate("Object.assign(document.querySelector('" + selector + "'), { value: '" + value
				+ "' }).dispatchEvent(new Event('change', { bubbles: true }))");
	}

	/**
	 * Click an element that asks a question, and leave that open. Other questions are
	 * confirmed at once.
	 * @return the question
	 */
	String ask(String selector) {
		focus(selector);
		evaluate("""
				window.confirm = (text) => { window.confirm = () => true; return realConfirm(text); };
				setTimeout(() => document.querySelector('%s').click())""".formatted(selector));
		return Awaiting.value("a question", this.questions::poll, (question) -> true);
	}

	void answer(boolean confirmed) {
		send("Page.handleJavaScriptDialog", Map.of("accept", confirmed));
	}

	/**
	 * Press the keys of some digits in an element.
	 */
	void typeDigits(String selector, String digits) {
		focus(selector);
		for (String digit : digits.split("")) {
			send("Input.dispatchKeyEvent", Map.of("type", "keyDown", "key", digit, "text", digit));
			send("Input.dispatchKeyEvent", Map.of("type", "keyUp", "key", digit));
		}
	}

	/**
	 * Type an employee with the last name Sample into the empty form.
	 */
	void typeEmployee(String firstName) {
		type("#firstName", firstName);
		type("#lastName", "Sample");
		type("#title", "Tester");
		typeDigits("#startDate", "01012024");
	}

	/**
	 * Replace the text of a field as if by the keyboard.
	 */
	void type(String selector, String text) {
		focus(selector);
		evaluate("document.activeElement.select()");
		send("Input.insertText", Map.of("text", text));
	}

	/**
	 * Press a key in an element.
	 * @param selector finds the element
	 * @param key Enter or Space
	 */
	void press(String selector, String key) {
		focus(selector);
		String text = key.equals("Enter") ? "\r" : " ";
		for (String type : List.of("keyDown", "keyUp")) {
			send("Input.dispatchKeyEvent", Map.of("type", type, "key", key.equals("Enter") ? key : text, "code", key,
					"text", type.equals("keyDown") ? text : "", "windowsVirtualKeyCode", (int) text.charAt(0)));
		}
	}

	private void focus(String selector) {
		String element = "document.querySelector('" + selector + "')";
		awaitTrue(element + "?.checkVisibility() && !" + element + ".disabled");
		evaluate(element + ".focus()");
		assertThat(evaluate("document.activeElement === " + element).asBoolean()).as("%s has the focus", selector)
			.isTrue();
	}

	@Override
	public void close() {
		this.socket.abort();
		this.process.destroy();
	}

	private final class Listener implements WebSocket.Listener {

		private final StringBuilder text = new StringBuilder();

		@Override
		public @Nullable CompletionStage<?> onText(WebSocket socket, CharSequence data, boolean last) {
			this.text.append(data);
			if (last) {
				JsonNode message = Browser.this.json.readTree(this.text.toString());
				if (message.path("method").asString("").equals("Page.javascriptDialogOpening")) {
					Browser.this.questions.add(message.path("params").path("message").asString());
				}
				Browser.this.messages.add(message);
				this.text.setLength(0);
			}
			socket.request(1);
			return null;
		}

	}

}
