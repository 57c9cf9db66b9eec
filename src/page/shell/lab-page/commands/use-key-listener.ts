import { useLayoutEffect } from 'react'
import { tinykeys } from 'tinykeys'
import type { SettingsStore } from '../../../shared/stores/settings.ts'
import { MODAL_ATTRIBUTE } from '../../../design/index.ts'
import type { Command } from './commands.ts'
import { actOnKeys } from '../../../shared/early-input.ts'

/** Matches open dialogs, but not one that is fading out. */
const IN_THE_WAY = `[${MODAL_ATTRIBUTE}]:not([data-exiting])`

/**
 * Listens for the keys of all commands, before the editor does. Gets the commands anew at each keystroke, because their
 * actions depend on the stores and an older list would be stale.
 */
export function useKeyListener(commands: () => Command[], settings: SettingsStore): void {
  // Updates in the same frame as the buttons. On a slow machine, a keystroke could otherwise come in between.
  useLayoutEffect(() => {
    const press = (keys: string) => (event: KeyboardEvent) => {
      if (document.querySelector(IN_THE_WAY) !== null) return
      const command = commands().find((command) => command.keys === keys)
      if (command === undefined || ((command.plain === true || typesCode(event)) && isTyping(event.target))) return
      if (command.outsideEditor === true && isInEditor(event.target)) return
      if (command.plain === true && !settings.getState().singleKeys) return
      // The key is handled even if the command is disabled: Ctrl+S must never open the browser's dialog to save the
      // page.
      event.preventDefault()
      event.stopPropagation()
      if (command.enabled !== false) command.run()
    }
    const bindings = Object.fromEntries(
      commands().flatMap(({ keys }) => (keys === undefined ? [] : [[toKeyBinding(keys), press(keys)]])),
    )
    const stopListening = tinykeys(window, bindings, { capture: true, ignore: () => false })
    const stopActing = actOnKeys()
    return () => {
      stopActing()
      stopListening()
    }
  }, [commands, settings])
}

/**
 * Converts "Ctrl+Enter" to tinykeys' notation. Letters and digits are identified by their position on the keyboard,
 * because Alt changes the character that they type.
 */
export function toKeyBinding(keys: string): string {
  const parts = keys.split('+')
  const key = parts.at(-1) ?? ''
  const modifiers = parts.slice(0, -1).map((part) => (part === 'Ctrl' ? '$mod' : part))
  // Whether ? needs Shift depends on the keyboard.
  if (key === '?') return '[Shift]+?'
  return [...modifiers, codeOf(key)].join('+')
}

const CODES: Record<string, string> = {
  '.': 'Period',
  ',': 'Comma',
  '[': 'BracketLeft',
  ']': 'BracketRight',
  '\\': 'Backslash',
}

function codeOf(key: string): string {
  if (/^[A-Z]$/.test(key)) return `Key${key}`
  if (/^\d$/.test(key)) return `Digit${key}`
  return CODES[key] ?? key
}

/**
 * On some keyboards, Alt with a letter or digit types a character that code needs: @ is Alt+L and [ is Alt+5 on a
 * German Mac. In the editor, these keys must type that character.
 */
export const typesCode = ({
  altKey,
  shiftKey,
  code,
  key,
}: Pick<KeyboardEvent, 'altKey' | 'shiftKey' | 'code' | 'key'>): boolean =>
  altKey && !shiftKey && /^(Key|Digit)/.test(code) && /^[!-/:-@[-`{-~]$/.test(key)

const isTyping = (target: EventTarget | null): boolean =>
  target instanceof HTMLElement &&
  (target.isContentEditable || /^(INPUT|TEXTAREA|SELECT)$/.test(target.tagName) || isInEditor(target))

/** The editor's menus open beside it, inside the same component. */
const isInEditor = (target: EventTarget | null): boolean =>
  target instanceof Element && target.closest('.monaco-editor, .monaco-component') !== null
