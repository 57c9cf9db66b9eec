import type { ReactNode } from 'react'
import { useRun, useStarting, isLive } from '../../lab/index.ts'
import { EmptyState, Skeleton, InlineCode } from '../../design/index.ts'

/**
 * An empty panel. It says how to get content, how far the start has come, or what it is waiting for in a running lab.
 */
export function NothingYet({
  icon,
  title,
  meanwhile,
  children,
}: {
  icon: ReactNode
  title: string
  meanwhile?: string
  children: ReactNode
}) {
  const status = useRun((state) => state.status)
  const starting = useStarting()
  const failure = useRun((state) => state.failure)
  if (starting) return <Skeleton lines={4} label="The lab is starting" />
  if (meanwhile !== undefined && isLive({ status }))
    return (
      <EmptyState icon={icon} title={title}>
        {meanwhile}
      </EmptyState>
    )
  if (status === 'failed' && failure) {
    return (
      <EmptyState tone="failed" icon={icon} title={failure.title}>
        <InlineCode text={failure.detail} /> <InlineCode text={failure.help} />
      </EmptyState>
    )
  }
  return (
    <EmptyState icon={icon} title={title}>
      {children}
    </EmptyState>
  )
}
