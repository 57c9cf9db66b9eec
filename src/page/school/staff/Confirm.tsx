import { useState, type ReactNode } from 'react'
import { Dialog } from '../../design/Dialog.tsx'
import { Button } from '../../design/index.ts'
import { Form } from '../parts.tsx'
import { closeDialog } from './close-dialog.ts'
import { FormEffect, type RequestOf } from './effects/FormEffect.tsx'
import styles from './teach.module.css'

interface ConfirmProps {
  /** The button that asks, and its name for screen readers if several look alike. */
  opener: string
  label?: string
  title: string
  button: string
  onConfirm(values: Record<string, string>): Promise<unknown>
  fields?: ReactNode
  /** For an action, whose effect it then shows. */
  preview?: RequestOf
  /** Says what will happen. */
  children: ReactNode
}

/** A button that says what will happen, and asks first. */
export function Confirm({ opener, label, title, button, onConfirm, fields, preview, children }: ConfirmProps) {
  const [isOpen, setOpen] = useState(false)
  return (
    <>
      <Button size="sm" aria-label={label} onPress={() => setOpen(true)}>
        {opener}
      </Button>
      {isOpen && (
        <Dialog title={title} isOpen onClose={() => setOpen(false)}>
          <div className={styles.stack}>
            <p>{children}</p>
            <Form
              button={button}
              isPrimary
              onSubmit={(values) => onConfirm(values).then(() => closeDialog(() => setOpen(false)))}
            >
              {fields}
              {preview && <FormEffect requestOf={preview} />}
            </Form>
          </div>
        </Dialog>
      )}
    </>
  )
}
