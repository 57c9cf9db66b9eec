import { History, Radio } from 'lucide-react'
import { useEffect, useLayoutEffect, useRef, useState } from 'react'
import type { SavedRequest } from '../../../contract/lesson.ts'
import { getDefaultUrl } from '../../lab/stores/addresses.ts'
import { useLesson, useLessonStores, useRun, useUi } from '../../lab/index.ts'
import { Button, IconButton } from '../../design/index.ts'
import { sendNow, sendWhenUp } from '../../workbench/ensure-lab.ts'
import { useLabStatus, useMoment } from '../../workbench/time/moment.ts'
import { lazyPanel } from '../parts/lazy-panel.tsx'
import { NothingYet } from '../parts/NothingYet.tsx'
import { Composer } from './Composer.tsx'
import { RequestLine, SavedMenu } from './RequestRow.tsx'
import { asSaved, splitRequestUrl } from './shown-request.ts'
import { useShownRequest } from './use-shown-request.ts'
import styles from './HttpPanel.module.css'

/** The first screen has no response to show, so this loads once a lab runs. */
const RESPONSES = lazyPanel('The response', async () => (await import('./Responses.tsx')).Responses)

/** The learner's own HTTP client: a request in one row, which opens into a form, and its response below. */
export function HttpPanel() {
  const lesson = useLesson()
  const stores = useLessonStores()
  const moment = useMoment()
  const status = useLabStatus(moment)
  const firstUrl = useRun((run) => getDefaultUrl(run.lab))
  const sending = useUi((ui) => ui.sending)
  const { sent, burst, chosen, choose } = useShownRequest(moment)
  const [showsHistory, setShowsHistory] = useState(false)
  const isOfCheck = moment.source.kind === 'check'
  useEffect(() => {
    if (status.running) RESPONSES.preload()
  }, [status.running])

  // The form stays open until the learner sends something, from here or from the text, or opens a check.
  const [opened, setOpened] = useState<{ request: SavedRequest; during: unknown[] } | null>(null)
  const during = [sending?.request, isOfCheck && moment.source]
  const draft = opened?.during.every((part, i) => part === during[i]) ? opened : null
  if (opened !== draft) setOpened(null)
  const [formKey, setFormKey] = useState(0)

  const saved = [...lesson.requests, blank(firstUrl)]
  const isQueued = sending?.isQueued === true && !isOfCheck
  const isOnItsWay = useIsOnItsWay(sent) && moment.live && status.running && !isOfCheck
  const request =
    burst.length > 0 && !isQueued && !isOnItsWay
      ? asSaved({ ...burst[0]!.request, times: burst.length }, lesson.requests)
      : sending?.request
  const edited = draft?.request ?? (request === undefined ? saved[0]! : null)
  const disabledWhy = status.running && !isOfCheck ? status.why : ''

  // The form and the row replace each other, so the focus has to be handed over.
  const address = useRef<HTMLInputElement>(null)
  const again = useRef<HTMLButtonElement>(null)
  const movesFocus = useRef(false)
  useLayoutEffect(() => {
    if (movesFocus.current) (address.current ?? again.current)?.focus()
    movesFocus.current = false
  })
  const open = (start: SavedRequest | null) => {
    movesFocus.current = true
    setOpened(start && { request: start, during })
    setFormKey(formKey + 1)
  }
  const send = (what: SavedRequest) => {
    if (isOfCheck) stores.ui.getState().backToNow()
    if (status.running && !isQueued) sendNow(stores, what)
    else sendWhenUp(stores, what)
  }

  const name = (edited ?? request!).name || (isOfCheck ? 'From the check' : 'Your request')
  const menu = <SavedMenu name={name} requests={saved} onChoose={open} />
  return (
    <div className={styles.panel}>
      <div className={styles.content} data-editing={edited !== null || undefined}>
        {edited !== null ? (
          <Composer
            // An author may change the saved request.
            key={[formKey, edited.method, edited.headers, edited.body].join()}
            saved={edited}
            menu={menu}
            address={address}
            disabledWhy={disabledWhy}
            onEdit={() => draft === null && setOpened({ request: edited, during })}
            onSend={(what) => {
              open(null)
              send(asSaved(what, lesson.requests))
            }}
            onCancel={request === undefined ? null : () => open(null)}
          />
        ) : (
          <div className={styles.row}>
            {menu}
            <RequestLine request={request!} />
            <Button size="sm" variant="quiet" aria-label="Edit the request" onPress={() => open(request!)}>
              Edit
            </Button>
            <Button ref={again} size="sm" isDisabled={disabledWhy !== ''} onPress={() => send(request!)}>
              {isOfCheck ? 'Send to your lab' : 'Send again'}
            </Button>
            <IconButton
              size="sm"
              label="History"
              className={styles.toggle}
              aria-expanded={showsHistory}
              isDisabled={sent.length === 0}
              onPress={() => setShowsHistory(!showsHistory)}
            >
              <History aria-hidden />
            </IconButton>
          </div>
        )}
        {edited === null && disabledWhy !== '' && <p className={styles.why}>{disabledWhy}</p>}
        {isQueued ? (
          <p className={styles.quiet}>Waiting for {splitRequestUrl(sending.request.url).service} to start</p>
        ) : isOnItsWay ? (
          <p className={styles.quiet}>Sending…</p>
        ) : burst.length > 0 ? (
          <RESPONSES.Panel
            sent={sent}
            burst={burst}
            chosen={chosen}
            isEditing={edited !== null}
            showsHistory={showsHistory}
            onChoose={choose}
          />
        ) : moment.events.length === 0 && !status.running ? (
          <div className={styles.rest}>
            <NothingYet icon={<Radio />} title="No service is running">
              Send a request: it starts the lab, and the response appears here.
            </NothingYet>
          </div>
        ) : (
          <p className={styles.quiet}>
            {moment.live ? 'No requests yet. The response appears here.' : 'No request had been sent at this moment.'}
          </p>
        )}
      </div>
    </div>
  )
}

/** Whether a busy lab has yet to report the last request. The response in view would be that of the one before. */
function useIsOnItsWay(logged: readonly { id: string }[]): boolean {
  const last = useUi((ui) => ui.sending?.sent)
  const runId = useRun((run) => run.runId)
  const [seen, setSeen] = useState('')
  if (last === undefined || last.id === seen) return false
  const hasArrived = logged.some(({ id }) => id === last.id)
  if (hasArrived) setSeen(last.id)
  return !hasArrived && last.runId === runId
}

const blank = (url: string): SavedRequest => ({
  name: 'New request',
  method: 'GET',
  url,
  headers: [],
  body: '',
})
