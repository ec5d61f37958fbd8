import { shape, showFigure } from './dom.js';
import { probe } from './http.js';

const WRITE_MILLISECONDS = 100;
const CHECK_MILLISECONDS = 1000;
const CHART_SECONDS = 60;
// a forgotten page must not fill the archive
const WRITES_UNTIL_REST = 5000;

const button = document.getElementById('toggle-writes');
const chart = document.getElementById('waits');

let path;
let writing = true;
// the writes are numbered from 1 and sent one at a time, so these are the numbers up to this one
let acknowledged = 0;
let pendingSince = null;
let longest = 0;
const longestOfSecond = new Map();

const sleep = (milliseconds) => new Promise((resolve) => setTimeout(resolve, milliseconds));
const seconds = (milliseconds) => `${(milliseconds / 1000).toFixed(2)} s`;

/**
 * Writes numbered rows, and checks again and again that the database has each one that it has acknowledged.
 */
export function startHeartbeat() {
	path = `api/heartbeats/${crypto.randomUUID()}`;
	document.querySelectorAll('.of-heartbeat').forEach((part) => part.removeAttribute('hidden'));
	button.addEventListener('click', () => setWriting(!writing));
	keepWriting();
	keepChecking();
	setInterval(show, 2 * WRITE_MILLISECONDS);
}

function setWriting(on) {
	writing = on;
	button.textContent = on ? 'Stop writing' : 'Write again';
}

async function keepWriting() {
	for (;;) {
		if (writing) {
			pendingSince = performance.now();
			await write(acknowledged + 1);
			noteWait();
			pendingSince = null;
			if (++acknowledged % WRITES_UNTIL_REST === 0) {
				setWriting(false);
			}
		}
		await sleep(WRITE_MILLISECONDS);
	}
}

/**
 * Repeats a write until it is acknowledged. It is never sent again after that, which would hide its loss.
 */
async function write(number) {
	for (;;) {
		try {
			await probe('PUT', `${path}/${number}`);
			return;
		}
		catch {
			// the instance itself is gone, or the majority is
			await sleep(WRITE_MILLISECONDS);
		}
	}
}

/**
 * Shows the number of writes together with the result of its check, so that both count the same writes.
 */
async function keepChecking() {
	for (;;) {
		await sleep(CHECK_MILLISECONDS);
		const upTo = acknowledged;
		const stopped = !writing && pendingSince === null;
		try {
			const { stored } = await probe('GET', `${path}?upTo=${upTo}`);
			showFigure('lost', upTo - stored, `${stored} of ${upTo} found`, stored === upTo ? 'good' : 'bad');
		}
		catch {
			showFigure('lost', '?', 'can’t be checked now');
		}
		showFigure('writes', upTo, stopped ? 'acknowledged; stopped' : 'acknowledged');
	}
}

function noteWait() {
	const now = performance.now();
	const second = Math.floor(now / 1000);
	longest = Math.max(longest, now - pendingSince);
	longestOfSecond.set(second, Math.max(longestOfSecond.get(second) ?? 0, now - pendingSince));
}

function show() {
	if (pendingSince !== null) {
		noteWait();
	}
	showFigure('pause', seconds(longest), 'that a write waited');
	drawWaits();
}

function drawWaits() {
	const first = Math.floor(performance.now() / 1000) - CHART_SECONDS + 1;
	[...longestOfSecond.keys()].filter((second) => second < first).forEach((second) => longestOfSecond.delete(second));
	const top = Math.max(500, ...longestOfSecond.values());
	chart.replaceChildren(...[...longestOfSecond].map(([second, wait]) => {
		const height = Math.max(3, 100 * wait / top);
		return shape('rect', { x: second - first, y: 100 - height, width: .75, height, class: wait > 250 ? 'long' : '' });
	}));
	document.getElementById('waits-scale').textContent = seconds(top);
}
