import { useRef, type ReactNode } from 'react'
import { Button } from '../design/index.ts'
import type { ButtonProps } from '../design/Button.tsx'

interface FilePickerProps extends Pick<ButtonProps, 'icon' | 'size' | 'variant' | 'isDisabled'> {
  /** The types of file that can be chosen. Without them, a folder is chosen. */
  accept?: string
  onPick(files: File[]): void
  children: ReactNode
}

/** A button that opens the browser's file chooser. */
export function FilePicker({ accept, onPick, children, ...button }: FilePickerProps) {
  const input = useRef<HTMLInputElement>(null)
  return (
    <>
      <Button {...button} onPress={() => input.current?.click()}>
        {children}
      </Button>
      <input
        ref={input}
        type="file"
        hidden
        {...(accept === undefined ? { webkitdirectory: '' } : { accept })}
        onChange={({ currentTarget }) => {
          const picked = [...(currentTarget.files ?? [])]
          // Otherwise choosing the same file again would not count as a change.
          currentTarget.value = ''
          if (picked.length > 0) onPick(picked)
        }}
      />
    </>
  )
}
