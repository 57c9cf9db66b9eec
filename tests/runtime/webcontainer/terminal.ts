import type { ChildProcessWithoutNullStreams } from 'node:child_process'
import type { WebContainerProcess } from '@webcontainer/api'

type Terminal = Pick<WebContainerProcess, 'input' | 'output'>

const MAX_LINE_LENGTH = 1023
const CHUNK_BYTES = [1, 7, 4096, 2, 300, 16_384, 41]

/**
 * A terminal that cannot be made raw. It echoes its input, turns CR into LF, and passes on only whole lines, cut at a
 * limit. Its output has CRLF, and mixes stdout, stderr and the echo line by line. It arrives in uneven chunks, each
 * decoded separately, as the package does.
 */
export function cookedTerminal(child: ChildProcessWithoutNullStreams): Terminal {
  let show: (text: string) => void
  let chunks = 0
  const output = new ReadableStream<string>({
    start(controller) {
      show = (text) => {
        const bytes = Buffer.from(text.replaceAll('\n', '\r\n'))
        for (let at = 0; at < bytes.length;)
          controller.enqueue(bytes.toString('utf8', at, (at += CHUNK_BYTES[chunks++ % CHUNK_BYTES.length]!)))
      }
      for (const stream of [child.stdout, child.stderr]) {
        const lines = lineBuffer(show)
        stream.setEncoding('utf8').on('data', lines.write).on('end', lines.flush)
      }
      child.on('close', () => controller.close())
    },
  })
  const typed = lineBuffer((lines) => {
    show(lines)
    child.stdin.write(lines.replace(/[^\n]+/g, (line) => line.slice(0, MAX_LINE_LENGTH)))
  })
  return { output, input: new WritableStream({ write: (text) => typed.write(text.replaceAll('\r', '\n')) }) }
}

function lineBuffer(onLines: (lines: string) => void) {
  let pending = ''
  return {
    write(text: string): void {
      pending += text
      const end = pending.lastIndexOf('\n') + 1
      onLines(pending.slice(0, end))
      pending = pending.slice(end)
    },
    flush: () => onLines(pending),
  }
}

/** Put before a command, this runs it on a pseudoterminal of the operating system. Node cannot open one. */
export const ON_PTY = [
  'python3',
  '-c',
  `
import os, pty, subprocess, sys
pid, master = pty.fork()
if pid == 0:
    os.execvp(sys.argv[1], sys.argv[1:])
keyboard = subprocess.Popen('cat', stdout=master)
subprocess.run('cat', stdin=master, stderr=subprocess.DEVNULL)
keyboard.kill()
sys.exit(os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1]))
`,
]

/** The terminal of a process that was started with ON_PTY. */
export const realTerminal = (child: ChildProcessWithoutNullStreams): Terminal => ({
  input: new WritableStream({ write: (text) => void child.stdin.write(text) }),
  output: new ReadableStream({
    start(controller) {
      child.stdout.on('data', (bytes: Buffer) => controller.enqueue(bytes.toString()))
      child.on('close', () => controller.close())
    },
  }),
})
