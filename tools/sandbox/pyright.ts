import { runInNewContext } from 'node:vm'
import { PYRIGHT } from './npm-archives.ts'

/**
 * Takes apart basedpyright's browser build, for the editor. It contains all of typeshed and would write it into its
 * file system at each start, which takes seconds. Instead, the editor's archive contains the necessary files, and each
 * is read when it is first requested.
 */
export const PYRIGHT_WORKER = 'package/dist/pyright.worker.js'

/**
 * The end of the bundle waits for a message of its own kind, and takes over the whole worker. It is replaced by a
 * function that takes a port.
 */
const START = 's=self;s.addEventListener("message",'
const OWN_START =
  's=null;(0,r.initializeWorkersHost)(new o.BrowserWorkersHost),startServer=s=>new n.PyrightBrowserServer((0,e.createConnection)(new e.BrowserMessageReader(s),new e.BrowserMessageWriter(s)))})()})();\n'

/** This call would load every module of the standard library before each list of completions. */
const PRELOADS = 'this.program.loadStdlibModules(this.fileUri);'

/**
 * To find out whether a method is a property, Pyright infers the type of each decorated method, again for each list.
 * For a pydantic model, that takes most of the time. The decorators listed here never make a property.
 */
const PROPERTY = '_isPossiblePropertyDeclaration(e){return e.isMethod&&e.node.d.decorators.length>0}'
const OWN_PROPERTY =
  '_isPossiblePropertyDeclaration(e){const n=({d:e})=>e.member?e.member.d.value:e.leftExpr?n(e.leftExpr):e.value;return e.isMethod&&e.node.d.decorators.some(e=>!/^(?:abstractmethod|classmethod|deprecated|overload|override|staticmethod)$/.test(n(e.d.expr)))}'

/** Typeshed is a separate module of the bundle, an object of texts. The next module is the server. */
const TYPESHED = '9572(e){e.exports='
const SERVER = '},9581(e,n,t){'

export function splitWorker(worker: string): { code: string; typeshed: Record<string, string> } {
  const from = placeOf(worker, TYPESHED) + TYPESHED.length
  const to = placeOf(worker, SERVER)
  const typeshed = runInNewContext(`(${worker.slice(from, to)})`) as Record<string, string>
  const rest = `${worker.slice(0, from)}{}${worker.slice(to)}`
  placeOf(rest, PRELOADS)
  placeOf(rest, PROPERTY)
  const code = `${rest.slice(0, placeOf(rest, START))}${OWN_START}`
    .replace(PRELOADS, '')
    .replace(PROPERTY, () => OWN_PROPERTY)
  return { code: `export let startServer;\n${code}`, typeshed }
}

function placeOf(text: string, part: string): number {
  const at = text.indexOf(part)
  if (at < 0 || text.includes(part, at + 1)) throw new Error(`${PYRIGHT.name} should have this once: ${part}`)
  return at
}
