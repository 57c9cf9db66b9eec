import { readFileSync } from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { fromTutorialKit } from '../../src/cli/import/tutorialkit.ts'
import { faultline, folder } from './faultline.ts'

const PART = 'src/content/tutorial/2-pages/1-first'
const COURSE = {
  'src/content/tutorial/meta.md': '---\ntype: tutorial\nmainCommand: npm start\n---\n',
  'src/content/tutorial/2-pages/meta.md': '---\ntype: part\ntitle: Pages\ntemplate: plain\n---\n',
  [`${PART}/meta.md`]: '---\r\ntype: chapter\r\ntitle: First steps\r\n---\r\n',
  [`${PART}/10-colours/content.md`]:
    '---\ntype: lesson\ntitle: Colours\n---\nBack to the [greeting](/2-pages/1-first/hello).\n\n<a href="/2-pages/1-first/hello">Where `https://a.example` is <code>&lt;greet&gt;</code></a>, [`it`](/2-pages/1-first/hello)\n',
  [`${PART}/2-greeting/content.mdx`]: [
    '---',
    'type: lesson',
    'title: Greeting',
    'slug: hello',
    'focus: /main.js',
    'terminal: false',
    '---',
    '# Greeting',
    '',
    'Greet [the reader](https://example.com/readers). See https://example.com/more too.<!-- not',
    'yet --> Then go on.',
    '',
    '# What to do',
    '',
    ':::info{title="Mind the name"}',
    'It is `https://example.com` here.',
    ':::',
    '',
    '```js title="main.js" {1}',
    '# no heading',
    '```',
    '',
    '```solution:/main.js',
    '```',
    '',
    '![A map](./map.svg)',
    '',
    '<Chart />',
    '',
  ].join('\n'),
  [`${PART}/2-greeting/map.svg`]: '<svg xmlns="http://www.w3.org/2000/svg" width="4" height="3"/>',
  [`${PART}/2-greeting/_files/main.js`]: 'greet("")\n',
  [`${PART}/2-greeting/_solution/main.js`]: 'greet("Jané \\"J\\"")\n',
  'src/templates/plain/.tk-config.json': '{"extends": "../shared"}',
  'src/templates/plain/index.html': '<script src="main.js"></script>\n',
  'src/templates/shared/index.html': 'replaced',
  'src/templates/shared/style.css': 'p { color: red }\n',
}

it('[G16] converts the text, the files and the order of a TutorialKit course', () => {
  const { files, lost } = fromTutorialKit(COURSE)
  expect(Object.keys(files).sort()).toEqual([
    ...['checks/test_files.py', 'images/map.svg', 'lesson.md', 'solution/site/main.js', 'start/site/main.js'].map(
      (name) => `lessons/01-first/01-greeting/${name}`,
    ),
    'lessons/01-first/02-colours/lesson.md',
    'lessons/01-first/module.yaml',
    ...['compose.yaml', 'site/index.html', 'site/style.css'].map((name) => `sandbox-templates/plain/${name}`),
  ])
  expect(files['lessons/01-first/module.yaml']).toBe('title: "Pages: First steps"\n')
  expect(files['sandbox-templates/plain/site/index.html']).toContain('main.js')
  expect(files['lessons/01-first/02-colours/lesson.md']).toContain('[greeting](lesson:01-first/01-greeting)')
  expect(files['lessons/01-first/02-colours/lesson.md']).toContain(
    '\n[Where `https://a.example` is `<greet>`](lesson:01-first/01-greeting), [`it`](lesson:01-first/01-greeting)\n',
  )
  expect((files['lessons/01-first/01-greeting/lesson.md'] as string).split('---\n')[2]!.trim().split('\n')).toEqual([
    'Greet [the reader](https://example.com/readers). See <https://example.com/more> too.',
    ' Then go on.',
    '',
    '## What to do',
    '',
    '::: tip Mind the name',
    'It is `https://example.com` here.',
    ':::',
    '',
    '```js site/main.js',
    '# no heading',
    '```',
    '',
    '```js',
    'greet("Jané \\"J\\"")',
    '```',
    '',
    '![A map](images/map.svg)',
    '',
    '<Chart />',
  ])
  expect(lost.map(({ file, line, key, message }) => `${path.basename(file)}:${line}: ${key || message}`)).toEqual([
    'meta.md:3: mainCommand',
    'content.mdx:6: terminal',
    'content.mdx:28: "<Chart />" is an unsupported component',
    'content.md:5: the text has no link to use as a source',
    'content.md:1: the lesson has no solution that differs from its files',
  ])
})

it('[G16] writes nothing outside of the new folder, whatever the course says', () => {
  const { files } = fromTutorialKit({
    'src/content/tutorial/../x/content.md': '',
    'src/content/tutorial/1-a/content.md':
      '---\ntitle: A\ntemplate: ../../../up\nslug: ../../b\n---\n![x](../../../../../../up.png)\n',
  })
  expect(Object.keys(files).filter((name) => name.split('/').includes('..'))).toEqual([])
  expect(Object.keys(files)).toContain('sandbox-templates/up/compose.yaml')
})

it('[G16] makes lessons that pass their checks, and replaces no folder', { timeout: 240_000 }, async () => {
  const { dir, remove } = folder(
    Object.fromEntries(Object.entries(COURSE).map(([name, text]) => [`old/${name}`, text])),
  )
  try {
    const made = await faultline(dir, 'import', 'tutorialkit', 'old', '--out', 'new')
    expect(made, made.stderr).toMatchObject({ code: 0 })
    expect(made.stdout).toContain('2 lessons in new, 1 of them ready')
    expect(made.stdout).toContain('new/lessons/01-first/02-colours/lesson.md:1: the lesson has no solution')
    const checked = await faultline(dir, 'check', 'new/lessons/01-first/01-greeting')
    expect(checked, checked.stdout + checked.stderr).toMatchObject({ code: 0 })
    const before = readFileSync(path.join(dir, 'new/lessons/01-first/module.yaml'), 'utf8')
    expect(await faultline(dir, 'import', 'tutorialkit', 'old', '--out', 'new')).toMatchObject({
      code: 2,
      stderr: expect.stringContaining('new is not empty') as string,
    })
    expect(readFileSync(path.join(dir, 'new/lessons/01-first/module.yaml'), 'utf8')).toBe(before)
  } finally {
    remove()
  }
})
