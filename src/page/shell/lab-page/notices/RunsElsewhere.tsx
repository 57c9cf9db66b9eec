import { useAppStores } from '../../../shared/hooks.tsx'
import { useLessonStores, useRun } from '../../../lab/index.ts'
import { Button, InlineCode } from '../../../design/index.ts'
import { placeText } from '../../../device/places/use-place.ts'
import { SelfTestLink } from '../../../device/self-test/SelfTestLink.tsx'
import { Notice } from '../../../workbench/Notice.tsx'
import styles from '../../../workbench/Notices.module.css'

/** The chosen runtime is unavailable, so the lab runs in the page. The learner may keep it that way. */
export default function RunsElsewhere() {
  const fallback = useRun((run) => run.fallback)
  const { settings } = useAppStores()
  const { run } = useLessonStores()
  if (fallback === null) return null
  const stayHere = () => settings.getState().setRuntime('local')
  const tryAgain = () => {
    run.setState({ fallback: null })
    void run.getState().warm()
  }
  return (
    <Notice
      meaning="degraded"
      title={`This lab runs in the page, not ${placeText(fallback.place)}.`}
      actions={
        <>
          {fallback.address !== '' ? (
            <Button size="sm" onPress={() => location.assign(fallback.address)}>
              Open the isolated page
            </Button>
          ) : (
            <Button size="sm" onPress={tryAgain}>
              Try again
            </Button>
          )}
          <Button size="sm" onPress={stayHere}>
            Always in the page
          </Button>
        </>
      }
    >
      <InlineCode text={fallback.detail} />{' '}
      <span className={styles.help}>
        <InlineCode text={fallback.help} />
      </span>{' '}
      {fallback.place === 'webcontainer' && <SelfTestLink />}
    </Notice>
  )
}
