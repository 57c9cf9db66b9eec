import { HttpResponse } from 'msw'
import { delay } from '../world.ts'
import { account, admitCall, nextQueued } from './account.ts'
import { ApiError, errorForStatus, rejectUnknownParams, unknownModel } from './errors.ts'
import { splitIntoTokens, type Script } from './script.ts'

const WAIT = 80

/** Responds to POST /embeddings from the stored vectors. It never makes one up. */
export async function embed(body: Record<string, unknown>, { embeddings = {} }: Script): Promise<Response> {
  rejectUnknownParams(body, ['model', 'input', 'encoding_format', 'user'])
  const model = String(body['model'])
  if (!Object.hasOwn(embeddings, model)) throw unknownModel(body['model'], embeddings)
  const texts = [body['input']].flat()
  if (texts.length === 0 || !texts.every((text) => typeof text === 'string'))
    throw new ApiError(400, 'input must be a string, or a list of at least one string.', { param: 'input' })
  const stored = new Map(Object.entries(embeddings[model]!).map(([text, vector]) => [spaced(text), vector]))
  const vectors = texts.map((text) => unitVector(stored.get(spaced(text)) ?? notStored(text, model)))
  const { status, wait = WAIT } = nextQueued(model)
  await delay(wait)
  if (status !== undefined) throw errorForStatus(status)
  const { request, now } = account()
  const input = texts.reduce((sum, text) => sum + splitIntoTokens(text).length, 0)
  admitCall({ request, model, at: now, input, output: 0, isStream: false, wait, each: 0, trouble: undefined })
  const data = vectors.map((vector, index) => ({
    object: 'embedding',
    index,
    embedding:
      body['encoding_format'] === 'base64' ? btoa(String.fromCharCode(...new Uint8Array(vector.buffer))) : [...vector],
  }))
  return HttpResponse.json({ object: 'list', data, model, usage: { prompt_tokens: input, total_tokens: input } })
}

const spaced = (text: string): string => text.trim().replaceAll(/\s+/g, ' ')

function unitVector(base64: string): Float32Array {
  const numbers = Int8Array.from(atob(base64), (byte) => byte.charCodeAt(0))
  const length = Math.sqrt(numbers.reduce((sum, one) => sum + one * one, 0))
  return Float32Array.from(numbers, (one) => one / length)
}

function notStored(text: string, model: string): never {
  const shown = JSON.stringify(text.length > 120 ? `${text.slice(0, 120)}...` : text)
  const message = `There is no stored embedding of ${shown}. The scripted provider cannot run ${model}: it only has vectors that were computed beforehand. Use one of the lesson's texts, or a real provider.`
  throw new ApiError(400, message, { code: 'embedding_not_stored', param: 'input' })
}
