import type { WebContainerProcess } from '@webcontainer/api'

const KEPT_CHARACTERS = 20_000
const SHOWN_LINES = 12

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

  /** The last lines, without a terminal's colours and cursor movements. */
  text(): string {
    // eslint-disable-next-line no-control-regex
    const plain = this.#text.replace(/\x1b\[[0-9;?]*[A-Za-z]/g, '')
    return plain
      .split('\n')
      .map((line) => line.trimEnd().replace(/^[^]*\r/, ''))
      .filter((line) => line !== '')
      .slice(-SHOWN_LINES)
      .join('\n')
  }
}
