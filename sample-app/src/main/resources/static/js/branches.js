import { element, notify, onSubmit, updateChildren, whileDisabled } from './dom.js';
import { branch, request } from './http.js';

const choice = document.getElementById('branch');
const remove = document.getElementById('delete-branch');

/**
 * Enables the forms to create and delete branches.
 */
export function enableBranches(refresh) {
	onSubmit(document.getElementById('new-branch'), async (form) => {
		const name = form.elements.namedItem('name').value;
		await request('POST', 'api/versions/branches', { name });
		location.search = new URLSearchParams({ on: name });
	});
	choice.addEventListener('change', offerDeletion);
	remove.addEventListener('click', () => {
		const name = choice.value;
		if (confirm(`Delete the branch ${name}? Its changes that are not merged are lost.`)) {
			whileDisabled(remove, () => deleteBranch(name, refresh));
		}
	});
	const deleted = sessionStorage.getItem('deleted');
	if (deleted !== null) {
		sessionStorage.removeItem('deleted');
		notifyDeleted(deleted);
	}
}

async function deleteBranch(name, refresh) {
	await request('DELETE', `api/versions/branches?${new URLSearchParams({ name })}`, undefined, 'main');
	if (name === branch) {
		// the next page says it
		sessionStorage.setItem('deleted', name);
		location.replace('./');
		return;
	}
	await refresh();
	choice.focus();
	notifyDeleted(name);
}

function notifyDeleted(name) {
	notify(`The branch ${name} was deleted`);
}

function offerDeletion() {
	remove.hidden = choice.value === 'main';
}

/**
 * Lists the branches to open and to merge.
 */
export function showBranches(names) {
	const others = names.filter((name) => name !== branch);
	const mergeFrom = document.getElementById('merge-from');
	document.getElementById('merge-form').hidden = others.length === 0;
	document.getElementById('no-merge').hidden = others.length > 0;
	fill(choice, names, names.includes(choice.value) ? choice.value : branch);
	fill(mergeFrom, others, others.includes(mergeFrom.value) ? mergeFrom.value : others[0]);
	offerDeletion();
}

function fill(select, names, chosen) {
	updateChildren(select, names.map((name) => element('option', { value: name }, name)));
	select.value = chosen;
}
