import { describe, expect, it } from 'vitest'
import type { LabService, SourceProblem } from '../../src/contract/lab.ts'
import { asContainer } from '../../src/lab/functions/cloud-function.ts'
import { readLab } from '../../src/lab/read-lab.ts'

function read(
  service: string,
  files: Record<string, string> = {},
): { service: LabService | undefined; problems: SourceProblem[] } {
  const { lab, problems } = readLab({
    'compose.yaml': `services:\n  hello:\n${service.replace(/^/gm, '    ')}\n`,
    'main.py': '',
    ...files,
  })
  return { service: lab?.services[0], problems }
}
const GOOGLE = 'build: .\ncommand: functions-framework --target hello'
const AZURE = 'image: mcr.microsoft.com/azure-functions/python:4-python3.13\nvolumes: ["./shop:/home/site/wwwroot"]'

describe('[Q6] functions in a Compose file', () => {
  it('are single containers, as in Docker', () => {
    expect(read(GOOGLE).service).toMatchObject({ command: ['functions-framework', '--target', 'hello'] })
    expect(read(GOOGLE).service).not.toHaveProperty('function')
    const { service, problems } = read(AZURE, { 'shop/function_app.py': '' })
    expect([problems, service?.command, service?.ports, service?.older, service?.broker]).toEqual([
      [],
      ['azure-functions-host'],
      [80],
      ['python3.13'],
      undefined,
    ])
  })

  it('may come from a Dockerfile', () => {
    const google = read('build: .', {
      Dockerfile:
        'FROM python:3.14-slim\nWORKDIR /app\nCOPY . .\nRUN pip install functions-framework\nCMD exec functions-framework --target=hello\n',
    })
    expect([google.problems, google.service?.programs?.map(({ argv }) => argv)]).toEqual([
      [],
      [['functions-framework', '--target=hello']],
    ])
    const azure = read('build: .', {
      Dockerfile:
        'FROM mcr.microsoft.com/azure-functions/python:4-python3.13\nENV AzureWebJobsScriptRoot=/home/site/wwwroot\nCOPY . /home/site/wwwroot\n',
      'function_app.py': '',
    })
    expect([azure.problems, azure.service?.command, azure.service?.copies]).toEqual([
      [],
      ['azure-functions-host'],
      [{ from: '', to: '/home/site/wwwroot' }],
    ])
  })

  it.each([
    [GOOGLE, '{}', { memoryMb: 256, timeoutMs: 60_000 }],
    [GOOGLE, '{concurrency: 4}', { vcpus: 1 }],
    [GOOGLE, '{concurrency: 4, cpu: 2}', { vcpus: 2 }],
    ['build: .\ncommand: uvicorn main:app --host 0.0.0.0', '{}', { memoryMb: 512, timeoutMs: 300_000, vcpus: 1 }],
  ])("have Google's defaults (%#)", (program, settings, expected) => {
    expect(read(`${program}\nx-function: ${settings}`).service?.function).toMatchObject(expected)
  })

  it.each([
    ['{plan: gen1, concurrency: 4}', 'one request at a time'],
    ['{plan: gen1, timeout: 10m}', '540 s at most'],
    ['{cpu: 0.5, concurrency: 4}', 'less than one vCPU'],
    ['{cpu: 3}', 'between 0.08 and 1'],
  ])('cannot have %s, which Google refuses', (settings, message) => {
    expect(read(`${GOOGLE}\nx-function: ${settings}`).problems).toMatchObject([
      { line: 5, message: expect.stringContaining(message) },
    ])
  })

  it('run in instances with x-function', () => {
    const { service } = read(
      `${GOOGLE}\nmem_limit: 256m\nx-function: {concurrency: 10, min_instances: 1, max_instances: 3, timeout: 1m, retry: true}`,
    )
    expect(service).toMatchObject({
      broker: 'google-functions',
      ports: [8080],
      function: {
        cloud: 'google',
        memoryMb: 256,
        timeoutMs: 60_000,
        perEnvironment: 10,
        provisioned: 1,
        reserved: 3,
        asynchronous: { maxAgeS: 86_400 },
      },
    })
    expect(read(`${AZURE}\nx-function:`, { 'shop/function_app.py': '' }).service).toMatchObject({
      broker: 'azure-functions',
      ports: [80],
      function: { cloud: 'azure', memoryMb: 2048 },
    })
  })

  it('keep one instance if an Azure app waits for timers or queues', () => {
    const app = '@app.timer_trigger(schedule="0 * * * * *", arg_name="t")\ndef tick(t): pass\n'
    const listens = (files: Record<string, string>): unknown =>
      read(`${AZURE}\nx-function: {}`, files).service?.function?.listens
    expect([
      listens({ 'shop/function_app.py': app }),
      listens({ 'shop/function_app.py': '', 'other/function_app.py': app }),
    ]).toEqual([true, undefined])
  })

  it('have other settings on AWS', () => {
    const { problems } = read(
      'image: public.ecr.aws/lambda/python:3.14\ncommand: app.handler\nvolumes: [".:/var/task"]\nx-function: {max_instances: 3}',
    )
    expect(problems).toMatchObject([
      {
        line: 6,
        message: '`max_instances` is not supported here',
        help: expect.stringContaining('ReservedConcurrentExecutions'),
      },
    ])
  })

  it('have no replicas', () => {
    expect(read(`${GOOGLE}\nscale: 2\nx-function: {}`).problems.map(({ message }) => message)).toEqual([
      expect.stringContaining('a function has no replicas'),
    ])
  })

  it('are exported as the containers that Docker runs', () => {
    const { service } = read(`${GOOGLE}\nx-function: {}`)
    expect(asContainer(service!)).toEqual({ ...read(GOOGLE).service, ports: [8080] })
  })

  it.each([
    ['{max_instance: 3}', '`max_instance` is not a function setting', 'Did you mean `max_instances`?'],
    ['{plan: flex}', '"flex" is not one of `gen2` and `gen1`', 'For example: gen2'],
    ['{max_instances: 0}', '`max_instances` must be a whole number from 1 to 3000', ''],
    ['5', '`x-function` must be a map', 'x-function: {max_instances: 3'],
  ])('x-function: %s is wrong', (written, message, help) => {
    const {
      problems: [problem],
    } = read(`${GOOGLE}\nx-function: ${written}`)
    expect([problem?.line, problem?.message, problem?.help]).toEqual([5, message, expect.stringContaining(help)])
  })
})
