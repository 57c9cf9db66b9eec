import { expect, it } from 'vitest'
import { Campus } from './campus.ts'
import { checkRandomTerms } from './random-terms.ts'

const campus = new Campus('embedded')

it('[SC158] [SC161] [SC163] three random terms keep the laws of grading', { timeout: 120_000 }, async () => {
  const { unused } = await checkRandomTerms(campus, 3, 1)
  for (const law of ['more work', 'order', 'pages and file agree']) expect(unused).not.toContain(law)
})
