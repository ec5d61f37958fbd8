import { showBranches } from './branches.js';
import { decisions, questions } from './conflicts.js';
import { diffTable, learnNames } from './diff.js';
import { element, notify, onSubmit, updateChildren, whileDisabled } from './dom.js';
import { branch, request } from './http.js';
import { clearPreview } from './merge.js';

const panel = document.getElementById('versions');
const history = document.getElementById('history');
const changes = document.getElementById('changes');
const commitForm = document.getElementById('commit-form');
const discard = document.getElementById('discard');
const log = document.getElementById('log');

let refresh;
let head;

/**
 * Enables the forms to commit and to discard uncommitted changes.
 */
export function enableVersions(refreshPage) {
	refresh = refreshPage;
	onSubmit(commitForm, async (form) => {
		const { message } = await request('POST', 'api/versions/commits', { message: form.elements.namedItem('message').value });
		form.reset();
		await refresh();
		notify(`Committed “${message}” to ${branch}`);
	});
	discard.addEventListener('click', () => reset(discard, head, 'Discard all uncommitted changes',
		'The changes were discarded'));
}

/**
 * Loads and shows the versions of the branch. Returns the uncommitted rows, such as
 * "employee 7", or none if the database has no versions (404).
 */
export async function showVersions(teams, employees, keepInput) {
	let loaded;
	try {
		loaded = await Promise.all(['branches', 'changes', 'commits'].map((what) => request('GET', `api/versions/${what}`)));
	}
	catch (error) {
		if (error.status === 404) {
			return new Set();
		}
		throw error;
	}
	const [branches, uncommitted, commits] = loaded;
	panel.hidden = history.hidden = false;
	head = commits[0];
	learnNames(teams, employees);
	const merging = document.getElementById('merge-from').value;
	showBranches(branches);
	showChanges(uncommitted);
	if (!keepInput || !branches.includes(merging)) {
		clearPreview();
	}
	updateChildren(log, commits.map((commit, index) => logItem(commit, index === commits.length - 1)),
		(old, item) => keepInput && old.dataset.hash === item.dataset.hash);
	log.querySelectorAll('.reset').forEach((control, index) => control.hidden = index === 0);
	return new Set(uncommitted.map(({ table, from, to }) => {
		const row = to ?? from;
		return table === 'team_member' ? `team ${row.team_id}` : `${table} ${row.id}`;
	}));
}

function showChanges(uncommitted) {
	const count = uncommitted.length;
	const summary = count === 0 ? 'Everything is committed' : `${count} changed ${count === 1 ? 'row is' : 'rows are'} not committed`;
	document.getElementById('summary').textContent = summary;
	commitForm.hidden = count === 0;
	updateChildren(changes, count === 0 ? [] : [diffTable('Uncommitted changes', uncommitted)]);
}

function logItem(commit, isFirst) {
	const date = new Date(commit.date).toLocaleString('en', { dateStyle: 'medium', timeStyle: 'short' });
	const what = [commit.message, element('div', { class: 'title' }, `${commit.author.name}, ${date}`)];
	const item = element('li', { 'data-hash': commit.hash }, isFirst ? element('div', {}, ...what) : details(commit, what));
	if (!isFirst) {
		const label = `Revert “${commit.message}”`;
		item.append(button('Revert', label, (source) => whileDisabled(source, () => revert(commit, item))));
	}
	const question = `Undo everything after “${commit.message}”`;
	const resetButton = button('Reset to here', question, (source) => reset(source, commit, question,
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
			.catch((error) => notify(error.message, true)));
	return created;
}

function button(text, label, action) {
	const created = element('button', { type: 'button', class: 'plain', title: label, 'aria-label': `${text}: ${label}` }, text);
	created.addEventListener('click', () => action(created));
	return created;
}

function reset(source, commit, question, message) {
	return confirm(`${question}?`) && whileDisabled(source, async () => {
		await request('POST', 'api/versions/reset', { commit: commit.hash });
		await refresh();
		notify(message);
	});
}

/**
 * Reverts a commit. If its cells have changed again since, asks below it which values to keep.
 */
async function revert(commit, item, chosen) {
	try {
		await request('POST', 'api/versions/revert', { commit: commit.hash, decisions: chosen });
	}
	catch (error) {
		item.querySelector('form')?.remove();
		if (error.conflicts?.length > 0) {
			item.append(revertForm(commit, item, error.conflicts));
			item.querySelector('input').focus();
		}
		throw error;
	}
	await refresh();
	notify(`“${commit.message}” was reverted`);
}

function revertForm(commit, item, conflicts) {
	const form = element('form', {},
		element('p', {}, 'These values have changed again since this commit. Choose which to keep.'),
		...questions(conflicts, 'as it is now', 'as it was before this commit'),
		element('button', { type: 'submit' }, 'Revert with these choices'));
	onSubmit(form, () => revert(commit, item, decisions(form)));
	form.append(button('Cancel', 'Do not revert', () => form.remove()));
	return form;
}
