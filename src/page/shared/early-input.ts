/** The keys that index.html recorded before the page could act on them. */
interface EarlyKeys {
  isActing: boolean
  kept: KeyboardEvent[]
}

declare global {
  interface Window {
    earlyKeys?: EarlyKeys
  }
}

/** From now on, lets the page handle keys and replays those that came too early. Returns a function that ends this. */
export function actOnKeys(): () => void {
  const early = window.earlyKeys
  if (early === undefined) return () => {}
  const { kept } = early
  Object.assign(early, { isActing: true, kept: [] })
  // A shortcut that was pressed again because nothing happened counts once.
  const isFirst = (event: KeyboardEvent, i: number) =>
    isLetter(event) || kept.findIndex((other) => isSame(other, event)) === i
  for (const event of kept.filter(isFirst)) window.dispatchEvent(new KeyboardEvent('keydown', event))
  return () => {
    early.isActing = false
  }
}

const isLetter = ({ key, ctrlKey, metaKey, altKey }: KeyboardEvent): boolean =>
  key.length === 1 && !ctrlKey && !metaKey && !altKey
const isSame = (event: KeyboardEvent, other: KeyboardEvent): boolean =>
  (['code', 'key', 'ctrlKey', 'metaKey', 'altKey', 'shiftKey'] as const).every((part) => event[part] === other[part])

type Field = 'palette' | 'code' | 'terminal' | 'search'
let typing: { into: Field; text: string; cancel?: (() => void) | undefined } | null = null

/** Keeps everything typed from now on for a field that is still loading. Escape discards that, and calls `cancel`. */
export function bufferTyping(into: Field, cancel?: () => void): void {
  typing = { into, text: '', cancel }
  window.addEventListener('keydown', keepKey, true)
  window.addEventListener('pointerdown', discardTyping, true)
}

/** Returns the text that was typed for this field, which now has the focus; null if there is none. */
export function takeTyping(into: Field): string | null {
  if (typing?.into !== into) return null
  const { text } = typing
  discardTyping()
  return text
}

/** Once something else gets the focus, typing belongs there. */
export function discardTyping(): void {
  typing = null
  window.removeEventListener('keydown', keepKey, true)
  window.removeEventListener('pointerdown', discardTyping, true)
}

/** These keys must not reach the element that still has the focus. */
function keepKey(event: KeyboardEvent): void {
  if (typing === null || event.ctrlKey || event.metaKey || event.altKey) return
  event.preventDefault()
  event.stopPropagation()
  if (event.key === 'Escape') {
    typing.cancel?.()
    discardTyping()
  } else if (event.key === 'Backspace') typing.text = typing.text.slice(0, -1)
  else if (event.key === 'Enter' && (typing.into === 'code' || typing.into === 'terminal')) typing.text += '\n'
  else if (event.key.length === 1) typing.text += event.key
}
