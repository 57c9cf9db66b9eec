import { HOME } from '../../contract/container.ts'
import { DEFAULT_EPOCH } from '../../contract/run.ts'
import { readFolderRequirements, TEST_GROUPS } from '../../lab/packages/service-requirements.ts'
import { readFolder } from '../../node/read-folder.ts'
import { onInterrupt } from '../../node/interrupt.ts'
import { providePackages } from '../../node/packages/provide-packages.ts'
import { printJson } from '../output/print.ts'
import { escapeControlChars } from '../../lib/terminal-text.ts'
import { warnOnce } from '../../node/warnings.ts'
import { createProcessRuntime } from '../../node/sandbox/index.ts'

export interface ExecCommand {
  seed: number
  json?: boolean
}

/** Runs pytest as for ordinary tests: without checks/, which need a lab (python/faultline/lab/outside.py). */
const PYTEST = { PYTEST_PLUGINS: 'faultline.lab.outside', PYTEST_DISABLE_PLUGIN_AUTOLOAD: '1' }

/** `faultline exec DIR -- COMMAND`: runs one Python command in a copy of DIR, and exits with its exit code. */
export async function execCommand(dir: string, argv: string[], { seed, json }: ExecCommand): Promise<number> {
  const { files } = await readFolder(dir)
  const declared = readFolderRequirements(files, '', TEST_GROUPS)
  const { packages, older, pins, notes = [] } = (await providePackages(dir, [declared], 'project')).get(declared) ?? {}
  for (const note of notes) warnOnce(escapeControlChars(note))
  const runtime = createProcessRuntime({ timeoutSeconds: Infinity })
  const release = onInterrupt(() => runtime.dispose())
  const output = { stdout: '', stderr: '' }
  try {
    const env = { COLUMNS: String(process.stdout.columns ?? 80), ...PYTEST }
    const request = {
      argv,
      files,
      cwd: HOME,
      env,
      seed,
      epoch: DEFAULT_EPOCH,
      ...(packages ? { packages } : {}),
      ...(older ? { older } : {}),
      ...(pins ? { pins } : {}),
    }
    const { code, detail } = await runtime.exec(request, (stream, text) => {
      if (json) output[stream] += text
      else process[stream].write(text)
    })
    if (json) printJson({ code, detail, ...output })
    else if (detail !== '' && code >= 124) process.stderr.write(`faultline: ${detail}\n`)
    return code
  } finally {
    release()
    runtime.dispose()
  }
}
