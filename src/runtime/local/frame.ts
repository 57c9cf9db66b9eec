import { FramePulse } from './frame-pulse.ts'

/**
 * The policy of the frame in which learner code runs. The frame has an opaque origin without network, storage or
 * cookies, and its only way out is the port that it receives. `wasm-unsafe-eval` allows it to compile WebAssembly. Code
 * from strings stays forbidden, so a function constructor reached from Python has no effect.
 */
const POLICY = "default-src 'none'; script-src 'unsafe-inline' 'wasm-unsafe-eval' blob:; worker-src blob:"

/**
 * The frame's script. It starts the worker and forwards the port. The worker is a classic one, because a module worker
 * cannot be loaded from a blob of an opaque origin. Its first message has its compiled code, which the frame keeps.
 */
const BOOTSTRAP = `
addEventListener('message', function once(event) {
  removeEventListener('message', once);
  var source = new Blob([event.data.worker], { type: 'text/javascript' });
  var worker = new Worker(URL.createObjectURL(source));
  var port = event.ports[0];
  var pulse = event.ports[1];
  pulse.onmessage = function (ping) { if (ping.data === 'end') worker.terminate(); else pulse.postMessage(null); };
  worker.onmessage = function (first) { self.compiled = first.data; worker.onmessage = null; };
  worker.onerror = function (error) { worker.terminate(); parent.postMessage({ sandbox: event.data.token, error: error.message || 'the worker failed' }, '*'); };
  worker.postMessage(null, [port]);
});`

interface SandboxFrame {
  port: MessagePort
  isStalled(this: void): boolean
  remove(this: void): void
  /** Ends the worker, but keeps its compiled code for a while. */
  retire(this: void): void
}

/** [K31] How many milliseconds a retired frame is kept: enough to go from one lesson to the next. */
const RETIRED_TTL_MS = 60_000

let tokens = 0
let retired: HTMLIFrameElement | null = null

function createFrame(title: string, script: string): HTMLIFrameElement {
  const frame = document.createElement('iframe')
  frame.setAttribute('sandbox', 'allow-scripts')
  frame.setAttribute('aria-hidden', 'true')
  frame.title = title
  frame.tabIndex = -1
  frame.style.display = 'none'
  frame.srcdoc = `<!doctype html><meta http-equiv="Content-Security-Policy" content="${POLICY}"><script>${script}</script>`
  return frame
}

function openProbe(onResponse: () => void): () => void {
  const frame = createFrame('probe', `parent.postMessage(null, '*')`)
  const listen = ({ source }: MessageEvent): void => {
    if (source === frame.contentWindow) onResponse()
  }
  addEventListener('message', listen)
  document.body.append(frame)
  return () => {
    removeEventListener('message', listen)
    frame.remove()
  }
}

/**
 * Compiling and optimising the interpreter takes seconds. Code cannot be passed between opaque origins, but Chromium
 * reuses a module for the same bytes as long as any frame of the process holds it.
 */
function keepCompiledCode(frame: HTMLIFrameElement): void {
  retired?.remove()
  retired = frame
  frame.title = 'compiled interpreter'
  setTimeout(() => frame.remove(), RETIRED_TTL_MS)
}

/** Opens the frame. `worker` is the source of its worker's script. */
export async function openFrame(
  worker: string,
  onError: (message: string) => void,
  onKilled: () => void,
): Promise<SandboxFrame> {
  const frame = createFrame('sandbox', BOOTSTRAP)
  const loaded = new Promise((resolve) => {
    frame.addEventListener('load', resolve, { once: true })
  })
  document.body.append(frame)
  await loaded
  const { port1, port2 } = new MessageChannel()
  const token = ++tokens
  const listen = (event: MessageEvent<{ sandbox?: number; error?: string } | null>) => {
    if (event.source === frame.contentWindow && event.data?.sandbox === token) onError(String(event.data.error))
  }
  addEventListener('message', listen)
  const pings = new MessageChannel()
  const pulse = new FramePulse({ ping: () => pings.port1.postMessage(null), openProbe, killed: onKilled })
  pings.port1.onmessage = () => pulse.heard()
  port1.addEventListener('message', () => pulse.heard())
  frame.contentWindow!.postMessage({ worker, token }, '*', [port2, pings.port2])
  const disconnect = (): void => {
    removeEventListener('message', listen)
    pulse.stop()
    pings.port1.postMessage('end')
    pings.port1.close()
    port1.close()
  }
  return {
    port: port1,
    isStalled: () => pulse.isStalled,
    remove() {
      disconnect()
      frame.remove()
    },
    retire() {
      disconnect()
      keepCompiledCode(frame)
    },
  }
}
