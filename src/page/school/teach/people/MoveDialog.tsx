import { useState } from 'react'
import type { Person } from '../../../../contract/school-teach.ts'
import { Dialog } from '../../../design/Dialog.tsx'
import { Button, toast } from '../../../design/index.ts'
import { Form } from '../../parts.tsx'
import { useActiveClasses, useSchool } from '../../use-school.ts'
import { closeDialog } from '../../staff/close-dialog.ts'
import { Options, ReasonField, Select } from '../../staff/controls.tsx'
import { ShownEffect } from '../../staff/effects/ShownEffect.tsx'
import { usePreview } from '../../staff/effects/use-preview.ts'
import common from '../../staff/teach.module.css'

interface Section {
  id: string
  name: string
}

/** The classes, other than this one, between which the user can move learners. */
export const useOtherSections = (own: string): Section[] =>
  useActiveClasses().filter(({ id, role }) => id !== own && role === 'instructor')

interface MoveProps {
  learner: Person
  from: Section
  /** Where they can go. There is at least one. */
  choices: readonly Section[]
  onMoved(): void
}

export function MoveButton({ opener, label, ...move }: MoveProps & { opener: string; label: string }) {
  const [isOpen, setOpen] = useState(false)
  return (
    <>
      <Button size="sm" aria-label={label} onPress={() => setOpen(true)}>
        {opener}
      </Button>
      {isOpen && <MoveDialog {...move} onClose={() => setOpen(false)} />}
    </>
  )
}

/** [SC121, SC122] */
export function MoveDialog({ learner, from, choices, onMoved, onClose }: MoveProps & { onClose(): void }) {
  const school = useSchool()
  const [chosen, setChosen] = useState(choices.length === 1 ? choices[0]!.id : '')
  const to = choices.find(({ id }) => id === chosen)
  const path = `/api/classes/${from.id}/members/${learner.id}/class`
  const { effect, problem } = usePreview(path, to ? { to: to.id } : null)
  const move = async ({ reason }: Record<string, string>) => {
    if (effect === undefined && problem === '') throw new Error('Wait for the preview of their new grades.')
    await school.request('PUT', path, { to: chosen, reason })
    closeDialog(onClose)
    toast(`${learner.name} is now in ${to!.name}.`)
    onMoved()
  }
  return (
    <Dialog title={`Move ${learner.name} from ${from.name}?`} isOpen onClose={onClose}>
      <div className={common.stack}>
        <p>
          Their work, attempts, exams, marks, exceptions and history go with them. The new class’s deadlines and scheme
          then apply.
        </p>
        <Form button="Move them" isPrimary onSubmit={move}>
          <Select label="Move to" required value={chosen} onChange={({ target }) => setChosen(target.value)}>
            <option value="" disabled>
              Choose a class
            </option>
            <Options of={choices.map(({ id, name }) => [id, name])} />
          </Select>
          {to && <ShownEffect effect={effect} problem={problem} />}
          <ReasonField />
        </Form>
      </div>
    </Dialog>
  )
}
