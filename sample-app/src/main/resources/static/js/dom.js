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
 * Replaces the children of an element, but leaves alone those that are the same as their successors.
 * They keep their focus and their input.
 */
export function updateChildren(parent, children, isSame = (old, child) => old.isEqualNode(child)) {
	const present = [...parent.children];
	const wanted = children.map((child) => present.find((old) => isSame(old, child)) ?? child);
	present.filter((old) => !wanted.includes(old)).forEach((old) => old.remove());
	wanted.forEach((child, index) => {
		if (parent.children[index] !== child) {
			parent.insertBefore(child, parent.children[index] ?? null);
		}
	});
}

/**
 * Runs a function that rebuilds parts of an element. The new controls get the choices and the focus of
 * those that had the same ID or label.
 */
export function keepingChoices(parent, rebuild) {
	const nameOf = (control) => control.id || control.ariaLabel;
	const focused = parent.contains(document.activeElement) && nameOf(document.activeElement);
	const choices = new Map([...parent.querySelectorAll('select')].map((select) => [select.id, select.value]));
	rebuild();
	for (const select of parent.querySelectorAll('select')) {
		if ([...select.options].some((option) => option.value === choices.get(select.id))) {
			select.value = choices.get(select.id);
		}
	}
	if (focused && !parent.contains(document.activeElement)) {
		[...parent.querySelectorAll('*')].find((control) => nameOf(control) === focused)?.focus({ preventScroll: true });
	}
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
