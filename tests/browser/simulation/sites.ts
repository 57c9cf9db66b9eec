import fs from 'node:fs'
import path from 'node:path'
import type { Browser as Chromium } from '@playwright/test'
import type { SignInResponse } from '../../../src/contract/school.ts'
import { DIST, ROOT } from '../../../src/node/system/paths.ts'
import { LEARNERS, type Browser, type Learner, type Place } from '../../page/simulation/browser.ts'
import { FIXTURE, FIXTURE_SITE } from '../fixture-site/paths.ts'
import { asUser, join, newDevice, startSchool } from '../school-fixture.ts'

export const LESSON_IDS: Browser['lessonIds'] = {
  'first lesson': '01-rest-apis/01-first-endpoint',
  'second lesson': '01-rest-apis/02-errors',
}
const DRILL = '08-capstone/01-incident-drill'

/** The address of each place. Those of a project and a draft are patterns. */
export const ADDRESSES: Record<Place, string> = {
  home: '/',
  review: '/review',
  account: '/school',
  'first lesson': `/lesson/${LESSON_IDS['first lesson']}`,
  'second lesson': `/lesson/${LESSON_IDS['second lesson']}`,
  drill: `/sitting/${DRILL}`,
  exam: '/sitting/08-capstone/04-exam',
  project: '/playground/[^/]+',
  draft: '/write/[^/]+',
}

export const PASSWORD = 'walrus lantern thimble'

export interface Site {
  origin: string
  /** The folders of the page's scripts, and of the lessons. */
  assets: string
  lessons: string
  accounts: Partial<Record<Learner, { id: string; username: string }>>
}

export const fixtureSite = (origin: string): Site => ({
  origin,
  assets: path.join(FIXTURE_SITE, 'assets'),
  lessons: path.join(FIXTURE, 'lessons'),
  accounts: {},
})

export const readSolution = ({ lessons }: Site, id: string): string =>
  fs.readFileSync(path.join(lessons, id, 'solution/orders/main.py'), 'utf8')

export interface School {
  /** Returns the school's site with two new learners in a new class. */
  enrol(): Promise<Site>
  stop(): Promise<void>
}

export async function openSchool(chromium: Chromium): Promise<School> {
  const school = await startSchool([...Object.values(LESSON_IDS), DRILL])
  const { origin } = school
  const owner = await newDevice(chromium)
  await join(owner, school.ownerLink, 'The Owner')
  let count = 0

  async function createAccount(link: string, name: Learner) {
    const username = `learner-${++count}`
    const body = JSON.stringify({ code: link.split('/').at(-1), name, username, password: PASSWORD })
    const response = await fetch(`${origin}/api/accounts/password`, { method: 'POST', body })
    if (!response.ok) throw new Error(await response.text())
    return { id: ((await response.json()) as SignInResponse).account.id, username }
  }
  return {
    async enrol() {
      const { id } = await asUser<{ id: string }>(owner, 'POST', '/api/classes', { name: `Class ${count}` })
      const invitations = `/api/classes/${id}/invitations`
      const { link } = await asUser<{ link: string }>(owner, 'POST', invitations, { role: 'learner' })
      const accounts: Site['accounts'] = {}
      for (const name of LEARNERS) accounts[name] = await createAccount(link, name)
      return { origin, assets: path.join(DIST, 'assets'), lessons: path.join(ROOT, 'lessons'), accounts }
    },
    stop: () => school.stop(),
  }
}
