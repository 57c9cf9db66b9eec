import fs from 'node:fs'
import path from 'node:path'
import { unzipSync } from 'fflate'
import { describe, expect, it, onTestFinished } from 'vitest'
import type { Results } from '../../src/grading/results.ts'
import { readSchoolCourse } from '../../src/school/school.ts'
import { folder } from '../cli/faultline.ts'
import { classOf } from './made-up.ts'
import { COURSE } from './platforms/course.ts'
import { capturePrinting, grade, ROSTER, upload } from './stated-points.ts'

const [HELLO, GOODBYE] = ['01-part/01-hello', '01-part/02-goodbye']

describe('[GR12] a scheme', () => {
  const uploads = {
    ...upload('Ann', '01-hello', 4),
    ...upload('Ann', '02-goodbye', 1),
    ...upload('Bob', '02-goodbye', 3),
  }
  const totalsOf = ({ totals }: Results) => totals!.slice(0, 3).map(({ total, outOf }) => `${total}/${outOf}`)

  it.each([
    ['lessons: {01-hello: {weight: 2.5}}', ['11/14', '3/14', '0/14']],
    ['lessons: {01-hello: {counts: practice}}', ['1/4', '3/4', '0/4']],
    ['lessons: {01-hello: {counts: bonus}}', ['5/4', '3/4', '0/4']],
    ['drop_lowest: 5', ['4/4', '3/4', '0/4']],
    ['drop_lowest: 1\nlessons: {02-goodbye: {counts: always}}', ['5/8', '3/8', '0/8']],
    ['lessons: {01-hello: {weight: 2, overrides: {Bob: {excused: true}}}}', ['9/12', '3/4', '0/12']],
  ])('adds up under %j', async (yaml, totals) => {
    expect(totalsOf((await grade(yaml, uploads)).json)).toEqual(totals)
  })

  it('shows the same total, and what was dropped, in the table and on the pages', async () => {
    const { read, out } = await grade('drop_lowest: 1\nlessons: {01-hello: {weight: 2}}', uploads)
    expect(read('results-totals.csv')).toContain(`Ann,8,8,${GOODBYE}`)
    expect(read('index.html')).toMatch(/weight 2.*dropped.*8 of 8/s)
    const page = fs.readdirSync(path.join(out, 'learners')).find((name) => name.startsWith('ann'))!
    expect(read(`learners/${page}`)).toMatch(/8 of 8 points in total.*weight 2.*dropped/s)
  })

  it('adds nothing to the results of a class that has none', async () => {
    const { json, read, out } = await grade('', uploads)
    expect(json).not.toHaveProperty('totals')
    expect(json.notes).toEqual([])
    expect(read('index.html')).toContain('5 of 8')
    expect(fs.readdirSync(out).filter((name) => /totals|group/.test(name))).toEqual([])
  })

  it('says which lessons with a deadline it leaves out, and once that `release` does nothing', async () => {
    const yaml = `lessons:
  01-hello: {weight: 2, release: deadline}
  02-goodbye: {due: 2027-03-01 23:59+01:00, release: on-request}`
    const { json, printed, code } = await grade(yaml, upload('Ann', '01-hello', 3))
    expect([code, totalsOf(json)[0]]).toEqual([0, '6/8'])
    expect(printed).toContain(`Totals leave out ${GOODBYE}`)
    expect(printed.match(/`release`/g)).toHaveLength(1)
  })
})

describe('[GR13] groups', () => {
  const GROUPS = 'groups:\n  Red: [Ann, Bob, 4102]\n  Blue: [Di, Ed, Flo]\n'
  const together = (more = ''): string => `${GROUPS}lessons:\n  01-hello: {group_work: true, ${more}}\n`
  const LATE = 'due: 2027-03-01 23:59+01:00, late: 50%, extensions: {Bob: 2027-03-05 23:59+01:00}'
  /** Long enough to be reported if two have it. */
  const IDEA = `
def reserve(item, quantity, orders, reserved):
    free = sum(order["quantity"] for order in orders if order["item"] == item) - reserved.get(item, 0)
    if free < quantity:
        waiting = [name for name, count in reserved.items() if count > free and name != item]
        return {"reserved": 0, "waiting": sorted(waiting)[:3]}
    count = reserved.pop(item, 0)
    for order in reversed(orders):
        if order["item"] == item and count > 0:
            taken = min(count, order["quantity"])
            order["quantity"] -= taken
    return {"reserved": quantity, "left": free - quantity}
`

  it('counts the best upload for every member, in group work only', async () => {
    const uploads = {
      ...upload('Ann', '01-hello', 1),
      ...upload('Bob', '01-hello', 3),
      ...upload('Ann', '02-goodbye', 4),
    }
    const { code, points, out } = await grade(together(), uploads)
    expect([code, points]).toEqual([0, ['Ann hello 3', 'Ann goodbye 4', 'Bob hello 3', 'Cy hello 3']])
    const pages = Object.values(unzipSync(fs.readFileSync(path.join(out, 'feedback-group-members.zip'))))
    expect(pages.map((page) => Buffer.from(page).toString())).toEqual([
      expect.stringMatching(/<h1>Cy.*Bob submitted this for the group/s),
    ])
  })

  it('keeps each member’s extension and override', async () => {
    const uploads = upload('Ann', '01-hello', 4)
    const { points } = await grade(together(`${LATE}, overrides: {Di: {points: 1}}`), uploads)
    expect(points).toEqual(['Ann hello 2', 'Bob hello 4', 'Cy hello 2', 'Di hello 1'])
  })

  it('does not count an unreadable upload as missing work for the other members', async () => {
    const { json } = await grade(together(), { ...upload('Di', '01-hello', 4), 'class/Ann/01-hello.zip': 'not a zip' })
    expect(json.ungraded.map(({ learner }) => learner)).toEqual(['Ann', 'Bob', 'Cy'])
    expect(json.missing).toEqual([])
  })

  it('reports two groups with the same code once, and never the members of one', async () => {
    const uploads = { ...upload('Ann', '01-hello', 4, IDEA), ...upload('Di', '01-hello', 3, IDEA) }
    expect((await grade(together(), uploads)).json.similar).toMatchObject([{ lesson: HELLO, learners: ['Ann', 'Di'] }])
  })

  it('does not report members for whom different uploads count', async () => {
    const uploads = { ...upload('Ann', '01-hello', 3, IDEA), ...upload('Bob', '01-hello', 4, IDEA) }
    const { json, points } = await grade(together('late: 0%, overrides: {Bob: {late: true}}'), uploads)
    expect(points).toEqual(['Ann hello 4', 'Bob hello 0', 'Cy hello 4'])
    expect(new Set(json.results.map(({ best }) => best!.key)).size).toBe(2)
    expect(json.similar).toEqual([])
  })

  it.each([
    [together().replace('Flo', 'Gus'), 1, 'grading.yaml:3: nobody in the class is called Gus'],
    ['lessons: {01-hello: {group_work: true}}', 1, 'grading.yaml:1: the file has no `groups`'],
    [GROUPS, 0, '`groups` in grading.yaml has no effect'],
  ])('says what has no effect in %j', async (yaml, status, message) => {
    const { code, printed } = await grade(yaml, upload('Ann', '01-hello', 4))
    expect(printed).toContain(message)
    expect(code).toBe(status)
  })

  it.each([
    [together().replace('Flo', '4100'), ROSTER, 'grading.yaml:3: 4100 is Ann, who is already in the group Red'],
    [together(), `${ROSTER}Ed,4199\n`, 'grading.yaml:3: Ed could be any of Ed (4104), Ed (4199)'],
  ])('refuses to guess in %j', async (yaml, roster, message) => {
    const files = { ...upload('Ann', '01-hello', 4), 'withheld/grading.yaml': yaml, 'roster.csv': roster }
    await expect(classOf(files, { roster: ['roster.csv'] })).rejects.toThrow(message)
  })

  it('are ignored by a school, which says so as it starts', async () => {
    const [{ dir, remove }, printed] = [folder({ ...COURSE, 'withheld/grading.yaml': together() }), capturePrinting()]
    onTestFinished(remove)
    await readSchoolCourse(dir, path.join(dir, 'withheld'))
    expect(printed()).toContain('grading.yaml:2: a school ignores `groups`. Each class sets its groups under People.')
  })
})
