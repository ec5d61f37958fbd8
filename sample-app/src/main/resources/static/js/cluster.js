import { drawMembers } from './cluster-picture.js';
import { element, showFigure } from './dom.js';
import { startHeartbeat } from './heartbeat.js';
import { fromAnyInstance, probe } from './http.js';
import { current, instanceOf, instances, nameOf } from './instances.js';

const REFRESH_MILLISECONDS = 1000;
const SHOWN_EVENTS = 4;

const panel = document.getElementById('cluster');
const link = document.getElementById('cluster-link');
const status = document.getElementById('cluster-status');
const care = document.getElementById('cluster-care');
const events = document.getElementById('cluster-events');

let members = instances.map((instance) => ({ address: instance.node, role: 'member', state: 'unknown' }));
let lastLeader;
let leaderless = false;
let hasArchive = true;
const lastStates = new Map();

/**
 * Shows the cluster and keeps the view current. Shows nothing if the application does not have
 * the endpoint (404).
 */
export function watchCluster() {
	if (instances.length > 0) {
		document.getElementById('notice').after(panel);
		startHeartbeat();
	}
	refresh();
}

async function refresh() {
	const cluster = await fromAnyInstance(() => probe('GET', 'actuator/dqlite')).catch((error) => ({ error }));
	panel.hidden = link.hidden = cluster.error?.status === 404;
	if (panel.hidden) {
		return;
	}
	// only a leader lists the members
	const listed = cluster.leader ? cluster.nodes
		: members.map((member) => ({ ...member, leader: false, state: cluster.error ? 'unknown' : 'waiting' }));
	members = await Promise.all(listed.map(checkInstance));
	members.sort((one, other) => one.address.localeCompare(other.address, 'en', { numeric: true }));
	drawMembers(members);
	showStatus(cluster);
	recordChanges(cluster);
	await showArchive(cluster.leader);
	setTimeout(refresh, REFRESH_MILLISECONDS);
}

/**
 * Marks a member as gone if its instance refuses connections. The cluster's own check takes seconds longer.
 */
async function checkInstance(member) {
	const instance = current && instanceOf(member.address);
	const refuses = instance && await fetch(`${instance.url}/actuator/info`, { signal: AbortSignal.timeout(REFRESH_MILLISECONDS) })
		.then(() => false, (error) => error instanceof TypeError);
	return refuses ? { ...member, state: 'gone' } : member;
}

function showStatus(cluster) {
	const well = members.filter((member) => member.state === 'ok').length;
	let [text, tone] = [`${well} of ${members.length} members are up to date.`, well < members.length ? 'warning' : 'good'];
	if (cluster.error) {
		[text, tone] = [`${cluster.error.message}. Trying again …`, 'bad'];
	}
	else if (!cluster.leader) {
		[text, tone] = ['No leader. Reads and writes wait until more than half of the voters elect one.', 'bad'];
	}
	else if (cluster.warning) {
		[text, tone] = [`${text} The cluster works, but the next failure stops it.`, 'warning'];
	}
	else if (members.length === 1) {
		[text, tone] = ['One instance keeps its data on disk, but nobody takes over if it fails.', 'warning'];
	}
	// screen readers announce each assignment
	if (status.textContent !== text) {
		status.textContent = text;
	}
	status.className = tone;
	document.getElementById('get-three').hidden = members.length !== 1 || instances.length > 0;
	care.textContent = [
		current && `This page talks to ${current.name}.`,
		cluster.leader && `Database “${cluster.database}”, SQLite ${cluster.sqliteVersion}, driver ${cluster.driverVersion}.`,
		backupText(cluster.backup),
		certificateText(cluster.certificate),
	].filter(Boolean).join(' ');
}

function recordChanges({ leader, error }) {
	for (const { address, state } of members.filter((member) => !['unknown', 'waiting'].includes(member.state))) {
		if (state !== (lastStates.get(address) ?? 'ok')) {
			record(`${nameOf(address)} is ${state === 'ok' ? 'back and up to date' : state}`);
		}
		lastStates.set(address, state);
	}
	if (leader && lastLeader && leader !== lastLeader) {
		record(`${nameOf(leader)} was elected leader in place of ${nameOf(lastLeader)}`);
	}
	else if (leader && (leaderless || !lastLeader)) {
		record(`${nameOf(leader)} is the leader`);
	}
	else if (!leader && !leaderless) {
		record(error ? error.message : 'No leader responds');
	}
	leaderless = !leader;
	lastLeader = leader ?? lastLeader;
}

function record(text) {
	events.prepend(element('li', {}, element('time', {}, new Date().toLocaleTimeString()), ' ', text));
	events.children[SHOWN_EVENTS]?.remove();
}

async function showArchive(leader) {
	if (!hasArchive) {
		return;
	}
	try {
		// the leader writes the archive, and followers learn of that seconds later
		const { details } = await probe('GET', 'actuator/health/dqliteArchive', current && instanceOf(leader));
		const age = details.lagSeconds === undefined ? '?' : `< ${details.lagSeconds + 1} s`;
		showFigure('archive', age, details.problem ?? 'behind the database', details.problem ? 'bad' : '');
	}
	catch (error) {
		hasArchive = error.status !== 404;
		showFigure('archive', hasArchive ? '?' : 'none', hasArchive ? 'no answer' : 'not configured');
	}
}

function backupText(backup) {
	if (!backup) {
		return '';
	}
	const newest = backup.newest ? `Newest backup: ${new Date(backup.newest).toLocaleString()}.` : 'No backup yet.';
	return backup.problem ? `${newest} ${backup.problem}` : newest;
}

function certificateText(certificate) {
	if (!certificate) {
		return '';
	}
	return certificate.problem
		?? `First certificate to expire: ${certificate.subject}, ${new Date(certificate.expires).toLocaleString()}.`;
}
