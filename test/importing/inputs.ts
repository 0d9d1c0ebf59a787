/** Inputs for the tests of `init --from`. Every secret in them contains SECRET. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { parse } from 'yaml';
import type { ImportChoices } from '../../src/importing/choices.ts';
import { importScenario } from '../../src/importing/import-scenario.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { temporaryFolder } from '../cli/fivenines.ts';

export const SECRET = 'hunter2';

export const MANIFESTS = `# A shop
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
  namespace: shop
  annotations: {token: ${SECRET}}
spec:
  minReadySeconds: 20
  strategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}
  template:
    metadata: {labels: {app: web}}
    spec:
      topologySpreadConstraints: [{topologyKey: topology.kubernetes.io/zone, maxSkew: 1}]
      containers:
        - {name: istio-proxy, image: proxyv2}
        - name: web
          image: registry.example/${SECRET}/web:1
          args: [--api-key=${SECRET}]
          env:
            - {name: DATABASE_URL, value: "postgres://api:${SECRET}@db-0.db.data.svc.cluster.local:5432/web"}
          envFrom: [{configMapRef: {name: settings}}]
          resources: {requests: {cpu: 500m}, limits: {cpu: 1500m, memory: 1Gi}}
          readinessProbe: {periodSeconds: 5, initialDelaySeconds: 12, httpGet: {path: /${SECRET}}}
          livenessProbe: {failureThreshold: 6}
---
apiVersion: v1
kind: List
items:
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: settings, namespace: shop}, data: {API_HOST: api}}
  - {apiVersion: v1, kind: Secret, metadata: {name: ${SECRET}, namespace: shop}, stringData: {password: ${SECRET}}}
  - {apiVersion: v1, kind: Service, metadata: {name: web, namespace: shop}, spec: {selector: {app: web}}}
  - {apiVersion: v1, kind: Service, metadata: {name: api, namespace: shop}, spec: {selector: {app: api}}}
  - {apiVersion: v1, kind: Service, metadata: {name: db, namespace: data}, spec: {selector: {app: db}}}
  - {apiVersion: example.com/v1, kind: Widget, metadata: {name: gadget}, spec: {key: ${SECRET}}}
---
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: shop, namespace: shop}
spec:
  rules: [{http: {paths: [{backend: {service: {name: web}}}]}}]
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: web, namespace: shop}
spec:
  scaleTargetRef: {kind: Deployment, name: web}
  minReplicas: 4
  maxReplicas: 9
  metrics: [{type: Resource, resource: {name: cpu, target: {averageUtilization: 65}}}]
  behavior: {scaleDown: {stabilizationWindowSeconds: 120, policies: [{type: Pods, value: 1, periodSeconds: 60}]}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web, namespace: shop}
spec: {minAvailable: 30%, selector: {matchLabels: {app: web}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: api, namespace: shop}
spec:
  replicas: 2
  strategy: {type: Recreate}
  template:
    metadata: {labels: {app: api}}
    spec:
      containers: [{name: api, image: api, env: [{name: POSTGRES_USER, value: web}]}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db, namespace: data}
spec:
  replicas: 3
  template:
    metadata: {labels: {app: db}}
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: topology.kubernetes.io/zone}]
      containers: [{name: db, image: "docker.io/library/postgres:16"}]
`;

export const COMPOSE = `x-checked: &checked
  healthcheck:
    test: [CMD, curl, "http://admin:${SECRET}@localhost"]
    interval: 1m30s
    timeout: 2s
    retries: 4
services:
  proxy:
    image: nginx:1.27
    ports: ["80:80"]
    depends_on: [app]
  app:
    <<: *checked
    build: .
    command: serve --password ${SECRET}
    environment:
      - CACHE_URL=redis://:${SECRET}@cache:6379
      - TOKEN=\${TOKEN:-${SECRET}}
    depends_on:
      db: {condition: service_healthy}
      migrate: {condition: service_completed_successfully}
    deploy:
      replicas: \${REPLICAS:-3}
      update_config: {parallelism: 2, order: start-first}
  migrate:
    build: .
  db:
    image: postgres
    environment: {POSTGRES_PASSWORD: ${SECRET}}
  cache:
    image: redis:7
  adminer:
    image: adminer
    ports: ["8080:8080"]
`;

export const draftOf = (text: string, choices: ImportChoices = {}) =>
  importScenario({ source: 'input.yaml', files: [{ name: 'input.yaml', text }], skipped: [], choices });

/** Throws unless the draft is valid. */
export function scenarioOf(input: string) {
  const { text } = draftOf(input);
  const parsed = parseScenario({ name: 'draft.yaml', text, sha256: '' });
  if (parsed.ok) return { ...parsed.scenario, warnings: parsed.warnings };
  throw new Error(parsed.problems.map(({ message, sourceLine }) => `${message}\n${sourceLine}`).join('\n'));
}

interface WrittenCall {
  readonly target?: string;
  readonly required?: boolean;
  readonly oneOf?: readonly WrittenCall[];
}

const callText = ({ target, required, oneOf }: WrittenCall): string =>
  oneOf?.map(callText).sort().join('|') ?? `${target}${required === false ? '?' : ''}`;

/** The services of a valid draft, sorted: `worker ×2 ← jobs → cache? db`. A question mark follows an optional call. */
export function graphOf(input: object): string[] {
  const text = JSON.stringify(input);
  scenarioOf(text);
  type Written = WrittenCall & { instances: number; consumes?: string; calls?: WrittenCall[] };
  const lines = Object.entries<Written>(parse(draftOf(text).text).services).map(([name, service]) => {
    const { instances, consumes, target, calls = target === undefined ? [] : [{ target }] } = service;
    const called = [...new Set(calls.map(callText))].sort().join(' ');
    return [name, instances > 1 && `×${instances}`, consumes && `← ${consumes}`, called && `→ ${called}`]
      .filter(Boolean)
      .join(' ');
  });
  return lines.sort();
}

export function folderOf(files: Readonly<Record<string, string>>): string {
  const folder = temporaryFolder();
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  return folder;
}
