import { openLesson } from './page.ts'
import { join, newDevice } from './school-fixture.ts'
import { review } from './school-review.ts'
import {
  button,
  dialog,
  enrolled,
  gradesOf,
  handIn,
  LESSON,
  newClass,
  owner,
  school,
  sendAs,
  setUpSchool,
  tab,
} from './school-teaching.ts'
import { expect, test } from './test.ts'

setUpSchool()

test('[SC117] [SC120] [SC152] [SC153] [SC190] an instructor corrects the groups of a lesson that has hand-ins', async ({
  browser,
}) => {
  const learner = await newDevice(browser)
  const { id, link } = await newClass('Groups')
  await join(learner, link, 'Learner One')
  for (const name of ['Learner Two', 'Learner Three']) await enrolled(link, name)
  const set = (what: string, body: object) => sendAs(owner)('PUT', `/api/classes/${id}/${what}`, body)
  await set('scheme', { lessons: { [LESSON]: { isGroupWork: true, release: 'at-once' } } })
  await owner.reload()
  await tab('People')
  await button(owner, 'Form groups…').click()
  for (const name of ['Learner One', 'Learner Two']) await dialog().getByLabel(name).fill('Red')
  await button(dialog(), 'Save the groups').click()
  await expect(button(owner, 'Change the groups…')).toBeVisible()
  await handIn(sendAs(learner), id, ['start', 'solution'])

  await openLesson(learner, `${school.origin}/#/lesson/${LESSON}`)
  await learner.reload()
  await button(learner, 'Hand in').click()
  await expect(dialog(learner)).toContainText('a hand-in also counts for Learner Two.')
  await review(learner, 'group-hand-in')

  await button(owner, 'Change the groups…').click()
  await dialog().getByLabel('Learner Two').fill('')
  await dialog().getByLabel('Learner Three').fill('Red')
  const row = (name: string) => dialog().getByRole('row', { name: `${name}: Your first endpoint` })
  await expect(row('Learner Two')).toContainText(/(\d+) of \1No grade$/)
  await expect(row('Learner Three')).toContainText(/No grade(\d+) of \1$/)
  await expect(dialog()).toContainText('1 learner will no longer pass a lesson.')
  await review(owner, 'regrouping')
  const lesson = dialog().getByRole('checkbox', { name: 'Your first endpoint' })
  await lesson.uncheck()
  await expect(dialog()).toContainText('This changes no grade.')
  await button(dialog(), 'Save the groups').click()

  await button(owner, 'Change the groups…').click()
  await expect(dialog()).toContainText('This lesson uses earlier groups.')
  await lesson.check()
  await expect(row('Learner Three')).toBeVisible()
  await button(dialog(), 'Save the groups').click()
  await tab('Grades')
  await expect(gradesOf('Learner Three')).toContainText('12 of 12')

  const rubric = { pointsMax: 4, startsFull: false, items: [{ id: 'names', text: 'Clear names', points: 4 }] }
  await set(`rubrics/${LESSON}`, { rubric, follows: 0 })
  await owner.reload()
  await tab('Marking')
  const work = owner.getByRole('group', { name: 'Submission' })
  await expect(work.getByRole('heading', { name: 'Learner One, Learner Three' })).toBeVisible()
  await work.press('1')
  await work.getByLabel('Comment for the learner').fill('Typed before the reload.')
  await owner.reload()
  await expect(work.getByLabel('Comment for the learner')).toHaveValue('Typed before the reload.')
  await expect(work.getByLabel('Points from marking')).toHaveText('4 of 4')
  await expect(work.getByText('Not saved')).toBeVisible()
  await work.press('s')
  await expect(owner.getByText('1 of 1 marked')).toBeVisible()
  await expect(work.getByText('Saved', { exact: true })).toBeVisible()
  await owner.reload()
  await expect(work.getByText('Saved', { exact: true })).toBeVisible()
})
