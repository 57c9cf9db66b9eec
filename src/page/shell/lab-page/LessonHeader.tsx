import { Suspense } from 'react'
import { useAppStores } from '../../shared/hooks.tsx'
import { useLesson, useLessonStores } from '../../lab/index.ts'
import { Brand } from '../../shared/Brand.tsx'
import { PlaceButton } from '../../device/places/PlaceButton.tsx'
import { DeployButton } from '../../sittings/lazy-sitting.ts'
import { useSchoolSlots } from '../../shared/school-slots.ts'
import { useIsPhone, useIsTablet, useMediaQuery } from '../../shared/use-media-query.ts'
import { LayoutSwitch } from '../../workbench/LayoutSwitch.tsx'
import { LessonTitle } from '../../lesson/LessonTitle.tsx'
import { Outline } from '../../lesson/Outline.tsx'
import { anchorOf, useIsShown } from '../../workbench/introduced-controls.ts'
import { ChecksPassed } from './ChecksPassed.tsx'
import { ControlsSwitch } from './ControlsSwitch.tsx'
import { PageMenu } from '../../workbench/PageMenu.tsx'
import { RunControls } from '../../workbench/RunControls.tsx'
import { lazyPart } from '../../design/lazy.tsx'
import type { ProjectStores } from '../../playground/stores/types.ts'
import type { SittingStores } from '../../sittings/stores/state.ts'
import styles from '../../workbench/Header.module.css'

const ProjectHeader = lazyPart(() => import('../../playground/ProjectHeader.tsx'))

export function LessonHeader() {
  const lesson = useLesson()
  const { sitting, playground } = useLessonStores<ProjectStores & SittingStores>()
  const { school, platform } = useAppStores()
  const { handIn } = useSchoolSlots()
  const day = sitting?.getState().record.day
  const isPhone = useIsPhone()
  // [SC79] In a learning platform's frame, the title needs the room of the buttons' words.
  const isTablet = useIsTablet()
  const isTight = (useMediaQuery('(max-width: 1100px)') && Boolean(school ?? platform)) || isPhone || isTablet
  const hasNavigation = useIsShown('navigation')
  return (
    <header className={styles.header} data-crowded={school ? '' : undefined}>
      <Brand compact={isTight} />
      {playground !== undefined ? (
        <Suspense fallback={<div className={styles.crumbs} />}>
          <ProjectHeader project={playground} />
        </Suspense>
      ) : (
        <LessonTitle
          lesson={
            day === undefined
              ? lesson
              : { id: '', title: day, part: { id: '', title: 'The incident of the day', order: 0 } }
          }
        >
          {sitting === undefined && <Outline isTight={isTight} />}
        </LessonTitle>
      )}
      {playground === undefined && <ChecksPassed />}
      {!isPhone && (
        <>
          <LayoutSwitch />
          <div className={styles.run}>
            {sitting === undefined ? (
              <>
                <RunControls />
                <PlaceButton />
              </>
            ) : (
              <Suspense>
                <DeployButton />
              </Suspense>
            )}
          </div>
        </>
      )}
      {handIn}
      <div className={styles.tools} style={{ anchorName: anchorOf('navigation') }}>
        {!(isPhone && hasNavigation) && <ControlsSwitch isTight={isTight} />}
        <PageMenu isTight={isTight} />
      </div>
    </header>
  )
}
