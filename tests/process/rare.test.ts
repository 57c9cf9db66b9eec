import { fileURLToPath } from 'node:url'
import { describe, expect, it } from 'vitest'
import { describeLackingAws } from '../../src/contract/aws.ts'
import { limitationText } from '../../src/shell/system/errors.ts'
import { createProcessFactory } from '../../src/process/factory.ts'
import type { LazyArchive, SandboxImage } from '../../src/process/image.ts'
import { MachinePool } from '../../src/process/pool.ts'
import { newWorld } from '../../src/runtime/engine/new-world.ts'
import { runRequest, SINGLE } from '../runtime/labs.ts'
import { exec, image, LIMITS, platform, python, textOf } from './sandbox.ts'

const MAIN = `import time\nimport jose\nprint("here", jose.__name__, time.monotonic())\n${SINGLE['main.py']}`

/** Runs a lab in an engine that gets rare packages late or never. */
async function run(
  fetchRare: (own: SandboxImage, archive: LazyArchive) => Promise<void>,
  main = MAIN,
  rare: SandboxImage['rare'] = { 'rare.zip': null, 'cloud.zip': null, 'grpc.zip': null },
) {
  const own: SandboxImage = {
    ...image,
    rare,
    fetchRare: (archive) => fetchRare(own, archive),
  }
  const pool = new MachinePool(own, { base: fileURLToPath(new URL('../../public/sandbox/', import.meta.url)) })
  const world = newWorld({
    request: runRequest({ ...SINGLE, 'main.py': main }),
    factory: createProcessFactory(pool, platform, { limits: LIMITS }),
  })
  await world.boot()
  await world.runUntil(1e9)
  const { events } = world.log
  const hash = world.log.hash()
  world.dispose()
  return { stdout: textOf(events, 'stdout'), stderr: textOf(events, 'stderr'), hash }
}

describe('packages that few programs import', () => {
  it('[P5] are waited for in no virtual time', async () => {
    const asked: string[] = []
    const late = await run(async (own, archive) => {
      asked.push(archive)
      await new Promise(setImmediate)
      own.rare[archive] = image.rare[archive]
    })
    expect([late.stdout, asked], late.stderr).toEqual(['here jose 0.0\n', ['rare.zip']])
    expect(late.hash).toBe(
      (
        await run((own) => {
          own.rare = image.rare
          return Promise.resolve()
        })
      ).hash,
    )
  })

  it('[L1] cost a program the same processor time, whether they are fetched or here already', async () => {
    // The rounds until the next tick show differences of less than one.
    const main = `import time\nimport jmespath\nused, rounds = time.process_time_ns(), 0\nwhile time.process_time_ns() == used: rounds += 1\nprint(used, rounds)\n`
    const fetch = async (own: SandboxImage) => void (own.rare = image.rare)
    const [fetched, here] = [await run(fetch, main), await run(fetch, main, image.rare)]
    expect(here.stdout).toMatch(/^\d+ \d+\n$/)
    expect(fetched).toEqual(here)
  })

  it('[P5] that cannot be fetched are an ImportError that says so', async () => {
    expect((await run(() => Promise.reject(new Error('no network')))).stderr).toContain(
      'ImportError: this package could not be fetched: Error: no network',
    )
  })

  it('[P5] are there for programs, not for libraries that only try them', async () => {
    const ran = await python(`
import sys, tenacity.asyncio, rich.pretty
print('attr' in sys.modules, '/usr/lib/sandbox/rare.zip' in sys.path)
import attr
print(attr.__name__, '/usr/lib/sandbox/rare.zip' in sys.path)`)
    expect([ran.stdout, ran.stderr]).toEqual(['False False\nattr True\n', ''])
  })

  it('[P5] a module of the program wins over one of them', async () => {
    expect((await python('import flask; print(flask.WHO)', { 'flask.py': 'WHO = "own"' })).stdout).toBe('own\n')
  })

  it('[P5] importlib.metadata knows them without an import', async () => {
    expect((await python('import importlib.metadata; print(importlib.metadata.version("httpx")[:2])')).stdout).toBe(
      '0.\n',
    )
  })

  it.each(['httpx', 'httpx2'])('[P5] TestClient takes and gives what the project imports: %s', async (name) => {
    const test = `
import ${name}
from fastapi import FastAPI
from fastapi.testclient import TestClient

client = TestClient(FastAPI(), headers=${name}.Headers({'x': 'y'}), raise_server_exceptions=False)

def test_it():
    answer = client.get('/', auth=${name}.BasicAuth('a', 'b'))
    try:
        answer.raise_for_status()
    except ${name}.HTTPStatusError as error:
        assert error.response is answer
`
    expect((await exec(['pytest', '-q'], { 'test_it.py': test })).stdout).toContain('1 passed')
  })

  it('[P42] boto3 refuses the other services of AWS in the words of the lab', async () => {
    const names = ['s3', 'secretsmanager', 'ssm', 'ses', 'kinesis', 'events', 'kms']
    const ran = await python(`
import boto3
for name in ${JSON.stringify(names)}:
    try:
        boto3.client(name)
    except Exception as error:
        print(error)`)
    expect(ran.stdout).toBe(names.map((name) => `${limitationText(describeLackingAws(name))}\n`).join(''))
  })

  it('[P5] those of serverless functions come in an archive of their own, with the services of AWS that a lab has', async () => {
    const ran = await python(`
import sys
import boto3, aws_lambda_powertools.utilities.batch, awslambdaric.lambda_context, simplejson, snapshot_restore_py
print([path for path in sys.path if path.endswith('.zip') and 'sandbox' in path])
session = boto3.Session(region_name='eu-west-1')
print(session.get_available_services(), session.get_available_resources())
client = session.client('sqs', endpoint_url='http://aws:4566', aws_access_key_id='a', aws_secret_access_key='b')
print(client.meta.service_model.operation_model('SendMessage').input_shape.required_members, client.exceptions.QueueDoesNotExist.__name__)
try:
    session.client('s3')
except Exception as error:
    print(type(error).__name__)`)
    expect([ran.stdout, ran.stderr]).toEqual([
      `['/usr/lib/sandbox/faultline.zip', '/usr/lib/sandbox/site.zip', '/usr/lib/sandbox/cloud.zip']
['dynamodb', 'dynamodbstreams', 'lambda', 'sns', 'sqs'] ['dynamodb', 'sns', 'sqs']
['QueueUrl', 'MessageBody'] QueueDoesNotExist
LackingServiceError
`,
      '',
    ])
  })

  it('[P5] functions for Google and Azure find their frameworks', async () => {
    const ran = await python(`
import functions_framework.aio
from cloudevents.http import CloudEvent, from_http
from cloudevents.http.event import CloudEvent as Same
from google.cloud.functions.context import Context
import azure.functions as func

@functions_framework.aio.http
async def hello(request):
    return 'hello'

app = func.FunctionApp()

@app.route('hello')
def greet(req: func.HttpRequest) -> func.HttpResponse:
    return func.HttpResponse('hello')

print(CloudEvent is Same, [one.get_function_name() for one in app.get_functions()])`)
    expect([ran.stdout, ran.stderr]).toEqual(["True ['greet']\n", ''])
  })

  it('[P5] pip knows them, and what has a stand-in', async () => {
    const ran = await python(
      'import runpy, sys; sys.argv = ["pip", "install", "flask>=3", "sqlalchemy[asyncio]", "greenlet"]\nfrom faultline.program.command_line import run_command\nrun_command(sys.argv)',
    )
    expect([ran.stdout, ran.code], ran.stderr).toEqual([
      'Requirement already satisfied: flask>=3, sqlalchemy[asyncio], greenlet\n',
      0,
    ])
  })
})
