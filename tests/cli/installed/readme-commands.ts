/**
 * The README's commands for instructors, without their comments, except the last (serve-command.ts). tests/docs.test.ts compares the two, so other edits to
 * the README need no new installation.
 */
export const COMMANDS = [
  'npm install git+https://HOST/faultline.git',
  'npx faultline new course my-course "REST APIs" --from faultline',
  'npx faultline build my-course --out my-site',
  'npx faultline grade submissions.zip --course my-course --out results',
]
