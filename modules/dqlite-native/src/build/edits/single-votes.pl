# A node gives one vote in a term (section 3.4 of the Raft thesis).
#
# A leader voted for the node to which it was handing over, even if it had voted for another one in that term: for one that had got
# the request of an earlier, failed handover late. Both became leaders, and a confirmed commit was lost.
change 'src/raft/election.c', qr/\tbool is_transferee;.*?\*\/\n/s, '';
change 'src/raft/election.c', qr/\tis_transferee =\n.*\n/, '';
change 'src/raft/election.c', qr/ && !is_transferee/, '';
1;
