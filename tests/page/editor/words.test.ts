import { expect, it } from 'vitest'
import { shortenDocs } from '../../../src/page/editor/python/shorten-docs.ts'
import { likelySortKey, extractIdentifiers } from '../../../src/page/editor/python/rank-completions.ts'

it('[Y1] documentation begins with a few lines of a long signature, and a short one is whole', () => {
  const long = (count: number) =>
    `\`\`\`python\n(method) def get(\n${Array.from({ length: count }, (_, i) => `    a${i}: int`).join(',\n')}\n) -> None\n\`\`\`\n---\nAdds a path.`
  expect(shortenDocs(long(25))).toBe(
    '```python\n(method) def get(\n    a0: int,\n    a1: int,\n    a2: int,\n    a3: int,\n    ...  # 21 more\n) -> None\n```\n---\nAdds a path.',
  )
  expect(shortenDocs(long(6))).toBe(long(6))
  expect(shortenDocs('```python\n(class) Order\n```')).toBe('```python\n(class) Order\n```')
})

const inOrder = (before: string, file: string, labels: string[]) => {
  const sortOf = (label: string) => likelySortKey(before, label, extractIdentifiers(file)) ?? label
  return labels.toSorted((a, b) => (sortOf(a) < sortOf(b) ? -1 : 1))
}

it('[Y1] behind @app. come the ways to add a path first', () => {
  expect(inOrder('  @app.', '@app.delete("/")', ['add_api_route', 'delete', 'get', 'post'])).toEqual([
    'get',
    'post',
    'delete',
    'add_api_route',
  ])
  expect(inOrder('@app.router.p', '', ['patch', 'put'])).toEqual(['put', 'patch'])
})

it('[Y1] behind another dot comes first what the file names, such as a model’s own fields', () => {
  const file = 'class Order(BaseModel):\n    item: str\n    quantity: int = 1\n'
  expect(inOrder('    order.', file, ['construct', 'copy', 'item', 'model_dump', 'quantity'])).toEqual([
    'item',
    'quantity',
    'construct',
    'copy',
    'model_dump',
  ])
  expect(inOrder('    o', file, ['Order', 'open'])).toEqual(['Order', 'open'])
  expect(likelySortKey('x = @', 'get', extractIdentifiers('get'))).toBeUndefined()
})
