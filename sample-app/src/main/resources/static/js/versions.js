import { decisions, questions } from './conflicts.js';
import { diffTable } from './diff.js';
import { element, updateChildren } from './dom.js';
import { branch, request } from './http.js';
import { clearPreview } from './merge.js';
import { dropOutdatedError, errorUntil, showError } from './notice.js';
import { act, onSubmit } from './page.js';

const changes = document.getElementById('changes');
const commitForm = document.getElementById('commit-form');
const discard = document.getElementById('discard');
const log = document.getElementById('log');

/**
 * The state of the branch that the page shows. Each operation sends its fingerprint, so the server
 * refuses to touch changes that the user has not seen.
 */
export let status;

/**
 * Enables the forms to commit and to discard uncommitted changes.
 */
export function enableVersions() {
	onSubmit(commitForm, commit);
	discard.addEventListener('click', () => reset(discard, status.commits[0],
		`Discard ${uncommittedRows(status.changes)} of ${branch}?`, 'The changes were discarded'));
}

export function showVersions(loaded, keepInput) {
	status = loaded;
	document.getElementById('history').hidden = false;
	showChanges(status.changes);
	if (!keepInput) {
		clearPreview();
	}
	updateChildren(log, status.commits.map(logItem), (old, item) => keepInput && old.dataset.hash === item.dataset.hash);
	log.querySelectorAll('.reset').forEach((control, index) => {
		control.hidden = index === 0 || !status.resettable.includes(status.commits[index].hash);
	});
}

/**
 * Returns a text such as "2 uncommitted changes".
 */
export function uncommittedRows({ length }) {
	return `${length} uncommitted ${length === 1 ? 'change' : 'changes'}`;
}

/**
 * Stops a merge or a revert, which would commit the uncommitted changes along with its own.
 */
export function requireCommitted(participle) {
	const count = status.changes.length;
	if (count > 0) {
		throw errorUntil(() => status.changes.length !== count,
			`Nothing was ${participle}: ${branch} has ${uncommittedRows(status.changes)}. Commit or discard first`);
	}
}

async function commit(form) {
	const field = form.elements.namedItem('message');
	const [message, on] = [field.value, branch];
	await request('POST', 'api/versions/commits', { message, fingerprint: status.fingerprint });
	if (field.value === message) {
		form.reset();
	}
	return `Committed “${message}” to ${on}`;
}

function showChanges(uncommitted) {
	const count = uncommitted.length;
	const summary = count === 0 ? 'Everything is committed' : `${count} changed ${count === 1 ? 'row is' : 'rows are'} not committed`;
	document.getElementById('summary').textContent = summary;
	commitForm.hidden = count === 0;
	updateChildren(changes, count === 0 ? [] : [diffTable('Uncommitted changes', uncommitted)]);
}

function logItem(commit) {
	const date = new Date(commit.date).toLocaleString('en', { dateStyle: 'medium', timeStyle: 'short' });
	const what = [commit.message, element('div', { class: 'title' }, `${commit.author.name}, ${date}`)];
	const item = element('li', { 'data-hash': commit.hash });
	if (status.revertible.includes(commit.hash)) {
		item.append(details(commit, what),
			button('Revert', `Revert “${commit.message}”`, (source) => act(source, () => revert(commit, item))));
	}
	else {
		item.append(element('div', {}, ...what));
	}
	const label = `Undo everything after “${commit.message}”`;
	const resetButton = button('Reset to here', label, (source) => reset(source, commit,
		`${label} on ${branch}${status.changes.length > 0 ? `, including ${uncommittedRows(status.changes)}` : ''}?`,
		`The data was reset to “${commit.message}”`));
	resetButton.classList.add('reset');
	item.append(resetButton);
	return item;
}

function details(commit, what) {
	const created = element('details', {}, element('summary', {}, ...what));
	created.addEventListener('toggle', () => created.open
		&& request('GET', `api/versions/changes?from=${commit.hash}~1&to=${commit.hash}`)
			.then((rows) => created.replaceChildren(created.firstChild, diffTable('Changes of this commit', rows)))
			.catch(showError));
	return created;
}

function button(text, label, action) {
	const created = element('button', { type: 'button', class: 'plain', title: label, 'aria-label': `${text}: ${label}` }, text);
	created.addEventListener('click', () => action(created));
	return created;
}

function reset(source, commit, question, message) {
	const { fingerprint } = status;
	return confirm(question) && act(source, async () => {
		await request('POST', 'api/versions/reset', { commit: commit.hash, fingerprint });
		return message;
	});
}

/**
 * Reverts a commit. If its cells have changed again since, asks below it which values to keep.
 */
async function revert(commit, item, chosen) {
	requireCommitted('reverted');
	try {
		await request('POST', 'api/versions/revert', { commit: commit.hash, decisions: chosen, fingerprint: status.fingerprint });
	}
	catch (error) {
		if (error.conflicts?.length > 0) {
			const form = revertForm(commit, item, error.conflicts);
			item.querySelector('form')?.remove();
			item.append(form);
			form.querySelector('input').focus();
			throw errorUntil(() => !form.isConnected, error.message);
		}
		if (chosen && error.status === 409) {
			// the choices may be outdated, so this asks again
			return revert(commit, item);
		}
		throw error;
	}
	return `“${commit.message}” was reverted`;
}

function revertForm(commit, item, conflicts) {
	const form = element('form', {},
		element('p', {}, 'These values have changed again since this commit. Choose which to keep.'),
		...questions(conflicts, 'as it is now', 'as it was before this commit'),
		element('button', { type: 'submit' }, 'Revert with these choices'));
	onSubmit(form, () => revert(commit, item, decisions(form)));
	form.append(button('Cancel', 'Do not revert', () => {
		form.remove();
		dropOutdatedError();
	}));
	return form;
}
