import type { GradeQuestion } from '../../../../contract/school.ts'
import { Form } from '../../parts.tsx'
import { MessageField, Questions } from '../../Questions.tsx'
import { useSchool } from '../../use-school.ts'
import { Topic } from '../../staff/controls.tsx'
import { useClass } from '../../staff/use-class.ts'
import { useView } from '../../staff/view.ts'

interface Props {
  title?: string
  questions: GradeQuestion[]
  onAnswered(): void
}

/** [SC118] A learner's questions about a grade. An answer changes no points by itself. */
export function Appeal({ title = 'Questions about this grade', questions, onAnswered }: Props) {
  const school = useSchool()
  const { id, path } = useClass()
  const [answers, setAnswers] = useView(id, 'answers')
  const open = questions.find(({ answer }) => answer === null)
  return (
    <Topic title={title}>
      <Questions questions={questions} />
      {open && (
        <Form
          button="Send the answer"
          onSubmit={async (values) => {
            await school.request('PUT', `${path}/answers/${open.id}`, values)
            setAnswers({ ...answers, [open.id]: '' })
            onAnswered()
          }}
        >
          <MessageField
            label="Your answer"
            value={answers[open.id] ?? ''}
            onChange={({ target }) => setAnswers({ ...answers, [open.id]: target.value })}
          />
        </Form>
      )}
    </Topic>
  )
}
