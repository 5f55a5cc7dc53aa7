# Three nodes on one machine, to try what a cluster does. In the unpacked archive:
#   (umask 077; set -C; key=$(bin/agora cluster key generate) && echo "AGORA_CLUSTER_KEY=$key" > containers/.env)
#   docker compose --file containers/compose.yaml up --detach
#   docker compose --file containers/compose.yaml exec node1 agora cluster status
x-settings: &settings
  AGORA_CLUSTER_KEY: ${AGORA_CLUSTER_KEY:?the first lines of compose.yaml say how to make it}
  # Mail may come from other containers and from this machine, by LMTP.
  AGORA_LMTP_BIND_ADDR: 0.0.0.0
  AGORA_LMTP_TRUSTED_IPS: 172.16.0.0/12;192.168.0.0/16
x-node: &node
  image: agora
  build: {context: .., dockerfile: containers/Dockerfile}
  restart: unless-stopped
  # A node may take 20 seconds to stop.
  stop_grace_period: 30s
services:
  node1:
    <<: *node
    hostname: node1
    environment: {<<: *settings, AGORA_CLUSTER_ADVERTISE_ADDR: node1, AGORA_CLUSTER_SEED_NODES: "node2;node3"}
    ports: ["1993:1993", "8080:8080", "127.0.0.1:1024:1024"]
    volumes: ["data1:/data"]
  node2:
    <<: *node
    hostname: node2
    environment: {<<: *settings, AGORA_CLUSTER_ADVERTISE_ADDR: node2, AGORA_CLUSTER_SEED_NODES: "node1;node3"}
    ports: ["2993:1993", "8081:8080"]
    volumes: ["data2:/data"]
  node3:
    <<: *node
    hostname: node3
    environment: {<<: *settings, AGORA_CLUSTER_ADVERTISE_ADDR: node3, AGORA_CLUSTER_SEED_NODES: "node1;node2"}
    ports: ["3993:1993", "8082:8080"]
    volumes: ["data3:/data"]
volumes: {data1: , data2: , data3: }
