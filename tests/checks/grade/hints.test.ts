import { beforeAll, describe, expect, it } from 'vitest'
import { grade } from './harness.ts'
import { ONE } from './labs.ts'

const HELPERS = `
import contextlib

import pytest

def expect(is_right):
    assert is_right, "as planned"

def asserts(lab, is_right):
    lab.hint("of the helper")
    assert is_right, "as planned"

def calls_fail(lab, is_right):
    lab.hint("of the helper")
    if not is_right:
        pytest.fail("as planned")

def delegates(lab, is_right):
    lab.hint("of the helper")
    expect(is_right)

def asks_the_lab(lab, is_right):
    lab.hint("of the helper")
    lab.assert_exactly_once(["a"], ["a"] if is_right else [])

def explain(lab):
    lab.hint("of the helper")

def has_it_explained(lab, is_right):
    explain(lab)
    assert is_right, "as planned"

def ends_with_a_hint(lab):
    asserts(lab, True)
    expect(True)
    lab.hint("for the caller")

def withholds(lab, is_right):
    lab.hint("of the helper", when=False)
    assert is_right, "as planned"

@contextlib.contextmanager
def guarded(lab):
    lab.hint("of the block")
    yield
    assert True
`
const OWNERS = ['asserts', 'calls_fail', 'delegates', 'asks_the_lab', 'has_it_explained']

/** The statements of a check whose marker says "of the marker", and the hint that a failure after them gets. */
const CASES: [name: string, statements: string, hint: string][] = [
  ['a true condition', 'lab.hint("new", when=[1])', 'new'],
  ['a false condition', 'lab.hint("old"); lab.hint("new", when=[])', ''],
  ['a hint after a false condition', 'lab.hint("old", when=False); lab.hint("new")', 'new'],
  ['an assertion that passed', 'lab.hint("old"); assert True', 'old'],
  ['None', 'lab.hint("old"); lab.hint(None)', 'of the marker'],
  ['a loop', 'for n in range(3): lab.hint(f"round {n}")', 'round 2'],
  ...OWNERS.flatMap((helper): [string, string, string][] => [
    [`a failure in ${helper}`, `${helper}(lab, True); lab.hint("old"); ${helper}(lab, False)`, 'of the helper'],
    [`the return of ${helper}`, `${helper}(lab, True)`, 'of the marker'],
    [`a hint and the return of ${helper}`, `lab.hint("old"); ${helper}(lab, True)`, 'old'],
  ]),
  ['a helper that only sets a hint', 'lab.hint("old"); explain(lab)', 'of the helper'],
  ['a helper that sets one last', 'ends_with_a_hint(lab)', 'for the caller'],
  ['a failure under a false condition in a helper', 'lab.hint("old"); withholds(lab, False)', ''],
  ['the return of that helper', 'lab.hint("old"); withholds(lab, True)', 'old'],
  ['a helper without a hint', 'lab.hint("old"); expect(False)', 'old'],
  ['a failure that was caught', 'with pytest.raises(AssertionError): asserts(lab, False)', 'of the helper'],
  ['a failure in a block', 'with guarded(lab): assert False', 'of the block'],
  ['the end of a block', 'with guarded(lab): pass', 'of the marker'],
]

const CHECKS = `${HELPERS}
${CASES.map(
  ([, statements], index) => `
@pytest.mark.hint("of the marker")
def test_case_${index}_(lab):
    ${statements}
    assert False, "as planned"
`,
).join('')}
@pytest.fixture
def explained(lab):
    lab.hint("of the fixture")

def test_fixture(lab, explained):
    assert False, "as planned"

def test_function_as_condition(lab):
    lab.hint("new", when=lambda: False)
`

const EARLIER = `
def expect_json(lab):
    lab.hint("for the caller")
    assert True

def test_earlier(lab):
    expect_json(lab)
    assert False, "as planned"
`

describe('[G65] lab.hint', () => {
  let graded: Awaited<ReturnType<typeof grade>>
  beforeAll(async () => {
    graded = await grade(ONE, { 'checks/test_hints.py': CHECKS, 'checks/test_earlier.py': EARLIER })
  }, 180_000)

  it.each(CASES.map(([name, , hint], index) => ({ name, hint, index })))('after $name: $hint', ({ hint, index }) => {
    expect(graded.of(`test_case_${index}_`)).toMatchObject({ outcome: 'failed', hint })
  })

  it('lets a fixture set the hint of its check', () => {
    expect(graded.of('test_fixture').hint).toBe('of the fixture')
  })

  it('keeps a helper’s hint in a file that has no conditions', () => {
    expect(graded.of('test_earlier').hint).toBe('for the caller')
  })

  it('refuses a function as the condition, which would always be true', () => {
    const result = graded.of('test_function_as_condition')
    expect(result.outcome).toBe('error')
    expect(result.message).toContain('`when` must be a condition')
  })
})
