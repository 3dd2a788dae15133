# Three members and a client, as described in docs/deploy/deployment.md. Each container mounts only its own key.
# EARSHOT_LIB is the folder that holds earshot-cli.jar.
x-earshot: &earshot
  image: eclipse-temurin:17-jre
  working_dir: /group
  entrypoint: [java, "-XX:+ExitOnOutOfMemoryError", -jar, /earshot/earshot-cli.jar]

services:
  p0:
    <<: *earshot
    command: [node, compose.conf, p0, "--first-start=${FIRST_START:-false}"]
    restart: on-failure
    volumes:
      - ${EARSHOT_LIB:-~/.local/lib/earshot}:/earshot:ro
      - ./compose.conf:/group/compose.conf:ro
      - ./compose-tls/authority.crt:/group/compose-tls/authority.crt:ro
      - ./compose-tls/p0:/group/compose-tls/p0:ro
      - p0:/journal
  p1:
    <<: *earshot
    command: [node, compose.conf, p1, "--first-start=${FIRST_START:-false}"]
    restart: on-failure
    volumes:
      - ${EARSHOT_LIB:-~/.local/lib/earshot}:/earshot:ro
      - ./compose.conf:/group/compose.conf:ro
      - ./compose-tls/authority.crt:/group/compose-tls/authority.crt:ro
      - ./compose-tls/p1:/group/compose-tls/p1:ro
      - p1:/journal
  p2:
    <<: *earshot
    command: [node, compose.conf, p2, "--first-start=${FIRST_START:-false}"]
    restart: on-failure
    volumes:
      - ${EARSHOT_LIB:-~/.local/lib/earshot}:/earshot:ro
      - ./compose.conf:/group/compose.conf:ro
      - ./compose-tls/authority.crt:/group/compose-tls/authority.crt:ro
      - ./compose-tls/p2:/group/compose-tls/p2:ro
      - p2:/journal
  client:
    <<: *earshot
    command: [status, compose.conf]
    profiles: [client]
    volumes:
      - ${EARSHOT_LIB:-~/.local/lib/earshot}:/earshot:ro
      - ./compose.conf:/group/compose.conf:ro
      - ./compose-tls/authority.crt:/group/compose-tls/authority.crt:ro
      - ./compose-tls/client:/group/compose-tls/client:ro

volumes:
  p0:
  p1:
  p2:
