# Three nodes on one machine. Run in this folder:
#   actordist init --node n1=n1 --node n2=n2 --node n3=n3 --data /var/lib/actordist --folder cluster
#   chmod 700 cluster && chmod -R a+rX cluster/n?      (the image's user can read its mount, and other users of this machine cannot)
#   VERSION=0.1.$(git rev-list --count HEAD) docker compose build && docker compose up -d
#   docker compose exec n1 pbm cluster doctor
#   rm cluster/n?/bootstrap-permit                     (once all are ready, so that empty volumes never form a new cluster)
x-node: &node
  image: actordist:local
  pull_policy: never
  restart: unless-stopped
  stop_grace_period: 45s
  environment:
    ACTORDIST_TOKEN_FILE: /etc/actordist/tokens
    ACTORDIST_AUTHORITY: /etc/actordist/authority.pem

services:
  n1:
    <<: *node
    # Only one service builds the image that all three run.
    build:
      context: ..
      dockerfile: deploy/Dockerfile
      args:
        VERSION: ${VERSION:-0.1.0}
    ports: ["127.0.0.1:8081:8081", "127.0.0.1:9110:9110"]
    volumes: ["./cluster/n1:/etc/actordist:ro", "n1:/var/lib/actordist"]
  n2:
    <<: *node
    ports: ["127.0.0.1:8082:8081", "127.0.0.1:9111:9110"]
    volumes: ["./cluster/n2:/etc/actordist:ro", "n2:/var/lib/actordist"]
  n3:
    <<: *node
    ports: ["127.0.0.1:8083:8081", "127.0.0.1:9112:9110"]
    volumes: ["./cluster/n3:/etc/actordist:ro", "n3:/var/lib/actordist"]

volumes:
  n1:
  n2:
  n3:
