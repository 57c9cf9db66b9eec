import type { ReactNode, RefObject } from 'react'
import { Menu as AriaMenu, MenuItem, Popover, Separator } from 'react-aria-components'
import { Kbd } from './Kbd.tsx'
import { classes } from './classes.ts'
import styles from './Menu.module.css'

export type MenuEntry =
  | {
      id: string
      title: string
      /** Of the title, if that is not the page's. */
      language?: { lang: string; dir: string }
      icon?: ReactNode
      keys?: string | undefined
      danger?: boolean
      disabled?: boolean
      current?: boolean
      onSelect(): void
    }
  | 'line'

/** The list that a menu's button opens. */
export function MenuList({
  label,
  entries,
  of,
  isOpen,
  onClose,
}: {
  label: string
  entries: readonly MenuEntry[]
  of: RefObject<HTMLButtonElement | null>
  isOpen: boolean
  onClose(): void
}) {
  // When opened by keyboard, the first entry is selected at once.
  const isByKeyboard = of.current?.matches(':focus-visible') ?? false
  return (
    <Popover
      triggerRef={of}
      isOpen={isOpen}
      onOpenChange={(open) => {
        if (!open) onClose()
      }}
      placement="bottom start"
      offset={4}
      className={styles.popover!}
    >
      <AriaMenu aria-label={label} autoFocus={isByKeyboard ? 'first' : true} onClose={onClose} className={styles.menu!}>
        {entries.map((entry, i) =>
          entry === 'line' ? (
            <Separator key={`line-${i}`} className={styles.line!} />
          ) : (
            <MenuItem
              key={entry.id}
              id={entry.id}
              textValue={entry.title}
              isDisabled={entry.disabled ?? false}
              onAction={entry.onSelect}
              className={classes(
                styles.item,
                entry.danger === true && styles.danger,
                entry.current === true && styles.current,
              )}
            >
              {entry.icon}
              <span className={styles.title}>
                <span {...entry.language}>{entry.title}</span>
                {entry.current === true && <span className="visually-hidden"> (you are here)</span>}
              </span>
              {entry.keys !== undefined && <Kbd keys={entry.keys} />}
            </MenuItem>
          ),
        )}
      </AriaMenu>
    </Popover>
  )
}
