# Three brokers: `docker compose up` in this folder.
# Clients on this machine connect to localhost:9092,localhost:9093,localhost:9094, and other services of this file to
# node1:19092,node2:19092,node3:19092. Nothing is authenticated or encrypted.
name: splashdam-cluster

x-node: &node
  build:
    context: ../..
    dockerfile: container/Containerfile
  command:
    - broker
    - --config=/opt/splashdam/container/server.properties
    - --quorum=1@node1:9192,2@node2:9192,3@node3:9192
    - --set=listeners=PLAINTEXT://:19092,PLAINTEXT_HOST://:9092,CONTROLLER://:9192
    - --set=controller.listener.names=CONTROLLER
  mem_limit: 640m
  # A node is healthy when its replicas are in sync. Wait for that before you restart the next one.
  healthcheck:
    test: ["CMD", "/opt/splashdam/container/healthcheck"]
    interval: 5s
    timeout: 5s
    start_period: 60s
  # A node hands its leaderships to the others before it stops.
  stop_grace_period: 60s
  restart: unless-stopped

# A new cluster needs all three nodes at once, so they must not depend on each other.
services:
  node1:
    <<: *node
    ports: ["127.0.0.1:9092:9092"]
    volumes: ["data1:/var/lib/splashdam"]
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://node1:19092,PLAINTEXT_HOST://localhost:9092
      KAFKA_HEAP_OPTS: -Xmx256m
  node2:
    <<: *node
    ports: ["127.0.0.1:9093:9092"]
    volumes: ["data2:/var/lib/splashdam"]
    environment:
      KAFKA_NODE_ID: 2
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://node2:19092,PLAINTEXT_HOST://localhost:9093
      KAFKA_HEAP_OPTS: -Xmx256m
  node3:
    <<: *node
    ports: ["127.0.0.1:9094:9092"]
    volumes: ["data3:/var/lib/splashdam"]
    environment:
      KAFKA_NODE_ID: 3
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://node3:19092,PLAINTEXT_HOST://localhost:9094
      KAFKA_HEAP_OPTS: -Xmx256m

volumes:
  data1:
  data2:
  data3:
