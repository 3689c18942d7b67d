# Usher in a container: one static-enough binary on Debian slim, no shell needed, an unprivileged user.
# Build from the repository's root: docker build -f deploy/Dockerfile -t usher .
# The web UI, which the program embeds.
FROM node:26-trixie-slim AS ui
WORKDIR /src/ui
COPY ui/package.json ui/package-lock.json ui/.npmrc ./
RUN npm ci --no-audit --no-fund
COPY ui ./
# The manual is built with the UI.
COPY docs ../docs
COPY CHANGELOG.md ../
RUN npm run build

FROM rust:1-slim-trixie AS build
WORKDIR /src
# The C compiler is for jemalloc and aws-lc.
RUN apt-get update && apt-get install -y --no-install-recommends gcc libc6-dev make && rm -rf /var/lib/apt/lists/*
COPY . .
COPY --from=ui /src/ui/dist ui/dist
# For `usher --version`: --build-arg USHER_COMMIT=$(git rev-parse HEAD)
ARG USHER_COMMIT
RUN --mount=type=cache,target=/usr/local/cargo/registry --mount=type=cache,target=/src/target \
    cargo build --locked --profile dist --package node && install -s target/dist/usher /usher

FROM debian:trixie-slim
# Whom to trust: the payment provider is asked by https.
RUN apt-get update && apt-get install -y --no-install-recommends ca-certificates && rm -rf /var/lib/apt/lists/*
RUN useradd --system --uid 10001 --home-dir /var/lib/usher --shell /usr/sbin/nologin usher \
    && install -d -m 700 -o usher -g usher /var/lib/usher /etc/usher
COPY --from=build /usher /usr/bin/usher
COPY deploy/config.toml /etc/usher/config.toml
USER usher
VOLUME /var/lib/usher
# Long Excel exports use a temporary file, and the volume may be the only writable place.
ENV TMPDIR=/var/lib/usher
EXPOSE 8080 8180
# A node drains and hands leadership over before it ends.
STOPSIGNAL SIGTERM
HEALTHCHECK --interval=10s --timeout=3s --start-period=10s CMD ["usher", "ping", "--server", "http://127.0.0.1:8080"]
ENTRYPOINT ["usher"]
CMD ["node", "--config", "/etc/usher/config.toml"]
