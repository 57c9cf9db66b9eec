/** The README's last command for instructors. It is apart from the others, whose tests do not depend on what it runs. */
export const SERVE = 'npx faultline serve my-course --data school'
