import { TriangleAlert } from 'lucide-react'
import type { ReactNode } from 'react'
import { Button } from './Button.tsx'
import { EmptyState } from './EmptyState.tsx'
import { describeFailure } from './Failure.tsx'
import { Guard, type Failed } from './Guard.tsx'

/** [U106] A failure in one pane or panel does not affect the others, the editor or the run. */
export function Guarded({ title, children }: { title: string; children: ReactNode }) {
  const instead = ({ error, retry }: Failed) => {
    const [what, advice] = describeFailure(title, error)
    const again = (
      <Button size="sm" onPress={retry}>
        Try again
      </Button>
    )
    return (
      <EmptyState tone="failed" icon={<TriangleAlert />} title={what} action={again}>
        {advice}
      </EmptyState>
    )
  }
  return (
    <Guard of={title} instead={instead}>
      {children}
    </Guard>
  )
}
