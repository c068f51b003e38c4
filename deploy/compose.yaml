# Three nodes on one machine. Run in this folder:
#   actordist init --node n1=n1 --node n2=n2 --node n3=n3 --data /var/lib/actordist --folder cluster
#   chown -R 1654 cluster/n?        (the user of the image)
#   docker compose build && docker compose up -d
x-node: &node
  image: actordist:local
  pull_policy: never
  restart: unless-stopped
  stop_grace_period: 45s

services:
  n1:
    <<: *node
    # Only one service builds the image that all three run.
    build:
      context: ..
      dockerfile: deploy/Dockerfile
    ports: ["127.0.0.1:8081:8081", "127.0.0.1:9110:9110"]
    volumes: ["./cluster/n1:/etc/actordist:ro", "n1:/var/lib/actordist"]
  n2:
    <<: *node
    volumes: ["./cluster/n2:/etc/actordist:ro", "n2:/var/lib/actordist"]
  n3:
    <<: *node
    volumes: ["./cluster/n3:/etc/actordist:ro", "n3:/var/lib/actordist"]

volumes:
  n1:
  n2:
  n3:
