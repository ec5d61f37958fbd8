# A snapshot removes the databases that it does not contain.
#
# A follower that got a snapshot instead of the entry of PRAGMA delete_database kept that database, and served it as the leader.
needs 'kept-follower';
needs 'late-snapshots';
reveal 'src/vfs.c', 'vfsResetDatabaseFileHeader';
1;
