# A node with a bad page goes on, and gets that page from another member.
#
# Without this, one bad bit costs a vote, and two of them on different members cost the cluster.
needs 'changed-bytes';
needs 'paged-snapshots';
include 'src/config.h', $_ for qw(hooks/members/page_requests.h hooks/snapshots/damage_policy.h hooks/snapshots/page_mending.h);
change 'src/config.h', qr/\tstruct page_care page_care;\n\K/, <<'C';
	struct page_mending page_mending;
	struct damage_policy damage_policy;
	struct page_loading page_loading;
C
change 'src/config.c', qr/(?=\tnotices_init\()/, "\tpage_mending_init(&c->page_mending);\n";
change 'src/server.c', qr/(?=\tsnapshot_store_close\()/, "\tpage_mending_close(&d->config.page_mending);\n";
change 'src/gateway.c', qr/if \(\K(?=data_quota_report\()/, 'damage_policy_report(g, req, raft_rc) || ';

change 'src/protocol.h', qr/\tDQLITE_REQUEST_OUTCOME,\n\K/, "\tDQLITE_REQUEST_PAGE,\n";
change 'src/request.h', qr/(?=#define REQUEST__TYPES\()/,
	"#define REQUEST_PAGE(X, ...) X(text, database, ##__VA_ARGS__) X(uint64, number, ##__VA_ARGS__)\n";
change 'src/request.h', qr/(?=\tX\(weight, WEIGHT, )/, "\tX(page, PAGE, __VA_ARGS__) \\\n";
1;
