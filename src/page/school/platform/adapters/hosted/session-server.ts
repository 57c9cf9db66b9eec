import { getErrorMessage } from '../../../../../lib/error-message.ts'
import { isRecord } from '../../../../../lib/is-record.ts'
import { MAX_RESUME_DATA_LENGTH, PlatformError, type Session, type Standing } from '../session.ts'
import type { Call, Calls, Reply } from './protocol.ts'

type Handlers = {
  [Name in keyof Calls]: (argument: unknown) => ReturnType<Calls[Name]> | Promise<ReturnType<Calls[Name]>>
}

/** The launcher's side: it holds the platform's session, which outlives a reload of the site in its frame. */
export class SessionServer {
  readonly #handlers: Handlers
  #session: Session | null = null
  #returnAddress: string | null = null
  #saved: string | null = null
  #unsaved: string | undefined

  /** `open` is called only once the site has accepted this platform: some count a visit that ends as completed. */
  constructor(open: () => Session, goTo: (address: string) => void) {
    const session = (): Session => (this.#session ??= open())
    this.#handlers = {
      open: () => session().learner,
      begin: async () => {
        const beginning = await session().begin()
        this.#returnAddress = beginning.returnAddress
        return { ...beginning, room: session().room(beginning.isRecorded ? MAX_RESUME_DATA_LENGTH : 0) }
      },
      report: (standing) => session().report(standingOf(standing)),
      load: () => this.#saved ?? session().load(),
      save: async (resumeData) => {
        const text = textOf(resumeData)
        await session().save(text)
        this.#saved = text
      },
      stage: (unsaved) => {
        this.#unsaved = unsaved === null ? undefined : textOf(unsaved)
      },
      leave: () => {
        if (this.#returnAddress !== null) goTo(this.#returnAddress)
      },
    }
  }

  serve(port: MessagePort): void {
    port.onmessage = async ({ data }: MessageEvent<Call>) => port.postMessage(await this.#replyTo(data))
  }

  end(): void {
    this.#session?.end(this.#unsaved)
  }

  async #replyTo({ id, name, argument }: Call): Promise<Reply> {
    try {
      if (!Object.hasOwn(this.#handlers, name))
        throw new PlatformError('The course package is out of date. Ask your instructor to upload a new one.')
      return { id, value: await this.#handlers[name](argument) }
    } catch (error) {
      return error instanceof PlatformError
        ? { id, problem: error.message, canRetry: error.canRetry }
        : { id, problem: `The request failed with “${getErrorMessage(error)}”.`, canRetry: true }
    }
  }
}

function standingOf(value: unknown): Standing {
  const { score, isComplete } = isRecord(value) ? value : ({} as Record<string, unknown>)
  if (typeof score === 'number' && score >= 0 && score <= 1 && typeof isComplete === 'boolean')
    return { score, isComplete }
  throw new TypeError('this is not a result')
}

function textOf(value: unknown): string {
  if (typeof value === 'string' && value.length <= MAX_RESUME_DATA_LENGTH) return value
  throw new TypeError('this is not resume data')
}
