export const DROPPED_GRADES = ['alter table syllabus add drop_lowest integer']
