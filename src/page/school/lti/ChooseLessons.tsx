import { useState } from 'react'
import { TOTAL, type Choice, type DeepLinkResponse } from '../../../contract/school-lti.ts'
import { Button } from '../../design/index.ts'
import { Form, SchoolPage } from '../parts.tsx'
import { useSchool } from '../use-school.ts'
import styles from './lti.module.css'

/** No lesson has this id. */
const HOME = ''

function returnToPlatform({ url, jwt }: DeepLinkResponse): void {
  const form = Object.assign(document.createElement('form'), { method: 'post', action: url })
  form.append(Object.assign(document.createElement('input'), { type: 'hidden', name: 'JWT', value: jwt }))
  document.body.append(form)
  form.submit()
}

/** [SC43] */
export function ChooseLessons({ choice: { ticket, isMultiple, lessons } }: { choice: Choice }) {
  const school = useSchool()
  const [chosen, setChosen] = useState<readonly string[]>([])
  const ids = lessons.map(({ id }) => id)
  const hasAll = ids.every((id) => chosen.includes(id))
  const add = () => {
    const body = {
      ticket,
      lessons: [...ids, TOTAL].filter((id) => chosen.includes(id)),
      hasHome: chosen.includes(HOME),
    }
    return school.request<DeepLinkResponse>('POST', '/api/lti/choices', body).then(returnToPlatform)
  }
  const set = (some: readonly string[], isOn: boolean) =>
    setChosen([...chosen.filter((id) => isMultiple && !some.includes(id)), ...(isOn ? some : [])])
  const option = (id: string, title: string) => (
    <label key={id}>
      <input
        type={isMultiple ? 'checkbox' : 'radio'}
        name="activity"
        checked={chosen.includes(id)}
        onChange={({ target }) => set([id], target.checked)}
      />
      {title}
    </label>
  )
  return (
    <SchoolPage title={isMultiple ? 'Choose lessons' : 'Choose a lesson'}>
      <Form button="Add to the course" isPrimary onSubmit={add}>
        <fieldset className={styles.choices}>
          <legend>A lesson or a scheduled defence becomes an activity with its own grade.</legend>
          {isMultiple && ids.length > 1 && (
            <Button size="sm" onPress={() => set(ids, !hasAll)}>
              {hasAll ? 'Clear the selection' : 'Select all lessons'}
            </Button>
          )}
          {lessons.map(({ id, title }) => option(id, title))}
        </fieldset>
        <fieldset className={styles.choices}>
          <legend>The front page has no grade. It takes the staff to the class’s page.</legend>
          {option(HOME, 'The course’s front page')}
        </fieldset>
        <fieldset className={styles.choices}>
          <legend>
            The total follows the class’s grading scheme. In the platform, count the total or the lessons, not both.
          </legend>
          {option(TOTAL, 'The total')}
        </fieldset>
      </Form>
    </SchoolPage>
  )
}
