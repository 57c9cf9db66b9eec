import type { AuthorState, VariantView } from './state.ts'

/**
 * The script of the author's page: the verdicts on the left, the lesson as learners see it on the right. page.ts
 * removes the types before it is sent.
 */
type Child = Node | string | false

const byId = (id: string): HTMLElement => document.getElementById(id)!

function element(tag: string, attributes: Record<string, string>, ...children: Child[]): HTMLElement {
  const made = document.createElement(tag)
  for (const [name, value] of Object.entries(attributes)) made.setAttribute(name, value)
  made.append(...children.filter((child) => child !== false))
  return made
}

const mark = (ok: boolean): HTMLElement =>
  element(
    'span',
    { class: ok ? 'ok' : 'wrong', 'aria-label': ok ? 'as expected' : 'not as expected', role: 'img' },
    ok ? '\u2713' : '\u2717',
  )

const OUTCOMES: Record<string, string> = {
  passed: 'passes',
  failed: 'fails',
  error: 'is broken',
  skipped: 'was skipped',
}

/** Shows one line for each outcome of a check, because most have the same outcome on every seed. */
function seedLines({ seeds }: VariantView['checks'][number]): HTMLElement[] {
  const same = new Map<string, typeof seeds>()
  for (const one of seeds)
    same.set(JSON.stringify([one.outcome, one.message, one.hint]), [
      ...(same.get(JSON.stringify([one.outcome, one.message, one.hint])) ?? []),
      one,
    ])
  return [...same.values()].map((group) => {
    const { outcome, message, hint } = group[0]!
    const on = `${OUTCOMES[outcome] ?? outcome} on ${group.length === 1 ? 'seed' : 'seeds'} ${group.map(({ seed }) => seed).join(', ')}`
    return element(
      'div',
      {},
      on,
      message !== '' && element('div', { class: 'said' }, message),
      hint !== '' && element('div', { class: 'said' }, `Hint: ${hint}`),
    )
  })
}

function variantItem(variant: VariantView, open: ReadonlySet<string>): HTMLElement {
  const { kind, name, ok, summary, problems, points, checks } = variant
  const key = `${kind} ${name}`
  const box = element(
    'details',
    { 'data-key': key },
    element('summary', {}, mark(ok), ' ', element('b', {}, kind === 'mutant' ? name : kind), ` ${summary}`),
    ...problems.map((problem) => element('pre', { class: 'problem' }, problem)),
    element('p', {}, `${points} points`),
    element(
      'dl',
      {},
      ...checks.flatMap((check) => [
        element('dt', {}, element('code', {}, check.name)),
        element('dd', {}, ...seedLines(check)),
      ]),
    ),
  )
  if (open.has(key) || !ok) box.setAttribute('open', '')
  return box
}

function standing({ isChecking, broken, variants, ran }: AuthorState): string {
  if (isChecking) return `Checking\u2026 ${ran > 0 ? `${ran} ${ran === 1 ? 'check' : 'checks'} run so far` : ''}`
  const wrong = variants.filter(({ ok }) => !ok).length
  const words =
    broken.length > 0
      ? 'The lesson has mistakes'
      : wrong > 0
        ? `${wrong} of ${variants.length} not as expected`
        : 'Everything as expected'
  return `${words}. ${ran === 0 ? 'No check had to run again.' : `${ran} ${ran === 1 ? 'check was' : 'checks were'} run after the last change.`}`
}

const list = (title: string, items: HTMLElement[]): Child =>
  items.length > 0 && element('section', {}, element('h2', {}, title), ...items)

function show(state: AuthorState): void {
  const open = new Set([...document.querySelectorAll('details[open]')].map((box) => box.getAttribute('data-key') ?? ''))
  byId('title').textContent = state.title
  byId('standing').textContent = standing(state)
  byId('verdicts').replaceChildren(
    ...[
      list(
        'Mistakes',
        state.broken.map((text) => element('pre', { class: 'problem' }, text)),
      ),
      list(
        'What a learner sees with the starter code',
        state.reads.map(({ title, message, hint }) =>
          element(
            'div',
            { class: 'read' },
            element('b', {}, title),
            message !== '' && element('div', {}, message),
            hint !== '' && element('div', { class: 'said' }, `Hint: ${hint}`),
          ),
        ),
      ),
      list(
        'Verdicts',
        state.variants.map((variant) => variantItem(variant, open)),
      ),
      list(
        'Still missing',
        state.wants.map((text) => element('p', {}, text)),
      ),
    ].filter((child) => child !== false),
  )
}

/** When the lesson's page has changed, it is loaded again at the author's scroll position. */
let page = ''
function showPage({ id, page: next }: AuthorState): void {
  if (next === '' || next === page) return
  const frame = byId('lesson') as HTMLIFrameElement
  if (page === '') frame.src = `./?author#/lesson/${id}`
  else frame.contentWindow!.location.reload()
  page = next
}

const changes = new EventSource('author/changes')
changes.onmessage = ({ data }) => {
  const state = JSON.parse(String(data)) as AuthorState
  show(state)
  showPage(state)
}
changes.onerror = () => {
  byId('standing').textContent = 'faultline author has stopped. Restart it, and this page will reconnect.'
}
