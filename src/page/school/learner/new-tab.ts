import type { Session } from '../../shared/stores/school/client.ts'

/**
 * [SC79] A frame's storage is separate from that of a tab, so the frame passes its session on in a message. Each side
 * trusts only the other's window, and only while that shows a page of this school.
 */
export interface Handover {
  session: Session
  classId: string | undefined
  path: string
}

const READY = 'faultline:new-tab-ready'

/** Resolves to the first message from that window that `isWanted`. */
const messageFrom = (other: Window, isWanted: (data: unknown) => boolean): Promise<unknown> =>
  new Promise((resolve) => {
    addEventListener('message', function listen({ source, origin, data }: MessageEvent<unknown>) {
      if (source !== other || origin !== location.origin || !isWanted(data)) return
      removeEventListener('message', listen)
      resolve(data)
    })
  })

/** Call it in a click. Resolves once the tab has been told, or rejects with a message for the learner. */
export async function openTab(handover: () => Promise<Handover>): Promise<void> {
  const tab = open(new URL('#/school/new-tab', location.href))
  if (tab === null) throw new Error('The new tab was blocked. Allow pop-ups for this page, or use full screen.')
  await messageFrom(tab, (data) => data === READY)
  tab.postMessage(await handover(), location.origin)
}

export async function receiveHandover(frame: Window): Promise<Handover> {
  const arriving = messageFrom(frame, (data) => typeof (data as Partial<Handover> | null)?.session?.token === 'string')
  frame.postMessage(READY, location.origin)
  return (await arriving) as Handover
}
