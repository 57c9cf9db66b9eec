import { Suspense } from 'react'
import { FOLDER_LINK_ID } from '../../shared/stores/reserved-lesson-ids.ts'
import { useLesson, useLessonStores, type Sheet } from '../../lab/index.ts'
import { LazyPackageNotices } from '../../playground/packages/LazyPackageNotices.tsx'
import { SittingPane } from '../../sittings/lazy-sitting.ts'
import { useSchoolSlots } from '../../shared/school-slots.ts'
import { useIsPhone } from '../../shared/use-media-query.ts'
import { CheckBar } from '../../lesson/CheckBar.tsx'
import { LessonEnd } from '../../lesson/LessonEnd.tsx'
import { Prose } from '../../lesson/Prose.tsx'
import { useReadingPlace } from '../../lesson/reading-place.ts'
import { ReportLink } from '../../lesson/ReportLink.tsx'
import { lazyPart } from '../../design/lazy.tsx'
import type { MilestoneStores } from '../../lesson/stores/milestones.ts'
import type { ProjectStores } from '../../playground/stores/types.ts'
import styles from '../../workbench/Pane.module.css'

/** Most learners never open a folder of their own. */
const FolderProse = lazyPart(async () => ({
  default: (await import('../../playground/folder/FolderProse.tsx')).FolderProse,
}))
const MilestoneFiles = lazyPart(() => import('../../lesson/MilestoneFiles.tsx'))
const SitBar = lazyPart(() => import('../../sittings/SitBar.tsx'))
const ProjectPane = lazyPart(() => import('../../playground/ProjectPane.tsx'))

export function ProsePane() {
  return useLessonStores().kind !== 'sitting' ? (
    <TextPane />
  ) : (
    <Suspense>
      <SittingPane />
    </Suspense>
  )
}

function TextPane() {
  const { folder, playground, lesson, beginnings } = useLessonStores<MilestoneStores & ProjectStores>()
  const place = useReadingPlace(lesson.id)
  // A phone shows the other notices with the code, but the lab may be waiting for an answer to this one.
  const isPhone = useIsPhone()
  const { rules } = useSchoolSlots()
  return (
    <div className={styles.pane}>
      {isPhone && <LazyPackageNotices />}
      <div className={styles.scroll} tabIndex={-1} {...place}>
        {playground !== undefined ? (
          <Suspense>
            <ProjectPane project={playground} />
          </Suspense>
        ) : folder === null ? (
          <>
            {beginnings && (
              <Suspense>
                <MilestoneFiles beginnings={beginnings} />
              </Suspense>
            )}
            <Prose />
            {lesson.id !== FOLDER_LINK_ID && <ReportLink />}
            <LessonEnd />
          </>
        ) : (
          <Suspense>
            <FolderProse folder={folder} />
          </Suspense>
        )}
      </div>
      {rules}
      {lesson.sitting === undefined ? (
        <CheckBar />
      ) : (
        <Suspense>
          <SitBar />
        </Suspense>
      )}
    </div>
  )
}

/** [U88] A drill or an exam has no checks. */
export function SheetFoot({ sheet }: { sheet: Sheet }) {
  return useLesson().sitting === undefined && <CheckBar sheet={sheet} />
}
