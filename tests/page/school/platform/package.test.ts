import { readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { runInNewContext } from 'node:vm'
import { strFromU8, unzipSync } from 'fflate'
import { afterEach, describe, expect, it } from 'vitest'
import { formatScormAdvice, describeLostScos } from '../../../../src/publish/lms/scorm-advice.ts'
import { buildCourseOutline } from '../../../../src/publish/lms/outline.ts'
import { packageSite, type PackageKind } from '../../../../src/publish/lms/package.ts'
import { extractScoIds } from '../../../../src/publish/lms/scorm.ts'
import { siteCourse } from '../../../../src/publish/site/course.ts'
import { course, lesson } from '../../../cli/course.ts'
import { faultline, folder } from '../../../cli/faultline.ts'
import { allIn, expectValid, readXml, type Schema } from './xml.ts'

let remove = (): void => {}
afterEach(() => remove())
function at(files: Record<string, string>): string {
  const made = folder(files)
  remove = made.remove
  return made.dir
}

const named = (title: string) =>
  lesson({ 'lesson.md': lesson()['lesson.md']!.replace('title: Hello', `title: ${JSON.stringify(title)}`) })
const COURSE = {
  ...course(named('Fire & <ice>'), named('"Two"')),
  'lessons/02-网络/module.yaml': 'title: Networks\n',
  ...Object.fromEntries(Object.entries(lesson()).map(([name, text]) => [`lessons/02-网络/01-a b/${name}`, text])),
}
const SITE = {
  'site/index.html': '<p>',
  'site/sandbox/site.zip.gz': 'x',
  'site/lessons/a b/map.svg': '<svg/>',
}

const RELEASED_SCOS = [
  'lesson-01-part-01-hello-dfa4e8bd',
  'lesson-01-part-02-hello-45db5226',
  'lesson-02-01-a-b-1a1fb5b6',
]

async function packed(kind: PackageKind, yaml = 'title: Distributed systems\n', options = {}) {
  const dir = at({ ...COURSE, ...SITE, 'lessons/course.yaml': yaml })
  const outline = buildCourseOutline(await siteCourse(dir))
  const files = unzipSync(packageSite(kind, outline, path.join(dir, 'site'), options))
  return { files, names: Object.keys(files), text: (name: string) => strFromU8(files[name]!) }
}

/**
 * Source: imscp_rootv1p1p2.xsd and adlcp_rootv1p2.xsd, published with SCORM 1.2. Elements that we do not use are left
 * out.
 */
const IMS: Schema = {
  manifest: { children: /^metadata organizations resources $/, attributes: ['identifier'] },
  metadata: { children: /^schema schemaversion $/ },
  schema: { children: /^$/ },
  schemaversion: { children: /^$/ },
  title: { children: /^$/ },
  organizations: { children: /^(organization )+$/, attributes: ['default'] },
  organization: { children: /^title (item )+$/, attributes: ['identifier'] },
  item: { children: /^title (item )*$/, attributes: ['identifier'] },
  resources: { children: /^(resource )+$/ },
  resource: { children: /^(file )*(dependency )*$/, attributes: ['identifier', 'type', 'adlcp:scormtype', 'href'] },
  file: { children: /^$/, attributes: ['href'] },
  dependency: { children: /^$/, attributes: ['identifierref'] },
}

/** Source: v1/CourseStructure.xsd of github.com/AICC/CMI-5_Spec_Current */
const CMI5: Schema = {
  courseStructure: { children: /^course (au |block )+$/ },
  course: { children: /^title description $/, attributes: ['id'] },
  block: { children: /^title description (au |block )+$/, attributes: ['id'] },
  au: { children: /^title description url $/, attributes: ['id', 'moveOn', 'masteryScore'] },
  title: { children: /^(langstring )+$/ },
  description: { children: /^(langstring )+$/ },
  langstring: { children: /^$/ },
  url: { children: /^$/ },
}

describe('[K9] a package for a learning platform', () => {
  it.each([
    ['one SCO for the course', false, ['Distributed systems']],
    ['a SCO for each lesson', true, ['Fire & <ice>', '"Two"', 'Hello']],
  ])('is SCORM 1.2 with %s', async (_, perLesson, titles) => {
    const { names, text } = await packed('scorm', undefined, { perLesson })
    expect(names[0]).toBe('imsmanifest.xml')
    const manifest = readXml(text('imsmanifest.xml'))
    expectValid(manifest, IMS)
    const all = allIn(manifest)
    const ids = all.flatMap(({ attributes }) => attributes['identifier'] ?? [])
    expect(new Set(ids).size).toBe(ids.length)
    for (const id of ids) expect(id).toMatch(/^[A-Za-z_][\w.-]*$/)
    for (const {
      attributes: { identifierref, default: first },
    } of all)
      for (const id of [identifierref, first]) if (id !== undefined) expect(ids).toContain(id)
    const items = all.filter(({ attributes, name }) => name === 'item' && attributes['identifierref'] !== undefined)
    expect(items.map((item) => item.children[0]!.text)).toEqual(titles)
    expect(all.filter(({ attributes }) => attributes['adlcp:scormtype'] === 'sco')).toHaveLength(titles.length)
    // The manifest lists exactly the files of the package.
    const listed = all.filter(({ name }) => name === 'file').map(({ attributes }) => decodeURI(attributes['href']!))
    expect(listed.sort()).toEqual(names.slice(1).sort())
    for (const { attributes } of all.filter(({ name }) => name === 'resource'))
      expect(names).toContain(attributes['href'])
  })

  it('is cmi5 with an assignable unit for each lesson', async () => {
    const { names, text } = await packed('cmi5')
    const structure = readXml(text('cmi5.xml'))
    expectValid(structure, CMI5)
    const all = allIn(structure)
    const ids = all.flatMap(({ attributes }) => attributes['id'] ?? [])
    expect(new Set(ids).size).toBe(6)
    for (const id of ids)
      expect(id).toMatch(/^urn:uuid:[0-9a-f]{8}-[0-9a-f]{4}-8[0-9a-f]{3}-a[0-9a-f]{3}-[0-9a-f]{12}$/)
    const units = all.filter(({ name }) => name === 'au')
    expect(units.map(({ attributes }) => [attributes['moveOn'], attributes['masteryScore']])).toEqual(
      units.map(() => ['CompletedAndPassed', '1']),
    )
    for (const { text: url } of all.filter(({ name }) => name === 'url')) expect(names).toContain(url)
  })

  it('opens each lesson by a file of its own, with what the platform adds to the address', async () => {
    const { names, text } = await packed('cmi5')
    const opened = names
      .filter((name) => /^lesson-.*\.html$/.test(name))
      .map((name) => {
        const [, script = ''] = /<script>(.*)<\/script>/.exec(text(name))!
        let address = ''
        runInNewContext(script, {
          location: {
            search: '?endpoint=x&fetch=y',
            replace: (to: string) => {
              address = to
            },
          },
        })
        return new URL(address, 'https://lms.example/1/')
      })
    expect(opened.map((url) => url.searchParams.get('lesson'))).toEqual([
      '01-part/01-hello',
      '01-part/02-hello',
      '02-网络/01-a b',
    ])
    expect(opened.map((url) => decodeURI(url.hash))).toEqual([
      '#/lesson/01-part/01-hello',
      '#/lesson/01-part/02-hello',
      '#/lesson/02-网络/01-a b',
    ])
    expect(opened.map((url) => [url.pathname, url.searchParams.get('fetch')])).toEqual(
      opened.map(() => ['/1/index.html', 'y']),
    )
  })

  it('has the same names in each build, but not those of another course', async () => {
    const nameIn = async (yaml: string) =>
      readXml((await packed('scorm', yaml)).text('imsmanifest.xml')).attributes['identifier']
    const name = await nameIn('title: Distributed systems\n')
    expect(await nameIn('title: Distributed systems\nsummary: Another text.\n')).toBe(name)
    expect(await nameIn('title: Databases\n')).not.toBe(name)
  })

  it('has the files of the site', async () => {
    expect((await packed('scorm')).names.sort()).toEqual([
      'imsmanifest.xml',
      'index.html',
      'lessons/a b/map.svg',
      'sandbox/site.zip.gz',
    ])
  })

  it('[K10] keeps the SCOs of earlier packages with --per-lesson, and notices where an upload would delete results', async () => {
    const scosOf = async (perLesson: boolean, yaml?: string) =>
      extractScoIds((await packed('scorm', yaml, { perLesson })).text('imsmanifest.xml'))
    const [whole, lessons] = [await scosOf(false), await scosOf(true)]
    // Platforms have results under these identifiers.
    expect(lessons).toEqual(RELEASED_SCOS)
    expect(await scosOf(false, 'title: Another title\n')).toEqual(whole)
    expect([
      describeLostScos([], whole),
      describeLostScos(whole, whole),
      describeLostScos(lessons.slice(1), lessons),
    ]).toEqual([null, null, null])
    expect(describeLostScos(lessons, whole)).toMatch(
      /has a SCO for each lesson.*delete all of your learners' results.*with --per-lesson/,
    )
    expect(describeLostScos(whole, lessons)).toMatch(/has one SCO for the course.*without --per-lesson/)
    expect(describeLostScos(lessons, lessons.slice(1))).toContain(`1 lesson no longer in the course: ${lessons[0]}`)
    expect(formatScormAdvice(whole)).toContain('build with --per-lesson')
    expect(formatScormAdvice(lessons)).toContain('"Learning objects"')
    for (const scos of [whole, lessons]) expect(formatScormAdvice(scos)).toMatch(/"New window"[^]*"Height" to 100%/)
    const refused = await faultline(at(COURSE), 'build', '--per-lesson')
    expect([refused.code, refused.stderr]).toEqual([2, expect.stringContaining('--per-lesson needs --lms scorm')])
  })

  it('replaces nothing but a package', async () => {
    const dir = at({ ...COURSE, 'notes.zip': 'mine' })
    const refused = await faultline(dir, 'build', '--lms', 'scorm', '--out', 'notes.zip')
    expect([refused.code, refused.stderr]).toEqual([
      2,
      expect.stringContaining('notes.zip already exists and is not a course package'),
    ])
    expect(readFileSync(path.join(dir, 'notes.zip'), 'utf8')).toBe('mine')
    // A package may be replaced, so the error here is about the course.
    writeFileSync(path.join(dir, 'notes.zip'), packageSite('cmi5', buildCourseOutline(await siteCourse(dir)), dir))
    writeFileSync(path.join(dir, 'lessons/course.yaml'), 'colour: none\n')
    expect((await faultline(dir, 'build', '--lms', 'scorm', '--out', 'notes.zip')).stderr).toContain(
      'the course has problems',
    )
    expect((await faultline(dir, 'build', '--lms', 'aicc')).stderr).toContain('Allowed choices are scorm, cmi5')
  })
})
