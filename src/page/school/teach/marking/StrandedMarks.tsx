import type { MarkingList } from '../../../../contract/school-marking.ts'
import { Button } from '../../../design/index.ts'
import { Warning } from '../../staff/controls.tsx'
import common from '../../staff/teach.module.css'
import { useClass } from '../../staff/use-class.ts'
import { draftKeyOf, useView } from '../../staff/view.ts'

/** [SC190] Shows what was typed for work that the list no longer has, as when its learner has left the class. */
export function StrandedMarks({ lesson, list }: { lesson: string; list: MarkingList }) {
  const [drafts, setDrafts] = useView(useClass().id, 'drafts')
  const listed = new Set(list.entries.map((entry) => draftKeyOf(drafts, lesson, entry)))
  return Object.entries(drafts)
    .filter(([key]) => key.startsWith(`${lesson} `) && !listed.has(key))
    .map(([key, { text, comments }]) => {
      const words = [text, ...comments.map((comment) => comment.text)].filter(Boolean).join(' · ')
      const { [key]: _discarded, ...others } = drafts
      return (
        <div key={key} className={common.row}>
          <Warning>
            You have not saved a mark for work that is no longer listed here. Its learner may have left the class.
            {words && ` You wrote: “${words}”`}
          </Warning>
          <Button onPress={() => setDrafts(others)}>Discard that mark</Button>
        </div>
      )
    })
}
