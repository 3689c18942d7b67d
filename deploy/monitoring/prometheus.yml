# Prometheus for a cluster of three nodes: see docs/operating/monitoring.md.
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files:
  - alerts.yml

scrape_configs:
  # One job for each cluster, with a name that begins with "usher".
  - job_name: usher
    # An API key with the scope `cluster`. Prometheus on the node's own machine needs none.
    authorization:
      credentials: usk_YOUR_KEY
    static_configs:
      # Every node's `http.listen`, not the reverse proxy.
      - targets: ["10.0.0.1:8080", "10.0.0.2:8080", "10.0.0.3:8080"]
