import { withFingerprint, type Evidence } from '../../../src/course/certify/self-study/evidence.ts'

export const SAMPLE: Evidence = withFingerprint({
  format: 'faultline-certificate',
  version: 1,
  name: 'Learner One',
  date: '2026-12-24',
  kind: 'course',
  course: 'Services',
  title: 'Services',
  skills: ['Say hello'],
  site: 'https://school.example/course/',
  versions: { faultline: '0.1.0+00000000', course: '11111111' },
  lessons: [
    {
      id: '01-part/01-hello',
      title: 'Hello',
      version: 'a',
      sandbox: 'b',
      points: 2,
      pointsMax: 2,
      edits: { 'orders/main.py': 'print("</script><!-- hello")\n', 'old.py': null, 'a.bin': { base64: '/w==' } },
    },
  ],
})
