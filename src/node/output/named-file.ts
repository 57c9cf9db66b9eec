import fs from 'node:fs'
import { UsageError } from '../../contract/usage-error.ts'

/** The options that name one file to write, each with what it writes and how such a file begins. */
const KINDS = {
  '--log': ['an event log', /^\{(?=.*"seq":\d)(?=.*"kind":")/],
  '--record': ['a recorded run', /^\{"format":"faultline-schedule\//],
  '--journal': ['a journal', /"platform": "Faultline/],
  '--html': ['a report of `faultline swarm`', /<title>What breaks in /],
  '--junit': ['a report of `faultline swarm`', /<testsuite name="faultline swarm /],
} as const

const START_BYTES = 65_536

/** [CM2] Refuses a file that has anything but what the same option wrote earlier. Devices and pipes lose nothing. */
export function assertReplaceableFile(option: keyof typeof KINDS, file: string | undefined): void {
  if (file === undefined || !fs.existsSync(file) || !fs.statSync(file).isFile()) return
  const [what, pattern] = KINDS[option]
  const start = readStart(file)
  if (start === '' || pattern.test(start)) return
  throw new UsageError(`${option} ${file}: the file exists and is not ${what}. Delete it, or choose another name.`)
}

function readStart(file: string): string {
  const bytes = Buffer.alloc(START_BYTES)
  const descriptor = fs.openSync(file, 'r')
  try {
    return bytes.toString('utf8', 0, fs.readSync(descriptor, bytes))
  } finally {
    fs.closeSync(descriptor)
  }
}
