/**
 * Creates an element. Children are elements or text. Text is never interpreted as HTML.
 */
export function element(name, attributes = {}, ...children) {
	return fill(document.createElement(name), attributes, children);
}

/**
 * Creates an element of SVG in the same way.
 */
export function shape(name, attributes, ...children) {
	return fill(document.createElementNS('http://www.w3.org/2000/svg', name), attributes, children);
}

function fill(created, attributes, children) {
	for (const [key, value] of Object.entries(attributes)) {
		created.setAttribute(key, value);
	}
	created.append(...children);
	return created;
}

/**
 * Shows a figure of the cluster with a note below it. The tone may be good or bad.
 */
export function showFigure(id, value, note, tone = '') {
	const figure = document.getElementById(id);
	figure.className = tone;
	figure.children[1].textContent = value;
	figure.children[2].textContent = note;
}

/**
 * Shows a message, which screen readers announce.
 */
export function notify(text, isError = false) {
	const notice = document.getElementById('notice');
	notice.classList.toggle('error', isError);
	notice.textContent = text;
}

/**
 * Runs the action of a button. Disables the button while the action runs, and shows errors.
 */
export async function whileDisabled(button, action) {
	button.disabled = true;
	try {
		await action();
	}
	catch (error) {
		notify(error.message, true);
	}
	finally {
		button.disabled = false;
	}
}

/**
 * Runs an action when a form is submitted.
 */
export function onSubmit(form, action) {
	form.addEventListener('submit', (event) => {
		event.preventDefault();
		whileDisabled(event.submitter, () => action(form));
	});
}
