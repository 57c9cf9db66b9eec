import { testLesson } from './suite.ts'

testLesson('01-rest-apis/01-first-endpoint')

// Network faults, a blocked event loop and messages. One mutant of each runs every check; the suites run all the others.
testLesson('04-resilience/01-timeouts', '--mutant', 'no-timeout', '--seeds', '1')
testLesson('02-one-to-many/05-blocking-the-loop', '--mutant', 'sleeps-on-the-loop', '--seeds', '1')
testLesson('03-event-driven/02-idempotent-consumer', '--mutant', 'marks-it-first', '--seeds', '1')

// Two bugs and a correct change, in a lab with a single service.
testLesson('01-rest-apis/05-pagination', '--reviews')
