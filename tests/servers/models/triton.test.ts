import fs from 'node:fs'
import { describe, expect, it } from 'vitest'
import { concatOrReuse } from '../../../src/lib/bytes.ts'
import { toFileBytes } from '../../../src/contract/files.ts'
import type { ProcessOutput, ProcessSpec } from '../../../src/contract/process.ts'
import type { Recorded } from '../../../tools/conformance/models/record.ts'
import { MS, SECOND } from '../../../src/lib/time.ts'
import { serverAlone } from '../http-server.ts'
import { inference, repositoryAt } from './model-runtime.ts'

const FILES = repositoryAt('/models', 'triton')
const recorded = JSON.parse(fs.readFileSync(new URL('triton-recorded.json', import.meta.url), 'utf8')) as Recorded[]

const served = (argv: string[] = [], more: Partial<ProcessSpec> = {}) =>
  serverAlone(
    'triton',
    { files: FILES, argv: ['tritonserver', '--model-repository=/models', ...argv], ...more },
    inference,
  )

/** An unloaded model is gone at once here; the real server still took a moment. Ours also has fewer extensions. */
const KNOWN = [/"extensions"/, /^GET \/v2\/health\/ready 400/, /UNLOADING/]

describe('[I5] Triton', () => {
  it('answers as the real one did, one request after the other', async () => {
    const { ask } = await served(['--model-control-mode=explicit', '--load-model=line', '--load-model=pair'])
    const differences: unknown[] = []
    for (const { method, path, body = '', status, type, answer: theirs } of recorded) {
      const answer = await ask(8000, path, { method, body })
      const ours = `${method} ${path} ${answer.status} ${/Content-Type: (.*)/.exec(answer.head)?.[1]} ${answer.body}`
      // Triton writes the last digit of some numbers otherwise. The recorded one had only its Python backend.
      const wanted = `${method} ${path} ${status} ${type} ${Buffer.from(theirs, 'latin1').toString()}`
        .replace('1.2000000476837159', '1.2000000476837158')
        .replace('model.py', 'model.onnx')
      if (ours !== wanted && !KNOWN.some((known) => known.test(wanted))) differences.push({ body, ours, wanted })
    }
    expect(differences).toEqual([])
  })

  it('goes on in the middle of a run after a checkpoint', async () => {
    const { process } = await served()
    const body = '{"inputs":[{"name":"x","datatype":"FP32","shape":[1,2],"data":[1,2]}]}'
    const ends = { local: { host: '10.0.0.9', port: 8000 }, peer: { host: '10.0.0.2', port: 4000 } }
    const { deadline } = await process.step(SECOND, [
      { kind: 'accepted', fd: 2, port: 8000, ...ends },
      {
        kind: 'data',
        fd: 2,
        bytes: new TextEncoder().encode(
          `POST /v2/models/line/infer HTTP/1.1\r\nContent-Length: ${body.length}\r\n\r\n${body}`,
        ),
      },
    ])
    const checkpoint = process.checkpoint()
    const first = (await process.step(deadline!, [])).outputs
    process.restore(checkpoint)
    expect((await process.step(deadline!, [])).outputs).toEqual(first)
    expect(first.map(({ kind }) => kind)).toEqual(['model', 'send', 'send'])
  })

  it('refuses a request that is too large, with the limit', async () => {
    const { ask } = await served()
    expect(
      await ask(8000, '/v2/models/line/infer', { method: 'POST', body: new Uint8Array(64 * 1024 * 1024 + 1) }),
    ).toMatchObject({
      status: 413,
      body: '{"error":"request size of 67108865 bytes exceeds the maximum allowed input size of 67108864 bytes"}',
    })
  })

  it('takes and returns tensors as bytes, as its own Python client sends them', async () => {
    const { ask } = await served()
    const head = new TextEncoder().encode(
      '{"inputs":[{"name":"x","shape":[1,2],"datatype":"FP32","parameters":{"binary_data_size":8}}],"outputs":[{"name":"y","parameters":{"binary_data":true}}]}',
    )
    const { head: headers, body } = await ask(8000, '/v2/models/line/infer', {
      method: 'POST',
      headers: [['Inference-Header-Content-Length', String(head.length)]],
      body: concatOrReuse([head, new Uint8Array(Float32Array.of(0, 1).buffer)]),
    })
    expect(headers).toContain('Content-Type: application/octet-stream')
    expect(body).toBe(
      `{"model_name":"line","model_version":"1","outputs":[{"name":"y","datatype":"FP32","shape":[1,2],"parameters":{"binary_data_size":8}}]}${new TextDecoder().decode(new Uint8Array(Float32Array.of(1, 3).buffer))}`,
    )
  })

  it('works out the settings of a model that has none', async () => {
    const { ask } = await served([], { files: { '/models/line/1/model.onnx': FILES['/models/line/1/model.onnx']! } })
    expect(JSON.parse((await ask(8000, '/v2/models/line/config')).body)).toMatchObject({
      platform: 'onnxruntime_onnx',
      backend: 'onnxruntime',
      max_batch_size: 4,
      input: [{ name: 'x', data_type: 'TYPE_FP32', dims: [2] }],
      dynamic_batching: { preferred_batch_size: [4] },
    })
    expect(JSON.parse((await ask(8000, '/v2/models/line')).body)).toMatchObject({
      platform: 'onnxruntime_onnx',
      inputs: [{ shape: [-1, 2] }],
    })
  })

  it('loads what has changed in its repository, if it polls', async () => {
    const { ask, process } = await served(['--model-control-mode=poll', '--repository-poll-secs', '5'], {
      files: { '/models/pair/1/model.onnx': FILES['/models/pair/1/model.onnx']! },
    })
    const versions = async () =>
      (JSON.parse((await ask(8000, '/v2/models/pair')).body) as { versions: string[] }).versions
    expect(await versions()).toEqual(['1'])
    await process.step(3 * SECOND, [
      { kind: 'file', path: '/models/pair/2/model.onnx', bytes: toFileBytes(FILES['/models/pair/2/model.onnx']!) },
    ])
    expect(await versions()).toEqual(['1'])
    await process.step(5 * SECOND, [])
    expect(await versions()).toEqual(['2'])
  })

  it('looks at its repository only once with an interval of 0', async () => {
    const { process } = await served(['--model-control-mode=poll', '--repository-poll-secs=0'])
    expect(
      await process.step(SECOND, [{ kind: 'file', path: '/models/pair/2/model.onnx', bytes: new Uint8Array() }]),
    ).toMatchObject({ deadline: null })
  })

  it.each([
    [
      {},
      ['--model-repository=/none'],
      'error: creating server: Internal - failed to stat file /none',
      'There is no folder /none in the container. Mount the models there: volumes: ["./models:/none"]',
    ],
    [
      { '/models/a/config.pbtxt': 'max_batch_size: 4' },
      [],
      'failed to load all models',
      "Triton cannot load a: at least one version must be available under the version policy of model 'a'. The file of the first version is /models/a/1/model.onnx.",
    ],
    [
      { '/models/a/1/model.plan': 'x' },
      [],
      'failed to load all models',
      "Triton cannot load version 1 of a: unable to find '/models/a/1/model.onnx' for model instance 'a'. A lab runs models in the ONNX format (docs/projects/MODELS.md).",
    ],
    [
      { '/models/a/config.pbtxt': 'max_batchsize: 4', '/models/a/1/model.onnx': '' },
      [],
      'failed to load all models',
      '/models/a/config.pbtxt: 1:14: Message type "inference.ModelConfig" has no field named "max_batchsize".',
    ],
    [
      { '/models/a/1/model.onnx': 'no model' },
      [],
      'failed to load all models',
      'Triton cannot load version 1 of a: Failed to load model because protobuf parsing failed.',
    ],
  ])('ends with the reason where it cannot load its models (%#)', async (files, argv, reason, problem) => {
    const { outputs } = await served(argv, { files: { ...files, '/models/model.yaml': '' } })
    expect(outputs.find(({ kind }) => kind === 'exit')).toMatchObject({
      code: 1,
      detail: expect.stringContaining(reason) as string,
    })
    expect(outputs.find(({ kind }) => kind === 'problem')).toMatchObject({ message: problem as string })
  })
})

describe("[I4] Triton's batches", () => {
  const BODY = '{"inputs":[{"name":"x","datatype":"FP32","shape":[1,2],"data":[1,2]}]}'

  /** When the responses are sent, in ms after the first request; and what the server counts. */
  async function timesOf(settings: string, at: number[]) {
    const config = (FILES['/models/line/config.pbtxt'] as string).replace('dynamic_batching { }', settings)
    const { process, ask } = await served([], {
      inference: { call: 10, row: 1, load: 0 },
      files: { ...FILES, '/models/line/config.pbtxt': config },
    })
    const times: number[] = []
    let deadline: number | null = null
    const step = async (now: number, inputs: Parameters<typeof process.step>[1]) => {
      const made: { outputs: ProcessOutput[]; deadline: number | null } = await process.step(now, inputs)
      deadline = made.deadline
      times.push(
        ...made.outputs.flatMap((output) =>
          output.kind === 'send' && new TextDecoder().decode(output.bytes).startsWith('HTTP')
            ? [(now - SECOND) / MS]
            : [],
        ),
      )
    }
    for (const [i, ms] of at.entries()) {
      while (deadline !== null && deadline < SECOND + ms * MS) await step(deadline, [])
      const ends = { local: { host: '10.0.0.9', port: 8000 }, peer: { host: '10.0.0.2', port: 4000 } }
      await step(SECOND + ms * MS, [
        { kind: 'accepted', fd: 1000 + 2 * i, port: 8000, ...ends },
        {
          kind: 'data',
          fd: 1000 + 2 * i,
          bytes: new TextEncoder().encode(
            `POST /v2/models/line/infer HTTP/1.1\r\nContent-Length: ${BODY.length}\r\n\r\n${BODY}`,
          ),
        },
      ])
    }
    while (deadline !== null) await step(deadline, [])
    const {
      model_stats: [stats],
    } = JSON.parse((await ask(8000, '/v2/models/line/stats', { at: 9 * SECOND })).body) as {
      model_stats: [{ inference_count: number; execution_count: number; inference_stats: { queue: { ns: number } } }]
    }
    const metrics = (await ask(8002, '/metrics', { at: 9 * SECOND })).body
    return {
      times,
      counts: [stats.inference_count, stats.execution_count, stats.inference_stats.queue.ns / MS],
      metrics,
    }
  }

  it('come together while the model works', async () => {
    const { times, counts, metrics } = await timesOf('dynamic_batching { }', [0, 1, 2, 3])
    expect(times).toEqual([11, 24, 24, 24])
    expect(counts).toEqual([4, 2, 10 + 9 + 8])
    expect(metrics).toContain('nv_inference_exec_count{model="line",version="1"} 2\n')
  })

  it('wait for more requests, if they are told to', async () => {
    expect((await timesOf('dynamic_batching { max_queue_delay_microseconds: 5000 }', [0, 1, 2, 3, 20])).times).toEqual([
      17, 17, 17, 17, 36,
    ])
    expect(
      (await timesOf('dynamic_batching { preferred_batch_size: [2], max_queue_delay_microseconds: 5000 }', [0, 1]))
        .times,
    ).toEqual([13, 13])
  })

  it('are not made without the setting, and each instance works by itself', async () => {
    expect((await timesOf('', [0, 0, 0])).times).toEqual([11, 22, 33])
    expect((await timesOf('instance_group [{ count: 2, kind: KIND_CPU }]', [0, 0, 0])).times).toEqual([11, 11, 22])
  })
})
