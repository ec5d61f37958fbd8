# Sorts, temporary tables and statement journals go to private files in the data directory, within limits.
#
# Before, they were all in memory, so an index could not be larger than that.
needs 'page-tables';
include 'src/vfs.c', 'hooks/statements/temporary_files.h';
change 'src/vfs.c', qr/\tstruct page_file file;\n\K/, "\tstruct temporary_room temporary;\n";
change 'src/vfs.c', qr/(?=\t\t\/\* Open an actual temporary file)/, <<'C';
		if (v->temporary.directory != NULL) {
			return temporary_file_open(&v->temporary, file, flags);
		}

C
change 'src/vfs.c', qr/(?=^int VfsInit\()/m, <<'C';
struct temporary_room *temporary_room_of(sqlite3_vfs *vfs)
{
	return &((struct vfs *)vfs->pAppData)->temporary;
}

C
1;
