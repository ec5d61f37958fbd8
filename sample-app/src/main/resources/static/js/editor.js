import { newKey, request } from './http.js';
import { dropOutdatedError, errorUntil, showError } from './notice.js';
import { act } from './page.js';

/**
 * A form that adds, changes and deletes one kind of record. It keeps what was typed until that is saved,
 * or the user gives it up. The server validates the fields, and its messages are shown next to them.
 */
export class Editor {

	#kind;
	#form;
	#fields;
	#submit;
	// the stored record as the form last saw it, or null for a new one
	#edited = null;
	#touched = new Set();
	// the same for all attempts to add one record
	#key = newKey();
	#busy = false;

	/**
	 * The kind has the noun that begins the IDs in the page, the path in the API, and these functions:
	 * nameOf(record), deletionQuestion(record), memberships(record), which returns those that the page shows as a parameter,
	 * and add(values, options), which returns the message for the user.
	 */
	constructor(kind) {
		this.#kind = kind;
		this.#form = document.getElementById(`${kind.noun}-form`);
		this.#fields = [...this.#form.querySelectorAll('input')];
		this.#submit = this.#form.querySelector('[type=submit]');
		this.#form.addEventListener('submit', (event) => {
			event.preventDefault();
			this.#run(this.#submit, () => this.#edited ? this.#update() : this.#add());
		});
		this.#form.addEventListener('input', ({ target }) => {
			if (this.#fields.includes(target)) {
				this.#touched.add(target);
				this.#mark(target, '');
				dropOutdatedError();
			}
		});
		this.#form.querySelector('.cancel').addEventListener('click', () => this.#isIdle() && this.#show(null));
		this.#form.querySelector('.delete').addEventListener('click', ({ target }) => this.#isIdle()
			&& confirm(kind.deletionQuestion(this.#edited)) && this.#run(target, () => this.#delete()));
	}

	edit(record) {
		if (this.#edited?.id !== record.id || !this.#hasInput()) {
			if (!this.#mayClear()) {
				return;
			}
			this.#show(record);
		}
		this.#fields[0].focus();
	}

	/**
	 * Closes a stored record, because it belongs to its branch. Returns false if the form must stay as it is.
	 */
	leaveBranch() {
		if (!this.#edited) {
			return this.#isIdle();
		}
		const agreed = this.#mayClear();
		if (agreed) {
			this.#show(null);
		}
		return agreed;
	}

	#mayClear() {
		const subject = this.#edited ? this.#kind.nameOf(this.#edited) : `the new ${this.#kind.noun}`;
		return this.#isIdle() && (!this.#hasInput() || confirm(`What you have typed for ${subject} is not saved. Throw it away?`));
	}

	#isIdle() {
		if (this.#busy) {
			showError(errorUntil(() => !this.#busy, `Wait until the ${this.#kind.noun} is saved`));
		}
		return !this.#busy;
	}

	#hasInput() {
		return this.#fields.some((field) => field.validity.badInput || field.value !== (this.#edited?.[field.name] ?? ''));
	}

	#show(record) {
		this.#form.reset();
		this.#touched.clear();
		for (const field of this.#fields) {
			field.value = record?.[field.name] ?? '';
			this.#mark(field, '');
		}
		this.#key = newKey();
		this.#setEdited(record);
		dropOutdatedError();
	}

	#setEdited(record) {
		const { noun, nameOf } = this.#kind;
		this.#edited = record;
		document.getElementById(`${noun}-title`).textContent = record ? `Edit ${nameOf(record)}` : `New ${noun}`;
		this.#submit.textContent = record ? 'Save' : `Add ${noun}`;
		this.#form.classList.toggle('editing', Boolean(record));
	}

	/**
	 * Runs a request. The fields take no input meanwhile, because its success clears them.
	 */
	#run(button, action) {
		// a browser gives such a field no value, so the server takes it for empty
		const noDates = this.#fields.filter((field) => field.validity.badInput);
		return this.#isIdle() && act(button, async () => {
			this.#setBusy(true);
			this.#fields.forEach((field) => this.#mark(field, ''));
			try {
				const message = await action();
				this.#show(null);
				return message;
			}
			catch (error) {
				throw error.fields?.length > 0 ? this.#markAll(error, noDates) : error;
			}
			finally {
				this.#setBusy(false);
			}
		});
	}

	#setBusy(busy) {
		this.#busy = busy;
		this.#fields.forEach((field) => field.readOnly = busy);
	}

	#values() {
		return Object.fromEntries(this.#fields.map((field) => [field.name, field.value || null]));
	}

	async #add() {
		try {
			const message = await this.#kind.add(this.#values(), { key: this.#key });
			this.#fields[0].focus();
			return message;
		}
		catch (error) {
			if (error.status !== 422) {
				throw error;
			}
			this.#key = newKey();
			throw new Error('Your earlier attempt was saved after all, with the values that it had. What you have typed '
				+ `since is not saved: edit that ${this.#kind.noun}, or click “${this.#submit.textContent}” for another one`);
		}
	}

	async #update() {
		try {
			const saved = await request('PUT', this.#path(), { ...this.#values(), version: this.#edited.version });
			return `${this.#kind.nameOf(saved)} was changed`;
		}
		catch (error) {
			const contested = await this.#catchUp(error);
			if (contested.length > 0) {
				throw Object.assign(new Error('Nothing was saved: someone else has changed the marked fields too. '
					+ 'Save again to replace their values with yours'), { fields: contested });
			}
			return this.#update();
		}
	}

	async #delete() {
		const name = this.#kind.nameOf(this.#edited);
		const seen = { version: this.#edited.version, ...this.#kind.memberships(this.#edited) };
		try {
			await request('DELETE', `${this.#path()}?${new URLSearchParams(seen)}`);
		}
		catch (error) {
			if (error.status === 409) {
				// after a new membership, the form has nothing to take over
				const fields = await this.#catchUp(error).catch(() => []);
				throw Object.assign(new Error(`Nothing was deleted: someone else has changed ${name} meanwhile. `
					+ 'Look at the form and the teams, and try again'), { fields });
			}
			if (error.status !== 404 || error.isMissingBranch) {
				throw error;
			}
		}
		return `${name} was deleted`;
	}

	/**
	 * Takes over what others have saved, if that is why a request was refused. Otherwise throws the error.
	 * Returns the fields that the user has changed too, which keep the user's text.
	 */
	async #catchUp(error) {
		const { noun, nameOf } = this.#kind;
		const before = this.#edited;
		if (error.status === 404 && !error.isMissingBranch) {
			this.#setEdited(null);
			throw new Error(`Nothing was saved: someone else has deleted ${nameOf(before)}. `
				+ `The form keeps your text, which you can add as a new ${noun}`);
		}
		const stored = error.status === 409 && error.fields.length === 0 && await request('GET', this.#path()).catch(() => null);
		if (!stored || stored.version === before.version) {
			throw error;
		}
		this.#setEdited(stored);
		const contested = [];
		for (const field of this.#fields) {
			const theirs = stored[field.name];
			if (!this.#touched.has(field) && field.value === before[field.name]) {
				field.value = theirs;
			}
			else if (theirs !== before[field.name] && theirs !== field.value) {
				contested.push({ field: field.name, message: `someone else has changed this to “${theirs}”` });
			}
		}
		return contested;
	}

	#path() {
		return `${this.#kind.path}/${this.#edited.id}`;
	}

	/**
	 * Shows the messages of an error at their fields, and returns the error to show while any is left.
	 */
	#markAll(error, noDates) {
		for (const field of this.#fields) {
			this.#mark(field, noDates.includes(field) ? 'is not a date: check the day, month and year'
				: error.fields.filter((each) => each.field === field.name).map((each) => each.message).join(', '));
		}
		const firstMarked = () => this.#fields.find((field) => field.ariaInvalid === 'true');
		firstMarked()?.focus();
		firstMarked()?.scrollIntoView({ block: 'center' });
		return errorUntil(() => !firstMarked(), error.status ? 'Nothing was saved: correct the marked fields' : error.message);
	}

	#mark(field, message) {
		field.ariaInvalid = String(message !== '');
		document.getElementById(`${field.id}-error`).textContent = message;
	}

}
