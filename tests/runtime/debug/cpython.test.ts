import { spawnSync } from 'node:child_process'
import { afterAll, expect, it } from 'vitest'
import { createNodeRuntime } from '../../../src/runtime/node/index.ts'
import { variablesAt } from '../../../src/views/debugger/index.ts'
import { PROGRAMS } from './programs.ts'
import { play, record, runOf } from './recorded.ts'

/** Prints each line of the program's functions with its variables, as `sys.settrace` and `repr` give them. */
const TRACER = `
import json, sys, threading
steps = []
def trace(frame, event, _argument):
    name = frame.f_code.co_name
    if frame.f_code.co_filename != "main.py" or not frame.f_code.co_flags & 1 or name == "__annotate__":
        return None
    if event == "line":
        values = {key: repr(value) for key, value in frame.f_locals.items() if not callable(value)}
        steps.append([name, frame.f_lineno, values])
    return trace
code = compile(sys.stdin.read(), "main.py", "exec")
threading.settrace(trace)
sys.settrace(trace)
exec(code, {"__name__": "__main__"})
sys.settrace(None)
print(json.dumps(steps))
`
const python = process.env['PYTHON'] ?? 'python3'
const hasPython = spawnSync(python, ['-c', 'import sys; sys.exit(sys.version_info < (3, 11))']).status === 0

const runtime = createNodeRuntime()
afterAll(() => runtime.dispose())

it.skipIf(!hasPython).for(Object.keys(PROGRAMS))(
  '[DB1] the lines and values of a program with %s are those of CPython',
  { timeout: 120_000 },
  async (name) => {
    const code = PROGRAMS[name]!
    const real = spawnSync(python, ['-c', TRACER], { input: code, encoding: 'utf8' })
    expect(real.stderr).toBe('')
    const files = { 'compose.yaml': 'services:\n  app:\n    build: .\n    command: python main.py\n', 'main.py': code }
    const { recording } = await record(runtime, await play(runtime, runOf(files), [], 1))
    const ours = recording.steps.flatMap(({ call, line, kind }, step) => {
      const own = recording.calls[call]!.name.split('.').at(-1)!
      const values = variablesAt(recording, step)
        .filter(({ isGlobal, value }) => !isGlobal && !value.text.startsWith('<function'))
        .map(({ name: key, value }) => [key, value.text])
      return kind !== 'line' || /^(<module>|Order)$/.test(own) ? [] : [[own, line, Object.fromEntries(values)]]
    })
    expect(ours.length).toBeGreaterThan(5)
    expect(ours).toEqual(JSON.parse(real.stdout))
  },
)
