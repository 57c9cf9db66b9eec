import { describe, expect, it } from 'vitest'
import { toFileBytes, toFileContent, type FileContent } from '../../../src/contract/files.ts'
import type { ProcessOutput, ProcessSpec } from '../../../src/contract/process.ts'
import { MS, SECOND, type Ns } from '../../../src/lib/time.ts'
import { modelFile } from '../../process/inference/models.ts'
import { serverAlone } from '../http-server.ts'
import { inference, repositoryAt } from './model-runtime.ts'

const FILES = repositoryAt('/models', 'triton')
const without = (pattern: RegExp): Record<string, FileContent> =>
  Object.fromEntries(Object.entries(FILES).filter(([path]) => !pattern.test(path)))

async function served(more: Partial<ProcessSpec> = {}) {
  const server = await serverAlone(
    'tensorflow-serving',
    { files: FILES, env: { MODEL_NAME: 'line' }, ...more },
    inference,
  )
  const asked = async (path: string, method: string, body: unknown) => {
    const answer = await server.ask(8501, path, {
      method,
      body: typeof body === 'string' ? body : JSON.stringify(body),
    })
    return [answer.status, answer.body] as const
  }
  return {
    ...server,
    post: (path: string, body: unknown) => asked(path, 'POST', body),
    get: (path: string) => asked(path, 'GET', ''),
    /** The status and the error of a request, or its body. */
    predict: async (body: unknown, target = 'line') => {
      const [status, text] = await asked(`/v1/models/${target}:predict`, 'POST', body)
      const read = JSON.parse(text) as Record<string, unknown>
      return [status, read['error'] ?? read['predictions'] ?? read['outputs']] as const
    },
    /** Another process writes a file of the volume, and time goes by. */
    write: async (at: Ns, path: string, content: FileContent | null, until = at + SECOND) => {
      const step = async (now: Ns, inputs: Parameters<typeof server.process.step>[1]) => {
        server.outputs.push(...(await server.process.step(now, inputs)).outputs)
      }
      await step(at, [{ kind: 'file', path, bytes: content === null ? null : toFileBytes(content) }])
      await step(until, [])
    },
  }
}

const problemsIn = (outputs: ProcessOutput[]): string[] =>
  outputs.flatMap((output) => (output.kind === 'problem' ? [output.message] : []))
const listensIn = (outputs: ProcessOutput[]): boolean => outputs.some(({ kind }) => kind === 'listen')
const endOf = (outputs: ProcessOutput[]) => outputs.find((output) => output.kind === 'exit')
const statesIn = (body: string): string =>
  (JSON.parse(body) as { model_version_status: { version: string; state: string }[] }).model_version_status
    .map(({ version, state }) => `${version} ${state}`)
    .join()

describe("[I2] TensorFlow Serving's requests", () => {
  it('has rows and columns, written as the real one writes them', async () => {
    const { post } = await served()
    expect(await post('/v1/models/line:predict', '{"instances": [[1, 2], [0.05, 3e9]]}')).toEqual([
      200,
      '{\n    "predictions": [[3.0, 5.0], [1.1, 6e+09]\n    ]\n}',
    ])
    expect(
      await post(
        '/v1/models/line/versions/1:predict',
        '{"signature_name": "serving_default", "inputs": {"x": [[1, 2]]}}',
      ),
    ).toEqual([200, '{\n    "outputs": [\n        [\n            3.0,\n            5.0\n        ]\n    ]\n}'])
  })

  it('has several inputs and outputs by their names', async () => {
    const { predict, post } = await served({ env: { MODEL_NAME: 'pair' } })
    expect(
      await predict(
        {
          instances: [
            { a: 1, b: 2 },
            { a: 5, b: 2 },
          ],
        },
        'pair',
      ),
    ).toEqual([
      200,
      [
        { sum: 5, big: false },
        { sum: 9, big: true },
      ],
    ])
    expect(await predict({ inputs: { a: [1, 5], b: [2, 2] } }, 'pair')).toEqual([
      200,
      { sum: [5, 9], big: [false, true] },
    ])
    expect(await post('/v1/models/pair:predict', { instances: [{ a: 1, b: 2 }] })).toEqual([
      200,
      '{\n    "predictions": [\n        {\n            "sum": 5,\n            "big": false\n        }\n    ]\n}',
    ])
  })

  // The messages are those of the source and its tests: tensorflow_serving/util/json_tensor.cc
  it.each([
    ['', 'JSON Parse error: The document is empty'],
    ['instances = [1, 2]', 'JSON Parse error: Invalid value. at offset: 0'],
    ["{'instances': []}", 'JSON Parse error: Missing a name for object member. at offset: 1'],
    ['[1]', 'JSON Value: [1] Is not object'],
    ['{}', "Missing 'inputs' or 'instances' key"],
    ['{"instances": []}', 'JSON Value: {\n    "instances": []\n} No values in \'instances\' array'],
    [
      '{"instances": [["x", "y"]]}',
      'Failed to process element: 0 of \'instances\' list. Error: INVALID_ARGUMENT: JSON Value: "x" Type: String is not of expected type: float',
    ],
    [
      '{"instances": [[1, 2], [3]]}',
      "Failed to process element: 1 of 'instances' list. Error: INVALID_ARGUMENT: Expecting tensor size: 2 but got: 1",
    ],
    [
      '{"instances": [{"x": [1, 2], "z": 1}]}',
      "Failed to process element: 0 key: z of 'instances' list. Error: INVALID_ARGUMENT: JSON object: does not have named input: z",
    ],
    ['{"inputs": {"z": [[1, 2]]}}', "Missing named input: x in 'inputs' object."],
    [
      '{"signature_name": 100}',
      'JSON Value: {\n    "signature_name": 100\n} not formatted correctly. \'signature_name\' key must be a string value.',
    ],
    [
      '{"signature_name": "other", "instances": [[1, 2]]}',
      'Serving signature name: "other" not found in signature def',
    ],
  ])('refuses %s', async (body, message) => {
    const { predict } = await served()
    expect(await predict(body)).toEqual([400, message])
  })

  it('refuses paths, models and versions that it does not have', async () => {
    const { predict, get, post } = await served()
    expect(await predict({ instances: [1] }, 'half')).toEqual([404, 'Servable not found for request: Latest(half)'])
    expect(await predict({ instances: [1] }, 'line/versions/7')).toEqual([
      404,
      'Servable not found for request: Specific(line, 7)',
    ])
    expect(await predict({ instances: [1] }, 'line/labels/new')).toEqual([
      400,
      'Unrecognized servable version label: new',
    ])
    expect(await get('/v1/models')).toEqual([400, '{\n    "error": "Missing model name in request."\n}'])
    expect(await get('/v1/models/line:predict')).toEqual([
      400,
      '{\n    "error": "Malformed request: GET /v1/models/line:predict"\n}',
    ])
    expect((await post('/v1/models/line/predict', {}))[0]).toBe(400)
    expect((await get('/v2/models/line'))[0]).toBe(404)
    expect((await get('/monitoring/prometheus/metrics'))[0]).toBe(404)
  })

  it("says in the model's own words what it cannot compute", async () => {
    const { predict } = await served()
    expect(await predict({ instances: [[1, 2, 3]] })).toEqual([
      400,
      expect.stringContaining('Got invalid dimensions for input: x'),
    ])
  })

  it('answers :regress and :classify about examples', async () => {
    const { post } = await served()
    expect(await post('/v1/models/line:regress', '{"examples": [{"x": [80.0, 1.5]}]}')).toEqual([
      200,
      '{\n    "results": [161.0, 4.0]\n}',
    ])
    expect(await post('/v1/models/line:classify', '{"examples": [{"x": [80.0, 1.5]}]}')).toEqual([
      200,
      '{\n    "results": [[["", 161.0], ["", 4.0]]\n    ]\n}',
    ])
    // A known trap: a whole number is no float.
    expect(await post('/v1/models/line:regress', '{"examples": [{"x": [80, 1]}]}')).toEqual([
      400,
      expect.stringContaining("Data types don't match. Expected type: float"),
    ])
  })

  it("tells of a model's state and of what it takes", async () => {
    const { get } = await served()
    expect(await get('/v1/models/line')).toEqual([
      200,
      '{\n "model_version_status": [\n  {\n   "version": "1",\n   "state": "AVAILABLE",\n   "status": {\n    "error_code": "OK",\n    "error_message": ""\n   }\n  }\n ]\n}\n',
    ])
    const [, metadata] = await get('/v1/models/line/metadata')
    expect(JSON.parse(metadata)).toMatchObject({
      model_spec: { name: 'line', signature_name: '', version: '1' },
      metadata: {
        signature_def: {
          signature_def: {
            serving_default: {
              inputs: {
                x: {
                  dtype: 'DT_FLOAT',
                  tensor_shape: {
                    dim: [
                      { size: '-1', name: '' },
                      { size: '2', name: '' },
                    ],
                    unknown_rank: false,
                  },
                },
              },
              method_name: 'tensorflow/serving/predict',
            },
          },
        },
      },
    })
  })
})

const CONFIG = (versions: string, labels = '') => `model_config_list {
  config {
    name: 'pair', base_path: '/models/pair/'
    model_platform: "tensorflow"  # required
    model_version_policy { ${versions} }
    ${labels}
  }
  config { name: "line" base_path: "/models/line" model_platform: "tensorflow" }
}`
const label = (key: string, value: number) => `version_labels { key: '${key}' value: ${value} }`

describe("[I3] TensorFlow Serving's versions", () => {
  it('serves a new version as soon as it finds one, and then no longer the old one', async () => {
    const { predict, write, get } = await served({ env: { MODEL_NAME: 'pair' }, files: without(/pair\/2/) })
    expect(await predict({ instances: [{ a: 1, b: 2 }] }, 'pair')).toEqual([200, [{ sum: 3, big: false }]])
    await write(1.2 * SECOND, '/models/pair/2/model.onnx', FILES['/models/pair/2/model.onnx']!, 1.9 * SECOND)
    expect(statesIn((await get('/v1/models/pair'))[1])).toBe('1 AVAILABLE')
    await write(2 * SECOND, '/models/other', '')
    expect(statesIn((await get('/v1/models/pair'))[1])).toBe('2 AVAILABLE,1 END')
    expect(await predict({ instances: [{ a: 1, b: 2 }] }, 'pair')).toEqual([200, [{ sum: 5, big: false }]])
    expect((await predict({ instances: [{ a: 1, b: 2 }] }, 'pair/versions/1'))[0]).toBe(404)
  })

  it('does not listen until its model is there, and says where that belongs', async () => {
    const { outputs, write } = await served({ files: {} })
    expect(listensIn(outputs)).toBe(false)
    expect(problemsIn(outputs)).toEqual([
      'FileSystemStoragePathSource encountered a filesystem access error: Could not find base path /models/line for servable line with error NOT_FOUND: /models/line not found. Mount the model\'s folder there: volumes: ["./models/line:/models/line"], with the file /models/line/1/model.onnx. Until then the server does not listen.',
    ])
    await write(1.5 * SECOND, '/models/line/model.onnx', FILES['/models/line/1/model.onnx']!)
    expect(problemsIn(outputs)[1]).toBe(
      "No versions of servable line found under base path /models/line. Did you forget to name your leaf directory as a number (eg. '/1/')? The file of the first version would be /models/line/1/model.onnx.",
    )
    await write(3 * SECOND, '/models/line/1/model.onnx', FILES['/models/line/1/model.onnx']!)
    expect(listensIn(outputs)).toBe(true)
  })

  it('tries a model again that it cannot load, and ends after the sixth time', async () => {
    const { outputs, process } = await served({ files: { '/models/line/1/saved_model.pb': 'x' } })
    expect(problemsIn(outputs)).toEqual([
      expect.stringContaining(
        'A lab runs models in the ONNX format: put the model there as model.onnx (docs/projects/MODELS.md). The server tries again in 60 s',
      ),
    ])
    for (let minute = 1; minute <= 5; minute++) outputs.push(...(await process.step(minute * 60 * SECOND, [])).outputs)
    expect(endOf(outputs)).toMatchObject({
      code: 255,
      detail: expect.stringContaining(
        'Failed to start server. Error: UNKNOWN: 1 servable(s) did not become available: {{{name: line version: 1} due to error: NOT_FOUND: Could not find SavedModel',
      ) as string,
    })
  })

  it('serves the versions and labels of its file, and reads it again', async () => {
    const argv = [
      '--model_config_file=/models/models.config',
      '--model_config_file_poll_wait_seconds=10',
      '--allow_version_labels_for_unavailable_models',
    ]
    const both = 'specific { versions: 1 versions: 2 }'
    const { predict, write, get, outputs } = await served({
      argv,
      files: { ...FILES, '/models/models.config': CONFIG(both, label('stable', 1) + label('canary', 2)) },
    })
    const ask = async (target: string) =>
      ((await predict({ inputs: { a: [1], b: [2] } }, target))[1] as { sum: number[] }).sum
    expect([await ask('pair'), await ask('pair/labels/stable'), await ask('pair/labels/canary')]).toEqual([
      [5],
      [3],
      [5],
    ])
    await write(11 * SECOND, '/models/models.config', CONFIG(both, label('stable', 2)), 20 * SECOND)
    expect(await ask('pair/labels/stable')).toEqual([5])
    expect((await get('/v1/models/line'))[0]).toBe(200)
    await write(21 * SECOND, '/models/models.config', CONFIG(both, label('stable', 3)), 30 * SECOND)
    expect(problemsIn(outputs).at(-1)).toBe(
      'PollFilesystemAndReloadConfig failed to ReloadConfig: Request to assign label to version 3 of model pair, which is not currently available for inference. The server keeps its earlier settings.',
    )
    expect(await ask('pair/labels/stable')).toEqual([5])
  })

  it.each([
    [CONFIG('all {}', label('stable', 1)), 'FAILED_PRECONDITION: Request to assign label to version 1 of model pair'],
    [
      CONFIG('all {}').replace('base_path', 'path'),
      'Error parsing text-format tensorflow.serving.ModelServerConfig: 3:23: Message type "tensorflow.serving.ModelServerConfig.model_config_list.config" has no field named "path"',
    ],
    [
      CONFIG('all {}').replace('name: "line"', 'name: "pair"'),
      'Illegal to list model pair multiple times in config list',
    ],
    [
      CONFIG('all {}').replace('/models/line', 'line'),
      'Expected model line to have an absolute path or URI; got base_path()=line',
    ],
  ])('ends with the reason if its file is wrong', async (config, reason) => {
    const { outputs } = await served({
      argv: ['--model_config_file', '/models/models.config'],
      files: { ...FILES, '/models/models.config': config },
    })
    expect(endOf(outputs)).toMatchObject({ code: 255, detail: expect.stringContaining(reason) as string })
  })
})

describe('[I1] the time of a model', () => {
  const requests = (count: number) =>
    Array.from({ length: count }, (_, i) => {
      const fd = 2 * (i + 1)
      const body = '{"instances": [[1, 2]]}'
      const ends = { local: { host: '10.0.0.9', port: 8501 }, peer: { host: '10.0.0.2', port: 4000 } }
      return [
        { kind: 'accepted' as const, fd, port: 8501, ...ends },
        {
          kind: 'data' as const,
          fd,
          bytes: new TextEncoder().encode(
            `POST /v1/models/line:predict HTTP/1.1\r\nContent-Length: ${body.length}\r\n\r\n${body}`,
          ),
        },
      ]
    }).flat()

  /** When each response is sent, in ms after the requests. */
  async function timesOf(count: number, argv: string[]) {
    const { process, outputs } = await served({
      argv,
      inference: { call: 20, row: 2, load: 0 },
      files: {
        ...FILES,
        '/batch': 'max_batch_size { value: 4 } batch_timeout_micros { value: 3000 } num_batch_threads { value: 1 }',
      },
    })
    const times: number[] = []
    let { deadline, outputs: made } = await process.step(SECOND, requests(count))
    while (deadline !== null) {
      const now = deadline
      ;({ deadline, outputs: made } = await process.step(now, []))
      outputs.push(...made)
      times.push(
        ...made.flatMap((output) =>
          output.kind === 'send' && new TextDecoder().decode(output.bytes).startsWith('HTTP')
            ? [(now - SECOND) / MS]
            : [],
        ),
      )
    }
    return { times, runs: outputs.flatMap((output) => (output.kind === 'model' ? [output.fact] : [])) }
  }

  it('is that of one request after the other', async () => {
    const { times, runs } = await timesOf(3, [])
    expect(times).toEqual([22, 44, 66])
    expect(runs).toMatchObject([
      {
        model: 'line',
        version: '1',
        rows: 1,
        durationMs: 22,
        inputs: [{ name: 'x', values: [1, 2] }],
        outputs: [{ name: 'y', values: [3, 5] }],
      },
      {},
      {},
    ])
  })

  it('[I4] is shared by the requests of a batch', async () => {
    const { times, runs } = await timesOf(6, ['--enable_batching', '--batching_parameters_file=/batch'])
    // Four fill a batch. The other two have waited for 3 ms by the time that it is done.
    expect(times).toEqual([28, 28, 28, 28, 52, 52])
    expect(runs.map(({ rows }) => rows)).toEqual([4, 2])
  })
})

it('[I3] says which file of weights is missing beside a model', async () => {
  const { outputs } = await serverAlone(
    'tensorflow-serving',
    { env: { MODEL_NAME: 'apart' }, files: { '/models/apart/1/model.onnx': toFileContent(modelFile('apart.onnx')) } },
    inference,
  )
  expect(problemsIn(outputs)).toEqual([
    '/models/apart/1: External data path does not exist: "apart.bin". This file has weights of the model: put it beside the model. The server tries again in 60 s; restart it to load the model at once.',
  ])
})

it('[I2] counts requests and their times for Prometheus, if its settings say so', async () => {
  const { predict, get } = await served({
    argv: ['--monitoring_config_file=/m'],
    files: { ...FILES, '/m': 'prometheus_config { enable: true, path: "/monitoring/prometheus/metrics" }' },
  })
  await predict({ instances: [[1, 2]] })
  await predict({})
  const [status, page] = await get('/monitoring/prometheus/metrics')
  expect(status).toBe(200)
  expect(page.split('\n')).toEqual(
    expect.arrayContaining([
      '# TYPE :tensorflow:serving:request_count counter',
      ':tensorflow:serving:request_count{model_name="line",status="OK"} 1',
      ':tensorflow:serving:request_count{model_name="line",status="INVALID_ARGUMENT"} 1',
      ':tensorflow:serving:request_latency_bucket{model_name="line",API="predict",entrypoint="REST",le="3570.47"} 0',
      ':tensorflow:serving:request_latency_sum{model_name="line",API="predict",entrypoint="REST"} 6000',
    ]),
  )
})
