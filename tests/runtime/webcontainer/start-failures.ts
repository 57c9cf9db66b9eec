import type { BootStep } from '../../../src/runtime/webcontainer/boot.ts'
import type { Environment } from '../../../src/runtime/webcontainer/environment.ts'
import type { HostFiles } from '../../../src/runtime/webcontainer/files.ts'
import { NO_WASM_MEMORY, type Fault } from './double-fault.ts'

export interface Failure {
  fault?: Fault
  environment?: Partial<Environment>
  hostFiles?(this: void): Promise<HostFiles>
  /** If nothing reports the failure: the seconds after which the page gives up. */
  deadline?: number
  /** What the learner reads: the cause, a bar, and the advice. */
  message: RegExp
}

const unreachable = () => Promise.reject(new TypeError('Failed to fetch'))
const NO_MEMORY = /^The browser has no memory left[^]*\|.*Close other tabs/
const OUT_OF_MEMORY = 'WebAssembly.instantiate(): Out of memory: Cannot allocate Wasm memory for new instance'
const FOR_EVER = 'await new Promise(() => setInterval(() => {}, 1000))'
const CRYPTO = "process.getBuiltinModule('node:crypto')"

/**
 * The ways in which a start fails, by step. A number alone is an issue of stackblitz/webcontainer-core that reports such
 * a failure, though not of our host. Cases without a source complete the kind.
 */
export const FAILURES: Record<BootStep | 'none', Record<string, Failure>> = {
  none: {
    'the page is not isolated': {
      environment: { crossOriginIsolated: false },
      message: /not cross-origin isolated.*\|.*isolated\.html/,
    },
    'the browser has no shared memory': {
      environment: { hasSharedMemory: false },
      message: /shared memory.*Safari 16.4/,
    },
    'the browser has no service workers': {
      environment: { hasServiceWorker: false },
      message: /service workers.*Chromium/,
    },
    'the browser has no JSPI': { environment: { hasJspi: false }, message: /^This browser has no JSPI.*Update/ },
  },
  reach: {
    'a firewall blocks the service': {
      environment: { reach: unreachable },
      message: /stackblitz.com, which cannot be reached from here \(Failed to fetch\).*firewall/,
    },
    'the browser rejects the 404 for an unknown site (#2056)': {
      environment: { reach: unreachable, isLocalhost: false, embedderPolicy: async () => 'require-corp' },
      message: /cannot be reached.*no WebContainer API key/,
    },
  },
  boot: {
    'the frame is a 404 for a site without a key': {
      fault: { boot: 'hangs' },
      environment: { isLocalhost: false },
      deadline: 60,
      message: /did not boot.*\| This site has no WebContainer API key.*licence/,
    },
    'the frame is a 404 despite a key (#2056, #2135)': {
      fault: { boot: 'hangs' },
      environment: { isLocalhost: false, hasApiKey: true },
      deadline: 60,
      message: /did not boot.*API key is enabled and lists this site.*licence/,
    },
    'it never ends on localhost (#1094, #1257)': {
      fault: { boot: 'hangs' },
      deadline: 60,
      message: /did not boot.*\| Your browser may.*third-party/,
    },
    'the service’s WebAssembly traps (#783)': {
      fault: { boot: new WebAssembly.RuntimeError('unreachable') },
      message: /^The WebContainer failed to boot:\nunreachable \|.*extensions/,
    },
    'other tabs have taken the memory (#1181)': {
      fault: { boot: new RangeError('Array buffer allocation failed') },
      message: NO_MEMORY,
    },
    'third-party storage is blocked (#621)': {
      fault: {
        boot: new Error('Failed to register a ServiceWorker: The user denied permission to use Service Worker.'),
      },
      message: /is blocking the storage[^]*\| Allow third-party cookies/,
    },
    'the service’s frame is not isolated (stackblitz/bolt.new#7287)': {
      fault: {
        boot: new DOMException('SharedArrayBuffer transfer requires self.crossOriginIsolated.', 'DataCloneError'),
      },
      message: /but not the WebContainer's frame[^]*\|.*on the desktop/,
    },
    'the service counts an earlier container (#1125)': {
      fault: { boot: new Error('Unable to create more instances') },
      message: /can have only one.*Reload/,
    },
  },
  probe: {
    'a mount is refused': { fault: { mount: new TypeError('bad tree') }, message: /reported an error:\nbad tree/ },
    'a mount never ends': { fault: { mount: 'hangs' }, deadline: 60, message: /not run a test program within 60 s/ },
    'memory runs out where nobody can catch it (#1537)': {
      fault: { spawn: 'hangs' },
      deadline: 60,
      message: /not run a test program within 60 s.*\|.*run out of memory/,
    },
    'the container reports an error (#908)': { fault: { spawn: { raises: OUT_OF_MEMORY } }, message: NO_MEMORY },
    'Node.js ends at once': {
      fault: { inProcess: "console.error('jsh: command not found: node'); process.exit(127)" },
      message: /could not run a test program[^]*Exit code 127/,
    },
    'no input arrives': { fault: { input: () => '' }, deadline: 60, message: /within 60 s[^]*third-party cookies/ },
    'Node.js has no JSPI': {
      fault: { inProcess: 'delete WebAssembly.Suspending' },
      message: /Node.js \S+ has no JSPI.*Update your browser/,
    },
  },
  copy: {
    'the site lacks the host': {
      hostFiles: () => Promise.reject(new Error('host/files.json returned 404.')),
      message: /could not be fetched from this site.*404.*\|.*folders host\//,
    },
    'the download never ends': {
      hostFiles: () => new Promise(() => {}),
      deadline: 1800,
      message: /could not be fetched from this site.*within 1800 s/,
    },
    'the files do not fit (#908)': { fault: { writeFile: new RangeError(OUT_OF_MEMORY) }, message: NO_MEMORY },
    'the container fails during a write': {
      fault: { writeFile: { raises: 'the file system has crashed' } },
      message: /reported an error:\nthe file system has crashed/,
    },
    'a write never ends (#1537)': {
      fault: { writeFile: 'hangs' },
      deadline: 240,
      message: /not store its files within 240 s/,
    },
  },
  start: {
    'no process can be started': {
      fault: { isOfHost: true, spawn: new Error('spawn EAGAIN') },
      message: /reported an error:\nspawn EAGAIN/,
    },
    'an ES module ends without a word (#9, #69)': {
      fault: { isOfHost: true, inProcess: 'process.exit(0)' },
      message: /has exited:\nExit code 0\./,
    },
    'the loader rejects the syntax (stackblitz/core#2258)': {
      fault: { isOfHost: true, inProcess: `throw new SyntaxError("Cannot use 'import.meta' outside a module")` },
      message: /has exited:[^]*SyntaxError: Cannot use 'import.meta'[^]*Exit code 1/,
    },
    'the host runs out of memory (#2066)': {
      fault: { isOfHost: true, inProcess: `${NO_WASM_MEMORY}; new WebAssembly.Memory()` },
      message: NO_MEMORY,
    },
    'the host never begins': {
      fault: { isOfHost: true, inProcess: FOR_EVER },
      deadline: 60,
      message: /not start the host within 60 s/,
    },
    'the terminal changes the output': {
      fault: { isOfHost: true, output: (text) => text.replaceAll('=', '?') },
      message: /cannot be read: frame 0 is damaged/,
    },
  },
  connect: {
    'the terminal changes the input (#1341)': {
      fault: { isOfHost: true, input: (text) => text.replace(':last:', ':last:\n') },
      message: /has exited:[^]*cannot read its input: frame 0 is damaged/,
    },
    'the input is lost': {
      fault: { isOfHost: true, input: () => '' },
      deadline: 60,
      message: /not pass a message to the host within 60 s/,
    },
  },
  python: {
    'its thread throws': {
      fault: { inThread: "throw new Error('this Node cannot load Python')" },
      message: /^Python did not start in the WebContainer:\nthis Node cannot load Python \|.*self-test/,
    },
    'its thread ends without a word (#9)': {
      fault: { inThread: 'process.exit(0)' },
      message: /^Python did not start.*\n.*thread ended with code 0/,
    },
    'its thread hangs (#1537)': {
      fault: { inThread: FOR_EVER },
      deadline: 120,
      message: /^Python did not start in the WebContainer within 120 s/,
    },
    'the host ends meanwhile': {
      // Ctrl-C takes the place of the second message.
      fault: { isOfHost: true, input: (text) => (text.includes(':1:last:') ? '\x03\n' : text) },
      message: /has exited/,
    },
    'WebAssembly gets no memory (#908, #2066)': { fault: { inThread: NO_WASM_MEMORY }, message: NO_MEMORY },
    'node:crypto cannot be changed (#31, #1851)': {
      fault: { inThread: `Object.freeze(${CRYPTO})` },
      message: /^Python did not start.*\n.*randomFillSync/,
    },
    'node:crypto ignores the change (#31, #1851)': {
      fault: {
        inThread: `const own = ${CRYPTO}.randomFillSync
Object.defineProperty(${CRYPTO}, 'randomFillSync', { get: () => own, set() {} })`,
      },
      message: /real random numbers, so a lab's runs would not replay/,
    },
    'large files were dropped (maitrungduc1410/vivari#2, of another implementation)': {
      fault: { writeFile: 'dropped' },
      message: /^Python did not start.*\n.*The WebContainer has lost \S+, or a part of it/,
    },
    'large files were cut off': {
      fault: { writeFile: 'cut' },
      message: /^Python did not start.*\n.*The WebContainer has lost \S+, or a part of it/,
    },
  },
}
