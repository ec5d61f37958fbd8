# The context for writing to a log file is reused for the next file.
#
# Before, a node released it when it closed a file, after each 8 MiB and before each snapshot, and was blocked meanwhile.
include 'src/raft/uv_writer.c', 'hooks/log/log_files.h';
change 'src/raft/uv_writer.c', qr/\trv = (?=uvWriterIoSetup\(w->n_events)/, "\tw->ctx = log_file_take_context();\n\trv = w->ctx != 0 ? 0 : ";
change 'src/raft/uv_writer.c', qr/RaftHeapFree\(w->events\);\n\t\KUvOsIoDestroy(?=\(w->ctx\);\n\n\tif \(w->close_cb)/, 'log_file_keep_context';
1;
