import type { ComponentType, ReactNode } from 'react'
import { Failure, FloatingFailure } from './Failure.tsx'
import { Guard, type Failed } from './Guard.tsx'
import { renewableLazy, type LoadComponent } from './renewable-lazy.tsx'

/** [U106] A part whose code loads when it is first shown. If it cannot load or has a bug, `instead` takes its place. */
export function lazyPart<Props extends object>(
  load: LoadComponent<Props>,
  instead: (failed: Failed, props: Props) => ReactNode = (failed) => <Failure {...failed} />,
): ComponentType<Props> {
  const Part = renewableLazy(load)
  return (props) => (
    <Guard instead={(failed) => instead(failed, props)}>
      <Part {...props} />
    </Guard>
  )
}

/** A dialog has no place in the page, so its failure floats above it. */
export const lazyDialog = <Props extends { onClose(): void }>(load: LoadComponent<Props>): ComponentType<Props> =>
  lazyPart(load, (failed, { onClose }) => <FloatingFailure {...failed} title="The dialog" onClose={onClose} />)

/** [U18] A part that loads unasked, and that the page can do without. It has a `title` if the learner would miss it. */
export const lazyOptional = <Props extends object>(load: LoadComponent<Props>, title?: string): ComponentType<Props> =>
  lazyPart(load, (failed) => title && <FloatingFailure {...failed} title={title} />)
