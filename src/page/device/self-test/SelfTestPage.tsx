import { useEffect, useState } from 'react'
import { useStore } from 'zustand/react'
import { useAppStores } from '../../shared/hooks.tsx'
import type { SelfTest, SelfTestApp } from './stores/self-test.ts'
import { CourseHeader } from '../../course/header/CourseHeader.tsx'
import { Button, NOT_LOADED } from '../../design/index.ts'
import { useTitle } from '../../shared/use-title.ts'
import { Report } from './Report.tsx'
import styles from './SelfTestPage.module.css'
import { Steps } from './Steps.tsx'

/** [W11] Tests this browser and this site, step by step. */
export default function SelfTestPage() {
  useTitle('Self-test')
  const { selfTest } = useAppStores<SelfTestApp>()
  const [test, setTest] = useState<SelfTest | 'not loaded' | null>(null)
  useEffect(() => {
    const opening = selfTest?.()
    opening?.then(setTest, () => setTest('not loaded'))
  }, [selfTest])
  return (
    <>
      <CourseHeader />
      <main className={`page-column ${styles.main}`}>
        <h1>Self-test</h1>
        <p>
          Finds out whether labs work in this browser and on this site, and what to do if they don’t. It downloads about
          80&nbsp;MB from this site, and leaves your work untouched.
        </p>
        {test === 'not loaded' ? <p role="alert">{NOT_LOADED}</p> : test && <Results test={test} />}
      </main>
    </>
  )
}

function Results({ test }: { test: SelfTest }) {
  const { steps, running, containerPage } = useStore(test)
  useEffect(() => {
    void test.run('browser')
    return test.stop
  }, [test])
  const inContainer = steps.filter(({ group }) => group === 'container')
  const hasBegun = inContainer.some(({ outcome }) => outcome !== 'waiting')
  return (
    <div className={styles.columns}>
      <section aria-labelledby="self-test-browser">
        <h2 id="self-test-browser">This browser and this site</h2>
        <Steps steps={steps.filter(({ group }) => group === 'browser')} />
      </section>
      <div>
        <section aria-labelledby="self-test-container">
          <h2 id="self-test-container">WebContainer</h2>
          <p>
            Optional: labs don’t need it. This test contacts StackBlitz and runs its code in your browser, under the
            terms of stackblitz.com. A published site is likely to need an API key, and commercial use needs a licence.
          </p>
          <p>
            Faultline’s authors have tested only against a mock of this service. Your report shows which of their
            assumptions hold. The last steps take about 1&nbsp;GB of memory.
          </p>
          {containerPage === null && <p>Available once the first test has finished.</p>}
          {containerPage === 'none' && <p>This test cannot run here: see “Cross-origin isolation”.</p>}
          {containerPage === 'isolated' && (
            <a href={`isolated.html${location.search}#/self-test`}>Repeat the self-test on the isolated page</a>
          )}
          {containerPage === 'here' && (
            <Button aria-disabled={running !== null} onPress={() => void test.run('container')}>
              Contact StackBlitz and test a container
            </Button>
          )}
          {hasBegun && <Steps steps={inContainer} />}
        </section>
        <Report text={test.report()} />
      </div>
    </div>
  )
}
