import { useState } from 'react'
import { useLocation } from 'wouter'
import type { Roster } from '../../../contract/school-teach.ts'
import { Field, Form } from '../parts.tsx'
import { useResource } from '../use-resource.ts'
import { useSchool } from '../use-school.ts'
import { classAddress } from '../staff/addresses.ts'
import { Archive } from './Archive.tsx'
import { Card, Loading, Stale, Tick } from '../staff/controls.tsx'
import { FormEffect, type ActionRequest } from '../staff/effects/FormEffect.tsx'
import styles from '../staff/teach.module.css'
import { TIME_ZONE } from '../staff/times.ts'
import { useClass } from '../staff/use-class.ts'

const SWITCHES = [
  { name: 'isOpen', label: 'Open enrolment', hint: 'Anybody can join the class from the sign-in page.' },
  {
    name: 'isRosterOnly',
    label: 'Admit only those on the roster',
    hint: 'Once you import a roster, new learners need their personal link, or single sign-on with a listed number or email.',
  },
  {
    name: 'handsInOnPass',
    label: 'Hand in on a pass',
    hint: 'Where attempts are unlimited, work that passes its checks is handed in automatically.',
  },
  {
    name: 'holdsCertificate',
    label: 'Hold back the course’s certificate',
    hint: 'Use this while lessons are still to be added, so that nobody gets the certificate too early.',
  },
] as const

/** 52 weeks, so that each date keeps its day of the week. */
const YEAR = 364

export function Settings() {
  const school = useSchool()
  const { path, isInstructor, canEdit } = useClass()
  const { data: roster, problem, reload } = useResource<Roster>(`${path}/members`)
  const [state, setState] = useState<'loaded' | 'edited' | 'saved'>('loaded')
  if (roster === undefined) return <Loading what="the settings" problem={problem} />
  const requestOf = (values: Record<string, string>): ActionRequest => {
    const switches = Object.fromEntries(SWITCHES.map(({ name }) => [name, name in values]))
    return ['PUT', path, { name: values['name'], ...switches }]
  }
  const save = async (values: Record<string, string>) => {
    await school.request(...requestOf(values))
    await school.refresh()
    setState('saved')
    reload()
  }
  const fields = (
    <fieldset className={styles.fieldset} disabled={!canEdit} onChange={() => setState('edited')}>
      <Field label="Name of the class" name="name" required defaultValue={roster.name} />
      {SWITCHES.map((one) => (
        <Tick key={one.name} {...one} defaultChecked={roster[one.name]} />
      ))}
    </fieldset>
  )
  return (
    <div className={styles.columns}>
      <Card title="This class">
        <Stale problem={problem} />
        {canEdit ? (
          <Form button="Save" isPrimary onSubmit={save}>
            {fields}
            {state === 'edited' && <FormEffect requestOf={requestOf} />}
          </Form>
        ) : (
          fields
        )}
        {state === 'saved' && <p role="status">Saved.</p>}
      </Card>
      {isInstructor && (
        <div className={styles.stack}>
          <NextTerm />
          <Archive />
        </div>
      )}
    </div>
  )
}

/** [SC64] */
function NextTerm() {
  const school = useSchool()
  const { path } = useClass()
  const [, goTo] = useLocation()
  const copy = async ({ name, days }: Record<string, string>) => {
    const body = { name, days: Number(days), timeZone: TIME_ZONE }
    const { id } = await school.request<{ id: string }>('POST', `${path}/copies`, body)
    await school.refresh()
    goTo(classAddress(id, 'dates'))
  }
  return (
    <Card title="Another term or section">
      <p className={styles.soft}>
        A copy has this class’s instructors and its saved rules, and no learners. With {YEAR} days, each date falls on
        the same day of the week next year. For a section, move them by 0 days; you can then move learners to it under
        People.
      </p>
      <Form button="Copy the class" onSubmit={copy}>
        <div className={styles.fields}>
          <Field label="Name of the copy" name="name" required />
          <Field label="Days to shift the dates by" name="days" type="number" min={0} required defaultValue={YEAR} />
        </div>
      </Form>
    </Card>
  )
}
