import { useEffect, useState } from 'react'
import { canShare, useLesson, useLessonStores } from '../../lab/index.ts'
import { Dialog } from '../../design/Dialog.tsx'
import { Button, saveAs } from '../../design/index.ts'
import { sectionInView } from '../../course/headings.ts'
import { buildShareUrl } from '../../workbench/share/share-url.ts'
import { reportText, resolveReportTarget, type Report } from './report.ts'
import styles from './ReportDialog.module.css'

/** Prepares a report about the lesson's text. The learner sees all of it before sending it. */
export default function ReportDialog({ onClose }: { onClose(): void }) {
  const lesson = useLesson()
  const [section, setSection] = useState(() => sectionInView(lesson.prose, 1 / 2) || (lesson.prose[0]?.id ?? ''))
  const [words, setWords] = useState('')
  const run = useRunLink()
  const [withRun, setWithRun] = useState(true)
  const title = lesson.prose.find(({ id }) => id === section)?.title ?? lesson.title
  const report: Report = {
    lesson,
    section: title,
    words,
    run: withRun ? (run ?? '') : '',
    browser: navigator.userAgent,
  }
  const text = reportText(report)
  const { address, isAttached } = resolveReportTarget(lesson.reports, report)
  const save = () => saveAs('report.txt', text)
  const send = () => {
    if (address === null || isAttached) save()
    if (address !== null)
      Object.assign(document.createElement('a'), { href: address, target: '_blank', rel: 'noopener' }).click()
    onClose()
  }
  return (
    <Dialog
      title="This step is wrong or unclear"
      isOpen
      onClose={onClose}
      size="md"
      actions={
        <>
          {address !== null && (
            <Button
              onPress={() => {
                save()
                onClose()
              }}
            >
              Save as a file
            </Button>
          )}
          <Button variant="primary" isDisabled={words.trim() === ''} onPress={send}>
            {address === null
              ? 'Save as a file'
              : address.startsWith('mailto:')
                ? 'Open in your email app'
                : `Open the form on ${new URL(address).hostname}`}
          </Button>
        </>
      }
    >
      <div className={styles.form}>
        <label>
          Section
          <select value={section} onChange={(event) => setSection(event.currentTarget.value)}>
            {lesson.prose.map(({ id, title }) => (
              <option key={id} value={id}>
                {title}
              </option>
            ))}
          </select>
        </label>
        <label>
          What is wrong, or what did you not understand?
          <textarea rows={4} value={words} autoFocus onChange={(event) => setWords(event.currentTarget.value)} />
        </label>
        {run !== null && (
          <label className={styles.choice}>
            <input type="checkbox" checked={withRun} onChange={(event) => setWithRun(event.currentTarget.checked)} />
            Add my run: my changed files, the seed and what I did to the lab, with placeholders for any secrets
          </label>
        )}
        <details>
          <summary>The whole report</summary>
          <pre tabIndex={0}>{text}</pre>
        </details>
        <p>
          This page sends nothing.{' '}
          {address === null
            ? 'Give the file to whoever runs your course.'
            : 'You can read and change the report before you send it.'}
          {isAttached && ' The report is too long for a link, so it is also saved as report.txt: please attach it.'}
        </p>
      </div>
    </Dialog>
  )
}

/** A link to the learner's run; null if there is none. */
function useRunLink(): string | null {
  const { run, ui, share } = useLessonStores()
  const [link, setLink] = useState<string | null>(null)
  useEffect(() => {
    if (canShare(run.getState(), ui.getState()))
      share().then(
        (path) => setLink(buildShareUrl(path)),
        () => {},
      )
  }, [run, ui, share])
  return link
}
