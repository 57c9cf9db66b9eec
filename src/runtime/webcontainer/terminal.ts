import type { WebContainerProcess } from '@webcontainer/api'

const KEPT_CHARACTERS = 20_000
const SHOWN_LINES = 12
/** Node.js quotes the line of an error, which in a bundle is the whole program. */
const MAX_LINE_LENGTH = 500

/**
 * Passes a process's output to `read`, and returns a function that writes to its input. The streams fail only when the
 * process ends, which its `exit` reports.
 */
export function openTerminal(process: WebContainerProcess, read: (chunk: string) => void): (text: string) => void {
  process.output.pipeTo(new WritableStream({ write: read })).catch(() => {})
  const writer = process.input.getWriter()
  return (text) => void writer.write(text).catch(() => {})
}

/** The end of what a container's programs have printed, for error messages. */
export class OutputTail {
  #text = ''

  readonly add = (text: string): void => {
    this.#text = `${this.#text}${text}`.slice(-KEPT_CHARACTERS)
  }

  /** The last lines, without a terminal's colours and cursor movements, or a stack that would push its error out. */
  text(): string {
    // eslint-disable-next-line no-control-regex
    const plain = this.#text.replace(/\x1b\[[0-9;?]*[A-Za-z]/g, '')
    return plain
      .split('\n')
      .map((line) => line.trimEnd().replace(/^[^]*\r/, ''))
      .filter((line) => line !== '' && line.length <= MAX_LINE_LENGTH && !/^ +at /.test(line))
      .slice(-SHOWN_LINES)
      .join('\n')
  }
}
