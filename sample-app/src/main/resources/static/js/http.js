import { current, instances, leave } from './instances.js';

const READ_MILLISECONDS = 10_000;
const WRITE_MILLISECONDS = 30_000;

/**
 * The branch of this page, such as /?on=spring. It is sent with every request.
 */
export let branch = new URLSearchParams(location.search).get('on') ?? 'main';

export function useBranch(name) {
	branch = name;
	history.replaceState(null, '', name === 'main' ? location.pathname : `?${new URLSearchParams({ on: name })}`);
}

/**
 * An error response with its problem document (RFC 9457).
 */
export class Problem extends Error {

	constructor(status, body) {
		super(body?.detail ?? body?.title ?? `The request failed with status ${status}`);
		this.status = status;
		this.fields = body?.errors ?? [];
		this.conflicts = body?.conflicts ?? [];
		this.violations = body?.violations ?? [];
		this.isMissingBranch = status === 404 && this.message.startsWith('There is no branch');
		this.isUnavailable = status === 503 && body?.detail !== undefined;
	}

}

/**
 * Returns a random UUID. A write that is repeated with the same key is saved only once.
 */
export function newKey() {
	// browsers have crypto.randomUUID only for HTTPS and localhost
	return 'xxxxxxxx-xxxx-4xxx-8xxx-xxxxxxxxxxxx'
		.replace(/x/g, () => (crypto.getRandomValues(new Uint8Array(1))[0] % 16).toString(16));
}

/**
 * Sends a request and returns the JSON of the response, or null if there is none. Throws a Problem if
 * the request is refused. The error of a write says whether it may be saved.
 */
export function request(method, path, body, { on = branch, key } = {}) {
	const options = { method, headers: { Accept: 'application/json, application/problem+json' } };
	if (body !== undefined) {
		options.headers['Content-Type'] = 'application/json';
		options.body = JSON.stringify(body);
	}
	if (key) {
		options.headers['Idempotency-Key'] = key;
	}
	const target = `${path}${path.includes('?') ? '&' : '?'}branch=${encodeURIComponent(on)}`;
	return method === 'GET' ? read(target, options) : write(target, options);
}

function read(target, options) {
	return fromAnyInstance(() => send(current, target, options, READ_MILLISECONDS)).catch((error) => {
		if (error.status >= 500) {
			error.message = 'The data can’t be read at the moment';
		}
		throw Object.assign(error, { afterRecovery: '' });
	});
}

async function write(target, options) {
	if (current) {
		// spares the user the doubt that a write to a dead instance would leave
		await fromAnyInstance(() => probe('GET', 'actuator/info')).catch((error) => {
			throw notSaved(error.message);
		});
	}
	return send(current, target, options, WRITE_MILLISECONDS).catch((error) => {
		if (error.isMissingBranch) {
			error.message += ', so nothing was changed. Someone may have deleted it: choose another one';
		}
		if (error.status < 500) {
			throw error;
		}
		throw error.isUnavailable ? notSaved('The database is not available') : Object.assign(
			new Error('Your change was not confirmed, so it may or may not be saved. Try again: it is never saved twice'),
			{ afterRecovery: 'Your change was not confirmed. The page now shows what is saved. If the change is '
				+ 'missing, try again: it is never saved twice' });
	});
}

function notSaved(reason) {
	return Object.assign(new Error(`${reason}, so your change was not saved. Try again later`),
		{ afterRecovery: 'Your change was not saved. The application works again, so try again' });
}

/**
 * Repeats a read that gets no response. After each failure, the page has turned to another instance.
 */
export function fromAnyInstance(attempt, attempts = instances.length) {
	return attempt().catch((error) => {
		if (error instanceof Problem || attempts <= 1) {
			throw error;
		}
		return fromAnyInstance(attempt, attempts - 1);
	});
}

/**
 * Sends a request that watches the cluster. It names no branch, and soon gives up on a silent instance.
 */
export function probe(method, path, instance = current) {
	return send(instance, path, { method }, 4000);
}

async function send(instance, path, options, timeout) {
	let response;
	let json;
	try {
		response = await fetch(new URL(path, instance?.url ?? document.baseURI),
			{ ...options, signal: AbortSignal.timeout(timeout) });
		const isJson = /^application\/(.+\+)?json/.test(response.headers.get('Content-Type') ?? '');
		json = isJson ? await response.json() : null;
	}
	catch (cause) {
		leave(instance);
		throw new Error('The application does not respond', { cause });
	}
	if (!response.ok) {
		throw new Problem(response.status, json);
	}
	return json;
}
