import { randomUUID } from 'node:crypto'
import { expect } from 'vitest'
import type { Offer } from '../../../src/contract/school-teach.ts'
import { NO_REPORT } from '../../../src/contract/sitting.ts'
import { SECOND } from '../../../src/lib/time.ts'
import { QUALITY } from '../term/course.ts'
import { runGrading, sendScores, takeJobs } from '../term/jobs.ts'
import { idOf } from './campus.ts'
import { Refusal, unlessRefused, type Play } from './play.ts'
import { markerOf } from './secrets.ts'
import type { Event, Who } from './steps.ts'

/** What learners, the clock and the workers do. */

/** Grades what has just been sent, or leaves it for later. */
export async function gradeNewWork(play: Play, waits = false): Promise<void> {
  const jobs = await takeJobs(play.test.school, 'grade')
  if (waits) play.waiting.push(...jobs)
  else for (const job of jobs) await runGrading(play.test.school, job)
  play.forget()
}

async function handIn(play: Play, { who, lesson, quality, mishap, waits }: Event<'hand in'>) {
  const [id, cell, { secrets }] = [randomUUID(), `${who} ${lesson}`, play]
  const repeated = mishap === 'repeat' ? play.latestWork.get(cell) : undefined
  // The school reuses the grade of files that it knows, so the class's id keeps each term's apart.
  const text = repeated ?? `${quality} ${mishap} ${markerOf(play.step)} ${play.sections[0]}`
  const body = { lesson: idOf(lesson), files: { [QUALITY]: text } }
  await play.send(who, 'PUT', `${play.pathOf(who)}/submissions/${id}`, body)
  play.latestWork.set(cell, text)
  secrets.addWork(text, id, who, lesson)
  await gradeNewWork(play, waits)
}

async function sitExam(play: Play, { who, quality, waits }: Event<'sit exam'>): Promise<void> {
  const all = `${play.pathOf(who)}/sittings`
  const { id } = await play.send<{ id: string }>(who, 'POST', all, { lesson: idOf('exam') })
  await play.send(who, 'PUT', `${all}/${id}/device`, { device: 'own' })
  const news = { device: 'own', from: 0, commands: [], now: quality * SECOND, goal: 0, paused: 0, report: NO_REPORT }
  await play.send(who, 'POST', `${all}/${id}/news`, { ...news, isHandedIn: true })
  await gradeNewWork(play, waits)
}

/** A certificate is issued exactly if its page says that nothing is missing. */
async function askForCertificate(play: Play, who: Who): Promise<boolean> {
  const offers = await play.read<Offer[]>(who, `${play.pathOf(who)}/offers`)
  const { id, missing } = offers.reduce((best, one) => (one.missing.length < best.missing.length ? one : best))
  const asked = play.send(who, 'POST', `${play.pathOf(who)}/badges`, { offer: id })
  const isIssued = (await unlessRefused(asked.then(() => true))) ?? false
  expect(isIssued, '[SC163] whether a certificate is issued').toBe(missing.length === 0)
  return isIssued
}

/** The exam has a certificate of its own, so only those who have sat it take the trouble. */
async function askForCertificates(play: Play): Promise<void> {
  const [book, issued] = [await play.gradebook(), [] as boolean[]]
  for (const who of play.members) if (book[who]!.cells[idOf('exam')]) issued.push(await askForCertificate(play, who))
  if (!issued.includes(true)) throw new Refusal('nothing is earned')
}

async function comeBack(play: Play): Promise<void> {
  if (play.removed.size === 0) throw new Refusal('nobody has been removed')
  for (const who of play.removed) {
    const address = `${play.pathOf(who)}/invitations`
    const { link } = await play.send<{ link: string }>('instructor', 'POST', address, { role: 'learner' })
    await play.send(who, 'POST', '/api/invitations/accept', { code: link.split('/').at(-1) })
    play.place(who, play.homes[who], false)
  }
}

async function graderWorks(play: Play): Promise<void> {
  if (play.waiting.length === 0) throw new Refusal('nothing waits')
  for (const job of play.waiting.splice(0)) await runGrading(play.test.school, job)
  play.forget()
}

export async function happen(play: Play, event: Event): Promise<void> {
  switch (event.kind) {
    case 'hand in':
      return handIn(play, event)
    case 'sit exam':
      return sitExam(play, event)
    case 'ask for certificates':
      return askForCertificates(play)
    case 'return':
      return comeBack(play)
    case 'grader works':
      return graderWorks(play)
    case 'time passes':
      return play.goToDay(play.day + event.days)
    case 'send scores':
      return play.isTwin ? undefined : sendScores(play.test.school)
  }
}
