# Run bin/build first. The image has the static binary, git for `haplan diff --rev`, and kubectl for
# running clusters.
ARG KUBECTL_VERSION=v1.34.3
FROM registry.k8s.io/kubectl:${KUBECTL_VERSION} AS kubectl

FROM debian:stable-slim
RUN apt-get update -q && apt-get install -y -q --no-install-recommends ca-certificates git \
  && rm -rf /var/lib/apt/lists/*
COPY --from=kubectl /bin/kubectl /usr/local/bin/kubectl
COPY .build/bin/haplan /haplan
# The entry point runs haplan (`docker run haplan check .`), or a shell if a CI job starts one.
RUN ln -s /haplan /usr/local/bin/haplan \
  && printf '#!/bin/sh\ncase "${1:-}" in sh | bash | /*) exec "$@" ;; *) exec haplan "$@" ;; esac\n' \
  >/usr/local/bin/enter && chmod +x /usr/local/bin/enter
WORKDIR /src
ENTRYPOINT ["/usr/local/bin/enter"]
CMD ["check", "."]
