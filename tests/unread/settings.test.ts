import fs from 'node:fs'
import path from 'node:path'
import { describe, expect, it } from 'vitest'
import { listFiles } from '../../src/node/system/files.ts'
import { ROOT } from '../../src/node/system/paths.ts'
import { SERVER_SETTINGS } from '../../src/lab/images/server-settings.ts'
import { readLab } from '../../src/lab/read-lab.ts'

function notesOf(files: Record<string, string>): string[] {
  const { lab, problems } = readLab(files)
  expect(problems).toEqual([])
  return lab!.notes ?? []
}

const collector = (exporter: string): Record<string, string> => ({
  'compose.yaml': `services:
  otel:
    image: otel/opentelemetry-collector
    volumes: ["./otel.yaml:/etc/otelcol/config.yaml"]
`,
  'otel.yaml': `receivers: {otlp: {protocols: {http: {endpoint: "0.0.0.0:4318"}}}}
exporters:
  otlphttp:
    endpoint: http://jaeger:4318
    ${exporter}
service: {pipelines: {traces: {receivers: [otlp], exporters: [otlphttp]}}}
`,
})

describe('settings in files', () => {
  it('get no note if they are read', () => {
    expect(notesOf(collector('retry_on_failure: {max_interval: 1s}'))).toEqual([])
  })

  it('get no note if they choose or assemble the services', () => {
    const compose = `version: "3"
include: [more.yaml]
services:
  first: {image: redis, profiles: [cache], ports: [{target: 6379, published: 6379, protocol: tcp}]}
  second: {extends: {file: more.yaml, service: third}}
  load: {image: grafana/k6, command: run /load.yaml, volumes: ["./load.yaml:/load.yaml"]}
`
    const load = 'scenarios: {one: {executor: shared-iterations}}\nrequests: [{url: "http://first:6379/"}]\n'
    const more = 'services: {third: {image: redis}}\n'
    const files = { 'compose.yaml': compose, 'more.yaml': more, 'load.yaml': load, '.env': 'COMPOSE_PROFILES=cache\n' }
    expect(notesOf(files)).toEqual([])
  })

  it('are named with their line if a reader allows them and never reads them', () => {
    expect(notesOf(collector('retry_on_failure: {enabled: false, max_interval: 1s}\n    max_idle_conns: 2'))).toEqual([
      'otel.yaml: `max_interval` (line 5) and `max_idle_conns` (line 6) have no effect in a lab',
    ])
  })

  it('are named inside the properties of a SAM template', () => {
    const template = `Transform: AWS::Serverless-2016-10-31
Resources:
  Hello:
    Type: AWS::Serverless::Function
    Properties:
      CodeUri: src
      Handler: app.handler
      Runtime: python3.14
      EventInvokeConfig:
        MaximumRetryAttempts: 1
        MaximumRetries: 0
`
    expect(notesOf({ 'template.yaml': template, 'src/app.py': 'def handler(event, context): ...\n' })).toEqual([
      'template.yaml: `MaximumRetries` (line 11) has no effect in a lab',
    ])
  })
})

describe('variables and options of simulated servers', () => {
  it.each([
    ['apache/kafka', 'environment: {KAFKA_NUM_PARTITIONS: 3, KAFKA_SUPER_USERS: ann, DEBUG: 1}', 'KAFKA_SUPER_USERS'],
    ['prom/prometheus', 'command: --web.enable-lifecycle --web.route-prefix=/p', '--web.route-prefix'],
    ['mailhog/mailhog', 'environment: {MH_STORAGE: maildir}', 'MH_STORAGE'],
  ])('are named if the server does not read them: %s', (image, line, name) => {
    expect(notesOf({ 'compose.yaml': `services:\n  server:\n    image: ${image}\n    ${line}\n` })).toEqual([
      expect.stringContaining(`server: \`${name}\` has no effect in a lab`),
    ])
  })

  it('count as read only if the code names them', () => {
    const code = ['src/servers', 'src/lab']
      .flatMap((folder) => listFiles(path.join(ROOT, folder)).map((name) => path.join(ROOT, folder, name)))
      .filter((file) => file.endsWith('.ts') && !file.endsWith('server-settings.ts'))
      .map((file) => fs.readFileSync(file, 'utf8').replaceAll('\\', '').toLowerCase())
      .join('\n')
    const names = Object.values(SERVER_SETTINGS).flatMap(({ read }) => read.split(/\s+/))
    expect(names.filter((name) => !code.includes(name.toLowerCase().replace(/^(--|mlserver_)/, '')))).toEqual([])
  })
})
