import { join, newDevice } from './school-fixture.ts'
import { review } from './school-review.ts'
import { expect, test } from './test.ts'
import {
  attention,
  button,
  dialog,
  enrolled,
  gradesOf,
  handIn,
  newClass,
  owner,
  region,
  school,
  sendAs,
  tab,
  setUpSchool,
} from './school-teaching.ts'

setUpSchool()

test('[SC110] [SC111] [SC117] [SC118] [SC119] an instructor marks with a rubric, releases, and answers a question', async ({
  browser,
}) => {
  const learner = await newDevice(browser)
  const { id, link } = await newClass('Marking')
  await join(learner, link, 'Learner One')
  const other = await enrolled(link, 'Marked Second')
  await tab('Marking')
  await button(owner, 'Write a rubric').click()
  await dialog().getByLabel('Points from marking').fill('4')
  await dialog().getByLabel('Item 1', { exact: true }).fill('Clear <names>')
  await dialog().getByLabel('Points for item 1').fill('3')
  await button(dialog(), 'Add an item').click()
  await owner.keyboard.type('A return type')
  await dialog().getByLabel('Points for item 2').fill('1')
  await expect(dialog()).toContainText('totals stay the same')
  await owner.keyboard.press('Escape')
  await button(owner, 'Keep editing').click()
  await expect(owner.getByRole('alertdialog')).toBeHidden()
  await review(owner, 'rubric')
  await button(dialog(), 'Save the rubric').click()
  await expect(button(owner, 'Edit the rubric')).toBeVisible()
  for (const send of [sendAs(learner), other.send]) await handIn(send, id, ['start', 'solution'])
  await learner.goto(`${school.origin}/#/school/grades/${id}`)
  await expect(learner.getByRole('main')).toContainText('Results come when your instructor releases them.')
  await review(learner, 'held-grades')

  await tab('Overview')
  await button(attention('needs marking'), 'Mark it').click()
  const work = owner.getByRole('group', { name: 'Submission' })
  await expect(work).toBeFocused()
  await expect(owner.getByText('Results held back')).toBeVisible()
  await work.locator('[data-line][data-sign="+"]').first().click()
  await owner.keyboard.type('Say what it returns.')
  await owner.keyboard.press('Enter')
  await owner.keyboard.press('1')
  await expect(work.getByLabel('Points from marking')).toHaveText('3 of 4')
  await review(owner, 'marking')
  await work.press('s')
  await expect(work.getByRole('heading', { name: 'Marked Second' })).toBeVisible()
  await expect(work).toBeFocused()
  for (const key of '12') await owner.keyboard.press(key)
  await work.getByLabel('Reuse a remark').selectOption('Say what it returns.')
  await work.locator('[data-line][data-sign="+"]').first().click()
  await button(work, 'Say what it returns.').click()
  await expect(work.getByRole('textbox', { name: /^Comment on line/ })).toHaveValue('Say what it returns.')
  await owner.keyboard.press('ControlOrMeta+Enter')
  await expect(owner.getByText('2 of 2 marked')).toBeVisible()
  await expect(work.getByText('Saved', { exact: true })).toBeInViewport()
  await button(owner, 'Release the results…').click()
  await expect(dialog()).toContainText('This changes 2 totals.')
  await review(owner, 'release')
  await button(dialog(), 'Release them').click()
  await expect(button(owner, 'Release the results…')).toBeHidden()
  await expect(region('Notices')).toContainText('The results are released.')

  await learner.goto(`${school.origin}/#/`)
  await learner.reload()
  await learner.getByRole('link', { name: /A new grade or comment in “Your first endpoint”/ }).click()
  await expect(learner.getByRole('list', { name: 'Marks', exact: true })).toHaveText('+3 Clear <names>')
  await expect(learner.getByRole('list', { name: 'Marks not awarded' })).toContainText('A return type')
  await expect(learner.getByRole('main')).toContainText('Say what it returns.')
  await learner.getByLabel('Do you have a question about this grade?').fill('It has a return type.')
  await button(learner, 'Send the question').click()
  await expect(learner.getByText('Your question is waiting for an answer.')).toBeVisible()
  await review(learner, 'feedback')

  await tab('Overview')
  await button(attention('needs an answer'), 'Answer…').click()
  await dialog().getByLabel('Your answer').fill('So it has.')
  // The question and the unsent answer come along to the marking.
  await button(dialog(), 'Open the marking').click()
  await expect(work.getByRole('textbox', { name: 'Your answer' })).toHaveValue('So it has.')
  await owner.keyboard.press('2')
  await button(work, 'Save the mark').click()
  await expect(work.getByText('Saved', { exact: true })).toBeVisible()
  await expect(work.getByLabel('Points from marking')).toHaveText('4 of 4')
  await button(work, 'Send the answer').click()
  await expect(work).toContainText('Answered by The Owner')
  await learner.reload()
  await learner.getByLabel('Do you have a question about this grade?').fill('Is there a bonus?')
  await button(learner, 'Send the question').click()
  await expect(learner.getByText('Your question is waiting for an answer.')).toBeVisible()
  await tab('Grades')
  await gradesOf('Learner One').getByRole('button').first().click()
  await dialog().getByLabel('Your answer').fill('There is now.')
  await dialog().getByLabel('Bonus points').fill('1')
  await expect(dialog().getByRole('group', { name: 'What would change' })).toContainText('Total')
  await review(owner, 'appeal')
  await button(dialog(), 'Save').click()
  await tab('Scheme')
  await owner.getByLabel('Weight of Your first endpoint').fill('0')
  await expect(owner.getByRole('alert').filter({ hasText: 'The weight of “Your first endpoint”' })).toBeVisible()
  await owner.getByLabel('Weight of Your first endpoint').fill('2')
  await review(owner, 'scheme')
  await button(owner, 'Review and save').click()
  await expect(dialog()).toContainText('Your first endpoint: Weight 2')
  await button(dialog(), 'Save the scheme').click()
  await expect(button(owner, 'Review and save')).toBeHidden()
  await tab('Grades')
  const total = await gradesOf('Learner One').getByRole('gridcell').first().innerText()
  await learner.reload()
  await expect(learner.getByRole('main')).toContainText(`You have ${total} points.`)
  await expect(learner.getByRole('main')).toContainText(/So it has\..*There is now\./)

  await tab('People')
  await button(owner, 'Form groups…').click()
  await button(dialog(), 'Draw groups for the rest').click()
  await review(owner, 'groups')
  await button(dialog(), 'Save the groups').click()
  await expect(region('Groups')).toContainText('1 group, and 0 learners without one.')
  await button(owner, 'Standing extension for Learner One').click()
  await dialog().getByLabel('Extra days for every deadline').fill('2')
  await expect(dialog()).toContainText('This changes no grade.')
  await review(owner, 'standing-extension')
  await button(dialog(), 'Save').click()
  await expect(owner.getByText('2 extra days for every deadline')).toBeVisible()

  await tab('Settings')
  await button(owner, 'Archive the class').click()
  await expect(button(owner, 'Bring the class back')).toBeVisible()
  await learner.goto(school.origin)
  await expect(region('Your class', learner)).toContainText('Marking is archived')
  await review(learner, 'archived')
  await learner.getByRole('link', { name: 'Your grades' }).click()
  await expect(learner.getByRole('main')).toContainText(`You have ${total} points.`)
})
