import type { PanelId } from '../../../src/contract/panels.ts'

/** Something particular that the sentence around a link promises. */
export interface Sight {
  /** The panel, the request or the command (`kubectl get pods`), and which of the text's links to it, counted from 1. */
  link: string
  nth?: number
  /** Clicks the link once more at the end of the lesson, and looks for the promise then. */
  again?: true
  /** Seconds of virtual time for which the learner reads on before the click. */
  after?: number
  /** What the sentence says to type into the panel's filter, and the buttons that it says to press there. */
  filter?: string
  press?: string[]
  /** The text says to switch to Watch before this command. */
  watching?: true
  /** The service whose log the sentence names. */
  service?: string
  /** A selector, if the promise is about something besides the panel's usual content. */
  at?: string
  /** Text that has to be in view there. */
  shows?: RegExp
}

export const testId = (id: string): string => `[data-testid="${id}"]`

/** The real content of each panel that a lesson links to. */
export const CONTENT: Partial<Record<PanelId, string>> = {
  requests: testId('response-status'),
  traces: testId('trace'),
  metrics: testId('service-metrics'),
  logs: testId('log-entry'),
  events: testId('event'),
  faults: '[aria-label="Active faults"]',
  bus: testId('bus-message'),
  database: testId('database-table'),
  cost: testId('cost-figure'),
  models: testId('prediction'),
  terminal: '[role="log"][aria-label="Terminal"] > :last-child',
  checks: testId('check-result'),
  experiment: '[role="tabpanel"] [aria-label="Steady state"]',
  // The witness cannot read inside a frame.
  preview: '[role="tabpanel"]:has(iframe[title^="Page of the lab"])',
}

export const SIGHTS: Record<string, Sight[]> = {
  '01-rest-apis/00-before-you-start': [{ link: 'logs', nth: 2, shows: /TypeError/ }],
  '01-rest-apis/01-first-endpoint': [{ link: 'logs', shows: /POST \/orders/ }],
  '01-rest-apis/02-errors': [{ link: 'order-two-cups', shows: /"total": 24/ }],
  '01-rest-apis/07-versions': [{ link: 'logs', shows: /Client error '422/ }],
  '01-rest-apis/10-postgresql': [{ link: 'database', shows: /items/ }],
  '01-rest-apis/14-partial-updates': [{ link: 'preview', press: ['orders:8001/docs'] }],
  '01-rest-apis/18-joins': [{ link: 'database', shows: /customers/ }],
  '02-one-to-many/02-concurrent-calls': [{ link: 'traces', shows: /teapot/ }],
  '02-one-to-many/05-blocking-the-loop': [{ link: 'events', shows: /blocked/ }],
  '02-one-to-many/06-database': [
    { link: 'database', shows: /orders/ },
    { link: 'database', again: true, at: testId('database-row'), shows: /b-1/ },
  ],
  '02-one-to-many/09-contract': [{ link: 'logs', shows: /KeyError/ }],
  '03-event-driven/06-event-versions': [
    { link: 'logs', shows: /stopping: cannot read/ },
    { link: 'logs', nth: 2, service: 'sales', shows: /stopping: cannot read/ },
  ],
  '04-resilience/01-timeouts': [
    { link: 'show-an-order', shows: /"payment": "paid"/ },
    { link: 'logs', shows: /(Connect|Read)Timeout/ },
  ],
  '04-resilience/06-first-chaos-experiment': [{ link: 'faults', at: '[aria-label="Active faults"] li' }],
  '05-observability/01-logs': [
    { link: 'logs', shows: /payment failed/ },
    { link: 'logs', nth: 3, shows: /JSONDecodeError/ },
  ],
  '05-observability/03-traces': [{ link: 'traces', shows: /POST.*orders/ }],
  '05-observability/04-alerts': [{ link: 'logs', after: 120, filter: 'ring', shows: /RING RING/ }],
  '05-observability/05-culprit': [
    { link: 'logs', shows: /payments is slow/ },
    { link: 'metrics', after: 20, shows: /^fraud.*1\.\d+\ss$/ },
    { link: 'traces', filter: 'teapot', shows: /purchases/ },
    { link: 'logs', nth: 2, filter: 'judged', shows: /orders=\d+/ },
  ],
  '06-serverless/01-functions': [{ link: 'logs', shows: /REPORT/ }],
  '06-serverless/02-at-least-once': [
    { link: 'bus', nth: 2, after: 180, at: '[role="tabpanel"]', shows: /broken-orders/ },
  ],
  '06-serverless/04-concurrency-limit': [{ link: 'logs', shows: /packed/ }],
  '06-serverless/05-cost': [
    { link: 'cost', shows: /\$\d/ },
    { link: 'logs', shows: /REPORT/ },
  ],
  '06-serverless/06-three-clouds': [{ link: 'logs', filter: 'TypeError', shows: /TypeError/ }],
  '07-models/01-serving': [
    { link: 'models', at: '[role="tabpanel"] thead', shows: /distance_km/ },
    { link: 'models', nth: 2, shows: /5 rows/ },
  ],
  '07-models/09-tools': [{ link: 'logs', shows: /input_value='Here is/ }],
  '08-capstone/01-incident-drill': [
    { link: 'metrics', press: ['Dashboards'], at: '[role="tabpanel"]', shows: /What customers feel/ },
    { link: 'logs', after: 10, filter: 'task=0', shows: /task=0/ },
  ],
  '09-ship-it/02-pods': [
    { link: 'kubectl get pods orders', shows: /Running\s+1/ },
    { link: 'kubectl describe service payments', shows: /Endpoints:\s+10\./ },
    { link: 'kubectl get pods -l app=payments --show-labels', shows: /env=sandbox/ },
  ],
  '09-ship-it/03-configuration': [
    {
      link: "kubectl get deployment orders -o 'jsonpath={.spec.template.spec.containers[0].env[*].value}'",
      shows: /pay-old-4f9c2a/,
    },
    { link: "kubectl get secret payments -o 'jsonpath={.data}'", shows: /cGF5LW9sZC00ZjljMmE=/ },
  ],
  '09-ship-it/04-probes': [{ link: 'kubectl events --types=Warning', shows: /Liveness probe/ }],
  '09-ship-it/05-rollouts': [{ link: 'count-the-failures', shows: /"refused": [1-9]/ }],
  '09-ship-it/06-migrations': [
    { link: 'database', shows: /orders/ },
    { link: 'kubectl logs job/migrate-0002', shows: /Running upgrade 0001 -> 0002/ },
    { link: 'show-the-columns', shows: /"customer": "nullable"/ },
    { link: 'kubectl get pods', shows: /migrate-0004-\S+\s+0\/1\s+Completed/ },
  ],
  '09-ship-it/07-scale-out': [
    { link: 'read-the-report', nth: 2, shows: /"failed": [1-9]/ },
    { link: 'kubectl top pods', nth: 2, shows: /shipping-\S+\s+(4\d|5\d)m/ },
    { link: 'kubectl get hpa shipping', shows: /\/50%\s+2\s+5\s+[45]/ },
  ],
  '09-ship-it/20-project-6': [
    { link: 'kubectl get pods', shows: /sales-\S+\s+1\/1\s+Running/ },
    { link: 'all-emails', shows: /"to": "mia"/ },
    { link: 'kubectl apply -f k8s', watching: true, shows: /deployment.apps\/api / },
    { link: 'kubectl rollout restart deployment/api', shows: /deployment.apps\/api restarted/ },
  ],
}
