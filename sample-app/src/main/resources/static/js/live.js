import { current } from './instances.js';
import { showError } from './notice.js';

const RETRY_MILLIS = 1000;

/**
 * The server sends a ping every 15 seconds.
 */
const SILENCE_MILLIS = 40_000;

let source;
let timer;
let refresh;
let outdated = false;
let refreshing = false;

/**
 * Refreshes the page whenever the data changes on any instance. Each new stream begins with "changed",
 * so the page catches up after a lost connection.
 */
export function followChanges(refreshPage) {
	refresh = refreshPage;
	document.addEventListener('visibilitychange', connect);
	connect();
}

function connect() {
	source?.close();
	clearTimeout(timer);
	// all tabs share the six connections that a browser opens to one server
	if (document.hidden) {
		return;
	}
	source = new EventSource(new URL('api/changes', current?.url ?? document.baseURI));
	source.addEventListener('message', ({ data }) => {
		reconnectIn(SILENCE_MILLIS);
		if (data === 'changed') {
			catchUp();
		}
	});
	// the browser itself would stay with a dead instance, and give up after an error of a proxy
	source.addEventListener('error', () => reconnectIn(RETRY_MILLIS));
	reconnectIn(SILENCE_MILLIS);
}

function reconnectIn(millis) {
	clearTimeout(timer);
	timer = setTimeout(connect, millis);
}

/**
 * Any number of changes during one refresh cause one more.
 */
async function catchUp() {
	outdated = true;
	if (refreshing) {
		return;
	}
	refreshing = true;
	while (outdated) {
		outdated = false;
		try {
			await refresh();
		}
		catch (error) {
			if (error.status < 500) {
				showError(error);
			}
			else {
				outdated = true;
				await new Promise((resolve) => setTimeout(resolve, RETRY_MILLIS));
			}
		}
	}
	refreshing = false;
}
