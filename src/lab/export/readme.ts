import type { ComposeFiles } from './compose-files.ts'
import type { ExportInput } from './export-input.ts'
import type { ProxyObstacle } from './proxy-obstacles.ts'
import { describeSimulatedChecks } from './simulated-checks.ts'

/** The checks and their fixture run on the learner's own Python, so they must be written for this one. */
export const MIN_PYTHON_VERSION = '3.11'

/** Explains how to run the project, and how it differs from the simulated lab. */
export function renderExportReadme(
  { title, files, lab, faults, checks, hasWorld }: ExportInput,
  pins: ReadonlyMap<string, string>,
  compose: ComposeFiles,
  obstacle: ProxyObstacle | null,
): string {
  const clients = [
    ...new Set(
      lab.services.flatMap(({ broker }) =>
        broker === 'kafka' ? ['aiokafka'] : broker === 'rabbitmq' ? ['aio-pika'] : [],
      ),
    ),
  ]
  const addresses = lab.services
    .filter(({ broker }) => broker === undefined)
    .flatMap(({ name, published }) => published.map(({ host }) => `- ${name}: http://localhost:${host}`))
  const first = faults[0]
  const isWired = obstacle?.isWired ?? true
  const hasChecks = isWired && Object.keys(checks).length > 0
  // The project's own pytest.ini does not load the plugin.
  const pytest = Object.hasOwn(files, 'pytest.ini') ? 'python -m pytest -p faultline.plugin' : 'pytest'
  const faultsSection = (name: string): string => `## Saved faults

\`\`\`sh
python -m faultline list
python -m faultline arm ${JSON.stringify(name)}
python -m faultline clear
\`\`\``
  const checksSection = `## Checks

\`\`\`sh
pip install ${['pytest', ...clients.map((name) => `${name}==${pins.get(name)}`)].join(' ')}
${pytest} checks
\`\`\`

These are the checks of the simulated lab. Here they run against the real services, so they take real time, and each
starts with new containers and volumes. A check is skipped, with the reason, if it needs virtual time or a fault that
only the simulation has, such as lost packets, clock skew or a crash at an exact step. Set \`FAULTLINE_LONGEST=600\` to
let a check wait up to 600 seconds. Toxiproxy accepts every connection, so a service that is down closes the connection
instead of refusing it.`
  const sections = [
    `# ${title}

This project runs on your own machine. You need Docker with Compose 2.24 or later${hasChecks ? `, and Python ${MIN_PYTHON_VERSION} or later for the checks` : ''}.

\`\`\`sh
docker compose up --build --detach
\`\`\``,
    addresses.join('\n'),
    isWired &&
      `Traffic between the services passes through [toxiproxy](https://github.com/Shopify/toxiproxy), which injects network
faults, and a tap, which records it (\`${compose.wiring}\`, \`faultline/\`). To run the services without them:
\`docker compose ${compose.own.map((file) => `-f ${file}`).join(' ')} up\`.`,
    obstacle?.why,
    !isWired && 'The services therefore connect directly. Checks and injected faults work only in the simulated lab.',
    hasWorld && 'The simulated outside world is not included: requests to internet hosts go to the real internet.',
    isWired && first !== undefined && faultsSection(first.name),
    hasChecks && checksSection,
    hasChecks && describeSimulatedChecks(checks),
  ]
  return `${sections.filter(Boolean).join('\n\n')}\n`
}
