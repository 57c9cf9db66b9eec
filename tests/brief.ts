/**
 * Whether a test leaves out the part that waits for a release or a change to its own subject. The runner decides
 * (`defersUntil` in tools/testing/jobs.ts). A test that is run by hand does everything.
 */
export const IS_BRIEF = process.env['TEST_BRIEF'] === '1'
