import { expect, it } from 'vitest'
import { composeCompletions } from '../../../src/lab/compose/completions.ts'
import { composeSuggestions } from '../../../src/page/editor/compose-suggestions.ts'

const at = (text: string) => composeSuggestions(text.split('\n'), composeCompletions)

it('[Y6] suggests the keys that fit where one types, and images', () => {
  expect(at('')).toContain('services')
  expect(at('services:\n  orders:\n    build: ./orders\n    hea')).toEqual(
    expect.arrayContaining(['healthcheck', 'depends_on']),
  )
  expect(at('services:\n  orders:\n    healthcheck:\n      test: x\n      ')).toEqual(
    expect.arrayContaining(['interval', 'retries']),
  )
  expect(at('services:\n  orders:\n    build: .\n  bus:\n    image: ')).toEqual(
    expect.arrayContaining(['redis', 'python:3.14-slim']),
  )
  expect(at('services:\n  orders:\n    ports:\n      - tar')).toContain('target')
  expect(at('services:\n  orders:\n    build: .\nvol')).toContain('volumes')
})

it('[Y6] has nothing to add to names and other values', () => {
  expect(at('services:\n  ord')).toEqual([])
  expect(at('services:\n  orders:\n    command: uvi')).toEqual([])
})
