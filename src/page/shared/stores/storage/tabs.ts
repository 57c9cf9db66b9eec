import type { TabChannel, TabMessage } from './types.ts'

/**
 * The channel between this browser's tabs that have this site open with the work of the same `owner`. Without
 * BroadcastChannel, the version numbers still prevent lost edits.
 */
export function openTabChannel<Message = TabMessage>(owner = '', topic = 'lessons'): TabChannel<Message> {
  if (typeof BroadcastChannel === 'undefined') return { post: () => {}, listen: () => () => {} }
  const channel = new BroadcastChannel(`faultline:${topic}${owner === '' ? '' : `:${owner}`}`)
  return {
    post: (message) => channel.postMessage(message),
    isHidden: () => document.hidden,
    listen(listener) {
      const onMessage = (event: MessageEvent<Message>) => listener(event.data)
      channel.addEventListener('message', onMessage)
      return () => channel.removeEventListener('message', onMessage)
    },
  }
}
