# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Baton's server and client. In the top directory of the repository:
#   docker build -f resources/container/Dockerfile -t baton .
ARG BASE=debian:12-slim
ARG BUILD_BASE=${BASE}
ARG MICROMAMBA=mambaorg/micromamba:2

FROM ${MICROMAMBA} AS micromamba

FROM ${BUILD_BASE} AS build
# For libraft, if bookworm-backports is not on the base image's mirror.
ARG BATON_DEBIAN_MIRROR
# Debian offers the sources of the bundled libraries only in their current versions.
RUN apt-get update && DEBIAN_FRONTEND=noninteractive apt-get upgrade --yes
# ./dev fetches GCC and CMake with it, because Debian's are too old.
COPY --from=micromamba /bin/micromamba /usr/local/bin/
WORKDIR /src
COPY . .
RUN ./dev package --archive \
 && mkdir /baton \
 && tar -xzf build/packages/server/*.tar.gz -C /baton --strip-components=1 \
 && rm -r /baton/etc /baton/lib/systemd \
 && install -m 755 resources/container/baton-health /baton/bin

FROM ${BASE}
LABEL org.opencontainers.image.title=Baton \
      org.opencontainers.image.description="Automatic failover for MySQL and MariaDB replication" \
      org.opencontainers.image.version=0.12.0 \
      org.opencontainers.image.licenses=GPL-3.0-or-later
# tini reaps what hooks leave behind. curl and jq serve the health check, hooks and the scripts of Kubernetes operators.
# The paths with "orchestrator" are those of its own image. Percona's operator fills in a copy of orc-topology.cnf.
RUN apt-get update \
 && apt-get install --yes --no-install-recommends ca-certificates curl jq tini \
 && rm -rf /var/lib/apt/lists/* /var/cache/apt/*.bin \
 && useradd --uid 1001 --user-group --home-dir /var/lib/orchestrator --no-create-home baton \
 && install -d -o baton -g root -m 0770 /var/lib/orchestrator \
 && ln -s orchestrator /var/lib/baton \
 && mkdir /etc/orchestrator /usr/local/orchestrator \
 && ln -s /etc/orchestrator /usr/local/orchestrator/conf \
 && ln -s /usr/bin/baton /usr/local/orchestrator/orchestrator \
 && printf '[client]\nuser=\npassword=\n' >/etc/orchestrator/orc-topology.cnf \
 && echo '{"ListenAddress": ":3000", "RaftDataDir": "/var/lib/orchestrator"}' >/etc/orchestrator.conf.json
COPY --from=build /baton /usr

# The default SQLite backend is in $XDG_DATA_HOME/baton.
ENV XDG_DATA_HOME=/var/lib
USER 1001
WORKDIR /usr/local/orchestrator
VOLUME /var/lib/orchestrator
EXPOSE 3000 10008
HEALTHCHECK --interval=10s --timeout=10s --start-period=30s CMD ["baton-health"]
ENTRYPOINT ["tini", "-s", "--"]
CMD ["baton", "http"]
