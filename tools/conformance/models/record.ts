import fs from 'node:fs'
import path from 'node:path'
import { ROOT } from '../../../src/node/system/paths.ts'
import { QUESTIONS, type Question, type Server } from './questions.ts'

/** A question, and what the real server answered: `answer` has a character for each byte. */
export interface Recorded extends Question {
  status: number
  type: string | null
  answer: string
}

const recordedIn = (server: Server): string => path.join(ROOT, 'tests/servers/models', `${server}-recorded.json`)

/**
 * `npm run conformance -- models triton|mlserver URL`: asks a real model server that has just started with the models
 * beside this file, and keeps its answers.
 */
export async function recordModels(server: Server, url: string): Promise<string> {
  const recorded: Recorded[] = []
  for (const question of QUESTIONS[server]) {
    const { method, path: where, body, headers } = question
    const response = await fetch(`${url}${where}`, {
      method,
      headers: { 'Content-Type': 'application/json', ...headers },
      ...(body === undefined ? {} : { body }),
    })
    recorded.push({
      ...question,
      status: response.status,
      type: response.headers.get('content-type'),
      answer: Buffer.from(await response.arrayBuffer()).toString('latin1'),
    })
  }
  fs.writeFileSync(recordedIn(server), `[\n${recorded.map((one) => JSON.stringify(one)).join(',\n')}\n]\n`)
  return `${recorded.length} answers of ${url} are in ${path.relative(ROOT, recordedIn(server))}`
}
