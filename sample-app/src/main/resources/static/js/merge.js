import { decisions, questions } from './conflicts.js';
import { diffTable, learnNames, rowCount, rowName } from './diff.js';
import { element, updateChildren } from './dom.js';
import { branch, request } from './http.js';
import { errorUntil, notify } from './notice.js';
import { act, onSubmit } from './page.js';
import { requireCommitted, status, uncommittedRows } from './versions.js';

const form = document.getElementById('merge-form');
const from = document.getElementById('merge-from');
const previewButton = document.getElementById('preview-merge');
const preview = document.getElementById('preview');
const conflicts = document.getElementById('conflicts');

/**
 * Previews and merges another branch into this one. If both have changed the same cells, shows
 * them and repeats the merge with the selected values.
 */
export function enableMerge() {
	from.addEventListener('change', () => {
		clearPreview();
		notify('');
	});
	previewButton.addEventListener('click', () => act(previewButton, () => showPreview(from.value)));
	onSubmit(form, () => merge(from.value, decisions(form)));
}

/**
 * Lists the branches that can be merged.
 */
export function showSources(names) {
	const chosen = from.value;
	form.hidden = names.length === 0;
	document.getElementById('no-merge').hidden = names.length > 0;
	updateChildren(from, names.map((name) => element('option', { value: name }, name)));
	from.value = names.includes(chosen) ? chosen : names[0];
	if (from.value !== chosen) {
		clearPreview();
	}
}

/**
 * Removes the preview and its questions, which a change of the data has outdated.
 */
export function clearPreview() {
	preview.replaceChildren();
	conflicts.replaceChildren();
}

async function merge(other, chosen) {
	requireCommitted('merged');
	const [on, { fingerprint }] = [branch, status];
	const left = await lookAt(other);
	if (left.length > 0 && !chosen) {
		if ((await loadPreview(other, on)).kind === 'UP_TO_DATE') {
			return nothingToMerge(other, left);
		}
		if (!confirm(`${other} has ${uncommittedRows(left)}, which the merge leaves out. Merge only its commits?`)) {
			return undefined;
		}
	}
	try {
		const { kind } = await request('POST', 'api/versions/merge', { from: other, decisions: chosen, fingerprint }, { on });
		return kind === 'UP_TO_DATE' ? nothingToMerge(other, left) : `${other} was merged into ${on}`;
	}
	catch (error) {
		if (error.violations?.length > 0) {
			throw new Error(`Nothing was merged: ${obstacles(error.violations).join('; ')}. `
				+ 'Change that on one of the branches, commit, and merge again');
		}
		if (error.conflicts?.length > 0) {
			ask(error.conflicts, other);
			conflicts.querySelector('input').focus();
			throw errorUntil(() => !conflicts.hasChildNodes(), error.message);
		}
		if (chosen && error.status === 409) {
			// the choices may be outdated, so this asks again
			return merge(other);
		}
		throw error;
	}
}

/**
 * Learns the names on another branch, and returns its uncommitted changes.
 */
async function lookAt(other) {
	const [teams, employees, uncommitted] = await Promise.all(['teams', 'employees', 'versions/changes']
		.map((what) => request('GET', `api/${what}`, undefined, { on: other })));
	learnNames(teams, employees, { onlyUnknown: true });
	return uncommitted;
}

function loadPreview(other, on) {
	return request('GET', `api/versions/merge?${new URLSearchParams({ from: other })}`, undefined, { on });
}

function nothingToMerge(other, left) {
	return left.length > 0 ? `Nothing can be merged yet: ${other} has only ${uncommittedRows(left)}. Open it, and commit first`
		: `There is nothing to merge: ${branch} has all commits of ${other}`;
}

function obstacles(violations) {
	const reasons = {
		'foreign key': 'is new on one branch, but the other has deleted the person or the team',
		'unique index': 'would be the name of two teams'
	};
	return [...new Set(violations.map(({ table, type, row }) => `“${rowName(table, row)}” ${reasons[type] ?? 'would not be valid'}`))];
}

async function showPreview(other) {
	const on = branch;
	const [result, left] = await Promise.all([loadPreview(other, on), lookAt(other)]);
	if (other !== from.value || on !== branch) {
		return;
	}
	const sentence = (text, attributes = {}) => element('p', attributes, text);
	const reasons = [...obstacles(result.violations),
		...result.conflictingDefinitions.map((name) => `both branches have changed the definition of ${name}`)];
	const parts = reasons.map((text) => sentence(`The merge is not possible: ${text}`, { class: 'field-error' }));
	if (result.changes.length > 0) {
		parts.push(diffTable(`The merge would change ${rowCount(result.changes.length)}`, result.changes));
	}
	else if (result.conflicts.length === 0 && reasons.length === 0) {
		parts.push(sentence(result.kind === 'UP_TO_DATE' ? nothingToMerge(other, left) : 'The merge would change no rows'));
	}
	if (left.length > 0 && result.kind !== 'UP_TO_DATE') {
		parts.push(sentence(`Not included: ${rowCount(left.length)} that ${other} has not committed`, { class: 'title' }));
	}
	preview.replaceChildren(...parts);
	ask(result.conflicts, other);
}

function ask(open, other) {
	conflicts.replaceChildren(...(open.length === 0 ? [] : [
		element('p', {}, 'Both branches have changed these values. Choose which to keep.'),
		...questions(open, branch, other),
		element('button', { type: 'submit' }, 'Merge with these choices')
	]));
}
