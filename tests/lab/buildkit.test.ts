import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { containerPath } from '../../src/contract/container.ts'
import { readDockerfile } from '../../src/lab/dockerfile/dockerfile.ts'
import { buildImage } from '../../src/lab/dockerfile/layers.ts'
import { createProblems } from '../../src/lab/problems.ts'

const PATHS = ['a.env', 'main.py', 'pkg/b.env', 'pkg/x.py', 'pkg/sub/y.py']

function read(lines: string, top = '', args = {}) {
  const problems = createProblems('Dockerfile')
  const text = `${top}FROM python AS base\n${lines}\n`
  const image = readDockerfile(text, '', { args, target: undefined, paths: PATHS }, problems)!
  const placed = image.copies.flatMap((copied) => PATHS.flatMap((path) => containerPath(copied, path) ?? []))
  return { ...image, placed: [...new Set(placed)].sort(), problems: problems.list }
}

describe('[P33] the variables of a Dockerfile', () => {
  it.each([
    ['ENV X db://host?ssl=off and more', 'db://host?ssl=off and more'],
    ['ENV X "8001"', '8001'],
    ['ENV X="/app":/lib', '/app:/lib'],
    ['ENV X=a,\\\nb', 'a,b'],
    ['ENV X="a \\\n  # why\n\n b"', 'a  b'],
    ['ENV X=a\\\\\nENV Y=b', 'a\\'],
    [String.raw`ENV X=a\ b\$c'$d\'"\"\n"`, String.raw`a b$c$d\"\n`],
    ['ENV E= A=1\nENV X=${E:-a}${E-b}${U-c}${E:+d}${E+e}${A:+"f g"}${U:-${A}}', 'acef g1'],
    ['ENV P=a.b.c\nENV X="${P#*.} ${P##*.} ${P%.*} ${P%%.*} ${P/./-} ${P//./-}"', 'b.c c a.b a a-b.c a-b-c'],
    ['ENV X=1\nENV X=2 Y=$X\nENV X=$X$Y', '21'],
    ['ARG A=1\nFROM base\nENV X=$A', '1'],
    ['ARG A=1\nFROM python\nENV X=$A', ''],
    ['ENV H=/srv\nARG A=$H/code\nENV X=$A', '/srv/code'],
    ['ENV A=1\nARG A=2\nENV X=$A', '2'],
    ['ENV X=$G', ''],
    ['ARG G\nENV X=$G', 'global'],
    ['ARG G=own\nENV X=$G', 'own'],
    ['ARG GIVEN=own\nENV X=$GIVEN', 'given'],
    ['ARG U\nENV X=${U-unset}', 'unset'],
    ['ARG TARGETARCH\nENV X=$TARGETARCH', 'amd64'],
    ['ONBUILD ENV X=later\nENV X=now\nFROM base', 'later'],
    ['RUN echo "1 <<N" $((1<<2))\nENV X=read', 'read'],
    ['ENV X=${U:?}\nFROM python\nENV X=skipped', 'skipped'],
  ])('%j', (lines, value) =>
    expect(read(lines, 'ARG G=global\n', { GIVEN: 'given' })).toMatchObject({
      environment: { X: value },
      problems: [],
    }),
  )

  it('have another escape character only if the very top says so', () => {
    expect(read('ENV X=c:\\a`\nb', '# escape=`\n').environment).toEqual({ X: 'c:\\ab' })
    expect(read('ENV X=a`', '# hello\n# escape=`\n').environment).toEqual({ X: 'a`' })
  })

  it.each([
    ['ENV X', 'a name and a value'],
    ['ENV X=1 Y', 'Y is not NAME=value'],
    ['ENV X="a', 'never closed'],
    ['ENV X="${U:?set it}"', 'U has no value: set it'],
    ['WORKDIR ${U:1}', 'Docker has no'],
    ['COPY --form=a b c', 'no option --form'],
    ['COPY <<END /a\n END', 'never ends'],
  ])('refuse %j', (lines, message) =>
    expect(read(lines).problems).toMatchObject([{ line: 2, message: expect.stringContaining(message) }]),
  )

  it('keep any value, however it is quoted and continued', async () => {
    const piece = fc.tuple(
      fc.string({ unit: fc.constantFrom(...'a=$ {}#"\'\\é<'), minLength: 1 }),
      fc.constantFrom<(text: string) => string>(
        (text) => `"${text.replaceAll(/["$\\]/g, '\\$&')}"`,
        (text) => `'${text.replaceAll("'", String.raw`'\''`)}'`,
        (text) => `${text.replaceAll(/./g, '\\$&')}""`,
        (text) => `\${UNSET:-"${text.replaceAll(/["$\\]/g, '\\$&')}"}`,
      ),
      fc.constantFrom('', '\\\n', '\\ \t\r\n  # why\n\n'),
    )
    await fc.assert(
      fc.property(fc.array(piece, { minLength: 1 }), fc.constantFrom('ENV A=', 'ENV A ', 'ARG A='), (pieces, start) => {
        const written = pieces.map(([text, quote, gap]) => gap + quote(text)).join('')
        const X = pieces.map(([text]) => text).join('')
        expect(read(`${start}${written}\nFROM base\nENV X=$A`)).toMatchObject({ environment: { X }, problems: [] })
      }),
      { seed: 1, numRuns: 300 },
    )
  })
})

describe('[P33] COPY', () => {
  it.each([
    ['WORKDIR "/app"\nCOPY "main.py" .', ['/app/main.py']],
    ['RUN mkdir /code\nCOPY main.py /code', ['/code/main.py']],
    ['COPY --parents pkg/x.py pkg/sub /s/', ['/s/pkg/sub/y.py', '/s/pkg/x.py']],
    ['COPY --parents pkg/./**/*.py /s/', ['/s/sub/y.py', '/s/x.py']],
    ['COPY --exclude=*.env --exclude="pkg/sub" . /s', ['/s/main.py', '/s/pkg/b.env', '/s/pkg/x.py']],
    ['COPY --exclude=**/*.env pkg /s', ['/s/sub/y.py', '/s/x.py']],
    ['COPY main.py pkg/x.py /a/\nFROM python\nCOPY --from=base /a/main.py /b/', ['/b/main.py']],
    ['COPY . /a\nFROM python\nCOPY --from=base --exclude=pkg /a /b', ['/b/a.env', '/b/main.py']],
  ])('%j', (lines, placed) => expect(read(lines)).toMatchObject({ placed, problems: [] }))

  it('puts the same files in the layers', () => {
    const { layers } = buildImage({ 'pkg/x.py': '', Dockerfile: 'FROM python\nCOPY --parents pkg/*.py /s/' }, '.')
    expect(layers[0]!.files).toEqual({ '/s/pkg/x.py': 'pkg/x.py' })
  })

  it('writes here-documents, until a file replaces them', () => {
    const lines = 'ARG V=1\nCOPY <<-a <<"b" <<main.py /s/\n\t"$V" \\$V\n\ta\n$V\nb\nmain.py\nCOPY main.py /s/'
    expect(read(lines).written).toEqual({ '/s/a': '"1" $V\n', '/s/b': '$V\n' })
    expect(read(`${lines}\nFROM python\nCOPY --from=base /s/b /c`).written).toEqual({ '/c': '$V\n' })
  })

  it('names what it does not apply', () => {
    const { unapplied, missing, installs } = read(
      'ADD https://example.com/a /a\nADD b.tar.gz /\nCOPY --from=nginx /etc /etc\nSTOPSIGNAL SIGQUIT\nRUN <<END\npip install rq\npython seed.py\nEND',
    )
    expect(unapplied.map(({ line }) => line)).toEqual([2, 3, 4, 5])
    expect([missing, installs]).toMatchObject([
      [{ line: 6, command: 'python seed.py' }],
      [{ words: ['pip', 'install', 'rq'] }],
    ])
  })
})
