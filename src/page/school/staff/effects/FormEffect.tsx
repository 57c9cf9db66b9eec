import { useEffect, useRef, useState } from 'react'
import { ShownEffect } from './ShownEffect.tsx'
import { usePreview } from './use-preview.ts'

export type ActionRequest = readonly [method: string, path: string, body?: object]

/** Makes a request of a form's values; null while there is nothing to preview. */
export type RequestOf = (values: Record<string, string>) => ActionRequest | null

/** [SC114] Shows the effect of the form around it, as that is filled in. A reason changes no effect, so none is asked for. */
export function FormEffect({ requestOf }: { requestOf: RequestOf }) {
  const anchor = useRef<HTMLSpanElement>(null)
  const [values, setValues] = useState<Record<string, string>>()
  useEffect(() => {
    const form = anchor.current!.closest('form')!
    const read = () => {
      const isComplete = form.querySelector(':is(input, select):invalid:not([name=reason])') === null
      setValues(isComplete ? { ...Object.fromEntries(new FormData(form)), reason: 'A preview' } : undefined)
    }
    read()
    // A list or a tick has both events, and a render between them would put a controlled one back.
    const follow = ({ type, target }: Event) =>
      (type === 'change' || !(target as Element).matches('select, [type=checkbox]')) && read()
    const stop = new AbortController()
    for (const type of ['input', 'change']) document.addEventListener(type, follow, { signal: stop.signal })
    return () => stop.abort()
  }, [])
  const request = values && requestOf(values)
  const [method, path = '', body = {}] = request ?? []
  const preview = usePreview(path, request ? body : null, method)
  return (
    <>
      <span ref={anchor} hidden />
      {request && <ShownEffect {...preview} />}
    </>
  )
}
