import { useEffect, useEffectEvent, type RefObject } from 'react'
import { DIGITS } from './MarkFields.tsx'

interface Marker {
  isBusy: boolean
  isReadOnly: boolean
  items: { id: string }[]
  toggle(item: string): void
  save(): void
  step(by: 1 | -1): void
  leaveField(): void
}

/** Undefined if the key means nothing here. */
function findAction(event: KeyboardEvent, marker: Marker): (() => void) | undefined {
  const { key, ctrlKey, metaKey, altKey, shiftKey } = event
  const target = event.target as Element
  const isTyping = target.matches('textarea, select, input:not([type=checkbox])')
  const plain = isTyping || ctrlKey || metaKey || altKey ? '' : key.toLowerCase()
  if (plain === 'n' || plain === 'p') return () => marker.step(plain === 'n' ? 1 : -1)
  if (marker.isReadOnly) return undefined
  if (plain === 's' || (key === 'Enter' && (ctrlKey || metaKey))) {
    // The only form here is the answer to a question.
    const form = isTyping && target.closest('form')
    return () => (form ? form.requestSubmit() : marker.save())
  }
  const ends = key === 'Enter' && !shiftKey && target.matches('[data-ends-on-enter]')
  if (ends || (isTyping && key === 'Escape')) return () => marker.leaveField()
  const item = marker.items.slice(0, DIGITS)[Number(plain) - 1]
  return item && (() => marker.toggle(item.id))
}

/** The keys work in the whole tab around `region`, because a dialog returns the focus to a button above it. */
export function useMarkingKeys(region: RefObject<HTMLElement | null>, marker: Marker): void {
  const onKeyDown = useEffectEvent((event: KeyboardEvent) => {
    const action = event.repeat || event.isComposing || marker.isBusy ? undefined : findAction(event, marker)
    if (action === undefined) return
    event.preventDefault()
    action()
  })
  useEffect(() => {
    const panel = region.current!.closest<HTMLElement>('[role=tabpanel]')!
    const listener = (event: KeyboardEvent) => onKeyDown(event)
    panel.addEventListener('keydown', listener)
    return () => panel.removeEventListener('keydown', listener)
  }, [region])
}
