import { expect, it } from 'vitest'
import { unneededParts } from '../../../src/publish/site/optional-parts.ts'
import type { Lesson } from '../../../src/contract/lesson.ts'
import { lesson } from '../../page/fakes.ts'

const leftOutOf = (change: Partial<Lesson>, isPackage = true): string[] =>
  unneededParts([lesson, { ...lesson, ...change }], { isPackage }).flatMap(({ paths }) => paths)

const OF_SITES = [
  'optional/postgres/',
  'optional/onnxruntime/',
  'optional/memory/database.bin',
  'optional/memory/service.bin',
]

it('[K14] a site of plain lessons keeps every Python package, and a package leaves out more', () => {
  expect(leftOutOf({}, false)).toEqual(OF_SITES)
  expect(leftOutOf({})).toEqual([
    ...OF_SITES,
    'optional/packs/numpy.zip',
    'optional/packs/msgspec.zip',
    'cloud.zip',
    'grpc.zip',
    'further-sources.zip',
  ])
})

it.each<[string, Partial<Lesson>]>([
  ['optional/postgres/', { solution: { 'compose.yaml': 'services:\n  db:\n    image: postgres:18\n' } }],
  ['optional/postgres/', { summary: 'Add PostgreSQL to the project yourself.' }],
  ['optional/onnxruntime/', { start: { 'models/eta.onnx': '' } }],
  ['optional/memory/database.bin', { start: { 'main.py': 'from sqlmodel import SQLModel\n' } }],
  ['optional/packs/numpy.zip', { start: { 'main.py': 'import onnxruntime\n' } }],
  ['cloud.zip', { checks: { 'checks/test_a.py': 'import boto3\n' } }],
  ['cloud.zip', { start: { 'template.yaml': 'Type:\n\tAWS::Lambda::Function\n' } }],
  ['further-sources.zip', { solution: { 'main.py': 'import os\nimport redis.asyncio\n' } }],
])('[K14] %s stays for a lesson with %j', (path, change) => {
  expect(leftOutOf(change)).not.toContain(path)
})

it('[K14] a lesson that only cites AWS does not need its libraries', () => {
  expect(leftOutOf({ summary: 'See the AWS Builders’ Library at https://aws.amazon.com/.' })).toContain('cloud.zip')
})
