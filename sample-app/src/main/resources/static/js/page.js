import { showBranches } from './branches.js';
import { learnNames } from './diff.js';
import { employeeForm, teamForm } from './forms.js';
import { branch, request, useBranch } from './http.js';
import { notify, recovering, showError } from './notice.js';
import { showTeams } from './teams.js';
import { showVersions } from './versions.js';

let loading = Promise.resolve();

/**
 * Loads and shows the data of the page's branch. With keepInput, open questions of a merge or a revert stay.
 */
export function refresh({ keepInput = false } = {}) {
	return inTurn(async () => show(await load(branch), keepInput));
}

/**
 * Turns to another branch without loading a new page, which the page's own instance may no longer serve.
 * Writes go there from the moment that it is shown. The user may refuse, to keep a form.
 */
export function openBranch(name) {
	return inTurn(async () => {
		const loaded = await load(name);
		if (employeeForm.leaveBranch() && teamForm.leaveBranch()) {
			useBranch(name);
			show(loaded, false);
		}
	});
}

/**
 * Runs one load after the other, or a slow answer could replace a newer one.
 */
function inTurn(work) {
	const next = () => recovering(work);
	loading = loading.then(next, next);
	return loading;
}

async function load(on) {
	const get = (path) => request('GET', path, undefined, { on });
	try {
		const [teams, employees, versions] = await Promise.all([get('api/teams/summary'), get('api/employees'),
			Promise.all([get('api/versions/branches'), get('api/versions/status')]).catch(withoutVersions)]);
		return { teams, employees, versions };
	}
	catch (error) {
		if (error.isMissingBranch) {
			showBranches(await request('GET', 'api/versions/branches', undefined, { on: 'main' }));
		}
		throw error;
	}
}

function withoutVersions(error) {
	if (error.status !== 404 || error.isMissingBranch) {
		throw error;
	}
}

function show({ teams, employees, versions }, keepInput) {
	const [branches, status] = versions ?? [];
	learnNames(teams, employees);
	if (versions) {
		showBranches(branches);
		showVersions(status, keepInput);
	}
	showTeams(teams, employees, status?.changes ?? []);
}

/**
 * Runs the action of a button, which is disabled meanwhile. If the action has changed something,
 * it returns the message for the user.
 */
export async function act(button, action) {
	button.disabled = true;
	notify('');
	try {
		const message = await action();
		if (message) {
			// the change is saved, also if the page can't show it yet
			await refresh().then(() => notify(message), (error) => showError(Object.assign(
				new Error(`${message}. The page can’t show that yet: ${error.message}`), { afterRecovery: message })));
		}
	}
	catch (error) {
		if (error.afterRecovery === '') {
			// a read has stopped the action, which the user must learn even if the next one works
			error.afterRecovery = error.status < 500 ? undefined : 'Nothing was changed. The application works again, so try again';
		}
		showError(error);
		// if this fails too, the stream of changes causes another attempt
		refresh({ keepInput: true }).catch(() => {});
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
		act(event.submitter ?? form.querySelector('button'), () => action(form));
	});
}
