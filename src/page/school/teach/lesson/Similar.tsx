import { useState } from 'react'
import type { SimilarPair } from '../../../../contract/school-teach.ts'
import { plural } from '../../../../lib/plural.ts'
import { Dialog } from '../../../design/Dialog.tsx'
import { Button } from '../../../design/index.ts'
import { Problem } from '../../parts.tsx'
import { useAction, useSchool } from '../../use-school.ts'
import { Pager, Topic } from '../../staff/controls.tsx'
import common from '../../staff/teach.module.css'
import { useClass } from '../../staff/use-class.ts'
import styles from './lesson.module.css'
import { Program } from './Program.tsx'

const PAIRS = 10
const CAUTION =
  'Similarity is a hint, not proof of copying: a short task has few natural solutions. Read both programs, and talk to the learners.'

const namesOf = ({ works }: SimilarPair): string => works.map(({ learner }) => learner.name).join(' and ')

/** [SC62] A comparison takes the school a while, so it runs only on request. */
export function Similar({ lesson }: { lesson: string }) {
  const school = useSchool()
  const { path } = useClass()
  const { isBusy, problem, run } = useAction()
  const [pairs, setPairs] = useState<SimilarPair[]>()
  const [from, setFrom] = useState(0)
  const [opened, setOpened] = useState<SimilarPair>()
  const compare = async () => {
    const found = await school.request<SimilarPair[]>('GET', `${path}/similar/${lesson}`)
    setPairs(
      found.map((pair) => ({
        ...pair,
        works: pair.works.toSorted((a, b) => a.learner.name.localeCompare(b.learner.name)),
      })),
    )
    setFrom(0)
  }
  const shown = pairs?.slice(from, from + PAIRS) ?? []
  return (
    <Topic title="Similar submissions">
      <p className={common.soft}>{CAUTION}</p>
      <div className={styles.inline}>
        <Button aria-busy={isBusy} onPress={() => isBusy || run(compare)}>
          {isBusy ? 'Comparing…' : 'Compare the submissions'}
        </Button>
        <p role="status">
          {pairs &&
            `${pairs.length === 0 ? 'No pair' : plural(pairs.length, 'pair')} with much of their own code in common.`}
        </p>
      </div>
      <Problem text={problem} />
      <ul className={common.list}>
        {shown.map((pair) => (
          <li key={pair.works.map(({ submission }) => submission).join()}>
            <div>
              <b>{namesOf(pair)}</b> <span className={common.soft}>{pair.share}% in common</span>
            </div>
            <Button size="sm" aria-label={`Read both: ${namesOf(pair)}`} onPress={() => setOpened(pair)}>
              Read both
            </Button>
          </li>
        ))}
      </ul>
      <Pager from={from} size={PAIRS} shown={shown.length} total={pairs?.length ?? 0} onChange={setFrom} />
      {opened && (
        <Dialog title={namesOf(opened)} size="lg" isOpen scrolls onClose={() => setOpened(undefined)}>
          <div className={common.stack}>
            <p className={common.soft}>
              These are their changes to the starter. Of the code that does not come from the lesson, they have{' '}
              {opened.share}% in common, if names, comments and layout are ignored. {CAUTION}
            </p>
            <div className={common.columns}>
              {opened.works.map((work) => (
                <Program key={work.submission} lesson={lesson} {...work} />
              ))}
            </div>
          </div>
        </Dialog>
      )}
    </Topic>
  )
}
