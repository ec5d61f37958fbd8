# A leader that can't write a change of the membership goes back to the membership before it.
#
# It removed the entry from its log, but went on counting votes by that membership, which no log may have.
needs 'replaced-entries';
change 'src/raft/replication.c', qr/\traft_free\(request\);\n\tif \(status != 0\) \{\n\K(?=\t\tif \(index <= logLastIndex)/, "\t\tremaining_change_after_failed_write(r, index);\n";
1;
