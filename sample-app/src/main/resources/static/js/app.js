import { enableBranches } from './branches.js';
import { watchCluster } from './cluster.js';
import { followChanges } from './live.js';
import { enableMerge } from './merge.js';
import { showError } from './notice.js';
import { refresh } from './page.js';
import { enableTeams } from './teams.js';
import { enableVersions } from './versions.js';

enableTeams();
enableBranches();
enableVersions();
enableMerge();
watchCluster();
refresh().catch(showError);
followChanges(() => refresh({ keepInput: true }));
