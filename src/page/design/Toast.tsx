import { useId, useRef, type FocusEvent } from 'react'
import { createPortal } from 'react-dom'
import { X } from 'lucide-react'
import { useStore } from 'zustand/react'
import { createStore } from 'zustand/vanilla'
import { escapeBidi } from '../../lib/escape-bidi.ts'
import { Button, IconButton } from './Button.tsx'
import { Mark, type Meaning } from './Mark.tsx'
import { withManualLinks } from './manual-links.tsx'
import styles from './Toast.module.css'

interface ToastMessage {
  text: string
  meaning?: Meaning | undefined
  action?: { title: string; run(): void } | undefined
}

/** `timeout`: ms until it disappears by itself; null if it does not. */
interface Shown extends ToastMessage {
  key: number
  timeout: number | null
}

const MAX_VISIBLE_TOASTS = 2
const messages = createStore<readonly Shown[]>(() => [])
const timers = new Map<number, ReturnType<typeof setTimeout>>()
let last = 0

function close(key: number): void {
  messages.setState((all) => all.filter((one) => one.key !== key), true)
  follow()
}

/** Starts the timers of visible messages. Those behind them wait for their turn. */
function follow(): void {
  for (const [i, { key, timeout }] of messages.getState().entries()) {
    if (i < MAX_VISIBLE_TOASTS && timeout !== null && !timers.has(key))
      timers.set(
        key,
        setTimeout(() => close(key), timeout),
      )
  }
  const kept = new Set(messages.getState().map(({ key }) => key))
  for (const key of timers.keys()) if (!kept.has(key)) stop(key)
}

function stop(key: number): void {
  clearTimeout(timers.get(key))
  timers.delete(key)
}

function add(message: ToastMessage, timeout: number | null): () => void {
  const key = ++last
  messages.setState((all) => [{ ...message, key, timeout }, ...all], true)
  follow()
  return () => close(key)
}

/**
 * Shows a short message until its time is up or the returned function is called. Never use it as the only place for an
 * error.
 */
export const closableToast = (text: string, meaning?: Meaning, action?: ToastMessage['action']): (() => void) =>
  add({ text, meaning, action }, action === undefined ? 6000 : 15_000)

export const toast = (...message: Parameters<typeof closableToast>): void => void closableToast(...message)

/** Does the same without an icon, for the result of a command. */
export const plainToast = (text: string, action?: ToastMessage['action']): void => toast(text, undefined, action)

/** Closes the messages that offer an action, for when what they would act on has gone. */
export function closeActionToasts(): void {
  for (const { key, action } of messages.getState()) if (action) close(key)
}

/** Shows a message until it is dismissed or the returned function is called. */
export const persistentToast = (text: string): (() => void) => add({ text }, null)

/** Renders the toasts; use it once per page. They stay while the pointer or the focus is on them. */
export function Toasts() {
  const shown = useStore(messages).slice(0, MAX_VISIBLE_TOASTS)
  const before = useRef<Element | null>(null)
  if (shown.length === 0) return null
  const stay = () => {
    for (const key of timers.keys()) stop(key)
  }
  const onFocus = ({ currentTarget, relatedTarget }: FocusEvent) => {
    stay()
    if (!currentTarget.contains(relatedTarget)) before.current = relatedTarget
  }
  const dismiss = (key: number) => {
    close(key)
    if (before.current instanceof HTMLElement) before.current.focus()
  }
  return createPortal(
    // React Aria's dialogs leave what has this mark in reach.
    <section
      aria-label="Notices"
      data-react-aria-top-layer="true"
      className={styles.region}
      onPointerEnter={stay}
      onPointerLeave={follow}
      onFocus={onFocus}
      onBlur={follow}
    >
      {shown.map(({ key, ...message }) => (
        <Toast key={key} {...message} onClose={() => dismiss(key)} />
      ))}
    </section>,
    document.body,
  )
}

function Toast({ text, meaning, action, onClose }: ToastMessage & { onClose(): void }) {
  const id = useId()
  return (
    <div role="alertdialog" aria-labelledby={id} className={styles.toast}>
      {meaning !== undefined && <Mark meaning={meaning} size={10} />}
      <div id={id} role="alert" className={styles.content}>
        {withManualLinks(escapeBidi(text))}
      </div>
      {action !== undefined && (
        <Button
          size="sm"
          onPress={() => {
            action.run()
            onClose()
          }}
        >
          {action.title}
        </Button>
      )}
      <IconButton label="Dismiss" size="sm" onPress={onClose}>
        <X />
      </IconButton>
    </div>
  )
}
