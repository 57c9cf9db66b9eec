import * as z from 'zod'
import { faultScopeSchema, faultSpecSchema } from '../../src/contract/faults.ts'
import { gradingSchema } from '../../src/grading/grading-yaml.ts'
import { issuerSchema } from '../../src/grading/certify/issuer-settings.ts'
import { glossarySchema } from '../../src/course/lesson/glossary.ts'
import { reviewSchema } from '../../src/course/lesson/review-schema.ts'
import {
  courseSchema,
  frontmatterSchema,
  partSchema,
  harmlessSchema,
  mutantSchema,
  taskSchema,
} from '../../src/course/lesson/schema.ts'

/** The parts of a JSON Schema that are used here. */
export interface Schema {
  type?: string
  description?: string
  default?: unknown
  enum?: unknown[]
  const?: unknown
  required?: string[]
  minimum?: number
  maximum?: number
  properties?: Record<string, Schema>
  additionalProperties?: boolean | Schema
  items?: Schema
  $ref?: string
  anyOf?: Schema[]
  oneOf?: Schema[]
}

/** The files that authors write, by the name of their schema. */
export const FILES: Record<string, { file: string; schema: z.ZodType }> = {
  lesson: { file: 'lesson.md, between the two lines ---', schema: frontmatterSchema },
  mutant: { file: 'mutants/NAME/mutant.yaml', schema: mutantSchema },
  harmless: { file: 'mutants/harmless.yaml', schema: harmlessSchema },
  review: { file: 'reviews/NAME/review.yaml', schema: reviewSchema },
  task: { file: 'tasks/NAME/task.yaml', schema: taskSchema },
  part: { file: 'lessons/NN-part/module.yaml', schema: partSchema },
  course: { file: 'course.yaml, in lessons/', schema: courseSchema },
  glossary: { file: 'lessons/glossary.yaml', schema: glossarySchema },
  grading: { file: 'grading.yaml of the withheld folder', schema: gradingSchema },
  issuer: { file: "issuer.yaml of the issuer's folder", schema: issuerSchema },
}

const read = (schema: z.core.$ZodType): Schema => {
  const { $schema: _dialect, ...rest } = z.toJSONSchema(schema, { io: 'input', unrepresentable: 'any' })
  return rest as Schema
}

/** Returns one schema for all these files. With it, an editor can complete each file and mark mistakes. */
export function contentSchema(): Record<string, unknown> {
  const files = Object.fromEntries(Object.entries(FILES).map(([name, { schema }]) => [name, read(schema)]))
  const fault = files['lesson']!.properties!['faults']!.items!.properties!
  for (const [key, $ref] of [
    ['spec', '#/$defs/fault'],
    ['scope', '#/$defs/scope'],
  ] as const)
    fault[key] = { ...(fault[key]?.description === undefined ? {} : { description: fault[key].description }), $ref }
  return {
    $schema: 'https://json-schema.org/draft/2020-12/schema',
    title: 'The content files of a Faultline course',
    anyOf: Object.keys(files).map((name) => ({ $ref: `#/$defs/${name}` })),
    $defs: { ...files, fault: read(faultSpecSchema), scope: read(faultScopeSchema) },
  }
}
