import { expect, it } from 'vitest'
import { listDefinedChecks, nameOfCheck, namesOfChecks } from '../../src/contract/check-names.ts'

const SOURCE = `def test_begrüßung(lab):
    def test_inner(): pass

class TestOrders:
    async def test_create(self, lab): pass

class Helper:
    def test_not_collected(self): pass

EXAMPLE = """
def test_in_a_string(): pass
"""
async def test_last(lab): pass
`

it('finds the checks that pytest collects, under its names', () => {
  expect(listDefinedChecks('checks/test_it.py', SOURCE)).toEqual([
    { name: 'test_begrüßung', node: 'test_begrüßung', line: 1 },
    { name: 'test_create', node: 'TestOrders::test_create', line: 5 },
    { name: 'test_last', node: 'test_last', line: 13 },
  ])
})

it('takes a method in a subfolder for a test that runs inside the lab', () => {
  expect(namesOfChecks({ 'checks/other/orders/test_it.py': SOURCE })).toEqual(['test_begrüßung', 'test_last'])
})

it.each(['checks/test_a.py::test_b', 'checks/test_a.py::test_b[::1]', 'checks/test_a.py::TestA::test_b[a[0]::c]'])(
  'reads the name in %s',
  (id) => expect(nameOfCheck(id)).toBe('test_b'),
)
