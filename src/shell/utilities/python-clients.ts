/** The imports make the program start with psycopg already loaded. */
const withPsycopg = (module: string): string[] => [
  '-c',
  `import psycopg; from faultline.program.clients import ${module}; raise SystemExit(${module}.main())`,
]

const KAFKA = ['kafka-topics', 'kafka-console-producer', 'kafka-broker-api-versions', 'cub']
const GRPC_HEALTH_PROBE = ['-m', 'faultline.program.grpc_health_probe']

/** Clients that need whole protocols, which the sandbox has in Python: for each, the first arguments of `python`. */
export const PYTHON_CLIENTS: Readonly<Record<string, readonly string[]>> = {
  grpc_health_probe: GRPC_HEALTH_PROBE,
  'grpc-health-probe': GRPC_HEALTH_PROBE,
  psql: withPsycopg('psql'),
  createdb: [...withPsycopg('createdb'), 'createdb'],
  dropdb: [...withPsycopg('createdb'), 'dropdb'],
  ...Object.fromEntries(
    KAFKA.flatMap((tool) =>
      [tool, `${tool}.sh`].map((name) => [name, ['-m', 'faultline.program.clients.kafka', tool]]),
    ),
  ),
}
