import { OPEN_AGAIN, PlatformError, type Session } from '../session.ts'
import { HELLO, WELCOME, type Call, type Calls, type Reply } from './protocol.ts'

/** The launcher listens before it opens the frame, so only a page that is no launcher takes this long (ms). */
const WAIT_MS = 10_000

/** Returns the session that the launcher around this page holds. `allowed`: the origins of the site's platforms. */
export async function remoteSession(own: Window, allowed: readonly string[]): Promise<Session> {
  const { origin, port } = await welcome(own)
  if (!allowed.includes(origin)) {
    throw new PlatformError(
      `This site does not send results to ${origin}. ` +
        `Ask your instructor to rebuild the site with \`--allow-platform ${origin}\`.`,
    )
  }
  const call = callerOf(port)
  const stage = (unsaved?: string): void => void call('stage', unsaved ?? null).catch(() => {})
  let room = 0
  return {
    // Two platforms may give their learners the same numbers.
    learner: `${origin} ${await call('open')}`,
    async begin() {
      const beginning = await call('begin')
      room = beginning.room
      return beginning
    },
    report: (standing) => call('report', standing),
    load: () => call('load'),
    room: () => room,
    save: (resumeData) => call('save', resumeData),
    stage,
    leave: () => void call('leave').catch(() => {}),
    // The visit ends with the launcher's page, not with this one.
    end: stage,
  }
}

function welcome(own: Window): Promise<{ origin: string; port: MessagePort }> {
  return new Promise((resolve, reject) => {
    const giveUp = (): void => reject(new PlatformError(`This page was opened outside the platform. ${OPEN_AGAIN}`))
    if (own.parent === own) return giveUp()
    const timer = setTimeout(giveUp, WAIT_MS)
    own.addEventListener('message', ({ source, origin, data, ports: [port] }) => {
      if (source !== own.parent || data !== WELCOME || port === undefined) return
      clearTimeout(timer)
      resolve({ origin, port })
    })
    own.parent.postMessage(HELLO, '*')
  })
}

function callerOf(port: MessagePort) {
  const waiting = new Map<number, (reply: Reply) => void>()
  let last = 0
  port.onmessage = ({ data }: MessageEvent<Reply>) => {
    waiting.get(data.id)?.(data)
    waiting.delete(data.id)
  }
  return <Name extends keyof Calls>(name: Name, ...[argument]: Parameters<Calls[Name]>) =>
    new Promise<ReturnType<Calls[Name]>>((resolve, reject) => {
      waiting.set(++last, (reply) =>
        'problem' in reply
          ? reject(new PlatformError(reply.problem, reply))
          : resolve(reply.value as ReturnType<Calls[Name]>),
      )
      port.postMessage({ id: last, name, argument } satisfies Call)
    })
}
