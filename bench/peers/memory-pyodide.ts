import { PEER_PY } from './apps.ts'
import { loadPlainPyodide } from './pyodide.ts'

/**
 * Measures the memory of plain Pyodide instances, each with the same libraries and an app. Runs in a separate process
 * with --expose-gc. Argument: the number of instances, at least two.
 */
const rss = (): number => {
  globalThis.gc!()
  return process.memoryUsage().rss / 1e6
}

const { loadPyodide } = await import('pyodide')
const before = rss()
let one = before
const instances: unknown[] = []
for (let i = 0; i < Number(process.argv[2]); i++) {
  const py = await loadPlainPyodide(loadPyodide)
  if ((await py.runPythonAsync(PEER_PY)) !== 200) throw new Error('plain Pyodide does not answer')
  instances.push(py)
  if (i === 0) one = rss()
}
const after = rss()
console.log(
  JSON.stringify({
    before,
    after,
    perService: (after - before) / instances.length,
    eachFurther: (after - one) / (instances.length - 1),
  }),
)
process.exit(0)
