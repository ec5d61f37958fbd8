const notice = document.getElementById('notice');

let shown;

/**
 * Shows a message, which screen readers announce.
 */
export function notify(text) {
	shown = undefined;
	notice.classList.remove('error');
	notice.textContent = text;
}

/**
 * Shows an error until the next action. It goes earlier if its function isOver returns true. If it has
 * a text afterRecovery, that replaces it as soon as the page has loaded its data again.
 */
export function showError(error) {
	shown = error;
	notice.classList.add('error');
	notice.textContent = error.message;
}

/**
 * Returns an error that is shown only while it is true.
 */
export function errorUntil(isOver, message) {
	return Object.assign(new Error(message), { isOver });
}

export function dropOutdatedError() {
	if (shown?.isOver?.()) {
		notify('');
	}
}

/**
 * Runs a function that loads the page's data. Its success ends an error that was shown before it began.
 */
export async function recovering(load) {
	const error = shown;
	await load();
	if (shown === error && error?.afterRecovery !== undefined) {
		notice.textContent = error.afterRecovery;
	}
	dropOutdatedError();
}
