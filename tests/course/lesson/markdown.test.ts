import { describe, expect, it } from 'vitest'
import { html, lessonFiles, only, parse, withBody } from './helpers.ts'

describe('sections', () => {
  it('begin at each h2; what stands before is titled as the lesson; ids are unique', () => {
    const { prose } = withBody('Intro.\n\n## A `GET` here\n\nOne.\n\n### Deeper\n\n## A GET here\n\nTwo.\n').lesson
    expect(prose.map((s) => [s.id, s.title])).toEqual([
      ['a-lesson', 'A lesson'],
      ['a-get-here', 'A GET here'],
      ['a-get-here-2', 'A GET here'],
    ])
    expect(prose[1]?.html).toContain('<h3>Deeper</h3>')
    expect(prose[1]?.html).not.toContain('<h2')
  })
  it('[D44] keep their id under a new title, and do not show the line that says so', () => {
    const [section] = withBody('## A clear title\nwas: A riddle\n\nText.\n\n### Deeper\nwas: kept\n').lesson.prose
    expect(section).toMatchObject({ id: 'a-riddle', title: 'A clear title' })
    expect(section!.html).toBe('<p>Text.</p>\n<h3>Deeper</h3>\n<p>was: kept</p>\n')
  })
  it('have no empty first one', () =>
    expect(withBody('## Only\n\nText.\n').lesson.prose.map((s) => s.id)).toEqual(['only']))
  it('refuse a # heading', () => expect(only(withBody('# Title\n')).line).toBe(FRONT_LINES + 1))
})

/** The number of lines in the test lesson before its body: ---, the frontmatter, ---, and an empty line. */
const FRONT_LINES = lessonFiles()['lesson.md']!.split('Hello')[0]!.split('\n').length - 1

describe('a link to a text in a file', () => {
  const linkTo = (text: string) =>
    parse(
      lessonFiles(
        { 'start/orders/main.py': 'a = 1\nb = 1  # "two"\n' },
        { body: `[x](<file:orders/main.py#"${text}">)` },
      ),
    )

  it('leads to its line', () => expect(linkTo('# "two"').lesson.prose[0]!.html).toContain('data-line="2"'))
  it.each([
    ['= 1', 'in 2 lines'],
    ['c = 1', 'in no line'],
  ])('is refused for %s', (text, message) => expect(only(linkTo(text)).message).toContain(message))
})

describe('a link to a function or class', () => {
  const code = {
    'start/orders/main.py': '\nclass Ledger:\n    def store(self): ...\n',
    'solution/orders/main.py': 'def pay(): ...\nclass L2Cache: ...\n',
  }
  const linkTo = (name: string) => parse(lessonFiles(code, { body: `[a](file:orders/main.py#${name})\n` }))

  it.each([
    ['Ledger', 'data-name="Ledger" data-line="2">'],
    ['Ledger.store', 'data-name="Ledger.store" data-line="3">'],
    ['pay', 'data-name="pay">'],
    ['L2Cache', 'data-name="L2Cache">'],
  ])('can name %s, of the starter or the solution', (name, attributes) => {
    const { lesson, problems } = linkTo(name)
    expect(problems).toEqual([])
    expect(lesson.prose[0]!.html).toContain(`data-file="orders/main.py" ${attributes}`)
  })

  it.each([
    ['store', 'Did you mean #Ledger.store?'],
    ['Legder', 'Did you mean #Ledger?'],
    ['12', 'To link to a line, quote a part'],
  ])('is refused for %s, which neither has', (name, help) => {
    const problem = only(linkTo(name))
    expect(problem).toMatchObject({ line: FRONT_LINES + 1, message: expect.stringContaining(`variable \`${name}\``) })
    expect(problem.help).toContain(help)
  })
})

describe('safety', () => {
  it.each(['<script>alert(1)</script>', '<img src=x onerror=alert(1)>', '<a href="javascript:alert(1)">x</a>'])(
    '%s is text',
    (text) => {
      expect(html(text)).not.toMatch(/<script|<img|<a /)
    },
  )
  it.each(['[x](javascript:alert(1))', '[x](JAVASCRIPT:alert(1))', '[x](data:text/html,hi)', '[x](vbscript:x)'])(
    '%s is no link',
    (text) => expect(html(text)).not.toContain('<a'),
  )
  it.each(['[x](http://example.com)', '[x](mailto:a@b.c)', '[x](../other)', '[x](file:///etc/passwd)'])(
    '%s is reported',
    (text) => {
      expect(only(withBody(`Text.\n\n${text}\n`))).toMatchObject({ file: 'lesson.md', line: FRONT_LINES + 3 })
    },
  )
  it('titles of containers and names of files are escaped', () => {
    expect(html('::: tip <b>x</b>\ny\n:::')).toContain('&lt;b&gt;')
    expect(html('```python "><script>\nx\n```')).not.toContain('<script')
  })
  it('links to the outside open apart and tell nothing', () => {
    expect(html('[x](https://example.com/)')).toContain(
      '<a href="https://example.com/" target="_blank" rel="noopener noreferrer">',
    )
  })
})

describe('numbers with a unit', () => {
  it('stay on one line', () =>
    expect(html('It takes 1 ms, 30 % of 5 KiB, for 3 sites.')).toContain(
      '1\u00a0ms, 30\u00a0% of 5\u00a0KiB, for 3 sites.',
    ))
})

describe('tables', () => {
  it('have no heading without words', () => {
    expect(html('| | one |\n|---|---|\n| size | 2 |\n').replaceAll('\n', '')).toContain(
      '<tr><td></td><th>one</th></tr>',
    )
  })
})

describe('live links', () => {
  it.each([
    ['[a](panel:logs)', '<a href="#" data-panel="logs">a</a>'],
    ['[a](fault:slow-payments)', '<a href="#" data-fault="Slow payments">a</a>'],
    ['[a](request:create-an-order)', '<a href="#" data-request="Create an order">a</a>'],
    ['[a](file:orders/main.py)', '<a href="#" data-file="orders/main.py">a</a>'],
    ['[a](file:orders/main.py#L1)', '<a href="#" data-file="orders/main.py" data-line="1">a</a>'],
    ['[a](<kubectl:get pods>)', '<a href="#" data-kubectl="kubectl get pods" title="kubectl get pods">a</a>'],
    [`[a](<kubectl:set env deploy/orders "A=b c">)`, `data-kubectl="kubectl set env deploy/orders 'A=b c'"`],
    ['[a](<kubectl:apply -f ./orders/>)', 'data-kubectl="kubectl apply -f ./orders/"'],
    ['::: tip\n[a](panel:checks)\n:::', '<a href="#" data-panel="checks">a</a>'],
  ])('%s', (text, expected) => {
    expect(withBody(text).problems).toEqual([])
    expect(html(text)).toContain(expected)
  })

  it.each([
    ['[a](panel:log)', 'Did you mean panel:logs?'],
    ['[a](fault:slow)', '`fault:slow-payments`'],
    ['[a](request:create-order)', '`request:create-an-order`'],
    ['[a](file:main.py)', '`file:orders/main.py`'],
    ['[a](<kubectl:descibe pods>)', 'Did you mean describe?'],
    ['[a](<kubectl:kubectl get pods>)', 'Write what follows the word kubectl'],
    ['[a](<kubectl:get pods | grep orders>)', '"|" needs a shell'],
    ['[a](<kubectl:apply -f orders/mian.py>)', 'Did you mean orders/main.py?'],
  ])('%s points at nothing', (text, help) => {
    expect(only(withBody(`One.\n\nTwo ${text}\n`))).toMatchObject({
      line: FRONT_LINES + 3,
      help: expect.stringContaining(help),
    })
  })
})

describe('containers', () => {
  it('are callouts with a title', () => {
    expect(html('::: warning\nMind.\n:::')).toBe(
      '<div class="callout callout-warning" role="note"><p class="callout-title">Watch out</p>\n<p>Mind.</p>\n</div>\n',
    )
    expect(html('::: exercise Run it\nGo.\n:::')).toContain('<p class="callout-title">Run it</p>')
  })
  it('[U40] a hint is folded, and labelled as one', () =>
    expect(html('::: hint Which?\nThis.\n:::')).toBe(
      '<details class="hint"><summary><span class="hint-label">Hint</span> Which?</summary>\n<p>This.</p>\n</details>\n',
    ))
  it('[D43] directions are folded, and belong to the exercise around them', () => {
    const exercise = (title: string, inside = '') =>
      `:::: exercise ${title}\nwhen: checks pass\n\nGoal.\n${inside}::::\n`
    const { lesson } = withBody(exercise('One') + exercise('Two', '::: directions\nHow.\n:::\n') + exercise('Three'))
    expect(lesson.steps!.map(({ hasDirections }) => hasDirections)).toEqual([undefined, true, undefined])
    expect(lesson.prose[0]!.html).toContain(
      '<details class="directions"><summary><span class="hint-label">Directions</span></summary>\n<p>How.</p>',
    )
  })
  it('an unknown one is reported', () =>
    expect(only(withBody('::: tipp\nx\n:::\n')).help).toContain(
      '`tip`, `warning`, `exercise`, `hint`, `directions`, `question`, `predict`, `tabs`, `invariants` and `figure`',
    ))
})

describe('code', () => {
  it('carries both themes and no colour of its own', () => {
    const out = html('```python\nasync def f(): return "x"\n```')
    expect(out).toMatch(/<pre class="shiki[^"]*"[^>]*tabindex="0"/)
    expect(out).toMatch(/style="--shiki-light:#\w+;--shiki-dark:#\w+"/)
    expect(out).not.toMatch(/[";]color:/)
  })
  it('names its file, which must be one of the lesson', () => {
    expect(html('```python orders/main.py\nx\n```')).toContain(
      '<figure class="code" data-file="orders/main.py"><figcaption><a href="#" data-file="orders/main.py">orders/main.py</a></figcaption>',
    )
    expect(only(withBody('```python order/main.py\nx\n```')).message).toContain('order/main.py')
  })
  it.each(['yaml', 'toml', 'json', 'bash', 'dockerfile'])('%s is highlighted', (language) =>
    expect(html(`\`\`\`${language}\nname: "x" # y\n\`\`\``)).toContain('--shiki-dark'),
  )
  it('an unknown language is plain text', () => expect(html('```klingon\n<b>\n```')).toContain('&#x3C;b>'))
  it('what is in it is text', () =>
    expect(html('```python\n"<script>alert(1)</script>"\n```')).not.toContain('<script'))
})

describe('what the page would show otherwise than it was meant is told with its line', () => {
  it.each([
    ['::: tip\nOpen.\n\n## Prove it\n\nMore.\n', 1, 'is never closed', ':::'],
    ['One.\n\n:::: exercise\n::: hint\nx\n::::\n', 4, '`::: hint` is never closed', '::::'],
    ['One.\n\n::: tip Read [the logs](panel:logs) now\nx\n:::\n', 3, 'a title cannot contain a link', 'above or below'],
    ['## Here\n\nOne\n[two](#ther)\n', 4, 'the link #ther does not match any section', '#here'],
    ['[next](#/lesson/04-part/01-lesson)\n', 1, 'does not match any section', '#a-lesson'],
    ['One\ntwo [code](file:orders/main.py#L9999)\n', 2, 'orders/main.py has no line 9999', '#L1'],
    ['```mermaid\ngantt\n```\n', 1, 'cannot be drawn', '`sequenceDiagram`'],
    ['```mermaid\nsequenceDiagram\n  a->>b: hi\n  b tells a\n```\n', 4, '"b tells a" draws nothing', '->>'],
    ['```pyhton\nx\n```\n', 1, '`pyhton` is an unknown language', 'python'],
    ['One\ntwo[^1].\n', 2, 'do not support undefined footnotes', '[^1]:'],
    ['- [ ] One\n', 1, 'do not support task lists', 'exercise'],
    ['> [!NOTE]\n> One\n', 1, 'do not support alerts', '::: tip'],
    ['Press <kbd>F5</kbd>.\n', 1, 'do not support HTML', 'Markdown'],
    ['It takes $$2^n$$.\n', 1, 'do not support formulas', 'plain'],
    ['See https://example.com/ there.\n', 1, 'bare URLs as links', '<https://...>'],
  ])('%j', (body, line, message, help) => {
    expect(only(withBody(body))).toMatchObject({
      line: FRONT_LINES + line,
      message: expect.stringContaining(message),
      help: expect.stringContaining(help),
    })
  })

  it.each([
    '`[^1]` and `<kbd>`',
    '<https://example.com/>',
    'a list[int] of <name>',
    ':::: exercise\n::: hint\nx\n:::\n::::',
    '## Here\n\n[up](#here)',
    '> ::: tip\n> x\n> :::',
    '$PORT and http://orders:8001/',
  ])('%j is right', (body) => {
    expect(withBody(body).problems).toEqual([])
  })
})
