# In the unpacked archive: docker build --file containers/Dockerfile --tag agora .
FROM eclipse-temurin:25-jre
RUN useradd --uid 10024 --user-group --home-dir /data --no-create-home --shell /usr/sbin/nologin agora \
 && install --directory --owner=agora --group=agora /data
# The program alone: data/ and etc/agora.toml of an archive that has run hold mail and the cluster key.
COPY bin /opt/agora/bin
COPY lib /opt/agora/lib
COPY plugins /opt/agora/plugins
COPY etc/kafka-broker.xml /opt/agora/etc/
COPY LICENSE THIRD-PARTY.txt agora.cdx.json /opt/agora/
# Halves the time of each start; a node of two forms a cluster for it.
RUN /opt/agora/bin/warm-start && ln --symbolic /opt/agora/bin/agora /usr/bin/agora
# Ports from 1024 up, for the user has none of root's rights.
ENV AGORA_DATA_PATH=/data/node AGORA_IMAP_PORT=1143 AGORA_IMAP_TLS_PORT=1993 AGORA_LMTP_PORT=1024
USER agora
VOLUME /data
EXPOSE 1024 1143 1993 8080 8090 7911 8911 1179/udp
HEALTHCHECK --start-period=1h CMD ["agora", "wait", "--for=0"]
CMD ["agora", "serve"]
