# The image of `cargo xtask package`: the static program and its files, and nothing else. Building it needs no network.
#   docker build -t usher target/package/image
FROM scratch
ADD root.tar /
ENV PATH=/usr/bin
USER 10001:10001
VOLUME /var/lib/usher
# Long Excel exports use a temporary file, and the volume may be the only writable place.
ENV TMPDIR=/var/lib/usher
EXPOSE 8080 8180
# A node drains and hands over leadership before it exits.
STOPSIGNAL SIGTERM
HEALTHCHECK --interval=10s --timeout=3s --start-period=10s CMD ["usher", "ping", "--server", "http://127.0.0.1:8080"]
ENTRYPOINT ["usher"]
CMD ["node", "--config", "/etc/usher/config.toml"]
