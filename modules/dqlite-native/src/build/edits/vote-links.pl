# The votes of a node reach another that has restarted since their last election.
#
# A node never reads from the connections on which it sends, and followers send each other nothing but votes. So the first two
# messages to a restarted node were lost, each at the cost of an election timeout, or waited a second for the next attempt to connect.
change 'src/raft/uv_send.c', qr/(?=^int UvSend\()/m, "#include \"dqlite4j/hooks/members/vote_link_impl.h\"\n\n";
change 'src/raft/uv_send.c', qr/(?=\trv = uvClientSend\(client, send\);)/, "\tvote_link_prepare(client, message);\n";
1;
