import type { ReactNode } from 'react'
import { LessonTitle } from '../lesson/LessonTitle.tsx'
import { Brand } from '../shared/Brand.tsx'
import { useIsPhone, useIsTablet } from '../shared/use-media-query.ts'
import { DeployControl } from '../sittings/DeployControl.tsx'
import styles from '../workbench/Header.module.css'
import { LayoutSwitch } from '../workbench/LayoutSwitch.tsx'
import { PageMenu } from '../workbench/PageMenu.tsx'
import { canAct, useIncidentStores, useResponse } from './use-response.ts'

export function IncidentHeader(): ReactNode {
  const { lesson, lab } = useIncidentStores()
  const isPhone = useIsPhone()
  const isTight = useIsTablet() || isPhone
  return (
    <header className={styles.header}>
      <Brand compact={isTight} />
      <LessonTitle lesson={{ ...lesson, part: { id: '', title: lab.lesson.title, order: 0 } }} />
      {!isPhone && (
        <>
          <LayoutSwitch />
          <div className={styles.run}>
            <DeployButton />
          </div>
        </>
      )}
      <div className={styles.tools}>
        <PageMenu isTight={isTight} />
      </div>
    </header>
  )
}

export function DeployButton({ className }: { className?: string }) {
  const undeployed = useResponse((state) => state.undeployed)
  return <DeployControl undeployed={undeployed} isAllowed={useResponse(canAct)} className={className} />
}
