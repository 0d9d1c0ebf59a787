name: Words of Kubernetes, Envoy and k6
duration: 1min
services:
  web:
    kind: pool
    replicas: 2
    cores: 2
    serviceTime: {mean: 10ms}
    queueLimit: 10
    lb_policy: LEAST_REQUEST
    livenessProbe: {periodSeconds: 10, failureThreshold: 3}
    outlierEjection: off
  payments: {kind: external, serviceTime: 80ms}
  db: {kind: database}
clients:
  users: {target: web, rps: 50, retry: {num_retries: 2, per_try_timeout: 1s}}
faults:
  - {kill: web-1, mtbf: 1h, mttr: 5min}
