# A long read keeps an old generation of its database, mostly on the disk, while the others go on with a new one.
#
# Before, the write-ahead log grew in memory for as long as anybody read.
needs 'temporary-files';
my $file = 'src/vfs.c';
change $file, qr/\tuint64_t page_ceiling;\n\K/, <<'C';
	uint64_t merged_pages; /* that were committed since the start, and are not in the WAL */
	atomic_bool is_old;
	struct vfsDatabase *older; /* in the list of old generations */
	uint64_t later_memory;
C
change $file, qr/\tstruct page_file file;\n\K/, "\tstruct vfsDatabase *old_generations; /* the latest first */\n";
change $file, qr/#include "dqlite4j\/hooks\/vfs\/database_pages_impl\.h"\n\K/, qq(#include "dqlite4j/hooks/vfs/generations_impl.h"\n);
change $file, qr/(?=\tPRE\(f->database->open_count > 0\);)/, "\tgeneration_leave(f);\n";
change $file, qr/\tif \(f->database->open_count > 0\K(?=\) \{)/, ' || generation_has_older(f)';
change $file, qr/(?=\tif \(file_refuses_lock\(f, ofst, flags\))/, "\tif (generation_refuses_lock(f, ofst, flags)) {\n\t\treturn SQLITE_BUSY_SNAPSHOT;\n\t}\n";
change $file, qr/\t\trv = vfsCheckpoint\(conn, f\);\n\t\tif \(rv == SQLITE_BUSY\) \{\n\K/, "\t\t\tgeneration_merge_wal(f);\n";
include 'src/leader.c', 'hooks/vfs/generations.h';
change 'src/leader.c', qr/(?=\t\t\tfile_set_reading\()/, "\t\t\tgeneration_follow(leader->conn);\n";
1;
