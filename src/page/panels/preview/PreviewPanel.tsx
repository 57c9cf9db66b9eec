import { ArrowLeft, ArrowRight, Globe, RotateCw, X } from 'lucide-react'
import { useId, useLayoutEffect, useRef } from 'react'
import { useStore } from 'zustand/react'
import type { StoreApi } from 'zustand/vanilla'
import { listLabAddresses } from '../../lab/stores/addresses.ts'
import { useLessonStores, useRun, isLive, type LessonStores, type RunState } from '../../lab/index.ts'
import { DEFAULT_EPOCH } from '../../../contract/run.ts'
import { MS } from '../../../lib/time.ts'
import { bytesText } from '../../../views/reducers/index.ts'
import { Button, EmptyState, IconButton, Skeleton } from '../../design/index.ts'
import { NothingYet } from '../parts/NothingYet.tsx'
import { listDocsUrls, suggestUrls } from './address.ts'
import { createBrowser, type BrowserState, type PreviewContent } from './browser.ts'
import { serveFrame } from './serve-frame.ts'
import styles from './PreviewPanel.module.css'

/** Each lesson has its own browser, so that a reopened panel shows the same page. */
const browsers = new WeakMap<LessonStores['run'], StoreApi<BrowserState>>()

/** The lab's date in ms since 1970. */
const dateOf = ({ began, clock }: RunState): number => (began?.epoch ?? DEFAULT_EPOCH) + clock.now / MS

function useBrowser(): StoreApi<BrowserState> {
  const { run } = useLessonStores()
  let browser = browsers.get(run)
  if (!browser)
    browsers.set(
      run,
      (browser = createBrowser(
        (...args) => run.getState().dial(...args),
        () => listLabAddresses(run.getState().lab),
        () => dateOf(run.getState()),
      )),
    )
  return browser
}

/** The services' own pages, in a frame whose only network is the lab. */
export function PreviewPanel() {
  const browser = useBrowser()
  const state = useStore(browser)
  const services = listLabAddresses(useRun((run) => run.lab))
  const running = useRun(isLive)
  const paused = useRun((run) => run.status === 'paused')
  const list = useId()
  const first = suggestUrls(services)[0] ?? ''
  return (
    <div className={styles.panel}>
      <form
        className={styles.bar}
        aria-label="Address"
        onSubmit={(event) => {
          event.preventDefault()
          state.open(state.address === '' ? first : state.address)
        }}
      >
        <IconButton size="sm" label="Back" isDisabled={!state.canGoBack || !running} onPress={state.back}>
          <ArrowLeft aria-hidden />
        </IconButton>
        <IconButton size="sm" label="Forward" isDisabled={!state.canGoForward || !running} onPress={state.forward}>
          <ArrowRight aria-hidden />
        </IconButton>
        {state.loading ? (
          <IconButton size="sm" label="Stop loading" onPress={state.stop}>
            <X aria-hidden />
          </IconButton>
        ) : (
          <IconButton size="sm" label="Reload" isDisabled={state.nonce === 0 || !running} onPress={state.reload}>
            <RotateCw aria-hidden />
          </IconButton>
        )}
        <input
          className={styles.address}
          aria-label="Address in the lab"
          placeholder={first}
          list={list}
          value={state.address}
          spellCheck={false}
          autoComplete="off"
          onChange={(event) => state.type(event.target.value)}
        />
        <datalist id={list}>
          {suggestUrls(services).map((url) => (
            <option key={url} value={url} />
          ))}
        </datalist>
        <Button type="submit" size="sm" isDisabled={!running}>
          Open
        </Button>
      </form>
      <div className={styles.view} aria-busy={state.loading}>
        {state.loading && (
          <p className={styles.note} role="status">
            {paused ? 'The lab is paused. Press F8 to continue and load the page.' : 'Loading'}
          </p>
        )}
        {!running && state.shown === null ? (
          <NothingYet icon={<Globe />} title="No pages yet">
            Run the lab to see the pages of your services here, such as {first === '' ? 'their documentation' : first}.
          </NothingYet>
        ) : state.problem !== '' ? (
          <EmptyState tone="failed" icon={<Globe />} title="The page did not load">
            {state.problem}
          </EmptyState>
        ) : state.left && !state.loading ? (
          <EmptyState
            tone="failed"
            icon={<Globe />}
            title="The page was redirected"
            action={
              <Button
                size="sm"
                variant="primary"
                onPress={state.reload}
              >{`Back to ${state.address.replace('http://', '')}`}</Button>
            }
          >
            A script redirected the page in a way that the preview cannot follow. Type that address above, or go back.
          </EmptyState>
        ) : state.shown === null ? (
          state.loading ? (
            <Skeleton lines={4} label="The page" />
          ) : (
            <EmptyState
              icon={<Globe />}
              title="Open a page of the lab"
              action={
                <span className={styles.choices}>
                  {listDocsUrls(services).map((url) => (
                    <Button
                      key={url}
                      size="sm"
                      variant={url === first ? 'primary' : 'secondary'}
                      onPress={() => state.open(url)}
                    >
                      {url.replace('http://', '')}
                    </Button>
                  ))}
                </span>
              }
            >
              Type an address as a service would use it.
            </EmptyState>
          )
        ) : (
          <View key={state.nonce} browser={browser} shown={state.shown} title={state.title || state.address} />
        )}
      </div>
    </div>
  )
}

function View({ browser, shown, title }: { browser: StoreApi<BrowserState>; shown: PreviewContent; title: string }) {
  switch (shown.kind) {
    case 'page':
      return <Page browser={browser} shown={shown} title={title} />
    case 'text':
      return (
        <pre className={styles.text} tabIndex={0}>
          {shown.text === '' ? '(empty)' : shown.text}
        </pre>
      )
    case 'image':
      return (
        <div className={styles.image}>
          <img src={shown.url} alt={title} />
        </div>
      )
    case 'file':
      return (
        <EmptyState
          icon={<Globe />}
          title="A file"
        >{`${shown.type || 'Unknown type'}, ${bytesText(shown.size)}. The preview shows pages, text and images.`}</EmptyState>
      )
  }
}

/**
 * The page of a service is as untrusted as its code: an opaque origin, only scripts allowed, and a policy without
 * network access.
 */
function Page({
  browser,
  shown,
  title,
}: {
  browser: StoreApi<BrowserState>
  shown: Extract<PreviewContent, { kind: 'page' }>
  title: string
}) {
  const { run } = useLessonStores()
  const frame = useRef<HTMLIFrameElement>(null)
  const release = useRef(() => {})
  const { missing, notes } = useStore(browser)
  // A layout effect ends before the frame is removed, so removing it does not count as leaving the page.
  useLayoutEffect(() => {
    // A document that has gone has no window to identify it, so the message contains its mark.
    const heard = ({ data }: MessageEvent) => {
      if (data === `left ${shown.mark}`) browser.getState().hasLeft()
    }
    window.addEventListener('message', heard)
    return () => {
      window.removeEventListener('message', heard)
      release.current()
    }
  }, [browser, shown.mark])
  /**
   * Connect only once: whatever else loads in the frame later is not the assembled page, and must get no access to the
   * lab.
   */
  const connected = useRef(false)
  const connect = () => {
    if (connected.current) return
    connected.current = true
    const { port1, port2 } = new MessageChannel()
    const { go, titled, noted, missed, kept, cookies } = browser.getState()
    release.current = serveFrame(port1, (...args) => run.getState().dial(...args), shown.url, cookies, {
      go,
      titled,
      noted,
      missed,
      kept,
    })
    frame.current!.contentWindow!.postMessage(null, '*', [port2])
  }
  return (
    <>
      {missing.length > 0 && (
        <p className={styles.note}>Not loaded, because the preview can only reach the lab: {missing.join(', ')}</p>
      )}
      {notes.map((note) => (
        <p key={note} className={styles.note} role="status">
          {note}
        </p>
      ))}
      <iframe
        ref={frame}
        className={styles.frame}
        title={`Page of the lab: ${title}`}
        sandbox="allow-scripts allow-forms"
        srcDoc={shown.html}
        onLoad={connect}
      />
    </>
  )
}
