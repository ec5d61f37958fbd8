import { element, updateChildren } from './dom.js';
import { branch, request } from './http.js';
import { showSources } from './merge.js';
import { notify, showError } from './notice.js';
import { act, onSubmit, openBranch } from './page.js';
import { status, uncommittedRows } from './versions.js';

const TITLE = document.title;

const choice = document.getElementById('branch');
const remove = document.getElementById('delete-branch');

/**
 * Enables the controls to open, create and delete branches.
 */
export function enableBranches() {
	choice.addEventListener('change', () => {
		const name = choice.value;
		// the list shows where the page writes, and that changes only when the branch is loaded
		choice.value = branch;
		notify('');
		openBranch(name).catch(showError);
	});
	onSubmit(document.getElementById('new-branch'), create);
	remove.addEventListener('click', () => {
		const [name, { fingerprint, changes }] = [branch, status];
		const lost = `Its commits that are not merged are lost${changes.length > 0 ? `, and so ${
			changes.length === 1 ? 'is' : 'are'} ${uncommittedRows(changes)}` : ''}.`;
		if (confirm(`Delete the branch ${name}? ${lost}`)) {
			act(remove, () => deleteBranch(name, fingerprint));
		}
	});
}

async function create(form) {
	const field = form.elements.namedItem('name');
	const name = field.value.trim();
	await request('POST', 'api/versions/branches', { name });
	if (field.value.trim() === name) {
		form.reset();
	}
	return thenOpen(name, `The branch ${name} was created`);
}

async function deleteBranch(name, fingerprint) {
	await request('DELETE', `api/versions/branches?${new URLSearchParams({ name, fingerprint })}`, undefined, { on: 'main' });
	choice.focus();
	return thenOpen('main', `The branch ${name} was deleted`);
}

/**
 * Opens a branch after a change, whose message is true even if that fails.
 */
function thenOpen(name, message) {
	return openBranch(name).then(() => message, () => message);
}

/**
 * Lists the branches to open and to merge, and names the page's branch wherever the user writes.
 */
export function showBranches(names) {
	const exists = names.includes(branch);
	const options = names.map((name) => element('option', { value: name }, name));
	updateChildren(choice, exists ? options
		: [...options, element('option', { value: branch, disabled: '' }, `${branch} (does not exist)`)]);
	choice.value = branch;
	remove.hidden = branch === 'main' || !exists;
	document.getElementById('versions').hidden = false;
	document.querySelectorAll('.branch-name').forEach((label) => label.textContent = branch);
	document.querySelectorAll('.on-branch').forEach((label) => label.hidden = false);
	document.title = branch === 'main' ? TITLE : `${branch} · ${TITLE}`;
	showSources(names.filter((name) => name !== branch));
}
