import { describe, expect, it } from 'vitest'
import { html, lessonFiles, only, parse, withBody } from './helpers.ts'

const DOT = {
  base64: 'iVBORw0KGgoAAAANSUhEUgAAAAMAAAACCAIAAAASFvFNAAAADklEQVR4nGP4z8AAQQAN/wP9nQGZsAAAAABJRU5ErkJggg==',
}
const withDot = (body: string) => parse(lessonFiles({ 'images/a map.png': DOT } as never, { body }))

describe('[D4] images', () => {
  it("lie in the lesson's folder, and have their size and a text", () => {
    const { lesson, problems, images } = withDot('![Two services](<images/a map.png>)\n')
    expect(problems).toEqual([])
    expect(Object.keys(images!)).toEqual(['images/a map.png'])
    expect(lesson.prose[0]!.html).toContain(
      '<img src="lessons/04-part/02-lesson/images/a%20map.png" alt="Two services" width="3" height="2" loading="lazy">',
    )
  })
  it.each([
    ['![](<images/a map.png>)', 'has no alt text'],
    ['![A](images/map.png)', 'there is no image images/map.png'],
    ['![A](https://example.com/a.png)', 'there is no image https:'],
  ])('%s is told', (body, message) => expect(only(withDot(body)).message).toContain(message))
  it('a file that is none is told', () => {
    expect(only(parse(lessonFiles({ 'a.png': 'text' }, { body: '![A](a.png)\n' }))).message).toContain(
      'a.png is not in a supported image format',
    )
  })
})

describe('[D4] diagrams', () => {
  const SEQUENCE =
    '```mermaid\nsequenceDiagram\n  participant c as Client\n  c->>orders: GET /orders\n  orders-->>c: 200\n```\n'
  it("are pictures in the page's colours, and say what they show", () => {
    const out = html(SEQUENCE)
    expect(out).toMatch(
      /^<figure class="diagram" tabindex="0"><svg role="img" aria-label="Client to orders: GET \/orders; orders to Client: 200"/,
    )
    expect(out).not.toMatch(/<style|@import|#fff/i)
    const ids = [...html(`${SEQUENCE}\n${SEQUENCE}`).matchAll(/ id="([^"]+)"/g)].map((match) => match[1])
    expect(new Set(ids).size).toBe(ids.length)
  })
  it('or say what the author has written', () => {
    expect(html('```mermaid\nflowchart LR\n  accDescr: A "loop"\n  a --> a\n```\n')).toContain(
      'aria-label="A &quot;loop&quot;"',
    )
  })
  it('have no script in them', () =>
    expect(html('```mermaid\nflowchart LR\n a["<img src=x onerror=alert(1)>"] --> b\n```\n')).not.toContain('<img'))
})

it('[D4] footnotes stand at the end', () => {
  const out = html('One[^a] and two^[at once].\n\n[^a]: With *words*.\n')
  expect(out).toContain('<a href="#fn1" id="fnref1">[1]</a>')
  expect(out).toMatch(
    /<div class="footnotes" role="doc-endnotes"><ol>\n<li id="fn1" class="footnote-item"><p>With <em>words<\/em>/,
  )
})

describe('[D4] tabs', () => {
  const TABS = '::: tabs Installer\n#### pip\n\nOne.\n\n#### uv\n\nTwo.\n:::\n\nAfter.\n'
  it('begin at headings', () => {
    expect(withBody(TABS).problems).toEqual([])
    expect(html(TABS)).toBe(`<div class="tabs" role="group" aria-label="Installer">
<input type="radio" name="tabs-1" id="tabs-1-1" data-tab="pip" checked><label for="tabs-1-1">pip</label><div class="tab">
<p>One.</p>
</div>
<input type="radio" name="tabs-1" id="tabs-1-2" data-tab="uv"><label for="tabs-1-2">uv</label><div class="tab">
<p>Two.</p>
</div>
</div>
<p>After.</p>
`)
  })
  it('without one are told', () => expect(only(withBody('::: tabs\nOne.\n:::\n')).message).toContain('no headings'))
})

describe('[D4] links to other lessons', () => {
  it.each(['lesson:04-part/01-lesson', 'lesson:01-lesson'])('%s', (link) => {
    expect(withBody(`[a](${link})`).problems).toEqual([])
    expect(html(`[a](${link})`)).toContain('<a href="#/lesson/04-part/01-lesson" data-lesson="04-part/01-lesson">')
  })
  it.each([
    ['lesson:04-part/01-leson', 'Did you mean lesson:04-part/01-lesson?'],
    ['lesson:lesson', 'several'],
  ])('%s is told', (link, words) => {
    const { message, help } = only(withBody(`[a](${link})\n`))
    expect(`${message} ${help}`).toContain(words)
  })
})
