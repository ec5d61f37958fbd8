import { decisions, questions } from './conflicts.js';
import { diffTable, rowCount, rowName } from './diff.js';
import { element, notify, onSubmit, whileDisabled } from './dom.js';
import { branch, request } from './http.js';

const from = document.getElementById('merge-from');
const previewButton = document.getElementById('preview-merge');
const preview = document.getElementById('preview');
const conflicts = document.getElementById('conflicts');

/**
 * Previews and merges another branch into this one. If both have changed the same cells, shows
 * them and repeats the merge with the selected values.
 */
export function enableMerge(refresh) {
	document.getElementById('merge-into').textContent = branch;
	from.addEventListener('change', clearPreview);
	previewButton.addEventListener('click', () => whileDisabled(previewButton, () => showPreview(from.value)));
	onSubmit(document.getElementById('merge-form'), async (form) => {
		const other = from.value;
		try {
			const { kind } = await request('POST', 'api/versions/merge', { from: other, decisions: decisions(form) });
			await refresh();
			notify(kind === 'UP_TO_DATE' ? nothingToMerge(other) : `${other} was merged into ${branch}`);
		}
		catch (error) {
			ask(error.conflicts ?? [], other);
			conflicts.querySelector('input')?.focus();
			throw error;
		}
	});
}

/**
 * Removes the preview and its questions, which a change of the data has outdated.
 */
export function clearPreview() {
	preview.replaceChildren();
	conflicts.replaceChildren();
}

function nothingToMerge(other) {
	return `There is nothing to merge: ${branch} has all commits of ${other}`;
}

async function showPreview(other) {
	const [result, uncommitted] = await Promise.all([
		request('GET', `api/versions/merge?${new URLSearchParams({ from: other })}`),
		request('GET', 'api/versions/changes', undefined, other)
	]);
	if (other !== from.value) {
		return;
	}
	const sentence = (text, attributes = {}) => element('p', attributes, text);
	const obstacles = [
		...result.violations.map(({ table, type, row }) => `${rowName(table, row)} ${type === 'foreign key'
			? 'would refer to something that was deleted' : type === 'unique index' ? 'would exist twice' : 'would not be valid'}`),
		...result.conflictingDefinitions.map((name) => `both branches have changed the definition of ${name}`)
	];
	const parts = [...new Set(obstacles)].map((text) => sentence(`The merge is not possible: ${text}`, { class: 'field-error' }));
	if (result.changes.length > 0) {
		parts.push(diffTable(`The merge would change ${rowCount(result.changes.length)}`, result.changes));
	}
	else if (result.conflicts.length === 0 && obstacles.length === 0) {
		parts.push(sentence(result.kind === 'UP_TO_DATE' ? nothingToMerge(other) : 'The merge would change no rows'));
	}
	if (uncommitted.length > 0) {
		parts.push(sentence(`Not included: ${rowCount(uncommitted.length)} that ${other} has not committed`, { class: 'title' }));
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
