import type { CheckRequest } from '../../contract/grade.ts'
import { selectTextFiles, type Files } from '../../contract/files.ts'
import { listDefinedChecks } from '../../contract/check-names.ts'
import { HOME } from '../../contract/container.ts'
import type { PytestRequest } from '../../contract/pytest.ts'
import type { RunRequest } from '../../contract/run.ts'

/**
 * How to start the judge's Python: real pytest with the lab's plugin, for the lesson's checks. Files are relative to
 * its working directory.
 */
export interface JudgeSpec {
  argv: string[]
  files: Files
  env: Record<string, string>
  seed: number
  epoch: number
}

// No output capture through file descriptors, no cache on disk, and no plugins except the lab's.
const IN_SANDBOX = ['--capture=sys', '-p', 'no:cacheprovider', '-p', 'no:faulthandler', '-p', 'faultline.lab.plugin']
const OPTIONS = ['-q', '--no-header', '--tb=long', ...IN_SANDBOX]

const ENVIRONMENT = {
  HOME: '/root',
  LANG: 'C.UTF-8',
  PYTHONUNBUFFERED: '1',
  COLUMNS: '120',
  PYTEST_DISABLE_PLUGIN_AUTOLOAD: '1',
}

/**
 * What one judge runs: the checks of a request, or with `tests` a file or folder of tests that the learner has written.
 */
export interface JudgeRequest extends CheckRequest {
  tests?: string
}

/** `isShared`: the judge asks for each check, because others run some of them. */
export function judgeSpec(request: JudgeRequest, isShared = false): JudgeSpec {
  const { run, checks, seeds, unseenSeed, only, names, untilFailed, plan, tests } = request
  if (tests !== undefined) return testsSpec(run, tests)
  return {
    argv: [
      'python',
      '-m',
      'pytest',
      ...OPTIONS,
      ...(only ? ['-k', only] : []),
      ...(names ? nodeIds(checks, names) : ['checks']),
    ],
    // In checks/, so that node ids and tracebacks name the files as the lesson does.
    files: { ...checks },
    env: {
      ...ENVIRONMENT,
      FAULTLINE_SEEDS: (seeds.length > 0 ? seeds : [run.seed]).join(','),
      // The judge asks for the seed itself, so that one judge can serve every submission.
      ...(unseenSeed === undefined ? {} : { FAULTLINE_UNSEEN: '1' }),
      ...(isShared || untilFailed || plan ? { FAULTLINE_SHARED: '1' } : {}),
    },
    seed: run.seed,
    epoch: run.epoch,
  }
}

/** pytest's -k would also select the checks whose names merely begin with one of these. */
const nodeIds = (checks: Files, names: string[]): string[] =>
  Object.entries(selectTextFiles(checks)).flatMap(([file, text]) =>
    listDefinedChecks(file, text)
      .filter(({ name }) => names.includes(name))
      .map(({ node }) => `${file}::${node}`),
  )

/** The learner's tests also get the services' files, and the plugins of tests outside a lab. */
function testsSpec({ files, seed, epoch }: RunRequest, file: string): JudgeSpec {
  return {
    argv: ['python', '-m', 'pytest', ...OPTIONS, file],
    files,
    seed,
    epoch,
    env: { ...ENVIRONMENT, FAULTLINE_SEEDS: String(seed), PYTEST_PLUGINS: 'faultline.lab.outside' },
  }
}

/** [U60] The same for the terminal's `pytest`. The modules in `folder` can be imported, as in their service. */
export function terminalSpec({ run, args, env }: PytestRequest, folder: string | null): JudgeSpec {
  const spec = testsSpec(run, '')
  const paths = [env['PYTHONPATH'], folder !== null && `${HOME}/${folder}`].filter(Boolean)
  return {
    ...spec,
    argv: ['python', '-m', 'pytest', ...IN_SANDBOX, ...args],
    env: { ...env, ...spec.env, COLUMNS: env['COLUMNS'] ?? '80', PYTHONPATH: paths.join(':'), FAULTLINE_TERMINAL: '1' },
  }
}
