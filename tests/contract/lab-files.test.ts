import { describe, expect, it } from 'vitest'
import { isLabFile, definesLab } from '../../src/contract/lab.ts'
import { hasLab } from '../../src/lab/read-lab.ts'

const SAM = 'Resources: {Hello: {Type: AWS::Serverless::Function}}'
const LETTER = '{"subject": "Your order"}'

describe('a file that defines the lab', () => {
  it.each([
    ['compose.yaml', ''],
    ['docker-compose.yml', ''],
    ['template.yaml', SAM],
    ['template.json', SAM],
    ['template.yaml', LETTER],
    ['template.json', LETTER],
    ['template.txt', SAM],
  ])('is told by its name and, if it is a template, by what is in it: %s with "%s"', (path, content) => {
    expect(isLabFile(path, content)).toBe(hasLab({ [path]: content }))
  })

  it.each<[string, string, boolean, Record<string, string>?]>([
    ['template.yaml', SAM, true],
    ['template.yaml', SAM, true, { 'compose.yaml': '' }],
    ['shop/template.yaml', SAM, true],
    ['shop/template.yaml', SAM, false, { 'compose.yaml': '' }],
    ['template.yaml', LETTER, false],
    ['mailer/template.json', LETTER, false],
    ['mailer/pages/template.yaml', SAM, false],
  ])(
    'takes effect at the next start, before and after an edit: %s with "%s" is one: %s',
    (path, content, isOne, others = {}) => {
      const [without, other] = [others, { ...others, [path]: content }]
      expect([definesLab(path, other, without), definesLab(path, without, other)]).toEqual([isOne, isOne])
    },
  )
})
