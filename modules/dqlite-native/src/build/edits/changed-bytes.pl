# An entry has only the bytes that its commits have changed.
#
# With whole pages, a row of 100 bytes in a table with three indexes costs 18 KB on each disk and each link.
needs 'large-commits';
needs 'shared-commit';
needs 'rare-snapshots';
change 'src/command.h', qr/COMMAND_COPY = 100, COMMAND_PART\K/, ', COMMAND_CHANGES';
include 'src/config.h', 'hooks/commits/change_entries.h';
change 'src/config.h', qr/\tstruct draft \*drafts;\n\K/, "\tstruct change_entries changes;\n\tatomic_bool wants_snapshot;\n";
change 'src/server.c', qr/(?=\tsnapshot_store_close\()/, "\tchange_entries_close(&d->config.changes);\n";
change 'src/leader.c', 'command__encode(COMMAND_FRAMES, ', 'change_entries_encode(db->config, ';
reveal 'src/fsm.c', 'apply_frames';
change 'src/fsm.c', qr/(?=\trc = command__decode\()/, <<'C';
	struct page_changes changes;
	if (page_changes_decode(buf, &changes)) {
		return change_entries_apply(fsm, buf, changes);
	}
	known_pages_forget(&f->registry->config->changes.known);
C
1;
