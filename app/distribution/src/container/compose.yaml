# One broker: `docker compose up` in this folder, or `podman-compose up`.
# Clients on this machine connect to localhost:9092, other services of this file to splashdam:19092.
services:
  splashdam:
    image: splashdam
    build:
      context: ..
      dockerfile: container/Containerfile
    ports:
      - "127.0.0.1:9092:9092"
      - "127.0.0.1:9644:9644"
    environment:
      KAFKA_LISTENERS: PLAINTEXT://:19092,PLAINTEXT_HOST://:9092
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://splashdam:19092,PLAINTEXT_HOST://localhost:9092
      KAFKA_LOG_RETENTION_HOURS: 168
      # The web console, at http://localhost:9644. Without logins, it is read-only from outside the container.
      SPLASHDAM_CONSOLE_LISTENER: ":9644"
      # The heap. The memory limit below leaves as much again for network buffers and the JVM itself.
      KAFKA_HEAP_OPTS: -Xmx256m
    volumes:
      - data:/var/lib/splashdam
    mem_limit: 640m
    healthcheck:
      test: ["CMD", "/opt/splashdam/container/healthcheck"]
      interval: 10s
      timeout: 5s
      start_period: 60s
    # A clean stop writes the last checkpoint. A killed broker loses nothing, but its next start takes longer.
    stop_grace_period: 30s
    restart: unless-stopped
volumes:
  data:
