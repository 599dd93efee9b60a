# Replaces the configuration of monitoring.yaml. The usual interval is that of kube-prometheus-stack.
apiVersion: v1
kind: ConfigMap
metadata: {name: prometheus, namespace: e2e-monitoring}
data:
  prometheus.yml: |
    global: {query_log_file: /dev/stdout}
    scrape_configs:
      - {job_name: fast, scrape_interval: 5s, metrics_path: /fast, static_configs: [{targets: ["GATEWAY"]}]}
      - {job_name: usual, scrape_interval: 30s, metrics_path: /usual, static_configs: [{targets: ["GATEWAY"]}]}
