import { enableBranches } from './branches.js';
import { watchCluster } from './cluster.js';
import { notify } from './dom.js';
import { enableEmployeeForm } from './employee-form.js';
import { followChanges } from './live.js';
import { enableMerge } from './merge.js';
import { showTeams } from './teams.js';
import { enableVersions } from './versions.js';

enableEmployeeForm();
enableBranches(showTeams);
enableVersions(showTeams);
enableMerge(showTeams);
watchCluster();
showTeams().catch((error) => notify(error.message, true));
followChanges(() => showTeams({ keepInput: true }));
