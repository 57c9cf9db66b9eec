import { afterEach, expect, it } from 'vitest'
import { HARMLESS_FILE, withHarmlessEntry } from '../../src/course/lesson/harmless-mutations.ts'
import { app, course, lesson } from './course.ts'
import { faultline, folder } from './faultline.ts'

let made: ReturnType<typeof folder> | null = null
afterEach(() => made?.remove())

const LIMITED = app('', '{"hello": "world"}').replace(
  'async def hello():',
  'async def hello(name: str = ""):\n    if len(name) > 20:\n        return {"hello": "long"}',
)

it('[G6] lists the mutants that pass, and no others', { timeout: 180_000 }, async () => {
  made = folder(course(lesson({ 'solution/greeter/main.py': LIMITED })))
  const { code, stdout } = await faultline(made.dir, 'mutate', 'lessons/01-part/01-hello', '--jobs', '1', '--json')
  const { tried, passed } = JSON.parse(stdout) as { tried: number; passed: { line: number; what: string }[] }
  expect(code).toBe(0)
  // No check sends a name, so mistakes in the handling of long names go unnoticed. Mistakes in the default are found.
  expect(passed.map(({ line, what }) => `${line} ${what}`)).toEqual([
    '7 >= in the condition',
    '7 200 instead of 20',
    '8 returns nothing',
  ])
  expect(tried).toBe(4)
  expect(JSON.parse(stdout)).toMatchObject({ caught: [{ file: 'greeter/main.py', line: 9, by: 'test_says_hello' }] })
})

const HANDLED = app('', '{"hello": "world"}').replace(
  'async def hello():',
  `async def hello(times: str = "1"):
    from fastapi import HTTPException
    try:
        int(times)
    except (ValueError, TypeError):
        raise HTTPException(422, "not a number")
    finally:
        print("asked")`,
)

it('[G6] tries only mistakes on the error path with --errors', { timeout: 180_000 }, async () => {
  made = folder(course(lesson({ 'solution/greeter/main.py': HANDLED })))
  const { stdout } = await faultline(
    made.dir,
    'mutate',
    'lessons/01-part/01-hello',
    '--errors',
    '--jobs',
    '1',
    '--json',
  )
  const { passed } = JSON.parse(stdout) as { passed: { line: number; what: string }[] }
  expect(passed.map(({ line, what }) => `${line} ${what}`)).toEqual([
    '10 does not catch the error',
    '10 catches every error',
    '10 does not catch ValueError',
    '10 does not catch TypeError',
    '11 swallows the exception',
    '11 shows the traceback to the caller',
    '12 cleans up only after a success',
  ])
})

const STRUCTURED = `${app('', '{"hello": "world"}')}

async def sell(shop, item):
    price = shop.price(item, taxed=True)
    async with shop.lock(item):
        await shop.load()
        shop.sold += 1
    shop.income += price
`

it('[G6] --check fails until each survivor is explained, and only those', { timeout: 300_000 }, async () => {
  const mutate = async (names: string[]) => {
    const harmless = names.reduce((text, name) => withHarmlessEntry(text, name), '').replaceAll('why: ', 'why: Unused.')
    made?.remove()
    made = folder(
      course(lesson({ 'solution/greeter/main.py': STRUCTURED, ...(harmless && { [HARMLESS_FILE]: harmless }) })),
    )
    const { code, stdout } = await faultline(
      made.dir,
      'mutate',
      'lessons/01-part/01-hello',
      '--check',
      '--jobs=1',
      '--json',
    )
    return { code, ...(JSON.parse(stdout) as { passed: { name: string }[] }) }
  }
  const { code, passed } = await mutate([])
  const names = passed.map(({ name }) => name)
  expect(code).toBe(1)
  expect(names.map((name) => name.replace('greeter/main.py sell | ', ''))).toEqual(
    expect.arrayContaining([
      'price = shop.price(item, taxed=True) | shared by all calls',
      'price = shop.price(item, taxed=True) | without taxed',
      'await shop.load() | before the with block',
      'shop.sold += 1 | after the with block',
      'shop.sold += 1 | moved up by one statement',
    ]),
  )
  expect(await mutate(names)).toMatchObject({ code: 0, passed: [], harmless: names.length })
  expect(await mutate(["it's gone", ...names])).toMatchObject({ code: 1, stale: [{ name: "it's gone", line: 4 }] })
})
