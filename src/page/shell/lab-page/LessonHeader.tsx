import { Command as CommandIcon, FlaskConical, Keyboard } from 'lucide-react'
import { Suspense } from 'react'
import { useAppStores } from '../../shared/hooks.tsx'
import { useLesson, useLessonStores } from '../../lab/index.ts'
import { Brand } from '../../shared/brand/Brand.tsx'
import { useCommand } from '../../workbench/commands/use-command.ts'
import { IconButton } from '../../design/index.ts'
import { PlaceButton } from '../../device/places/PlaceButton.tsx'
import { DeployButton } from '../../sittings/lazy-sitting.ts'
import { ThemeButton } from '../../shared/ThemeButton.tsx'
import { useSchoolSlots } from '../../shared/school-slots.ts'
import { useIsPhone, useIsTablet, useMediaQuery } from '../../shared/use-media-query.ts'
import { LayoutSwitch } from '../../workbench/LayoutSwitch.tsx'
import { LessonSteps } from '../../lesson/LessonSteps.tsx'
import { LessonTitle } from '../../lesson/LessonTitle.tsx'
import { Outline } from '../../lesson/Outline.tsx'
import { anchorOf, useIsShown } from '../../workbench/introduced-controls.ts'
import { ChecksPassed } from './ChecksPassed.tsx'
import { ControlsSwitch } from './ControlsSwitch.tsx'
import { RunControls } from '../../workbench/RunControls.tsx'
import { lazyPart } from '../../design/lazy.tsx'
import type { ProjectStores } from '../../playground/stores/types.ts'
import type { SittingStores } from '../../sittings/stores/state.ts'
import styles from '../../workbench/Header.module.css'

const ProjectHeader = lazyPart(() => import('../../playground/ProjectHeader.tsx'))

export function LessonHeader() {
  const lesson = useLesson()
  const { sitting, playground, shared } = useLessonStores<ProjectStores & SittingStores>()
  const { school, platform } = useAppStores()
  const { handIn } = useSchoolSlots()
  const day = sitting?.getState().record.day
  const isPhone = useIsPhone()
  // [SC79] In a learning platform's frame, the title needs the room of what the palette also offers.
  const isTablet = useIsTablet()
  const isTight = (useMediaQuery('(max-width: 1100px)') && Boolean(school ?? platform)) || isPhone || isTablet
  const hasNavigation = useIsShown('navigation')
  const hasExtras = hasNavigation && !isTight
  const command = useCommand()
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
          {sitting === undefined && <Outline />}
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
        {!isPhone && !isTablet && hasNavigation && sitting === undefined && <LessonSteps />}
        {hasExtras && sitting === undefined && playground === undefined && shared === null && (
          <IconButton label="Open a copy in the playground" onPress={() => command('copy-to-playground')}>
            <FlaskConical />
          </IconButton>
        )}
        {!(isPhone && hasNavigation) && <ControlsSwitch isTight={isTight} />}
        <ThemeButton keys="Alt+T" />
        {hasExtras && (
          <IconButton label="Keyboard shortcuts" keys="?" onPress={() => command('keys')}>
            <Keyboard />
          </IconButton>
        )}
        <IconButton label="Command palette" keys="Ctrl+K" onPress={() => command('palette')}>
          <CommandIcon />
        </IconButton>
      </div>
    </header>
  )
}
