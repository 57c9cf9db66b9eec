import { PLATFORM_PORT } from '../../../contract/functions.ts'
import { LIMITS } from '../../../contract/limits.ts'
import { toHex } from '../../../lib/bytes.ts'
import { isoSecond } from '../../../lib/calendar.ts'
import { SECOND } from '../../../lib/time.ts'
import type { GoneEnvironment, ServerIo } from '../../server.ts'
import type { Environments, Host, EnvironmentUpdate } from './environments.ts'
import { handOver } from './runtime-api.ts'

/**
 * The first 10 s of an on-demand init phase run on a whole processor; a provisioned one gets no such boost. AWS does
 * not document this. Measured in 2026: https://github.com/PeterUlb/lambdabench/blob/main/site/src/lifecycle.md
 */
const INIT_BOOST = 10 * SECOND

/**
 * Environments that run a function's program, in a process each: the loop of awslambdaric, which gets its requests over
 * the runtime API.
 */
export const runtimeEnvironments: Environments = {
  most: LIMITS.environments,
  start(io, host, name, isProvisioned) {
    host.runtimes.set(name, { next: null, work: null, isReady: false })
    io.startEnvironment(name, {
      argv: ['python', '-m', 'awslambdaric', host.settings.handler],
      env: variablesOf(io, host, isProvisioned),
      boost: isProvisioned ? 0 : INIT_BOOST,
    })
  },
  invoke(io, host, name, work) {
    host.runtimes.get(name)!.work = work
    handOver(io, host, name)
  },
  end(io, { runtimes }, name) {
    runtimes.delete(name)
    io.tellEnvironment(name, 'end')
  },
}

/** What an environment finds set. Source: https://docs.aws.amazon.com/lambda/latest/dg/configuration-envvars.html */
function variablesOf(
  io: ServerIo,
  { name, settings: { handler, memoryMb, runtime = 'python3.14' } }: Host,
  isProvisioned: boolean,
): Record<string, string> {
  const day = isoSecond(io.wall).slice(0, 10).replaceAll('-', '/')
  return {
    _HANDLER: handler,
    AWS_REGION: 'us-east-1',
    AWS_DEFAULT_REGION: 'us-east-1',
    AWS_EXECUTION_ENV: `AWS_Lambda_${runtime}`,
    AWS_LAMBDA_FUNCTION_NAME: name,
    AWS_LAMBDA_FUNCTION_MEMORY_SIZE: String(memoryMb),
    AWS_LAMBDA_FUNCTION_VERSION: '$LATEST',
    AWS_LAMBDA_INITIALIZATION_TYPE: isProvisioned ? 'provisioned-concurrency' : 'on-demand',
    AWS_LAMBDA_LOG_GROUP_NAME: `/aws/lambda/${name}`,
    AWS_LAMBDA_LOG_STREAM_NAME: `${day}/[$LATEST]${toHex(io.random(16))}`,
    AWS_LAMBDA_RUNTIME_API: `127.0.0.1:${PLATFORM_PORT}`,
    AWS_ACCESS_KEY_ID: 'lab',
    AWS_SECRET_ACCESS_KEY: 'lab',
    LAMBDA_TASK_ROOT: '/var/task',
    LAMBDA_RUNTIME_DIR: '/var/runtime',
    PYTHONPATH: '/opt/python:/var/runtime',
    TZ: ':UTC',
  }
}

/** What the platform hears of an environment whose process has ended by itself. */
export function toExitUpdate(
  { runtimes }: Host,
  { name: environment, code, outOfMemory }: GoneEnvironment,
): EnvironmentUpdate {
  runtimes.delete(environment)
  return {
    environment,
    kind: 'gone',
    outcome: outOfMemory ? 'memory' : 'exit',
    detail: `Runtime exited ${outOfMemory ? 'with error: signal: killed' : code === 0 ? 'without providing a reason' : `with error: exit status ${code}`}`,
  }
}
