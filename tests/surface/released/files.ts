import fs from 'node:fs'
import path from 'node:path'

/** The path of a file that the release wrote. */
export const released = (name: string): string => path.join(import.meta.dirname, name)

export const releasedJson = <T>(name: string): T => JSON.parse(fs.readFileSync(released(name), 'utf8')) as T
