import { Printer } from 'lucide-react'
import { useState, type ReactNode } from 'react'
import { Link } from 'wouter'
import { clockText } from '../../views/reducers/units.ts'
import { dateText } from '../course/dates.ts'
import { CourseHeader } from '../course/header/CourseHeader.tsx'
import { findNextDestination } from '../course/next-lesson.ts'
import { usePathName } from '../course/use-path-name.ts'
import { Button } from '../design/Button.tsx'
import { classes } from '../design/classes.ts'
import { InlineCode } from '../design/InlineCode.tsx'
import { Listing } from '../practice/puzzles/Excerpt.tsx'
import { FoldedDiff } from '../practice/review/Diff.tsx'
import { useAppStores, useProgress, useSettings } from '../shared/hooks.tsx'
import { NotFound } from '../shared/NotFound.tsx'
import { useTitle } from '../shared/use-title.ts'
import { CustomerChart } from './CustomerChart.tsx'
import { Explanation, Marks } from './Explanation.tsx'
import styles from './PostMortemPage.module.css'
import { createRecords } from './stores/records.ts'
import type { PostMortem } from './stores/schemas.ts'
import { impactText, listResponse, listVersions, MAX_POINTS, originText, QUESTIONS } from './stores/wording.ts'
import { usePrepareAhead, useProject } from './use-projects.ts'

const PROMPTS: Record<keyof PostMortem['words'], string> = {
  summary: 'Which evidence led you to the cause, and what misled you?',
  prevention: 'Which test, alert or habit would catch this kind of mistake? Blame no one.',
}

/** [IP5] The post-mortem of a closed incident, which the learner completes and prints. */
export default function PostMortemPage({ id }: { id: string }) {
  const records = useAppStores().storeOf(createRecords)
  const [postMortem, setPostMortem] = useState(() => records.postMortem(id))
  const name = useSettings((settings) => settings.name)
  useTitle(postMortem ? `Post-mortem: ${postMortem.cause.name}` : '')
  if (postMortem === undefined) return <NotFound what="This post-mortem" />
  const { project, ended, cause, symptom, moments, change, repair, tests, marks, points, words, replay } = postMortem
  const ownWords = (key: keyof typeof words) => (
    <OwnWords
      name={key}
      text={words[key]}
      onChange={(text) => {
        // Another tab may have written the other answer.
        const stored = records.postMortem(id) ?? postMortem
        const changed = { ...stored, words: { ...stored.words, [key]: text } }
        records.write(changed)
        setPostMortem(changed)
      }}
    />
  )
  return (
    <>
      <CourseHeader />
      <main className={classes('page-column', styles.main)}>
        <p className={styles.soft}>{[project, name.trim(), dateText(ended)].filter(Boolean).join(' · ')}</p>
        <h1>Post-mortem: {cause.name}</h1>
        <Section title="Impact">
          <p>
            <InlineCode text={impactText(postMortem)} />
          </p>
          <blockquote>
            <InlineCode text={symptom.text} />
          </blockquote>
          <CustomerChart versions={listVersions(postMortem)} showsTrigger />
        </Section>
        <Section title="Timeline">
          <Timeline
            title="The incident, in virtual time"
            lines={moments.map(({ t, text }) => ({ when: clockText(t), text }))}
          />
          <Timeline title="The response, in real time" lines={listResponse(postMortem)} />
          {replay !== '' && (
            <p>
              <Link href={replay}>Replay the incident</Link>
            </p>
          )}
        </Section>
        <Section title="Root cause">
          <Explanation postMortem={postMortem} />
          <FoldedDiff files={change.diff} />
        </Section>
        {ownWords('summary')}
        {repair.length > 0 && (
          <Section title="Repair">
            <FoldedDiff files={repair} />
          </Section>
        )}
        {tests !== '' && (
          <Section title="Regression test">
            <Listing source={tests.trim()} />
          </Section>
        )}
        {ownWords('prevention')}
        <Section title={`Mark: ${points} of ${MAX_POINTS}`}>
          <Marks marks={marks} />
          <p className={styles.soft}>{originText(postMortem)}</p>
        </Section>
        <Actions lessonId={postMortem.lessonId} />
      </main>
    </>
  )
}

const Section = ({ title, children }: { title: string; children: ReactNode }) => (
  <section aria-label={title}>
    <h2>{title}</h2>
    {children}
  </section>
)

const Timeline = ({ title, lines }: { title: string; lines: { when: string; text: string }[] }) => (
  <div>
    <h3>{title}</h3>
    <ol className={styles.timeline}>
      {lines.map(({ when, text }, i) => (
        <li key={i}>
          <span>{when}</span>{' '}
          <span>
            <InlineCode text={text} />
          </span>
        </li>
      ))}
    </ol>
  </div>
)

interface Words {
  name: keyof PostMortem['words']
  text: string
  onChange(text: string): void
}

/** A field cuts its text off on paper, so the text is printed in its place. */
const OwnWords = ({ name, text, onChange }: Words) => (
  <section className={styles.words} data-empty={text.trim() === ''}>
    <h2>
      <label htmlFor={name}>{QUESTIONS[name]}</label>
    </h2>
    <textarea
      id={name}
      maxLength={5000}
      placeholder={PROMPTS[name]}
      value={text}
      onChange={({ target }) => onChange(target.value)}
    />
    <p aria-hidden="true">{text}</p>
  </section>
)

function Actions({ lessonId }: { lessonId: string }) {
  const { cards } = useAppStores()
  const byLesson = useProgress((progress) => progress.byLesson)
  const next = findNextDestination(cards, lessonId, byLesson, usePathName())
  const hasIncidents = cards.some(({ id, hasIncidents }) => id === lessonId && hasIncidents)
  return (
    <div className={styles.actions}>
      <p>
        <Button variant="primary" icon={<Printer aria-hidden="true" />} onPress={() => window.print()}>
          Print
        </Button>
        {hasIncidents && <Another lessonId={lessonId} />}
        <Link href={next.path}>Continue the course</Link>
      </p>
      <p className={styles.soft}>
        Your words are saved as you type. The milestone’s <b>Download the project</b> includes this post-mortem, and{' '}
        <Link href="/progress">Progress</Link> lists all of yours.
      </p>
    </div>
  )
}

function Another({ lessonId }: { lessonId: string }) {
  usePrepareAhead(useProject(lessonId).data)
  return <Link href={`/incident/${lessonId}`}>Take another call</Link>
}
