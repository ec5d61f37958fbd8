import { current, instances, leave } from './instances.js';

/**
 * The branch of this page, such as /?on=spring. It is sent with every request.
 */
export const branch = new URLSearchParams(location.search).get('on') ?? 'main';

/**
 * An error response with its problem document (RFC 9457).
 */
export class Problem extends Error {

	constructor(status, body) {
		super(body?.detail ?? body?.title ?? `The request failed with status ${status}`);
		this.status = status;
		this.fields = body?.errors ?? [];
		this.conflicts = body?.conflicts ?? [];
	}

}

/**
 * Sends a request and returns the JSON of the response, or null if there is none. Throws a
 * Problem for an error response, and an Error if there is no response.
 */
export async function request(method, path, body, on = branch) {
	const options = { method, headers: { Accept: 'application/json, application/problem+json' } };
	if (body !== undefined) {
		options.headers['Content-Type'] = 'application/json';
		options.body = JSON.stringify(body);
	}
	const target = `${path}${path.includes('?') ? '&' : '?'}branch=${encodeURIComponent(on)}`;
	const attempt = () => send(current, target, options, 30_000);
	// a write without a response may have been applied
	return method === 'GET' ? fromAnyInstance(attempt) : attempt();
}

/**
 * Repeats a read that gets no response. After each failure, the page has turned to another instance.
 */
export function fromAnyInstance(read, attempts = instances.length) {
	return read().catch((error) => {
		if (error instanceof Problem || attempts <= 1) {
			throw error;
		}
		return fromAnyInstance(read, attempts - 1);
	});
}

/**
 * Sends a request that watches the cluster. It names no branch, and soon gives up on a silent instance.
 */
export function probe(method, path, instance = current) {
	return send(instance, path, { method }, 4000);
}

async function send(instance, path, options, timeout) {
	const url = new URL(path, instance?.url ?? document.baseURI);
	const response = await fetch(url, { ...options, signal: AbortSignal.timeout(timeout) }).catch((cause) => {
		leave(instance);
		throw new Error('The application does not respond', { cause });
	});
	const isJson = /^application\/(.+\+)?json/.test(response.headers.get('Content-Type') ?? '');
	const json = isJson ? await response.json() : null;
	if (!response.ok) {
		throw new Problem(response.status, json);
	}
	return json;
}
