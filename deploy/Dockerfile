# A stand-alone node, and the tool, from the jar that the build has made:
#   mvn -q package -pl :dqlite-tool -am -DskipTests && docker build -f deploy/Dockerfile -t dqlite4j/dqlite .
#   export DQLITE_SECRET=$(docker run --rm dqlite4j/dqlite secret)
#   docker run -e DQLITE_SECRET -v dqlite:/var/lib/dqlite -p 127.0.0.1:9001:9001 dqlite4j/dqlite
# The node does not start without DQLITE_SECRET or certificates. With DQLITE_SECRET=plain, anyone who reaches the port has all data.
FROM eclipse-temurin:25-jre-noble

RUN useradd --system --uid 10001 --home-dir /var/lib/dqlite --create-home dqlite

COPY modules/dqlite-tool/target/dqlite-tool-*.jar /opt/dqlite/dqlite.jar
COPY --chmod=755 deploy/dqlite /usr/local/bin/dqlite

USER 10001
VOLUME /var/lib/dqlite
EXPOSE 9001

# exec form, so that the node receives SIGTERM and transfers leadership
ENTRYPOINT ["/usr/local/bin/dqlite"]
# default: a single node for development and tests, which can't join a cluster; for a member, use
#   server --data-dir /var/lib/dqlite --address HOST:9001 --bind 0.0.0.0:9001 --join db1:9001,db2:9001,db3:9001 --archive file:/mnt/backups/dqlite
# and mount a directory that all members share at /mnt/backups/dqlite
CMD ["server", "--data-dir", "/var/lib/dqlite", "--address", "127.0.0.1:9001", "--bind", "0.0.0.0:9001"]
