# A log file is filled with zeros before entries are written to it.
#
# Before, its space was only reserved, so that each commit also had to write to the journal of the file system and was passed to
# another thread.
include 'src/raft/uv_prepare.c', 'hooks/log/log_files.h';
change 'src/raft/uv_prepare.c', qr/segment->errmsg\);\n\tif \(rv != 0\) \{\n\t\tgoto err;\n\t\}\n\K/, "\tlog_file_fill(segment->fd, segment->size, segment->counter);\n";
1;
